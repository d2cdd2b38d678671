<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="1" have-quorum="1" dc-uuid="3" execution-date="1700000000">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="opt-0" name="stonith-enabled" value="false"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1">
</node>
<node id="2" uname="n2">
<instance_attributes id="na1">
<nvpair id="na-1" name="standby" value="on"/>
</instance_attributes>
</node>
<node id="3" uname="n3">
</node>
</nodes>
<resources>
<primitive id="A" class="ocf" provider="pacemaker" type="Dummy">
<meta_attributes id="A-meta">
<nvpair id="A-meta-2" name="resource-stickiness" value="-10"/>
<nvpair id="A-meta-3" name="allow-unhealthy-nodes" value="true"/>
<nvpair id="A-meta-4" name="migration-threshold" value="2"/>
<nvpair id="A-meta-5" name="allow-migrate" value="true"/>
</meta_attributes>
<operations>
<op id="A-monitor-10s" name="monitor" interval="10s"/>
</operations>
</primitive>
<group id="gB">
<primitive id="B1" class="ocf" provider="pacemaker" type="Dummy">
<instance_attributes id="B1-params">
<nvpair id="B1-params-6" name="p" value="1"/>
</instance_attributes>
<operations>
<op id="B1-monitor-10s" name="monitor" interval="10s"/>
</operations>
</primitive>
</group>
<clone id="cC">
<meta_attributes id="cC-meta">
<nvpair id="cC-meta-7" name="promotable" value="true"/>
<nvpair id="cC-meta-8" name="promoted-max" value="2"/>
<nvpair id="cC-meta-9" name="interleave" value="true"/>
</meta_attributes>
<primitive id="C" class="ocf" provider="pacemaker" type="Stateful">
<meta_attributes id="C-meta">
<nvpair id="C-meta-10" name="resource-stickiness" value="-10"/>
<nvpair id="C-meta-11" name="allow-unhealthy-nodes" value="true"/>
</meta_attributes>
</primitive>
</clone>
<group id="gD">
<primitive id="D1" class="ocf" provider="pacemaker" type="Dummy">
<operations>
<op id="D1-monitor-12s" name="monitor" interval="12s" role="Stopped"/>
</operations>
</primitive>
</group>
<clone id="cE">
<meta_attributes id="cE-meta">
<nvpair id="cE-meta-12" name="promotable" value="true"/>
</meta_attributes>
<group id="gE">
<meta_attributes id="gE-meta">
<nvpair id="gE-meta-13" name="collocated" value="false"/>
</meta_attributes>
<primitive id="E1" class="ocf" provider="pacemaker" type="Stateful">
<meta_attributes id="E1-meta">
<nvpair id="E1-meta-14" name="migration-threshold" value="1"/>
<nvpair id="E1-meta-15" name="multiple-active" value="block"/>
</meta_attributes>
<operations>
<op id="E1-monitor-11s" name="monitor" interval="11s" role="Promoted"/>
</operations>
</primitive>
<primitive id="E2" class="ocf" provider="pacemaker" type="Stateful">
<meta_attributes id="E2-meta">
<nvpair id="E2-meta-16" name="requires" value="fencing"/>
</meta_attributes>
<operations>
<op id="E2-monitor-10s" name="monitor" interval="10s"/>
</operations>
</primitive>
</group>
</clone>
</resources>
<constraints>
<rsc_location id="l0" rsc="gD"><rule id="r0" score="INFINITY"><expression id="e0" attribute="rack" operation="eq" value="a"/></rule></rsc_location>
<rsc_location id="l1" rsc="gD" node="n1" score="-INFINITY"/>
<rsc_colocation id="c2" rsc="gD" with-rsc="cE" score="-INFINITY" with-rsc-role="Started"/>
<rsc_colocation id="c3" rsc="gB" with-rsc="A" score="500"/>
<rsc_colocation id="c4" rsc="A" with-rsc="gB" score="INFINITY"/>
<rsc_order id="o5" first="cE" then="A" kind="Mandatory" require-all="false"/>
</constraints>
</configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="made">
<transient_attributes id="1"><instance_attributes id="ta0">
<nvpair id="ta0-0" name="master-E1" value="10"/>
<nvpair id="ta0-1" name="master-E2" value="10"/>
</instance_attributes></transient_attributes>
<lrm id="1"><lrm_resources>
<lrm_resource id="A" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="A_last_1" operation_key="A_monitor_0" operation="monitor" interval="0" transition-key="1:1:7:00000000-0000-0000-0000-000000000001" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="1" rc-code="7" op-status="0" last-rc-change="1699999001" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="D1" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="D1_last_2" operation_key="D1_monitor_0" operation="monitor" interval="0" transition-key="2:1:7:00000000-0000-0000-0000-000000000001" transition-magic="0:7;2:1:7:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="2" rc-code="7" op-status="0" last-rc-change="1699999002" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="E1" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="E1_last_failure_0" operation_key="E1_stop_0" operation="stop" interval="0" transition-key="3:1:0:00000000-0000-0000-0000-000000000001" transition-magic="4:1;3:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="3" rc-code="1" op-status="4" last-rc-change="1699999953" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="E2" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="E2_last_4" operation_key="E2_stop_0" operation="stop" interval="0" transition-key="4:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;4:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="4" rc-code="0" op-status="0" last-rc-change="1699999004" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="made">
<transient_attributes id="2"><instance_attributes id="ta1">
<nvpair id="ta1-0" name="master-C" value="5"/>
<nvpair id="ta1-1" name="master-E1" value="100"/>
<nvpair id="ta1-2" name="fail-count-E1#monitor_10000" value="2"/>
<nvpair id="ta1-3" name="last-failure-E1#monitor_10000" value="1699990000"/>
</instance_attributes></transient_attributes>
<lrm id="2"><lrm_resources>
<lrm_resource id="B1" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="B1_last_5" operation_key="B1_monitor_0" operation="monitor" interval="0" transition-key="5:1:7:00000000-0000-0000-0000-000000000001" transition-magic="0:7;5:1:7:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="5" rc-code="7" op-status="0" last-rc-change="1690000005" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="C" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="C_last_6" operation_key="C_monitor_0" operation="monitor" interval="0" transition-key="6:1:7:00000000-0000-0000-0000-000000000001" transition-magic="0:7;6:1:7:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="6" rc-code="7" op-status="0" last-rc-change="1699999006" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="D1" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="D1_last_7" operation_key="D1_stop_0" operation="stop" interval="0" transition-key="7:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;7:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="7" rc-code="0" op-status="0" last-rc-change="1699999957" exec-time="5" queue-time="0" op-digest="00000000000000000000000000000000" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="E1" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="E1_last_8" operation_key="E1_stop_0" operation="stop" interval="0" transition-key="8:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;8:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="8" rc-code="0" op-status="0" last-rc-change="1699999958" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="E2" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="E2_last_9" operation_key="E2_monitor_0" operation="monitor" interval="0" transition-key="9:1:7:00000000-0000-0000-0000-000000000001" transition-magic="0:7;9:1:7:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="9" rc-code="7" op-status="0" last-rc-change="1690000009" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="made">
<transient_attributes id="3"><instance_attributes id="ta2">
<nvpair id="ta2-0" name="master-C" value="5"/>
<nvpair id="ta2-1" name="fail-count-D1#monitor_10000" value="1"/>
<nvpair id="ta2-2" name="last-failure-D1#monitor_10000" value="1699990000"/>
<nvpair id="ta2-3" name="master-E1" value="10"/>
<nvpair id="ta2-4" name="master-E2" value="5"/>
</instance_attributes></transient_attributes>
<lrm id="3"><lrm_resources>
<lrm_resource id="E2" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="E2_last_10" operation_key="E2_monitor_0" operation="monitor" interval="0" transition-key="10:1:7:00000000-0000-0000-0000-000000000001" transition-magic="0:7;10:1:7:00000000-0000-0000-0000-000000000001" on_node="n3" call-id="10" rc-code="7" op-status="0" last-rc-change="1699999960" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
</lrm_resources></lrm>
</node_state>
</status>
</cib>

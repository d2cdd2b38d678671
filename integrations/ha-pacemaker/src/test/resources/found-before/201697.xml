<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="1" have-quorum="1" dc-uuid="1" execution-date="1700000000">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="opt-0" name="stonith-enabled" value="false"/>
<nvpair id="opt-1" name="concurrent-fencing" value="true"/>
<nvpair id="opt-2" name="start-failure-is-fatal" value="false"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1">
<instance_attributes id="na0">
<nvpair id="na-3" name="#health-disk" value="green"/>
</instance_attributes>
</node>
<node id="2" uname="n2">
</node>
</nodes>
<resources>
<group id="gA">
<primitive id="A1" class="ocf" provider="pacemaker" type="Dummy">
<meta_attributes id="A1-meta">
<nvpair id="A1-meta-4" name="target-role" value="Unpromoted"/>
</meta_attributes>
<operations>
<op id="A1-monitor-10s" name="monitor" interval="10s"/>
</operations>
</primitive>
</group>
<group id="gB">
<primitive id="B1" class="ocf" provider="pacemaker" type="Dummy">
<instance_attributes id="B1-params">
<nvpair id="B1-params-5" name="p" value="2"/>
</instance_attributes>
<operations>
<op id="B1-monitor-10s" name="monitor" interval="10s"/>
</operations>
</primitive>
<primitive id="B2" class="ocf" provider="pacemaker" type="Dummy">
<meta_attributes id="B2-meta">
<nvpair id="B2-meta-6" name="allow-migrate" value="true"/>
</meta_attributes>
<operations>
<op id="B2-monitor-10s" name="monitor" interval="10s"/>
</operations>
</primitive>
</group>
<clone id="cC">
<meta_attributes id="cC-meta">
<nvpair id="cC-meta-7" name="allow-unhealthy-nodes" value="true"/>
<nvpair id="cC-meta-8" name="promotable" value="true"/>
</meta_attributes>
<group id="gC">
<meta_attributes id="gC-meta">
<nvpair id="gC-meta-9" name="collocated" value="false"/>
</meta_attributes>
<primitive id="C1" class="ocf" provider="pacemaker" type="Stateful">
<operations>
<op id="C1-monitor-10s" name="monitor" interval="10s" on-fail="demote"/>
<op id="C1-monitor-11s" name="monitor" interval="11s" role="Promoted"/>
</operations>
</primitive>
<primitive id="C2" class="ocf" provider="pacemaker" type="Stateful">
<meta_attributes id="C2-meta">
<nvpair id="C2-meta-10" name="resource-stickiness" value="0"/>
<nvpair id="C2-meta-11" name="migration-threshold" value="3"/>
<nvpair id="C2-meta-12" name="failure-timeout" value="10000"/>
</meta_attributes>
<operations>
<op id="C2-monitor-11s" name="monitor" interval="11s" role="Promoted"/>
</operations>
</primitive>
<primitive id="C3" class="ocf" provider="pacemaker" type="Stateful">
<meta_attributes id="C3-meta">
<nvpair id="C3-meta-13" name="resource-stickiness" value="0"/>
<nvpair id="C3-meta-14" name="migration-threshold" value="2"/>
<nvpair id="C3-meta-15" name="failure-timeout" value="10000"/>
</meta_attributes>
<operations>
<op id="C3-monitor-10s" name="monitor" interval="10s"/>
<op id="C3-monitor-12s" name="monitor" interval="12s" role="Stopped"/>
</operations>
</primitive>
</group>
</clone>
<primitive id="D" class="ocf" provider="pacemaker" type="Dummy">
<meta_attributes id="D-meta">
<nvpair id="D-meta-16" name="target-role" value="Unpromoted"/>
<nvpair id="D-meta-17" name="allow-migrate" value="true"/>
</meta_attributes>
<operations>
<op id="D-monitor-10s" name="monitor" interval="10s"/>
</operations>
</primitive>
<primitive id="E" class="ocf" provider="pacemaker" type="Dummy">
<meta_attributes id="E-meta">
<nvpair id="E-meta-18" name="resource-stickiness" value="1"/>
</meta_attributes>
</primitive>
</resources>
<constraints>
<rsc_location id="l0" rsc="E" node="n1" score="100"/>
<rsc_colocation id="c1" rsc="gA" with-rsc="cC" score="INFINITY" with-rsc-role="Started"/>
<rsc_order id="o2" first="E" then="D" kind="Mandatory"/>
<rsc_order id="o3">
<resource_set id="s4">
<resource_ref id="gB"/>
<resource_ref id="gA"/>
</resource_set>
<resource_set id="s5" require-all="false">
<resource_ref id="cC"/>
<resource_ref id="E"/>
</resource_set>
</rsc_order>
</constraints>
</configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="made">
<lrm id="1"><lrm_resources>
<lrm_resource id="A1" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="A1_last_1" operation_key="A1_start_0" operation="start" interval="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="1" rc-code="0" op-status="0" last-rc-change="1690000001" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="A1_monitor_10000" operation_key="A1_monitor_10000" operation="monitor" interval="10000" transition-key="2:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="2" rc-code="0" op-status="0" last-rc-change="1699999952" exec-time="5" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="B1" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="B1_last_3" operation_key="B1_start_0" operation="start" interval="0" transition-key="3:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;3:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="3" rc-code="0" op-status="0" last-rc-change="1699999003" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="B1_monitor_10000" operation_key="B1_monitor_10000" operation="monitor" interval="10000" transition-key="4:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;4:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="4" rc-code="0" op-status="0" last-rc-change="1699999004" exec-time="5" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="C1" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="C1_last_5" operation_key="C1_start_0" operation="start" interval="0" transition-key="5:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;5:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="5" rc-code="0" op-status="0" last-rc-change="1699999955" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="C2" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="C2_last_6" operation_key="C2_start_0" operation="start" interval="0" transition-key="6:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;6:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="6" rc-code="0" op-status="0" last-rc-change="1690000006" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="C3" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="C3_last_7" operation_key="C3_start_0" operation="start" interval="0" transition-key="7:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;7:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="7" rc-code="0" op-status="0" last-rc-change="1699999957" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="C3_last_8" operation_key="C3_promote_0" operation="promote" interval="0" transition-key="8:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;8:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="8" rc-code="0" op-status="0" last-rc-change="1699999958" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="E" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="E_last_failure_0" operation_key="E_monitor_0" operation="monitor" interval="0" transition-key="9:1:7:00000000-0000-0000-0000-000000000001" transition-magic="4:0;9:1:7:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="9" rc-code="0" op-status="4" last-rc-change="1699999009" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="made">
<lrm id="2"><lrm_resources>
<lrm_resource id="A1" class="lsb" type="x">
<lrm_rsc_op id="A1_last_10" operation_key="A1_monitor_0" operation="monitor" interval="0" transition-key="10:1:7:00000000-0000-0000-0000-000000000001" transition-magic="0:7;10:1:7:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="10" rc-code="7" op-status="0" last-rc-change="1699999010" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="B1" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="B1_last_failure_0" operation_key="B1_start_0" operation="start" interval="0" transition-key="11:1:0:00000000-0000-0000-0000-000000000001" transition-magic="4:5;11:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="11" rc-code="5" op-status="4" last-rc-change="1699999961" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="B2" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="B2_last_12" operation_key="B2_stop_0" operation="stop" interval="0" transition-key="12:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;12:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="12" rc-code="0" op-status="0" last-rc-change="1699999962" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="C1" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="C1_last_failure_0" operation_key="C1_monitor_0" operation="monitor" interval="0" transition-key="13:1:7:00000000-0000-0000-0000-000000000001" transition-magic="4:0;13:1:7:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="13" rc-code="0" op-status="4" last-rc-change="1699999013" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="C1_last_14" operation_key="C1_promote_0" operation="promote" interval="0" transition-key="14:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;14:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="14" rc-code="0" op-status="0" last-rc-change="1699999964" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart=" q " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="C1_monitor_11000" operation_key="C1_monitor_11000" operation="monitor" interval="11000" transition-key="15:1:8:00000000-0000-0000-0000-000000000001" transition-magic="0:8;15:1:8:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="15" rc-code="8" op-status="0" last-rc-change="1699999015" exec-time="5" queue-time="0" op-digest="00000000000000000000000000000000" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="C2" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="C2_last_16" operation_key="C2_start_0" operation="start" interval="0" transition-key="16:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;16:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="16" rc-code="0" op-status="0" last-rc-change="1690000016" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="C2_last_17" operation_key="C2_promote_0" operation="promote" interval="0" transition-key="17:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;17:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="17" rc-code="0" op-status="0" last-rc-change="1699999967" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="C2_last_failure_0" operation_key="C2_monitor_11000" operation="monitor" interval="11000" transition-key="18:1:8:00000000-0000-0000-0000-000000000001" transition-magic="4:1;18:1:8:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="18" rc-code="1" op-status="4" last-rc-change="1690000018" exec-time="5" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="C3" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="C3_last_failure_0" operation_key="C3_monitor_0" operation="monitor" interval="0" transition-key="19:1:7:00000000-0000-0000-0000-000000000001" transition-magic="4:0;19:1:7:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="19" rc-code="0" op-status="4" last-rc-change="1699999969" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="C3_last_20" operation_key="C3_promote_0" operation="promote" interval="0" transition-key="20:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;20:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="20" rc-code="0" op-status="0" last-rc-change="1699999020" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="D" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="D_last_21" operation_key="D_start_0" operation="start" interval="0" transition-key="21:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;21:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="21" rc-code="0" op-status="0" last-rc-change="1699999971" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="D_monitor_10000" operation_key="D_monitor_10000" operation="monitor" interval="10000" transition-key="22:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;22:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="22" rc-code="0" op-status="0" last-rc-change="1699999972" exec-time="5" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="E" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="E_last_23" operation_key="E_monitor_0" operation="monitor" interval="0" transition-key="23:1:7:00000000-0000-0000-0000-000000000001" transition-magic="0:7;23:1:7:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="23" rc-code="7" op-status="0" last-rc-change="1699999973" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
</lrm_resources></lrm>
</node_state>
</status>
</cib>

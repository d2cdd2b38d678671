<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="1" have-quorum="1" dc-uuid="2" execution-date="1700000000">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="opt-0" name="stonith-enabled" value="true"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1">
</node>
<node id="2" uname="n2">
</node>
<node id="3" uname="n3">
</node>
</nodes>
<resources>
<primitive id="F" class="stonith" type="fence_dummy">
<operations>
<op id="F-monitor-10s" name="monitor" interval="10s" on-fail="restart"/>
</operations>
</primitive>
<clone id="cA">
<meta_attributes id="cA-meta">
<nvpair id="cA-meta-1" name="interleave" value="true"/>
</meta_attributes>
<primitive id="A" class="ocf" provider="pacemaker" type="Dummy">
<meta_attributes id="A-meta">
<nvpair id="A-meta-2" name="priority" value="10"/>
</meta_attributes>
<operations>
<op id="A-monitor-10s" name="monitor" interval="10s"/>
</operations>
</primitive>
</clone>
</resources>
<constraints>
<rsc_location id="l0" rsc="cA" node="n2" score="500" resource-discovery="exclusive"/>
<rsc_location id="l1" rsc="F" node="n1" score="-INFINITY"/>
<rsc_colocation id="c2" rsc="F" with-rsc="cA" score="INFINITY"/>
<rsc_colocation id="c3" rsc="F" with-rsc="cA" score="INFINITY"/>
<rsc_order id="o4" first="cA" then="F" kind="Mandatory"/>
<rsc_order id="o5" first="F" then="cA" kind="Optional" symmetrical="false" first-action="demote" then-action="promote"/>
<rsc_order id="o6" first="cA" then="F" kind="Mandatory" symmetrical="false"/>
</constraints>
</configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="made">
<transient_attributes id="1"><instance_attributes id="ta0">
<nvpair id="ta0-0" name="shutdown" value="1699999000"/>
</instance_attributes></transient_attributes>
<lrm id="1"><lrm_resources>
<lrm_resource id="F" class="stonith" type="fence_dummy">
<lrm_rsc_op id="F_last_1" operation_key="F_monitor_0" operation="monitor" interval="0" transition-key="1:1:7:00000000-0000-0000-0000-000000000001" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="1" rc-code="7" op-status="0" last-rc-change="1699999001" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="A" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="A_last_2" operation_key="A_start_0" operation="start" interval="0" transition-key="2:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="2" rc-code="0" op-status="0" last-rc-change="1699999002" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="A_monitor_10000" operation_key="A_monitor_10000" operation="monitor" interval="10000" transition-key="3:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;3:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="3" rc-code="0" op-status="0" last-rc-change="1699999003" exec-time="5" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" crm_feature_set="3.16.1"/>
</lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="2" uname="n2" in_ccm="false" crmd="offline" join="member" expected="member" crm-debug-origin="made">
<lrm id="2"><lrm_resources>
<lrm_resource id="F" class="stonith" type="fence_dummy">
<lrm_rsc_op id="F_last_4" operation_key="F_start_0" operation="start" interval="0" transition-key="4:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;4:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="4" rc-code="0" op-status="0" last-rc-change="1690000004" exec-time="5" queue-time="0" op-digest="00000000000000000000000000000000" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="F_last_failure_0" operation_key="F_monitor_10000" operation="monitor" interval="10000" transition-key="5:1:0:00000000-0000-0000-0000-000000000001" transition-magic="4:5;5:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="5" rc-code="5" op-status="4" last-rc-change="1699999005" exec-time="5" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="A" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="A_last_6" operation_key="A_start_0" operation="start" interval="0" transition-key="6:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;6:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="6" rc-code="0" op-status="0" last-rc-change="1699999956" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart=" q " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="A_monitor_10000" operation_key="A_monitor_10000" operation="monitor" interval="10000" transition-key="7:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;7:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="7" rc-code="0" op-status="0" last-rc-change="1699999957" exec-time="5" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" crm_feature_set="3.16.1"/>
</lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="made">
<lrm id="3"><lrm_resources>
<lrm_resource id="A" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="A_last_8" operation_key="A_start_0" operation="start" interval="0" transition-key="8:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;8:1:0:00000000-0000-0000-0000-000000000001" on_node="n3" call-id="8" rc-code="0" op-status="0" last-rc-change="1690000008" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="A_monitor_10000" operation_key="A_monitor_10000" operation="monitor" interval="10000" transition-key="9:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;9:1:0:00000000-0000-0000-0000-000000000001" on_node="n3" call-id="9" rc-code="0" op-status="0" last-rc-change="1690000009" exec-time="5" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" crm_feature_set="3.16.1"/>
</lrm_resource>
</lrm_resources></lrm>
</node_state>
</status>
</cib>

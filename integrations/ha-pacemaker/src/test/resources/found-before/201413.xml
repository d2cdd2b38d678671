<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="1" have-quorum="1" dc-uuid="1" execution-date="1700000000">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="opt-0" name="stonith-enabled" value="false"/>
<nvpair id="opt-1" name="concurrent-fencing" value="true"/>
<nvpair id="opt-2" name="node-health-strategy" value="only-green"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1">
</node>
<node id="2" uname="n2">
<instance_attributes id="na1">
<nvpair id="na-3" name="rack" value="b"/>
</instance_attributes>
</node>
<node id="3" uname="n3">
<instance_attributes id="na2">
<nvpair id="na-4" name="rack" value="a"/>
</instance_attributes>
</node>
<node id="4" uname="n4">
</node>
<node id="5" uname="n5">
<instance_attributes id="na4">
<nvpair id="na-5" name="rack" value="a"/>
</instance_attributes>
</node>
</nodes>
<resources>
<group id="gA">
<meta_attributes id="gA-meta">
<nvpair id="gA-meta-6" name="target-role" value="Stopped"/>
<nvpair id="gA-meta-7" name="resource-stickiness" value="INFINITY"/>
</meta_attributes>
<primitive id="A1" class="ocf" provider="pacemaker" type="Dummy">
<meta_attributes id="A1-meta">
<nvpair id="A1-meta-8" name="allow-migrate" value="true"/>
</meta_attributes>
<instance_attributes id="A1-params">
<nvpair id="A1-params-9" name="p" value="1"/>
</instance_attributes>
<operations>
<op id="A1-monitor-10s" name="monitor" interval="10s"/>
</operations>
</primitive>
</group>
<clone id="cB">
<meta_attributes id="cB-meta">
<nvpair id="cB-meta-10" name="promotable" value="true"/>
<nvpair id="cB-meta-11" name="interleave" value="true"/>
<nvpair id="cB-meta-12" name="notify" value="true"/>
</meta_attributes>
<primitive id="B" class="ocf" provider="pacemaker" type="Stateful">
<meta_attributes id="B-meta">
<nvpair id="B-meta-13" name="failure-timeout" value="600"/>
<nvpair id="B-meta-14" name="requires" value="quorum"/>
</meta_attributes>
<operations>
<op id="B-monitor-11s" name="monitor" interval="11s" role="Promoted" on-fail="stop"/>
<op id="B-demote-0" name="demote" interval="0"/>
</operations>
</primitive>
</clone>
<clone id="cC">
<meta_attributes id="cC-meta">
<nvpair id="cC-meta-15" name="promotable" value="true"/>
<nvpair id="cC-meta-16" name="clone-max" value="2"/>
</meta_attributes>
<primitive id="C" class="ocf" provider="pacemaker" type="Stateful">
</primitive>
</clone>
</resources>
<constraints>
<rsc_location id="l0" rsc="cC" node="n2" score="100" resource-discovery="exclusive"/>
<rsc_colocation id="c1" rsc="gA" with-rsc="cC" score="500" with-rsc-role="Promoted"/>
<rsc_order id="o2" first="cC" then="gA" kind="Mandatory" first-action="demote" then-action="promote"/>
<rsc_order id="o3" first="cB" then="gA" kind="Serialize"/>
</constraints>
</configuration>
<status>
<node_state id="1" uname="n1" in_ccm="false" crmd="offline" join="down" expected="down" crm-debug-origin="made">
<transient_attributes id="1"><instance_attributes id="ta0">
<nvpair id="ta0-0" name="shutdown" value="1699999000"/>
<nvpair id="ta0-1" name="master-B" value="100"/>
</instance_attributes></transient_attributes>
<lrm id="1"><lrm_resources>
<lrm_resource id="A1" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="A1_last_1" operation_key="A1_stop_0" operation="stop" interval="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="1" rc-code="0" op-status="0" last-rc-change="1699999951" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="B" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="B_last_2" operation_key="B_start_0" operation="start" interval="0" transition-key="2:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="2" rc-code="0" op-status="0" last-rc-change="1690000002" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="C" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="C_last_3" operation_key="C_start_0" operation="start" interval="0" transition-key="3:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;3:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="3" rc-code="0" op-status="0" last-rc-change="1699999953" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="C_last_4" operation_key="C_promote_0" operation="promote" interval="0" transition-key="4:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;4:1:0:00000000-0000-0000-0000-000000000001" on_node="n1" call-id="4" rc-code="0" op-status="0" last-rc-change="1699999954" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="2" uname="n2" in_ccm="false" crmd="offline" join="member" expected="member" crm-debug-origin="made">
<transient_attributes id="2"><instance_attributes id="ta1">
<nvpair id="ta1-0" name="master-B" value="10"/>
</instance_attributes></transient_attributes>
<lrm id="2"><lrm_resources>
<lrm_resource id="C" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="C_last_5" operation_key="C_start_0" operation="start" interval="0" transition-key="5:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;5:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="5" rc-code="0" op-status="0" last-rc-change="1699999955" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="C_last_6" operation_key="C_promote_0" operation="promote" interval="0" transition-key="6:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;6:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="6" rc-code="0" op-status="0" last-rc-change="1690000006" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="C_last_failure_0" operation_key="C_stop_0" operation="stop" interval="0" transition-key="7:1:0:00000000-0000-0000-0000-000000000001" transition-magic="4:1;7:1:0:00000000-0000-0000-0000-000000000001" on_node="n2" call-id="7" rc-code="1" op-status="4" last-rc-change="1699999957" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="3" uname="n3" in_ccm="true" crmd="offline" join="member" expected="member" crm-debug-origin="made">
<transient_attributes id="3"><instance_attributes id="ta2">
<nvpair id="ta2-0" name="shutdown" value="1699999000"/>
<nvpair id="ta2-1" name="master-C" value="100"/>
</instance_attributes></transient_attributes>
<lrm id="3"><lrm_resources>
<lrm_resource id="A1" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="A1_last_8" operation_key="A1_monitor_0" operation="monitor" interval="0" transition-key="8:1:7:00000000-0000-0000-0000-000000000001" transition-magic="0:7;8:1:7:00000000-0000-0000-0000-000000000001" on_node="n3" call-id="8" rc-code="7" op-status="0" last-rc-change="1699999008" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="C" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="C_migrate_from_0" operation_key="C_migrate_from_0" operation="migrate_from" interval="0" transition-key="9:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;9:1:0:00000000-0000-0000-0000-000000000001" on_node="n3" call-id="9" rc-code="0" op-status="0" last-rc-change="1699999959" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" migrate_source="n1" migrate_target="n3" crm_feature_set="3.16.1"/>
</lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="4" uname="n4" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="made">
<lrm id="4"><lrm_resources>
<lrm_resource id="B" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="B_last_10" operation_key="B_monitor_0" operation="monitor" interval="0" transition-key="10:1:7:00000000-0000-0000-0000-000000000001" transition-magic="0:7;10:1:7:00000000-0000-0000-0000-000000000001" on_node="n4" call-id="10" rc-code="7" op-status="0" last-rc-change="1699999010" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="C" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="C_last_11" operation_key="C_start_0" operation="start" interval="0" transition-key="11:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;11:1:0:00000000-0000-0000-0000-000000000001" on_node="n4" call-id="11" rc-code="0" op-status="0" last-rc-change="1699999961" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="C_migrate_to_0" operation_key="C_migrate_to_0" operation="migrate_to" interval="0" transition-key="12:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;12:1:0:00000000-0000-0000-0000-000000000001" on_node="n4" call-id="12" rc-code="0" op-status="0" last-rc-change="1699999012" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" migrate_source="n4" migrate_target="n1" crm_feature_set="3.16.1"/>
</lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="5" uname="n5" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="made">
<transient_attributes id="5"><instance_attributes id="ta4">
<nvpair id="ta4-0" name="master-B" value="5"/>
<nvpair id="ta4-1" name="master-C" value="100"/>
</instance_attributes></transient_attributes>
<lrm id="5"><lrm_resources>
<lrm_resource id="A1" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="A1_last_13" operation_key="A1_start_0" operation="start" interval="0" transition-key="13:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;13:1:0:00000000-0000-0000-0000-000000000001" on_node="n5" call-id="13" rc-code="0" op-status="0" last-rc-change="1690000013" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart=" q " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="A1_last_failure_0" operation_key="A1_monitor_10000" operation="monitor" interval="10000" transition-key="14:1:0:00000000-0000-0000-0000-000000000001" transition-magic="4:1;14:1:0:00000000-0000-0000-0000-000000000001" on_node="n5" call-id="14" rc-code="1" op-status="4" last-rc-change="1690000014" exec-time="5" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" crm_feature_set="3.16.1"/>
</lrm_resource>
<lrm_resource id="C" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="C_last_failure_0" operation_key="C_monitor_0" operation="monitor" interval="0" transition-key="15:1:7:00000000-0000-0000-0000-000000000001" transition-magic="4:0;15:1:7:00000000-0000-0000-0000-000000000001" on_node="n5" call-id="15" rc-code="0" op-status="4" last-rc-change="1690000015" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
<lrm_rsc_op id="C_last_16" operation_key="C_promote_0" operation="promote" interval="0" transition-key="16:1:0:00000000-0000-0000-0000-000000000001" transition-magic="0:0;16:1:0:00000000-0000-0000-0000-000000000001" on_node="n5" call-id="16" rc-code="0" op-status="0" last-rc-change="1699999966" exec-time="5" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" crm_feature_set="3.16.1"/>
</lrm_resource>
</lrm_resources></lrm>
</node_state>
</status>
</cib>

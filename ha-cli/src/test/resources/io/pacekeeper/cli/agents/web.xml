<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="0" have-quorum="1">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="host1"/>
      <node id="2" uname="host2"/>
      <node id="3" uname="host3"/>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_lab">
        <instance_attributes id="power-p">
          <nvpair id="power-lab" name="lab" value="@LAB@"/>
          <nvpair id="power-hosts" name="pcmk_host_list" value="host1 host2 host3"/>
        </instance_attributes>
      </primitive>
      <group id="web">
        <meta_attributes id="web-m">
          <nvpair id="web-threshold" name="migration-threshold" value="1"/>
          <nvpair id="web-stickiness" name="resource-stickiness" value="100"/>
        </meta_attributes>
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="address-p"><nvpair id="address-ip" name="ip" value="@NET@.200"/></instance_attributes>
        </primitive>
        <primitive id="nginx" class="ocf" provider="heartbeat" type="nginx">
          <instance_attributes id="nginx-p"><nvpair id="nginx-file" name="configfile" value="@LAB@/nginx.conf"/></instance_attributes>
          <operations><op id="nginx-monitor" name="monitor" interval="1s" timeout="5s"/></operations>
        </primitive>
      </group>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>

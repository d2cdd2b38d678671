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
      <clone id="db-clone">
        <meta_attributes id="db-m">
          <nvpair id="db-promotable" name="promotable" value="true"/>
          <nvpair id="db-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="lab" type="Recorder">
          <instance_attributes id="db-p"><nvpair id="db-lab" name="lab" value="@LAB@"/></instance_attributes>
          <operations>
            <op id="db-promoted" name="monitor" interval="3s" timeout="20s" role="Promoted"/>
            <op id="db-unpromoted" name="monitor" interval="4s" timeout="20s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>

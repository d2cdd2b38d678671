<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="0" have-quorum="1">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="a">
        <instance_attributes id="a-is">
          <nvpair id="a-zone" name="zone" value="west"/>
          <nvpair id="a-speed" name="speed" value="10"/>
          <nvpair id="a-os" name="os" value="1.9"/>
        </instance_attributes>
      </node>
      <node id="2" uname="b">
        <instance_attributes id="b-is">
          <nvpair id="b-zone" name="zone" value="west"/>
          <nvpair id="b-speed" name="speed" value="30"/>
          <nvpair id="b-os" name="os" value="1.10"/>
        </instance_attributes>
      </node>
      <node id="3" uname="c">
        <instance_attributes id="c-is">
          <nvpair id="c-zone" name="zone" value="east"/>
          <nvpair id="c-speed" name="speed" value="20"/>
          <nvpair id="c-os" name="os" value="1.11"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="fast" class="systemd" type="fast"/>
      <primitive id="near" class="systemd" type="near"/>
      <primitive id="modern" class="systemd" type="modern"/>
      <primitive id="office" class="systemd" type="office"/>
      <primitive id="only" class="systemd" type="only"/>
      <primitive id="user" class="systemd" type="user"/>
    </resources>
    <constraints>
      <rsc_location id="l1" rsc="fast">
        <rule id="r1" score-attribute="speed"><expression id="e1" attribute="speed" operation="defined"/></rule>
      </rsc_location>
      <rsc_colocation id="same-zone" rsc="near" with-rsc="fast" score="INFINITY" node-attribute="zone" influence="false"/>
      <rsc_location id="l2" rsc="near" node="b" score="-INFINITY"/>
      <rsc_location id="l3" rsc="modern">
        <rule id="r3" score="-INFINITY" boolean-op="or">
          <expression id="e2" attribute="os" operation="lt" value="1.10" type="version"/>
          <rule id="r4" score="0">
            <expression id="e3" attribute="zone" operation="eq" value="WEST"/>
            <date_expression id="e4" operation="lt" end="2027-01-01 08:00:00 +01:00"/>
          </rule>
        </rule>
      </rsc_location>
      <rsc_location id="l4" rsc="office">
        <rule id="r5" score="-INFINITY">
          <date_expression id="e5" operation="date_spec"><date_spec id="weekend" weekdays="6-7"/></date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="l5" rsc="only" node="b" score="0" resource-discovery="exclusive"/>
      <rsc_order id="either">
        <resource_set id="s1" sequential="false" require-all="false"><resource_ref id="only"/><resource_ref id="office"/></resource_set>
        <resource_set id="s2"><resource_ref id="user"/></resource_set>
      </rsc_order>
    </constraints>
  </configuration>
  <status/>
</cib>

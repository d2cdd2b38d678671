<?xml version="1.0" encoding="UTF-8"?>
<!--
  Dates the file "mark" to the time "begun". It deletes the file instead if "jars" has a module from a
  Maven repository, which may be older than the sources.
-->
<project default="built" xmlns:if="ant:if" xmlns:unless="ant:unless">
  <target name="built">
    <condition property="partial">
      <contains string="${jars}" substring="/io/pacekeeper/ha-"/>
    </condition>
    <delete if:set="partial" file="${mark}"/>
    <touch unless:set="partial" file="${mark}" datetime="${begun}" pattern="yyyy-MM-dd HH:mm:ss.SSSZ"/>
  </target>
</project>

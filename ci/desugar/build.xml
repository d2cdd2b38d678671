<?xml version="1.0" encoding="UTF-8"?>
<!--
  Runs Desugar for one module. Each module compiles the task for itself,
  so that none depends on this one and each can be built alone.
-->
<project name="desugar" default="desugar">
  <target name="desugar">
    <dirname property="here" file="${ant.file.desugar}"/>
    <mkdir dir="${target}/desugar"/>
    <javac srcdir="${here}/src/main/java" excludes="**/package-info.java" destdir="${target}/desugar"
        classpath="${libraries}" includeantruntime="false" release="17" encoding="UTF-8" debug="true"/>
    <taskdef name="desugar" classname="io.pacekeeper.desugar.Desugar" classpath="${target}/desugar"/>
    <!--
      These packages only compute. All other code keeps its lambdas, which a JVM generates without the jar:
      that code must stop services and end its node even after a deployment has overwritten the jar.
    -->
    <desugar target="${target}" packages="io/pacekeeper/(core|store/json)/"/>
  </target>
</project>

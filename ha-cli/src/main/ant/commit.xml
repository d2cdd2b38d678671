<?xml version="1.0" encoding="UTF-8"?>
<!--
  Writes the commit of the folder "sources" into the file commit.txt of the folder "classes", for
  pk to show. The file is empty if git cannot tell. "work" is a folder for temporary files.

  It asks git itself, because git-commit-id-maven-plugin 9.2.0 names the commit of the main checkout
  in a worktree. Git is told where the repository is, so it takes none of a folder above, and also
  reads one that another user owns. It changes nothing there, and asks no remote.
-->
<project default="commit" xmlns:if="ant:if">
  <macrodef name="git">
    <attribute name="arguments"/>
    <attribute name="into"/>
    <sequential>
      <exec executable="git" dir="${sources}" timeout="60000" failifexecutionfails="false"
          outputproperty="@{into}" resultproperty="@{into}.status" discardError="true">
        <env key="GIT_NO_LAZY_FETCH" value="1"/>
        <arg line="--git-dir=.git --work-tree=. --no-optional-locks @{arguments}"/>
      </exec>
    </sequential>
  </macrodef>

  <target name="commit">
    <property environment="env"/>
    <condition property="askable">
      <and>
        <available file="${sources}/.git"/>
        <or>
          <available file="git" type="file" filepath="${env.PATH}"/>
          <available file="git.exe" type="file" filepath="${env.Path}"/>
        </or>
      </and>
    </condition>
    <git if:set="askable" arguments="rev-parse --verify HEAD" into="head"/>
    <git if:set="askable" arguments="status --porcelain --untracked-files=no --no-renames" into="changes"/>

    <condition property="mark" value="" else=" changed">
      <equals arg1="${changes}" arg2=""/>
    </condition>
    <condition property="line" value="${head}${mark}" else="">
      <equals arg1="${head.status} ${changes.status}" arg2="0 0"/>
    </condition>

    <!-- A file that is only newer would make Maven build the jar, and all that depends on it, again. -->
    <echo file="${work}/commit.txt" message="${line}&#10;"/>
    <copy todir="${classes}" overwrite="true">
      <fileset file="${work}/commit.txt">
        <different targetdir="${classes}"/>
      </fileset>
    </copy>
  </target>
</project>

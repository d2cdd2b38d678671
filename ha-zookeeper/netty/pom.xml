<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.pacekeeper</groupId>
    <artifactId>pacekeeper-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>ha-zookeeper-netty</artifactId>
  <name>Pacekeeper Netty for ZooKeeper</name>
  <description>Brings the Netty that TLS to ZooKeeper needs. It has no code.</description>

  <properties>
    <module.name>io.pacekeeper.zookeeper.netty</module.name>
    <module.tested>false</module.tested>
    <!-- The pom is its only source. -->
    <maven.source.includePom>true</maven.source.includePom>
  </properties>

  <dependencies>
    <!--
      Maven takes the nearest version of each jar. In ha-zookeeper itself, this one would tie with the Netty of a library
      such as Lettuce, and the application would get a mix of both. From here it is one step farther away, and loses.
    -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
      <version>${zookeeper-netty.version}</version>
    </dependency>
  </dependencies>
</project>

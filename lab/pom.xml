<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.pacekeeper</groupId>
    <artifactId>pacekeeper-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>pacekeeper-lab</artifactId>
  <name>Pacekeeper Lab</name>
  <description>Tests of the whole project: its architecture, its manual, real processes under faults. Not published.</description>

  <properties>
    <module.name>io.pacekeeper.lab</module.name>
    <module.program>true</module.program>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-zookeeper</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-postgresql</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <!-- For the nodes of earlier releases. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The tests run the examples, and all their JVMs log as the examples do. -->
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-examples</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- For the tests of the architecture, which look at every module. -->
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-micrometer</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-spring-boot</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>pacekeeper-programs</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.curator</groupId>
      <artifactId>curator-recipes</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The schema of the manifests for Kubernetes, without a client. -->
    <dependency>
      <groupId>io.kubernetes</groupId>
      <artifactId>client-java-api</artifactId>
      <version>${kubernetes.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
      <version>${gson.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <version>${snakeyaml.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.pacekeeper</groupId>
    <artifactId>pacekeeper-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>ha-testkit</artifactId>
  <name>Pacekeeper Testkit</name>
  <description>Tests of services that run on Pacekeeper: a cluster in memory for JUnit, and contracts for extensions.</description>

  <properties>
    <module.name>io.pacekeeper.testkit</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-jobs</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <!--
      The test kit uses no class of this small jar. The jar gives JUnit's API to an application that has none, but one level
      deeper than an application's own JUnit, which Maven therefore prefers.
      (Maven takes the nearest version, and the first of two that are equally near. Gradle takes the highest.)
      In place of this jar, each alternative would break some application:
      * The API itself breaks one that lists another version of junit-jupiter or junit-jupiter-engine below the kit.
      * The API as "provided" breaks one that has no JUnit of its own.
      * junit-jupiter breaks one that has another version of only junit-jupiter-api, or mockito-junit-jupiter.
      * junit-jupiter without its engine and junit-jupiter-params breaks parameterized tests, and spring-boot-starter-test below the kit.
      * junit-jupiter-params breaks one that lists junit-jupiter 5.11.4 below the kit.
      See docs/design/build.md#dependencies.
    -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-migrationsupport</artifactId>
      <exclusions>
        <exclusion>
          <groupId>junit</groupId>
          <artifactId>junit</artifactId>
        </exclusion>
      </exclusions>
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
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.projectreactor</groupId>
      <artifactId>reactor-core</artifactId>
      <version>${reactor.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>

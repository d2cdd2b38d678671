<?xml version="1.0" encoding="UTF-8"?>
<!--
  An application on PostgreSQL with the exclusion that docs/postgresql.md shows. Built by the module ci, in
  mvn verify -Pslow. ShopWithoutZooKeeperTest runs an application without the jars that are banned here.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>consumer</groupId>
  <artifactId>without-zookeeper</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <dependencies>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-spring-boot-starter</artifactId>
      <version>@project.version@</version>
      <exclusions>
        <exclusion>
          <groupId>io.pacekeeper</groupId>
          <artifactId>ha-zookeeper</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-postgresql</artifactId>
      <version>@project.version@</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <excludes>
                    <exclude>io.pacekeeper:ha-zookeeper</exclude>
                    <exclude>org.apache.zookeeper</exclude>
                    <exclude>org.apache.curator</exclude>
                    <exclude>org.apache.yetus</exclude>
                    <exclude>io.netty</exclude>
                    <exclude>io.dropwizard.metrics</exclude>
                    <exclude>org.xerial.snappy</exclude>
                    <!-- Frameworks choose their mapper by what they find. -->
                    <exclude>*:jackson-databind</exclude>
                    <exclude>*:jackson-annotations</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

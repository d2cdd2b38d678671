<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.pacekeeper</groupId>
    <artifactId>pacekeeper-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>ha-cli</artifactId>
  <name>Pacekeeper CLI</name>
  <description>pk, the command line of a cluster, and the demonstration node it can start.</description>

  <properties>
    <module.name>io.pacekeeper.cli</module.name>
    <module.program>true</module.program>
    <maven.build.timestamp.format>yyyy-MM-dd HH:mm:ss.SSSZ</maven.build.timestamp.format>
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
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-jobs</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-agents</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-pacemaker</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-web</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-micrometer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
      <exclusions>
        <!-- 2 MB for Protobuf. pk serves the text format. -->
        <exclusion>
          <groupId>io.prometheus</groupId>
          <artifactId>prometheus-metrics-exposition-formats</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-exposition-textformats</artifactId>
      <version>${prometheus.version}</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.jetty.ee10</groupId>
      <artifactId>jetty-ee10-servlet</artifactId>
      <version>${jetty.version}</version>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- What tokens are for: a database that refuses an older one. -->
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-jdbc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>ha-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.pacekeeper</groupId>
      <artifactId>pacekeeper-programs</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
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
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Runs src/main/ant/commit.xml in a test. The version is that of maven-antrun-plugin. -->
    <dependency>
      <groupId>org.apache.ant</groupId>
      <artifactId>ant</artifactId>
      <version>1.10.18</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The commit that pk shows with its version. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>commit</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <ant antfile="src/main/ant/commit.xml" inheritAll="false">
                  <property name="sources" location=".."/>
                  <property name="work" location="${project.build.directory}"/>
                  <property name="classes" location="${project.build.outputDirectory}/io/pacekeeper/cli"/>
                </ant>
              </target>
            </configuration>
          </execution>
          <!-- ./pk builds again only if a source has changed since this build began. -->
          <execution>
            <id>built</id>
            <phase>verify</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <ant antfile="src/main/ant/built.xml" inheritAll="false">
                  <property name="mark" location="${project.build.directory}/pk.built"/>
                  <property name="begun" value="${maven.build.timestamp}"/>
                  <property name="jars" refid="maven.runtime.classpath"/>
                </ant>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The class path of ./pk: everything but the tests, in one folder. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <id>class-path</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

<configuration>
  <appender name="ERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <charset>UTF-8</charset>
      <pattern>%d{HH:mm:ss.SSS} %-5level %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.pacekeeper" level="INFO"/>
  <logger name="org.apache.zookeeper.client.StaticHostProvider" level="OFF"/>
  <root level="ERROR">
    <appender-ref ref="ERR"/>
  </root>
</configuration>

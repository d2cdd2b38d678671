<configuration>
  <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <charset>UTF-8</charset>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="org.apache" level="ERROR"/>
  <logger name="org.apache.zookeeper.client.StaticHostProvider" level="OFF"/>
  <root level="INFO">
    <appender-ref ref="OUT"/>
  </root>
</configuration>

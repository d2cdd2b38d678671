<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} [%thread] %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.pacekeeper" level="INFO"/>
  <!-- Both log every lost connection, and the tests lose many on purpose. -->
  <logger name="org.apache.zookeeper" level="OFF"/>
  <logger name="org.apache.curator" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>

<configuration>
  <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="org.apache" level="ERROR"/>
  <logger name="org.apache.zookeeper.client.StaticHostProvider" level="OFF"/>
  <logger name="io.debezium" level="WARN"/>
  <logger name="org.eclipse.jetty" level="WARN"/>
  <logger name="org.quartz" level="WARN"/>
  <root level="INFO">
    <appender-ref ref="OUT"/>
  </root>
</configuration>

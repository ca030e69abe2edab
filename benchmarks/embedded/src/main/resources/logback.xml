<?xml version="1.0" encoding="UTF-8"?>
<!-- The level of an embedded kq node. Without a configuration Logback writes DEBUG, which would slow Kafka's broker alone. -->
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d %-5level %logger{0} %msg%n</pattern></encoder>
  </appender>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>

<!-- No appender: the simulations would print every injected fault. Tests of log lines attach their own. -->
<configuration>
  <root level="INFO"/>
</configuration>

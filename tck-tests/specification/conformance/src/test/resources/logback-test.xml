<configuration>
    <!-- Some hundred tests that connect and go: only what is out of the ordinary. -->
    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} %-5level %-18logger{0} %msg%n</pattern>
        </encoder>
    </appender>
    <root level="WARN">
        <appender-ref ref="console"/>
    </root>
</configuration>

package example.flink;

import java.util.List;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Runs Flink within this process, with four subtasks, and listens on loopback only. */
final class LocalFlink {
    private LocalFlink() {}

    static StreamExecutionEnvironment create(Configuration settings) {
        Configuration all = new Configuration(settings);
        for (String address : List.of("rest.bind-address", "jobmanager.bind-host", "taskmanager.bind-host")) {
            all.setString(address, "127.0.0.1");
        }
        return StreamExecutionEnvironment.createLocalEnvironment(4, all);
    }
}

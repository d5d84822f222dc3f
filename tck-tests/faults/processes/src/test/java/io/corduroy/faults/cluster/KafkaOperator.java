package io.corduroy.faults.cluster;

import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.TimeoutException;

/** Sends one request with Kafka's admin client. It does not retry, so its result is the response to that request. */
final class KafkaOperator implements OperationCases.Request {
    private final Admin admin;
    private final Function<Admin, KafkaFuture<Void>> call;

    /** Connects, so that the request is under way as soon as it is sent. */
    KafkaOperator(String bootstrap, Function<Admin, KafkaFuture<Void>> call)
            throws ExecutionException, InterruptedException {
        this.admin = Admin.create(Map.of("bootstrap.servers", bootstrap, "retries", 0));
        this.call = call;
        admin.describeCluster().controller().get();
    }

    /** Every error but a timeout or a lost connection counts as a refusal. */
    @Override
    public void send() throws JMSException, InterruptedException {
        try {
            call.apply(admin).get();
        } catch (ExecutionException e) {
            boolean unknown = e.getCause() instanceof TimeoutException || e.getCause() instanceof DisconnectException;
            throw new JMSException(
                    String.valueOf(e.getCause()), (unknown ? ErrorCode.INTERNAL : ErrorCode.INVALID_ARGUMENT).name());
        } finally {
            admin.close(Duration.ZERO);
        }
    }
}

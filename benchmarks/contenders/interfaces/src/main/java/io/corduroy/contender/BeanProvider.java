package io.corduroy.contender;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.load.JmsProvider;
import io.corduroy.load.Letter;
import io.corduroy.load.Workload;
import io.corduroy.ra.CorduroyResourceAdapter;
import io.corduroy.ra.inbound.CorduroyActivationSpec;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.WorkManager;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * Delivers to a message-driven bean with the adapter's defaults. In place of an application server it has a thread
 * pool, and commits each message's XA transaction in one phase. The producers use plain JMS.
 */
public final class BeanProvider extends JmsProvider {

    private final CorduroyResourceAdapter adapter = new CorduroyResourceAdapter();

    /** Starts the adapter. */
    public BeanProvider(String url) throws ResourceException {
        super(new CorduroyConnectionFactory(url));
        Executor threads = Executors.newCachedThreadPool();
        WorkManager work = stub(WorkManager.class, (self, method, arguments) -> {
            threads.execute((Runnable) arguments[0]);
            return null;
        });
        adapter.setUrl(url);
        adapter.start(stub(BootstrapContext.class, (self, method, arguments) -> switch (method.getName()) {
            case "getWorkManager" -> work;
            case "createTimer" -> new Timer(true);
            default -> null;
        }));
    }

    private static <T> T stub(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Override
    public LoadConsumer inlet(Workload workload, int number, Arrivals arrivals) {
        MessageListener listener = new ArrivalListener(new InOrder(arrivals));
        MessageEndpointFactory beans =
                stub(MessageEndpointFactory.class, (self, method, arguments) -> switch (method.getName()) {
                    case "createEndpoint" -> new Bean((XAResource) arguments[0], listener);
                    case "getEndpointClass" -> Bean.class;
                    case "isDeliveryTransacted" -> true;
                    case "hashCode" -> number;
                    case "equals" -> self == arguments[0];
                    default -> "load";
                });
        CorduroyActivationSpec spec = new CorduroyActivationSpec();
        spec.setDestination(workload.destinationName(0));
        spec.setDestinationType("jakarta.jms.Queue");
        return new LoadConsumer() {
            @Override
            public void start() throws ResourceException {
                adapter.endpointActivation(beans, spec);
            }

            @Override
            public void close() {
                adapter.endpointDeactivation(beans, spec);
            }
        };
    }

    private static final class Bean implements MessageEndpoint, MessageListener {
        private final XAResource resource;
        private final MessageListener listener;
        private @Nullable Xid transaction;

        Bean(XAResource resource, MessageListener listener) {
            this.resource = resource;
            this.listener = listener;
        }

        @Override
        public void beforeDelivery(Method method) throws ResourceException {
            transaction = new Transaction(UUID.randomUUID().toString());
            try {
                resource.start(transaction, XAResource.TMNOFLAGS);
            } catch (XAException e) {
                throw new ResourceException(e);
            }
        }

        @Override
        public void onMessage(Message message) {
            listener.onMessage(message);
        }

        @Override
        public void afterDelivery() throws ResourceException {
            try {
                resource.end(Objects.requireNonNull(transaction), XAResource.TMSUCCESS);
                resource.commit(transaction, true);
            } catch (XAException e) {
                throw new ResourceException(e);
            }
        }

        @Override
        public void release() {
            // It holds nothing.
        }
    }

    private record Transaction(String id) implements Xid {
        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return id.getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }

    /** A bean processes ten messages at a time, in no order. This restores each producer's order for the checks. */
    private static final class InOrder implements Arrivals {
        private record Key(int producer, long number) {}

        private final Arrivals arrivals;
        private final Map<Key, Letter> early = new HashMap<>();
        private final Map<Integer, Long> expected = new HashMap<>();

        InOrder(Arrivals arrivals) {
            this.arrivals = arrivals;
        }

        @Override
        public synchronized void arrived(Letter letter, boolean redelivered) {
            long next = expected.getOrDefault(letter.producer(), 0L);
            if (letter.number() < next || early.put(new Key(letter.producer(), letter.number()), letter) != null) {
                arrivals.arrived(letter, redelivered); // a duplicate
            }
            for (Letter due; (due = early.remove(new Key(letter.producer(), next))) != null; next++) {
                arrivals.arrived(due, false);
            }
            expected.put(letter.producer(), next);
        }

        @Override
        public void failed(Exception why) {
            arrivals.failed(why);
        }
    }
}

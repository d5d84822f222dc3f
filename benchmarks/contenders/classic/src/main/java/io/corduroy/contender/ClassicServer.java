package io.corduroy.contender;

import java.nio.file.Path;
import org.apache.activemq.broker.BrokerPlugin;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.region.DestinationInterceptor;
import org.apache.activemq.broker.region.policy.PolicyEntry;
import org.apache.activemq.broker.region.policy.PolicyMap;
import org.apache.activemq.broker.region.virtual.VirtualDestination;
import org.apache.activemq.broker.region.virtual.VirtualDestinationInterceptor;
import org.apache.activemq.broker.region.virtual.VirtualTopic;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.plugin.SubQueueSelectorCacheBrokerPlugin;
import org.apache.activemq.store.kahadb.KahaDBPersistenceAdapter;
import org.apache.activemq.store.kahadb.disk.journal.Journal.JournalDiskSyncStrategy;

/**
 * Starts ActiveMQ Classic with the settings of its distributed {@code activemq.xml}, changing only KahaDB's durability.
 * The limit that discards messages of slow topic subscribers is omitted, since a run with losses is invalid.
 *
 * <p>Arguments: directory, port, FSYNC or OS, and whether queues dispatch while they store, as they do by default.
 * With {@code -Dcontender.amqp=true} the port speaks AMQP. {@code -Dcontender.expiryScanMs} selects the policies for selectors and
 * expiry, and sets the interval of its search for expired messages; 0 turns that off.
 */
public final class ClassicServer {

    private static final int HEAP_PERCENT = 70;
    private static final long STORE_BYTES = 100L << 30;
    private static final long TEMPORARY_BYTES = 50L << 30;
    private static final int SELECTORS_PAGE = Integer.getInteger("contender.maxPageSize", 4_000);

    private ClassicServer() {}

    /** Runs until it is killed. */
    public static void main(String[] args) throws Exception {
        KahaDBPersistenceAdapter store = new KahaDBPersistenceAdapter();
        store.setDirectory(Path.of(args[0], "kahadb").toFile());
        JournalDiskSyncStrategy syncs =
                args[2].equals("FSYNC") ? JournalDiskSyncStrategy.ALWAYS : JournalDiskSyncStrategy.NEVER;
        store.setJournalDiskSyncStrategy(syncs.name());
        store.setConcurrentStoreAndDispatchQueues(Boolean.parseBoolean(args[3]));
        BrokerService broker = new BrokerService();
        broker.setBrokerName("contender");
        broker.setDataDirectory(args[0]);
        broker.setPersistenceAdapter(store);
        broker.setUseJmx(false);
        broker.getSystemUsage().getMemoryUsage().setPercentOfJvmHeap(HEAP_PERCENT);
        broker.getSystemUsage().getStoreUsage().setLimit(STORE_BYTES);
        broker.getSystemUsage().getTempUsage().setLimit(TEMPORARY_BYTES);
        boolean tls = System.getProperty("javax.net.ssl.keyStore") != null;
        String plain = Boolean.getBoolean("contender.amqp") ? "amqp" : "tcp";
        broker.addConnector((tls ? plain.replace("amqp", "amqp+ssl").replace("tcp", "ssl") : plain) + "://127.0.0.1:"
                + args[1] + "?maximumConnections=1000&wireFormat.maxFrameSize=104857600");
        Long expiryScanMs = Long.getLong("contender.expiryScanMs");
        if (expiryScanMs != null) {
            broker.setDestinationPolicy(dispatchPolicy(expiryScanMs));
            broker.setAdvisorySupport(false);
            addVirtualTopics(broker, Path.of(args[0], "selectors.data"));
        }
        broker.start();
        System.out.println("settings: kahadb journalDiskSyncStrategy=" + store.getJournalDiskSyncStrategy()
                + " journalMaxFileLength=" + store.getJournalMaxFileLength() + " preallocationScope="
                + store.getPreallocationScope() + " preallocationStrategy=" + store.getPreallocationStrategy()
                + " concurrentStoreAndDispatchQueues=" + store.isConcurrentStoreAndDispatchQueues()
                + " memoryUsage.percentOfJvmHeap=" + HEAP_PERCENT
                + (expiryScanMs == null
                        ? ""
                        : " expireMessagesPeriod=" + expiryScanMs + " maxPageSize(selectors)=" + SELECTORS_PAGE));
        broker.waitUntilStopped();
    }

    /** The cache keeps the selectors of consumers that are offline, as a durable subscription does. */
    private static void addVirtualTopics(BrokerService broker, Path selectors) {
        VirtualTopic topics = new VirtualTopic();
        topics.setName("load.dispatch.subscriptions.>");
        topics.setSelectorAware(true);
        VirtualDestinationInterceptor interceptor = new VirtualDestinationInterceptor();
        interceptor.setVirtualDestinations(new VirtualDestination[] {topics});
        broker.setDestinationInterceptors(new DestinationInterceptor[] {interceptor});
        SubQueueSelectorCacheBrokerPlugin cache = new SubQueueSelectorCacheBrokerPlugin();
        cache.setPersistFile(selectors.toFile());
        broker.setPlugins(new BrokerPlugin[] {cache});
    }

    private static PolicyMap dispatchPolicy(long expiryScanMs) {
        PolicyEntry all = new PolicyEntry();
        all.setExpireMessagesPeriod(expiryScanMs);
        PolicyEntry selectors = new PolicyEntry();
        selectors.setExpireMessagesPeriod(expiryScanMs);
        selectors.setMaxPageSize(SELECTORS_PAGE);
        PolicyMap policies = new PolicyMap();
        policies.setDefaultEntry(all);
        policies.put(new ActiveMQQueue("load.dispatch.selectors.>"), selectors);
        return policies;
    }
}

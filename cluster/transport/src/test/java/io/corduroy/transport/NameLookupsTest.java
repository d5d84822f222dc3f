package io.corduroy.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NameLookupsTest {
    private static final List<InetAddress> FOUND = List.of(InetAddress.getLoopbackAddress());

    private final CompletableFuture<List<InetAddress>> slowServer = new CompletableFuture<>();
    private final AtomicInteger queries = new AtomicInteger();
    private final NameLookups lookups = new NameLookups(host -> {
        queries.incrementAndGet();
        return host.startsWith("slow") ? slowServer.join() : FOUND;
    });

    @Test
    void slowNamesHoldUpNoOther() throws Exception {
        List<CompletableFuture<List<InetAddress>>> slow = IntStream.range(0, 10)
                .mapToObj(i -> lookups.addressesOf("slow-" + i))
                .toList();

        assertThat(lookups.addressesOf("quick").get()).isEqualTo(FOUND);
        assertThat(slow).noneMatch(CompletableFuture::isDone);
        slowServer.complete(FOUND);
    }

    @Test
    void callersShareARunningLookupButNotAFinishedOne() throws Exception {
        CompletableFuture<List<InetAddress>> first = lookups.addressesOf("slow");
        CompletableFuture<List<InetAddress>> second = lookups.addressesOf("slow");
        slowServer.complete(FOUND);

        assertThat(List.of(first.get(), second.get())).containsOnly(FOUND);
        assertThat(queries).hasValue(1);
        assertThat(lookups.addressesOf("slow").get()).isEqualTo(FOUND);
        assertThat(queries).hasValue(2);
    }
}

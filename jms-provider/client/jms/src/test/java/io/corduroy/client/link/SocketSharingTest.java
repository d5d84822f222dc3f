package io.corduroy.client.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.Link;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SocketSharingTest {
    private final List<String> calls = new ArrayList<>();
    private final Link<?> openLink = (Link<?>) Proxy.newProxyInstance(
            Link.class.getClassLoader(),
            new Class<?>[] {Link.class},
            (proxy, method, arguments) -> calls.add(method.getName()));
    private final SocketSharing sharing = new SocketSharing();

    @Test
    void aConnectionStaysOnItsSocketUntilNoReleaseIsInFlight() {
        leave(true);
        assertThat(calls).doesNotContain("close");

        leave(false);
        assertThat(calls).contains("close");
    }

    private void leave(boolean releasing) {
        sharing.onWaited(TimeUnit.SECONDS.toNanos(1));
        assertThat(sharing.beginLeaving(openLink)).isTrue();
        sharing.leave(openLink, releasing);
    }
}

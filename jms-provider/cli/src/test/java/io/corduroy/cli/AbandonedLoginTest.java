package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.link.LinkContext;
import io.corduroy.server.login.Authenticator;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.InVmTransport;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class AbandonedLoginTest {
    private final ProtocolCodec codec = ProtocolCodec.ofServer(1 << 20);
    private final CountDownLatch checking = new CountDownLatch(1);
    private final CompletableFuture<Authenticator.Verdict> verdict = new CompletableFuture<>();

    @Test
    void aWrongPasswordIsAuditedAlthoughItsClientHasLeft() throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy.audit");
        ListAppender<ILoggingEvent> audit = new ListAppender<>();
        audit.start();
        logger.addAppender(audit);
        try (Loops loops = Loops.start("test", 1)) {
            Loop loop = loops.all().get(0);
            ClientAcceptor acceptor = acceptor();
            InVmTransport<Frame> transport = new InVmTransport<>(codec, LinkOptions.defaults());
            transport.listen("node", loops, acceptor::acceptInVm);
            Link<Frame> link = transport.connect(loop, "node", new WrongPassword());
            checking.await();
            link.close("the login takes too long");
            while (acceptor.connections() > 0) {
                Thread.sleep(1);
            }

            CompletableFuture.runAsync(() -> verdict.complete(Authenticator.Verdict.REJECTED), loop)
                    .get();
        } finally {
            logger.detachAppender(audit);
        }

        assertThat(audit.list)
                .map(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.matches(".*DENIED user=.eve.*authentication failed.*"));
    }

    private ClientAcceptor acceptor() {
        Authenticator slow = login -> {
            checking.countDown();
            return verdict;
        };
        return new ClientAcceptor(
                new LinkContext(
                        1,
                        codec,
                        () -> new MetadataImage(1, List.of()),
                        Optional::empty,
                        LinkContext.ClusterAcceptor.NONE,
                        List.of(),
                        slow,
                        true,
                        1_000,
                        100,
                        100,
                        0,
                        false),
                4,
                Heap.ofProcess());
    }

    private static final class WrongPassword implements LinkHandler<Frame> {
        @Override
        public void onOpen(Link<Frame> link) {
            link.send(new ClientFrame.Hello(
                    ProtocolVersion.OLDEST,
                    ProtocolVersion.NEWEST,
                    new ClientInstanceId(7, 1),
                    "",
                    "eve",
                    "wrong",
                    0,
                    true,
                    "test"));
        }

        @Override
        public void onFrame(Link<Frame> link, Frame frame) {}

        @Override
        public void onClosed(Link<Frame> link, CloseReason reason) {}
    }
}

package io.corduroy.membership;

import org.jgroups.conf.ClassConfigurator;
import org.jgroups.logging.Slf4jLogImpl;
import org.jgroups.protocols.TCP;

/**
 * TCP that logs no error when a node that shuts down has closed its end of a connection first. Public only because JGroups
 * instantiates it.
 */
public final class MemberTcp extends TCP {
    private static final String CLOSED_FIRST = "failed sending graceful close";

    /** Uses TCP's protocol id, so that it is the same protocol on the wire. */
    public MemberTcp() {
        id = ClassConfigurator.getProtocolId(TCP.class);
    }

    @Override
    public void start() throws Exception {
        super.start();
        srv.log(new Slf4jLogImpl(TCP.class) {
            @Override
            public void error(String format, Object... arguments) {
                if (format.contains(CLOSED_FIRST)) {
                    debug(format, arguments);
                } else {
                    super.error(format, arguments);
                }
            }
        });
    }
}

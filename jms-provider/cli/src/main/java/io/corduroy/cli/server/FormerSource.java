package io.corduroy.cli.server;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.server.Node;
import io.corduroy.server.mirror.StoredSource;
import java.io.IOException;
import org.slf4j.LoggerFactory;

/** Lets a promoted server fence its source. The command does this, because the URL's options need the client. */
final class FormerSource {
    private FormerSource() {}

    /** Begins in the background, if the node's directory asks for it. The server runs on if that fails. */
    static void fenceFrom(Node node) {
        try {
            node.fenceFormerSource(stored -> new UrlSource(stored));
        } catch (IOException | CommandFailure e) {
            LoggerFactory.getLogger(FormerSource.class)
                    .error(
                            "this server cannot fence its former source; run \"corduroy mirror fence\" there, and delete the file {}: {}",
                            StoredSource.TO_FENCE,
                            e.getMessage());
        }
    }
}

package io.corduroy.cli.definitions;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.admin.AdminAuthorizer;
import io.corduroy.server.admin.AdminService;
import io.corduroy.server.admin.StartupImport;
import io.corduroy.server.config.ConfigException;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Imports {@code node.definitions} inside a starting server. A failed change stops the start: the access rules may be missing. */
public final class StartupDefinitions implements StartupImport {
    private static final Logger LOG = LoggerFactory.getLogger(StartupDefinitions.class);
    private static final int TIMEOUT_MINUTES = 2;

    @Override
    public Changes read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            Definitions definitions = DefinitionsReader.read(in, file.toString(), LOG::warn);
            return (service, unlessEnforced) ->
                    apply(definitions, unlessEnforced, (verb, arguments) -> run(service, verb, arguments));
        } catch (InvalidArgumentException e) {
            throw new ConfigException("node.definitions: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new ConfigException("node.definitions: cannot read " + file + ": " + e, e);
        }
    }

    private static void apply(Definitions definitions, boolean unlessEnforced, ServerDefinitions.Verbs server)
            throws IOException {
        try {
            Definitions present = ServerDefinitions.matching(server, definitions);
            if (unlessEnforced && present.isEnforced()) {
                return;
            }
            for (Change change : ImportPlan.of(definitions, present)) {
                if (change.request().isPresent()) {
                    AdminRequest request = change.request().get();
                    server.administer(request.verb(), request.arguments());
                } else {
                    LOG.warn(
                            "a difference from node.definitions is skipped: {} {}: {}",
                            change.kind(),
                            change.name(),
                            change.detail());
                }
            }
        } catch (JMSException | InvalidArgumentException e) {
            throw new IOException("node.definitions was not imported completely: " + e.getMessage(), e);
        }
    }

    private static List<Map<String, String>> run(AdminService service, AdminVerb verb, Map<String, String> arguments)
            throws JMSException {
        CompletableFuture<List<Map<String, String>>> rows = new CompletableFuture<>();
        String failed = verb.key() + " " + arguments + " failed: ";
        try {
            service.execute(
                    new AdminAuthorizer.Caller(AdminAuthorizer.Source.STARTUP, "", ""),
                    AdminRequest.parse(verb, arguments),
                    Completion.of(
                            rows::complete,
                            failure -> rows.completeExceptionally(new JMSException(
                                    failed + failure.text(), failure.code().name()))));
            return rows.orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES).join();
        } catch (InvalidArgumentException | CompletionException e) {
            throw e.getCause() instanceof JMSException refusal ? refusal : new JMSException(failed + e.getMessage());
        }
    }
}

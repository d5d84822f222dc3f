package io.corduroy.server.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class AdminEndpointTest {
    private record AtLevel(int level) implements LinkContext.ClusterAcceptor {
        @Override
        public CompletionStage<List<Map<String, String>>> administer(AdminRequest request) {
            return CompletableFuture.completedFuture(List.of());
        }
    }

    private static List<ErrorCode> errorsAt(int level) {
        List<ErrorCode> errors = new ArrayList<>();
        AdminEndpoint.askCluster(
                new AtLevel(level),
                new AdminRequest(AdminVerb.QUEUE_LIST, Map.of()),
                Completion.of(rows -> {}, failure -> errors.add(failure.code())));
        return errors;
    }

    @Test
    void aNodeThatDoesNotKnowTheLevelYetLetsTheClientRetry() {
        assertThat(errorsAt(0)).containsExactly(ErrorCode.NOT_LEADER);
        assertThat(errorsAt(8)).containsExactly(ErrorCode.UNSUPPORTED_VERSION);
    }
}

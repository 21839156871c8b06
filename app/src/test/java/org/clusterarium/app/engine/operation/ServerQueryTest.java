package org.clusterarium.app.engine.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.clusterarium.model.deployment.NodeReply;
import org.junit.jupiter.api.Test;

class ServerQueryTest {
    @Test
    void anUnreadableViewIsLeftOutOnlyOutsideOfSteps() {
        String id = "a".repeat(40);
        NodeReply readable = NodeReply.Text.of(id + " 10.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-16383\n");

        NodeReply garbled = NodeReply.Text.of("two words\n");

        assertThat(ServerQuery.viewIfReadable(readable))
                .extracting(view -> view.observer().value())
                .containsExactly(id);
        assertThat(ServerQuery.viewIfReadable(garbled)).isEmpty();
        assertThatThrownBy(() -> ServerQuery.views(List.of(garbled))).hasMessageContaining("CLUSTER NODES");
    }
}

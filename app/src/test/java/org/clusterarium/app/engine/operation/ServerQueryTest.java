package org.clusterarium.app.engine.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.deployment.NodeReply;
import org.junit.jupiter.api.Test;

class ServerQueryTest {
    @Test
    void anUnreadableViewDoesNotHideTheOthers() {
        String id = "a".repeat(40);
        NodeReply readable = NodeReply.Text.of(id + " 10.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-16383\n");

        assertThat(ServerQuery.views(List.of(NodeReply.Text.of("two words\n"), readable)))
                .extracting(view -> view.observer().value())
                .containsExactly(id);
    }
}

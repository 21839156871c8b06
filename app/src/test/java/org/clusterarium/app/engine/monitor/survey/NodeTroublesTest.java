package org.clusterarium.app.engine.monitor.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class NodeTroublesTest {
    private static final NodeAddress NODE = NodeAddress.of("10.0.0.1", 6379);
    private static final NodeReply LOADING = new NodeReply.Error("LOADING Redis is loading the dataset in memory");

    private final NodeTroubles troubles = new NodeTroubles(() -> 1);

    private void answers(NodeReply toNodes, NodeReply toInfo) {
        troubles.answeredAll(
                List.of(exchange(NodeCommand.of("CLUSTER", "NODES")), exchange(NodeCommand.of("INFO"))),
                List.of(toNodes, toInfo));
    }

    private static ExchangeListener.Exchange exchange(NodeCommand command) {
        return ExchangeListener.Exchange.poll(1, ConnectionMode.OBSERVE, NODE, command);
    }

    /** Redis answers INFO all the time. */
    @Test
    void aServerThatLoadsItsDataIsInTroubleUntilItAnswersMoreThanInfo() {
        answers(LOADING, NodeReply.Text.of("loading:1"));
        assertThat(troubles.now()).extracting(Trouble::kind).containsExactly(TroubleKind.LOADING);
        answers(NodeReply.Text.of(""), NodeReply.Text.of("loading:0"));
        assertThat(troubles.now()).isEmpty();
        answers(LOADING, NodeReply.Text.of("loading:1"));
        answers(new NodeReply.Error("ERR This instance has cluster support disabled"), NodeReply.Text.of(""));
        assertThat(troubles.now()).isEmpty();
    }
}

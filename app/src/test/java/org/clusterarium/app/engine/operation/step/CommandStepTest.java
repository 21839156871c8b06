package org.clusterarium.app.engine.operation.step;

import static org.assertj.core.api.Assertions.assertThat;

import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelObstacle;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandStepTest {
    /** The replies are those of Redis 6.0 and 6.2. */
    @ParameterizedTest
    @CsvSource({
        "ERR Invalid IP address specified, SENTINEL_TAKES_ONLY_IP",
        "ERR Invalid IP address or hostname specified, SENTINEL_NEEDS_IP"
    })
    void onlyASentinelThatCanResolveNamesIsToldTo(String reply, SentinelObstacle hint) {
        CommandStep step = (CommandStep) CommandStep.of(
                new SentinelStep.Monitor("shop", NodeAddress.of("db1", 6379), 2, NodeAddress.of("10.0.0.1", 26379)));

        assertThat(step.complaint().apply(new NodeReply.Error(reply)).map(Reason::what))
                .contains(hint);
    }
}

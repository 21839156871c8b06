package org.clusterarium.app.engine.operation.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SentinelReadBackTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, 6379, true",
        "10.0.0.2, 6379, false",
        "10.0.0.1, 6380, false",
        "db1, 6379, true",
        "db1, 6380, false"
    })
    void aSentinelMustNameTheAddressThatItWasGiven(String host, int port, boolean isProven) {
        Map<String, NodeReply> reported =
                Map.of("ip", NodeReply.Text.of("10.0.0.1"), "port", NodeReply.Text.of("6379"));

        assertThat(SentinelReadBack.hasAddress(reported, NodeAddress.of(host, port)))
                .isEqualTo(isProven);
    }
}

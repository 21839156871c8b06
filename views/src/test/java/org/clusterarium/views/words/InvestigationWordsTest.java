package org.clusterarium.views.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Map;
import org.clusterarium.model.investigate.ConfigurationComparison;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class InvestigationWordsTest {
    @Test
    void theHeadlineGivesSizesInUnits() {
        ConfigurationComparison comparison = ConfigurationComparison.of(Map.of(
                node(1),
                Map.of("maxmemory", "0", "timeout", "0"),
                node(2),
                Map.of("maxmemory", "0", "timeout", "0"),
                node(3),
                Map.of("maxmemory", "268435456", "timeout", "3600")));

        assertThat(new InvestigationWords(Locale.ENGLISH)
                        .configuration(comparison)
                        .toString())
                .containsPattern("maxmemory is 256.0\\hMiB on")
                .contains("timeout is 3600 on");
    }

    private static NodeAddress node(int port) {
        return NodeAddress.of("10.0.0.1", port);
    }
}

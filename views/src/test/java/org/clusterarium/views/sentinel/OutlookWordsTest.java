package org.clusterarium.views.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class OutlookWordsTest {
    private static String verdict(Locale language, String... heirs) {
        List<NodeAddress> addresses =
                Stream.of(heirs).map(host -> new NodeAddress(host, 6379, 0)).toList();
        return new OutlookWords(language)
                .verdict(new FailoverOutlook(FailoverOutlook.Obstacle.NONE, 3, 3, 2, 2, 1, addresses, Map.of(), false));
    }

    @Test
    void replicasThatAreAsGoodAreNamedTogether() {
        assertThat(verdict(Locale.ENGLISH, "ann", "bob"))
                .isEqualTo("Would fail over: yes, to ann:6379 or bob:6379, depending on which has the newer data."
                        + " Survives the loss of 1 Sentinel.");
        assertThat(verdict(Locale.SIMPLIFIED_CHINESE, "ann", "bob")).contains("能，由 ann:6379 或 bob:6379 中当时数据较多的一个接替。");
        assertThat(verdict(Locale.SIMPLIFIED_CHINESE, "ann")).contains("能，由 ann:6379 接替。");
    }

    @Test
    void aSuccessorInALabHasItsName() {
        FailoverOutlook outlook = new FailoverOutlook(
                FailoverOutlook.Obstacle.NONE,
                3,
                3,
                2,
                2,
                1,
                List.of(NodeAddress.of("127.0.0.12", 6379)),
                Map.of(),
                false);

        assertThat(new OutlookWords(Locale.ENGLISH).verdict(outlook, address -> "A2"))
                .contains("yes, to A2.");
    }
}

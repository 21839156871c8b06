package org.clusterarium.model.parse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.clusterarium.model.parse.ClusterNodesParser.KnownNodeLines;
import org.clusterarium.model.topology.ClusterTopology;
import org.junit.jupiter.api.Test;

class KnownNodeLinesTest {
    private final KnownNodeLines lines = new KnownNodeLines();

    private static String reply(String flags, String times) {
        return "a".repeat(40) + " 10.0.0.1:7000@17000 " + flags + " - " + times + " 3 connected 0-5460\n";
    }

    @Test
    void itReadsWhatTheParserReadsAndSharesTheSlots() {
        ClusterTopology first = lines.parse(reply("master", "0 17"));
        ClusterTopology later = lines.parse(reply("master", "25 21"));

        assertThat(later).isEqualTo(ClusterNodesParser.parse(reply("master", "25 21")));
        assertThat(later.nodes().get(0).slots()).isSameAs(first.nodes().get(0).slots());
        assertThat(lines.parse(reply("master,fail", "25 21")))
                .isEqualTo(ClusterNodesParser.parse(reply("master,fail", "25 21")));
    }

    @Test
    void aKnownLineWithABadTimeIsStillRefused() {
        lines.parse(reply("master", "0 17"));

        assertThatThrownBy(() -> lines.parse(reply("master", "0 soon"))).hasMessageContaining("pong received");
        assertThatThrownBy(() -> lines.parse("too short")).hasMessageContaining("fields");
    }
}

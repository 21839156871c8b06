package org.clusterarium.model.parse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.AnnouncedHost;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replies of Valkey 8.1.1 and 9.1.2 about a Redis 8.0.6 node in the same cluster. */
class AnnouncedHostTest {
    private static final String SECRET = "cb85926e57050404e9cb7cd917c789826dcd6f00";
    private static final NodeId REDIS = new NodeId("92261aab76416d62746b3a831de9d19b6e2bec34");
    private static final NodeId VALKEY = new NodeId("77238897bfe9669c1fae43bbbf64d79491fbbbdd");
    private static final String SEEN_BY_VALKEY = REDIS + " " + SECRET + ":21341@21841 master - 0 1 1 connected 0-4095\n"
            + VALKEY + " 127.0.0.1:21343@21843 myself,master - 0 0 2 connected 8192-12287\n";
    private static final String SEEN_BY_REDIS =
            REDIS + " 127.0.0.1:21341@21841 myself,master - 0 0 1 connected 0-4095\n" + VALKEY
                    + " 127.0.0.1:21343@21843 master - 0 1 2 connected 8192-12287\n";

    @Test
    void theAddressIsUnknownAndComesFromAnotherNode() {
        ClusterTopology fromValkey = ClusterNodesParser.parse(SEEN_BY_VALKEY);
        assertThat(address(fromValkey)).isEqualTo(new NodeAddress("", 21341, 21841));
        ClusterTopology other = ClusterNodesParser.parse(SEEN_BY_REDIS);
        List<NodeView> views =
                List.of(new NodeView(VALKEY, fromValkey), new NodeView(new NodeId("0".repeat(40)), other));
        assertThat(address(MergedView.of(views))).isEqualTo(new NodeAddress("127.0.0.1", 21341, 21841));
    }

    @Test
    void clientsWithoutAUsableRedirectAreAFindingAndTheNodeIsAMemberAllTheSame() {
        List<NodeView> views = List.of(
                new NodeView(VALKEY, ClusterNodesParser.parse(SEEN_BY_VALKEY)),
                new NodeView(REDIS, ClusterNodesParser.parse(SEEN_BY_REDIS)));
        assertThat(Clusters.check(views, node -> "host"))
                .contains(new MembershipFinding.NoRedirects(REDIS, List.of(VALKEY)))
                .noneMatch(finding -> finding instanceof MembershipFinding.Ghost);
        assertThat(Membership.of(views).isMember(REDIS)).isTrue();
    }

    @Test
    void aSecretInTheHostIsMaskedWithAnySuffix() {
        String named = SEEN_BY_VALKEY
                .replace(SECRET + ":", SECRET + "US:")
                .replace("@21843", "@21843," + SECRET + ",shard-id=1");
        assertThat(ClusterNodesParser.parse(named).toString()).doesNotContain(SECRET);
        for (String rest : List.of(" ", "\n", "B i\n\u0004\u0001", ":a @ ")) {
            String broken = SEEN_BY_VALKEY.replace(SECRET, SECRET + rest);
            assertThat(ClusterNodesParser.parse(broken)).isEqualTo(ClusterNodesParser.parse(SEEN_BY_VALKEY));
            assertThat(AnnouncedHost.maskSecrets(broken)).doesNotContain(SECRET);
            assertThat(AnnouncedHost.maskSecrets("ASK 3300 " + SECRET + rest + ":21341"))
                    .isEqualTo("ASK 3300 ?:21341");
        }
        String container = "f".repeat(63);
        assertThat(AnnouncedHost.of(container)).isEqualTo(container);
        assertThat(AnnouncedHost.of("deadbeef.example")).isEqualTo("deadbeef.example");
    }

    @Test
    void listsOfSlotsAndRedirectsHideItAsWell() {
        NodeAddress asked = new NodeAddress("10.0.0.1", 1, 0);
        assertThat(slots(SECRET + "US", List.of(), asked)).isEqualTo(new NodeAddress("", 21341, 0));
        assertThat(slots("?", List.of(text("ip"), text("10.0.0.7")), asked))
                .as("a node that should be named by its host and has no name")
                .isEqualTo(new NodeAddress("10.0.0.7", 21341, 0));
        assertThat(slots("", List.of(), asked)).isEqualTo(new NodeAddress("10.0.0.1", 21341, 0));
        assertThat(AnnouncedHost.maskSecrets("MOVED 3300 " + SECRET + "US:21341"))
                .isEqualTo("MOVED 3300 ?:21341");
        assertThat(AnnouncedHost.maskSecrets(SEEN_BY_VALKEY))
                .doesNotContain(SECRET)
                .contains(REDIS.value());
        assertThat(AnnouncedHost.maskSecrets("MOVED 3300 10.0.0.7:21341")).isEqualTo("MOVED 3300 10.0.0.7:21341");
    }

    private static NodeAddress address(ClusterTopology topology) {
        return topology.node(REDIS).orElseThrow().address();
    }

    private static NodeAddress slots(String host, List<NodeReply> more, NodeAddress asked) {
        NodeReply node = new NodeReply.Array(
                List.of(text(host), new NodeReply.Int(21341), text(REDIS.value()), new NodeReply.Array(more)));
        NodeReply range = new NodeReply.Array(List.of(new NodeReply.Int(0), new NodeReply.Int(4095), node));
        return address(ClusterSlotsParser.parse(new NodeReply.Array(List.of(range)), asked));
    }

    private static NodeReply text(String word) {
        return NodeReply.Text.of(word);
    }

    @ParameterizedTest
    @CsvSource({"0, 7005", "6379, 6379"})
    void aNodeWithoutAPlainPortHasItsTlsPort(int plainPort, int clientPort) {
        String line = "a".repeat(40) + " 10.0.0.5:" + plainPort + "@17005,,tls-port=7005,shard-id=" + "b".repeat(40)
                + " master - 0 0 1 connected";

        assertThat(ClusterNodesParser.parse(line).nodes().getFirst().address().port())
                .isEqualTo(clientPort);
    }
}

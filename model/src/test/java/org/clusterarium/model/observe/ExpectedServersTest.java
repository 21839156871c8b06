package org.clusterarium.model.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.Listing;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.Shape;
import org.junit.jupiter.api.Test;

class ExpectedServersTest {
    private static final NodeAddress SEED = NodeAddress.of("10.0.0.2", 6379);
    private static final NodeAddress LOCAL_SEED = NodeAddress.of("127.0.0.1", 6379);
    private static final NodeAddress LOOPBACK = NodeAddress.of("127.0.0.1", 6380);
    private static final long OLD = 100_000;

    private long seconds;
    private final ExpectedServers servers = new ExpectedServers(() -> TimeUnit.SECONDS.toNanos(seconds));

    private static ServerIdentity server(String runId, String history, boolean isMaster, long uptime) {
        return new ServerIdentity(runId, "", Set.of(history), isMaster, 6379, uptime, true);
    }

    private static ServerIdentity node(String runId, int number, long uptime) {
        return new ServerIdentity(runId, "%040d".formatted(number), Set.of(runId), true, 6379, uptime, true);
    }

    /** Returns the server of the connection that is used. */
    private ServerIdentity connect(NodeAddress address, Supplier<ServerIdentity> network) throws TroubleException {
        ExpectedServers.Search search = servers.search(address);
        while (true) {
            ServerIdentity reached = network.get();
            if (search.accepts(reached)) {
                return reached;
            }
        }
    }

    private void assertAccepted(NodeAddress address, ServerIdentity server) throws TroubleException {
        connect(address, () -> server);
        assertThat(servers.isExpected(address, server)).isTrue();
    }

    private void assertRefused(NodeAddress address, ServerIdentity server, TroubleKind kind) {
        assertThatThrownBy(() -> connect(address, () -> server))
                .isInstanceOfSatisfying(
                        TroubleException.class,
                        refusal -> assertThat(refusal.kind()).isEqualTo(kind));
    }

    private void lists(NodeAddress by, NodeAddress member, boolean isLinked) {
        ClusterTopology view =
                new ClusterTopology(Shape.REPLICATION, List.of(ReplicationView.node(member, Optional.empty())));
        servers.record(by, new Listing(view, Set.of("shop"), Set.of(), Set.of(), any -> isLinked), AddressMap.EMPTY);
    }

    @Test
    void throughALoadBalancerEachConnectionReachesTheFirstNodeOrIsRefused() throws TroubleException {
        int refused = 0;
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            List<ServerIdentity> nodes = IntStream.range(0, 2 + seed % 5)
                    .mapToObj(i -> node("run" + i, i, OLD))
                    .toList();
            NodeAddress balancer = NodeAddress.of("10.0.0.1", 1 + seed);
            servers.hold();
            ServerIdentity first = connect(balancer, () -> nodes.get(random.nextInt(nodes.size())));
            for (int i = 0; i < 10; i++) {
                try {
                    assertThat(connect(balancer, () -> nodes.get(random.nextInt(nodes.size()))))
                            .as("seed " + seed)
                            .isEqualTo(first);
                } catch (TroubleException unlucky) {
                    refused++;
                }
            }
        }
        assertThat(refused).as("of 5,000").isLessThan(50);
    }

    @Test
    void workRefusesAnotherServerButWatchingFollowsIt() throws TroubleException {
        ServerIdentity first = server("a", "shop", true, OLD);
        assertAccepted(SEED, first);
        Runnable release = servers.hold();

        assertRefused(SEED, server("b", "notes", true, OLD), TroubleKind.SERVER_CHANGED);
        assertRefused(SEED, ServerIdentity.UNKNOWN, TroubleKind.SERVER_CHANGED);

        release.run();
        assertAccepted(SEED, server("b", "notes", true, OLD));
        assertThat(servers.isExpected(SEED, first)).as("an older connection").isFalse();
    }

    @Test
    void aRestartOrAFailoverGivesASuccessorButAReplicaIsNone() throws TroubleException {
        servers.hold();
        assertAccepted(SEED, server("a", "shop", true, OLD));
        seconds += 60;

        assertRefused(SEED, server("replica", "shop", false, OLD), TroubleKind.SERVER_CHANGED);
        assertAccepted(SEED, server("promoted", "shop", true, OLD));
        seconds += 60;
        assertAccepted(SEED, server("restarted", "empty", true, 5));
    }

    @Test
    void aClusterNodeIsKnownByItsIdAndNeverReplacedByAnotherMember() throws TroubleException {
        servers.hold();
        assertAccepted(SEED, node("a", 1, OLD));
        assertAccepted(NodeAddress.of("10.0.0.3", 6379), node("b", 2, OLD));
        seconds += 60;

        assertRefused(SEED, node("b again", 2, 5), TroubleKind.SERVER_CHANGED);
        assertAccepted(SEED, node("a again", 1, 5));
    }

    @Test
    void aLoopbackAddressOfAnotherComputerNeedsProof() throws TroubleException {
        servers.name(List.of(SEED));
        assertAccepted(SEED, server("replica", "shop", false, OLD));
        lists(SEED, LOOPBACK, false);

        assertRefused(LOOPBACK, server("mine", "notes", true, 0), TroubleKind.NOT_A_MEMBER);
        assertRefused(LOOPBACK, ServerIdentity.UNKNOWN, TroubleKind.NOT_A_MEMBER);
        assertAccepted(LOOPBACK, server("through a tunnel", "shop", true, OLD));
    }

    @Test
    void onThisComputerOnlyACurrentLinkContradictsAServer() throws TroubleException {
        servers.name(List.of(LOCAL_SEED));
        assertAccepted(LOCAL_SEED, server("replica", "shop", false, OLD));

        lists(LOCAL_SEED, LOOPBACK, true);
        assertRefused(LOOPBACK, server("other", "notes", true, OLD), TroubleKind.NOT_A_MEMBER);

        lists(LOCAL_SEED, LOOPBACK, false);
        assertAccepted(LOOPBACK, server("came back empty", "empty", true, OLD));
    }

    @Test
    void anAddressOfAnEarlierSessionIsJudgedOnceAMemberListsIt() throws TroubleException {
        servers.name(List.of(SEED));
        ServerIdentity mine = server("mine", "notes", true, OLD);
        assertAccepted(LOOPBACK, mine);
        assertAccepted(SEED, server("replica", "shop", false, OLD));

        lists(SEED, LOOPBACK, true);

        assertThat(servers.isExpected(LOOPBACK, mine)).isFalse();
        assertRefused(LOOPBACK, mine, TroubleKind.NOT_A_MEMBER);
    }

    @Test
    void aProxyWorksUnprovenAndABusyServerIsAskedAgain() throws TroubleException {
        servers.hold();
        NodeReply unknown = new NodeReply.Error("ERR unknown command");
        assertAccepted(SEED, ServerIdentity.of(List.of(unknown, unknown, unknown)));
        assertThat(servers.unproven(List.of(SEED))).containsExactly(SEED);

        NodeReply busy = new NodeReply.Error("BUSY Redis is busy running a script");
        ServerIdentity shown = connect(LOOPBACK, () -> ServerIdentity.of(List.of(busy, busy, busy)));
        assertThat(servers.isExpected(LOOPBACK, shown)).isFalse();
    }
}

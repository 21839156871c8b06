package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.Shape;
import org.junit.jupiter.api.Test;

class MemberTrustTest {
    private final MemberTrust trust = new MemberTrust(Duration.ofMinutes(1));

    private static NodeAddress node(int port) {
        return NodeAddress.of("10.0.0.1", port);
    }

    private static ClusterTopology list(int... ports) {
        return ClusterNodesParser.parse(IntStream.of(ports)
                .distinct()
                .mapToObj(port -> String.format("%040d", port) + " 10.0.0.1:" + port + "@" + (port + 10_000)
                        + (port == ports[0] ? " myself,master" : " master") + " - 0 0 1 connected")
                .collect(Collectors.joining("\n")));
    }

    private void says(int port, int... others) {
        trust.recordView(
                node(port),
                list(IntStream.concat(IntStream.of(port), IntStream.of(others)).toArray()),
                Set.of(),
                AddressMap.EMPTY);
    }

    private CompletableFuture<Void> ask(int port) {
        return trust.confirmed(node(port)).toCompletableFuture();
    }

    @Test
    void aMemberGetsThePasswordOnlyIfMostMembersListIt() {
        trust.trustSeeds(List.of(node(1)));
        says(1, 2, 3, 4, 5);
        CompletableFuture<Void> second = ask(2);
        CompletableFuture<Void> third = ask(3);
        CompletableFuture<Void> fourth = ask(4);
        assertThat(second).as("on the word of the seed").isCompleted();
        assertThat(third).as("waits for the second").isNotDone();
        assertThat(fourth).isNotDone();
        says(2, 1, 3, 4, 5, 99);
        assertThat(third).isCompleted();
        assertThat(fourth).isCompleted();
        says(3, 1, 2, 4, 5);
        assertThat(ask(5)).isCompleted();
        assertThat(ask(99)).as("only one lists it").isNotDone();
        assertThat(ask(77)).as("a person named it for another purpose").isCompleted();
    }

    @Test
    void aSingleSeedThatLiesGivesThePasswordToOneAtMost() {
        MemberTrust hasty = new MemberTrust(Duration.ofMillis(1));
        hasty.trustSeeds(List.of(node(1)));
        hasty.recordView(node(1), list(1, 2, 3, 4, 5), Set.of(), AddressMap.EMPTY);
        hasty.confirmed(node(2)).toCompletableFuture().join();
        for (int port : new int[] {3, 4, 5}) {
            assertThatThrownBy(() ->
                            hasty.confirmed(node(port)).toCompletableFuture().join())
                    .hasCauseInstanceOf(TroubleException.class)
                    .hasMessageContaining("listed by 1 of 1: 10.0.0.1:1");
        }
    }

    /** Outside a cluster. */
    private void servesAs(int port, String history, int... others) {
        trust.recordView(
                node(port),
                new ClusterTopology(
                        Shape.REPLICATION,
                        list(IntStream.concat(IntStream.of(port), IntStream.of(others))
                                        .toArray())
                                .nodes()),
                Set.of(history),
                AddressMap.EMPTY);
    }

    @Test
    void replicasGetThePasswordOneAfterTheOther() {
        trust.trustSeeds(List.of(node(1)));
        servesAs(1, "data", 2, 3, 4);
        CompletableFuture<Void> second = ask(2);
        CompletableFuture<Void> third = ask(3);
        CompletableFuture<Void> fourth = ask(4);
        assertThat(second).isCompleted();
        assertThat(third).isNotDone();
        servesAs(2, "", 1);
        assertThat(third).as("the second follows the master").isCompleted();
        assertThat(fourth).isNotDone();
        servesAs(3, "data", 77);
        assertThat(fourth)
                .as("the third has the data of the master, which it knows by another address")
                .isCompleted();
    }

    @Test
    void atMostOneUnconfirmedReplicaOfAMasterGetsThePassword() {
        trust.trustSeeds(List.of(node(1)));
        servesAs(1, "data", 2, 3);
        assertThat(ask(2)).isCompleted();
        CompletableFuture<Void> third = ask(3);
        servesAs(2, "other data", 8);
        assertThat(third).isNotDone();
        assertThat(ask(8)).as("named by the stranger").isNotDone();
        servesAs(9, "more data", 3);
        assertThat(third).as("two servers name it").isCompleted();
    }

    @Test
    void aGuessedAddressGetsThePasswordOnlyAfterTheLastOneShowedWhoItIs() {
        trust.trustSeeds(List.of(node(1)));
        says(1, 2, 3);
        trust.guessed(List.of(node(12), node(13)), true);
        trust.guessed(List.of(node(66)), false);
        assertThat(ask(66)).as("somebody announced it").isNotDone();
        assertThat(ask(12)).isCompleted();
        CompletableFuture<Void> next = ask(13);
        assertThat(next).isNotDone();
        says(12, 2, 3);
        assertThat(next).isCompleted();
        assertThat(ask(66)).isNotDone();
    }

    @Test
    void aMemberThatJoinsLaterIsKnownToTheNewestLists() {
        trust.trustSeeds(List.of(node(1)));
        int[] all = IntStream.rangeClosed(1, 40).toArray();
        for (int port : all) {
            says(port, all);
        }
        CompletableFuture<Void> late = ask(50);
        assertThat(late).as("nobody lists it: a person named it").isCompleted();
        says(1, 51);
        CompletableFuture<Void> joined = ask(51);
        assertThat(joined).isNotDone();
        for (int port = 2; port < 9; port++) {
            says(port, 51);
        }
        assertThat(joined).isCompleted();
    }

    @Test
    void anAddressThatOneMemberListsNeverBecomesASeed() {
        trust.trustSeeds(List.of(node(1)));
        int[] all = IntStream.rangeClosed(1, 40).toArray();
        says(1, 2, 99);
        for (int port = 2; port <= 40; port++) {
            says(port, all);
        }
        assertThat(ask(99)).isNotDone();
    }
}

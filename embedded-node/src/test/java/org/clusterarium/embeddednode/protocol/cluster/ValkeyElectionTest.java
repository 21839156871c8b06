package org.clusterarium.embeddednode.protocol.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.model.trace.TraceEvent;
import org.junit.jupiter.api.Test;

/** Valkey 9 elects faster than redis-server: its best replica does not wait. */
class ValkeyElectionTest {
    private static TestCluster formed(int masters, int replicas) {
        return TestCluster.formed(masters, replicas, ServerVersion.VALKEY_9_1);
    }

    private static long delay(TestMember replica) {
        return replica.traces.stream()
                .filter(TraceEvent.ElectionScheduled.class::isInstance)
                .map(TraceEvent.ElectionScheduled.class::cast)
                .reduce((first, last) -> last)
                .orElseThrow()
                .delayMillis();
    }

    @Test
    void aSoleReplicaAsksAtOnceAndIsElected() {
        TestCluster cluster = formed(3, 3);
        TestMember replica = cluster.get(3);
        cluster.kill(cluster.get(0));
        cluster.until(
                2 * TestCluster.NODE_TIMEOUT_MILLIS,
                () -> cluster.get(1).seen(cluster.get(0)).isFailed());

        assertThat(cluster.until(100, replica::isMaster)).isLessThan(20);
        assertThat(delay(replica)).isZero();
        assertThat(replica.log)
                .contains("This is the best ranked replica and can initiate the election immediately.")
                .anyMatch(line -> line.startsWith(
                        "Start of election delayed for 0 milliseconds (rank #0, primary rank #0, offset "));
    }

    @Test
    void theBestReplicaAsksForVotesAsSoonAsAllKnowOfTheFailure() {
        TestCluster cluster = formed(3, 6);
        TestMember behind = cluster.get(3);
        TestMember ahead = cluster.get(6);
        behind.replication.frozen = true;
        ahead.replication.frozen = true;
        ahead.replication.produced = 1000;
        cluster.run(2 * TestCluster.NODE_TIMEOUT_MILLIS);
        cluster.kill(cluster.get(0));
        cluster.until(
                2 * TestCluster.NODE_TIMEOUT_MILLIS,
                () -> ahead.seen(cluster.get(0)).isFailed());

        assertThat(cluster.until(200, ahead::isMaster)).isLessThan(50);
        assertThat(behind.isMaster()).isFalse();
    }

    @Test
    void aSiblingThatDoesNotKnowYetMakesTheBestWait() {
        TestCluster cluster = formed(3, 6);
        List<TestMember> replicas = List.of(cluster.get(3), cluster.get(6));
        TestMember lost = replicas.get(1);
        cluster.kill(lost);
        cluster.run(100);
        cluster.kill(cluster.get(0));
        cluster.until(3 * TestCluster.NODE_TIMEOUT_MILLIS, () -> replicas.get(0).isMaster());

        assertThat(replicas.get(0).log).noneMatch(line -> line.contains("initiate the election immediately"));
        assertThat(delay(replicas.get(0))).isBetween(66L, 66 * 4L);
    }

    @Test
    void aReplicaThatLosesAnEpochToAnotherShardAsksAgainAtOnce() {
        TestCluster cluster = formed(5, 5);
        cluster.kill(cluster.get(0));
        cluster.kill(cluster.get(1));
        List<TestMember> successors = List.of(cluster.get(5), cluster.get(6));
        cluster.until(
                4 * TestCluster.NODE_TIMEOUT_MILLIS, () -> successors.stream().allMatch(TestMember::isMaster));

        assertThat(successors.stream().flatMap(successor -> successor.log.stream()))
                .as("no attempt was in vain")
                .noneMatch(line -> line.contains("Failover attempt expired"));
    }
}

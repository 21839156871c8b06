package org.clusterarium.embeddednode.protocol.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.junit.jupiter.api.Test;

class OwnershipTest {
    private static final String FOO_SLOT = "12182";

    @Test
    void aStaleClaimIsAnsweredWithAnUpdateThatMakesTheClaimantGiveIn() {
        TestCluster cluster = TestCluster.formed(3, 3);
        TestMember stale = cluster.get(0);
        TestMember replica = cluster.get(3);
        cluster.members.stream().filter(other -> !other.equals(stale)).forEach(other -> cluster.cut(stale, other));
        cluster.until(15_000, replica::isMaster);
        cluster.run(3000);
        assertThat(stale.isMaster()).isTrue();
        cluster.healAll();
        cluster.cut(stale, replica);
        cluster.until(8000, () -> !stale.isMaster());
        assertThat(stale.replication.masterHost).isEqualTo(replica.ip);
        boolean updated = cluster.members.stream()
                .flatMap(member -> member.effects.stream())
                .anyMatch(effect -> effect instanceof Effect.SendBus send
                        && send.message() instanceof BusMessage.Update update
                        && update.owner().value().equals(replica.id()));
        assertThat(updated).isTrue();
    }

    @Test
    void aReshardByHandRedirectsAtEveryStage() {
        TestCluster cluster = TestCluster.formed(3, 0);
        TestMember source = cluster.get(2);
        TestMember target = cluster.get(0);
        source.ask("SET", "foo", "bar");
        source.cluster("SETSLOT " + FOO_SLOT + " MIGRATING " + source.id());
        assertThat(source.ask("GET", "{foo}x")).as("on its way to itself").isEqualTo("$-1\r\n");
        target.cluster("SETSLOT " + FOO_SLOT + " IMPORTING " + source.id());
        source.cluster("SETSLOT " + FOO_SLOT + " MIGRATING " + target.id());
        assertThat(source.cluster("NODES")).contains("[" + FOO_SLOT + "->-" + target.id() + "]");
        assertThat(target.cluster("NODES")).contains("[" + FOO_SLOT + "-<-" + source.id() + "]");
        assertThat(source.ask("GET", "foo")).isEqualTo("$3\r\nbar\r\n");
        assertThat(source.ask("GET", "{foo}x")).isEqualTo("-ASK 12182 127.0.0.11:7000\r\n");
        assertThat(source.ask("MGET", "foo", "{foo}x"))
                .isEqualTo("-TRYAGAIN Multiple keys request during rehashing of slot\r\n");
        assertThat(target.ask("GET", "{foo}x")).isEqualTo("-MOVED 12182 127.0.0.13:7000\r\n");
        target.ask("ASKING");
        assertThat(target.ask("GET", "{foo}x")).isEqualTo("$-1\r\n");
        target.ask("ASKING");
        assertThat(target.ask("MGET", "{foo}x", "{foo}y")).startsWith("-TRYAGAIN");
        assertThat(target.ask("GET", "{foo}x"))
                .as("asking holds for one command")
                .startsWith("-MOVED");
        assertThat(source.cluster("SETSLOT " + FOO_SLOT + " NODE " + target.id()))
                .isEqualTo("-ERR Can't assign hashslot 12182 to a different node while I still hold keys for this hash"
                        + " slot.\r\n");
        source.core.state().env.keyspace().deleteSlot(12182);
        target.cluster("SETSLOT " + FOO_SLOT + " NODE " + target.id());
        source.cluster("SETSLOT " + FOO_SLOT + " NODE " + target.id());
        assertThat(source.ask("GET", "foo")).isEqualTo("-MOVED 12182 127.0.0.11:7000\r\n");
        cluster.until(3000, () -> cluster.get(1).seen(target).ownsSlot(12182));
        assertThat(target.core.state().myself.configEpoch)
                .as("bumped after importing")
                .isGreaterThan(3);
    }

    @Test
    void openSlotsAreInNodesConfBeforeTheOperatorHearsOfIt() {
        TestCluster cluster = TestCluster.formed(3, 0);
        TestMember source = cluster.get(2);
        source.effects.clear();
        source.cluster("SETSLOT " + FOO_SLOT + " MIGRATING " + cluster.get(0).id());
        assertThat(source.effects).hasSize(2);
        assertThat(source.effects.get(0))
                .isInstanceOfSatisfying(
                        Effect.SaveClusterConfig.class,
                        save -> assertThat(save.text().get())
                                .contains(
                                        "[" + FOO_SLOT + "->-" + cluster.get(0).id() + "]"));
        assertThat(source.effects.get(1)).isInstanceOf(Effect.Reply.class);
    }

    @Test
    void aPipelineOfCommandsSavesNodesConfOnceBeforeAnyoneHearsOfIt() {
        TestCluster cluster = TestCluster.formed(3, 0);
        TestMember target = cluster.get(0);
        List<String> commands = new ArrayList<>();
        for (int slot = 16_000; slot < 16_064; slot++) {
            commands.add(
                    "CLUSTER SETSLOT " + slot + " IMPORTING " + cluster.get(2).id());
        }
        // only this one raises the epoch, which must be synced before other nodes hear of it
        commands.add("CLUSTER SETSLOT 16000 NODE " + target.id());
        commands.add("CLUSTER SETSLOT 16001 STABLE");
        target.effects.clear();

        target.pipeline(commands);

        assertThat(target.effects)
                .filteredOn(Effect.SaveClusterConfig.class::isInstance)
                .containsExactly(target.effects.get(0));
        assertThat(target.effects).anyMatch(Effect.SendBus.class::isInstance);
        assertThat(synced(target))
                .singleElement()
                .asString()
                .contains(" 0-5460 16000 [16002-<-", "[16063-<-")
                .doesNotContain("[16001-<-");
    }

    @Test
    void manySlotsMovedOneAfterTheOtherAreSyncedOnceInARound() {
        TestCluster cluster = TestCluster.formed(3, 0);
        TestMember target = cluster.get(0);
        TestMember source = cluster.get(2);
        move(cluster, 16_000);
        cluster.run(500);
        cluster.members.forEach(member -> member.effects.clear());
        for (int slot = 16_001; slot <= 16_020; slot++) {
            move(cluster, slot);
        }
        cluster.run(100);
        for (TestMember member : cluster.members) {
            assertThat(synced(member)).as(member.ip).hasSizeLessThanOrEqualTo(3);
        }
        assertThat(synced(cluster.get(1)))
                .last()
                .asString()
                .contains(target.id() + " 127.0.0.11:7000@17000 master - ")
                .contains(" 0-5460 16000-16020\n");
        assertThat(synced(source)).last().asString().contains(" 10922-15999 16021-16383\n");
    }

    /** Moves a slot without keys to the first node as redis-cli does; the news is faster than the command. */
    private static void move(TestCluster cluster, int slot) {
        TestMember target = cluster.get(0);
        TestMember source = cluster.get(2);
        target.cluster("SETSLOT " + slot + " IMPORTING " + source.id());
        source.cluster("SETSLOT " + slot + " MIGRATING " + target.id());
        target.cluster("SETSLOT " + slot + " NODE " + target.id());
        cluster.run(4);
        assertThat(cluster.get(1).seen(target).ownsSlot(slot)).as("heard of it").isTrue();
        source.cluster("SETSLOT " + slot + " NODE " + target.id());
        cluster.get(1).cluster("SETSLOT " + slot + " NODE " + target.id());
    }

    private static List<String> synced(TestMember member) {
        return member.effects.stream()
                .filter(effect -> effect instanceof Effect.SaveClusterConfig save && save.fsync())
                .map(effect -> ((Effect.SaveClusterConfig) effect).text().get())
                .toList();
    }

    @Test
    void aClaimThatCostsKeysIsSyncedAtOnce() {
        TestCluster cluster = TestCluster.formed(3, 0);
        TestMember loser = cluster.get(2);
        TestMember winner = cluster.get(0);
        loser.ask("SET", "foo", "bar");
        winner.cluster("BUMPEPOCH");
        cluster.run(3000);
        winner.cluster("SETSLOT " + FOO_SLOT + " NODE " + winner.id());
        loser.effects.clear();
        cluster.until(5000, () -> loser.seen(winner).ownsSlot(12182));
        assertThat(synced(loser)).hasSize(1).first().asString().contains(" 0-5460 12182\n");
    }

    @Test
    void aMasterThatGivesAwayItsLastSlotBecomesAReplicaOfTheReceiver() {
        TestCluster cluster = TestCluster.formed(3, 0);
        TestMember poor = cluster.get(0);
        TestMember rich = cluster.get(1);
        poor.cluster("DELSLOTSRANGE 1 5460");
        poor.cluster("SETSLOT 0 NODE " + rich.id());
        assertThat(poor.isMaster()).isFalse();
        assertThat(poor.replication.masterHost).isEqualTo(rich.ip);
    }

    @Test
    void keysOfASlotThatIsLostAreDeleted() {
        TestCluster cluster = TestCluster.formed(3, 0);
        TestMember loser = cluster.get(2);
        TestMember winner = cluster.get(0);
        loser.ask("SET", "foo", "bar");
        assertThat(loser.cluster("COUNTKEYSINSLOT " + FOO_SLOT)).isEqualTo(":1\r\n");
        winner.cluster("BUMPEPOCH");
        winner.cluster("SETSLOT " + FOO_SLOT + " NODE " + winner.id());
        cluster.until(5000, () -> loser.seen(winner).ownsSlot(12182));
        assertThat(loser.cluster("COUNTKEYSINSLOT " + FOO_SLOT)).isEqualTo(":0\r\n");
    }

    @Test
    void aSpareReplicaMovesToAnOrphanedMasterAfterFiveSeconds() {
        TestCluster cluster = TestCluster.formed(3, 4);
        TestMember orphaned = cluster.get(1);
        cluster.kill(cluster.get(4));
        cluster.until(6000, () -> orphaned.seen(cluster.get(4)).isFailed());
        cluster.run(4500);
        assertThat(orphaned.core.state().myself.workingReplicas()).isZero();
        cluster.until(5000, () -> orphaned.core.state().myself.workingReplicas() == 1);
        cluster.until(3000, () -> cluster.get(0).core.state().myself.workingReplicas() == 1);
    }

    @Test
    void noReplicaMovesWhenThatIsNotAllowed() {
        TestCluster cluster = TestCluster.formed(3, 4);
        cluster.members.forEach(member -> member.config.set(Directives.CLUSTER_ALLOW_REPLICA_MIGRATION, false));
        cluster.kill(cluster.get(4));
        cluster.run(20_000);
        assertThat(cluster.get(0).core.state().myself.workingReplicas()).isEqualTo(2);
    }
}

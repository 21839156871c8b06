package org.clusterarium.model.loss;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.Sample.M1;
import static org.clusterarium.model.Sample.M2;
import static org.clusterarium.model.Sample.R1;
import static org.clusterarium.model.Sample.R2;

import java.util.List;
import java.util.OptionalLong;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class WriteLossesTest {
    private static final long SECOND = 1_000_000;
    private static final int WRITE_BYTES = 30;
    private static final int HELLO_BYTES = 140;
    private static final Loss NONE = new Loss.None();
    private static final Loss UNKNOWN = new Loss.Possible(OptionalLong.empty());

    private final WriteLosses losses = new WriteLosses();
    private final Server master = new Server(M1, "a");
    private final Server replica = new Server(R1, "b").copy(master);
    private long now;

    /** The fields of INFO, as replication.c changes them. */
    private final class Server {
        private final NodeId node;
        private Reading.History history;
        private long offset;
        private long changes;
        private long saves;
        private long commands;
        private boolean counts = true;

        Server(NodeId node, String name) {
            this.node = node;
            history = new Reading.History(name, true, name + "-0", "", -2);
        }

        Server write(int writes) {
            offset += (long) writes * WRITE_BYTES;
            changes += writes;
            commands += writes;
            return this;
        }

        Server hello() {
            offset += HELLO_BYTES;
            return this;
        }

        /** A full sync. */
        Server copy(Server from) {
            history = new Reading.History(history.runId(), false, from.history.id(), "", -2);
            offset = from.offset;
            return this;
        }

        Server resume(Server from) {
            history = new Reading.History(history.runId(), false, from.history.id(), history.id(), offset);
            return this;
        }

        Server promote() {
            history = new Reading.History(history.runId(), true, history.id() + history.runId(), history.id(), offset);
            return this;
        }

        Server stepDown() {
            history = new Reading.History(
                    history.runId(), false, history.id(), history.parentId(), history.inheritedOffset());
            return this;
        }

        Server restart(String parentId, long savedOffset) {
            history = new Reading.History(history.runId() + "'", true, history.id() + "'", parentId, savedOffset);
            offset = Math.max(0, savedOffset);
            changes = 0;
            commands = 0;
            return this;
        }

        /** Returns when the question was sent. */
        long read() {
            now += SECOND;
            losses.accept(
                    node,
                    new Reading(
                            now,
                            now + 1,
                            history,
                            offset,
                            changes,
                            saves,
                            counts ? OptionalLong.of(commands) : OptionalLong.empty()),
                    history.isMaster());
            losses.changes();
            return now;
        }
    }

    private List<Loss> lossesOf(Server server) {
        return losses.changes().stream()
                .filter(change -> change.master().equals(server.node))
                .map(MasterChange::loss)
                .toList();
    }

    private static Loss after(long micros) {
        return new Loss.Possible(OptionalLong.of(micros));
    }

    /** Returns the time of the last reading that the promoted replica has. */
    private long cutOff() {
        long safe = master.write(100).read();
        replica.copy(master.write(5)).read();
        replica.promote().read();
        return safe;
    }

    @Test
    void countsOnlyWritesBetweenTwoReadingsAfterTheFork() {
        long safe = cutOff();
        master.write(10).read();
        master.write(20).read();
        long last = master.write(30).read();
        assertThat(lossesOf(master)).containsExactly(after(safe));

        master.stepDown().read();
        assertThat(lossesOf(master)).containsExactly(after(safe));

        // a replica counts the writes of its master too
        master.copy(replica).write(1000).read();
        assertThat(lossesOf(master)).containsExactly(new Loss.AtLeast(50, OptionalLong.of(safe), last + 1));
    }

    @Test
    void aHigherOffsetAloneProvesNoLoss() {
        master.counts = false;
        long safe = cutOff();
        master.write(10).read();
        master.write(10).read();
        master.copy(replica).read();

        assertThat(lossesOf(master)).containsExactly(after(safe));
    }

    @Test
    void commandsThatChangeNothingAreNotCounted() {
        cutOff();
        master.read();
        master.commands += 500;
        master.write(2).read();
        master.copy(replica).read();

        assertThat(lossesOf(master)).singleElement().extracting("writes").isEqualTo(2L);
    }

    @Test
    void aCommandWithManyChangesCountsOnceAndAResetLowersTheCount() {
        cutOff();
        master.read();
        master.changes += 99;
        master.write(1).read();
        master.commands = 0;
        master.write(7).read();
        master.write(3).read();
        master.copy(replica).read();

        assertThat(lossesOf(master)).singleElement().extracting("writes").isEqualTo(4L);
    }

    @Test
    void helloMessagesAreNoWrites() {
        master.write(100).read();
        replica.copy(master).promote().read();
        master.hello().read();
        master.hello().copy(replica).read();

        assertThat(lossesOf(master)).containsExactly(NONE);
    }

    @Test
    void aSnapshotCanHideWrites() {
        long safe = master.read();
        replica.promote().read();
        master.write(3).changes = 0;
        master.saves++;
        master.copy(replica).read();

        assertThat(lossesOf(master)).containsExactly(after(safe));
    }

    @Test
    void aPartialResyncProvesThatTheSuccessorHasAllWrites() {
        master.read();
        replica.copy(master.write(100)).promote();
        master.resume(replica).write(10).read();

        assertThat(lossesOf(master)).containsExactly(NONE);
    }

    @Test
    void aMasterThatSteppedDownAtTheForkHasLostNothing() {
        cutOff();
        master.stepDown().read();

        assertThat(lossesOf(master)).containsExactly(NONE);
    }

    @Test
    void theLastWritesOfACrashedMasterAreUnknownEvenIfItWasIdle() {
        long safe = master.read();
        replica.promote().read();
        assertThat(lossesOf(master)).containsExactly(after(safe));

        master.restart(master.history.id(), 0).resume(replica).read();
        assertThat(lossesOf(master)).containsExactly(after(safe));
    }

    @Test
    void aRestartKeepsWhatTheSnapshotHad() {
        long safe = master.write(10).read();
        long saved = master.write(1).offset;
        master.write(10).read();
        master.restart(master.history.id(), saved).read();

        assertThat(lossesOf(master)).containsExactly(after(safe));
    }

    @Test
    void afterARestartWithoutAParentNoWriteIsKnownToBeSafe() {
        master.write(10).read();
        replica.copy(master).read();
        master.restart("", -2).read();

        assertThat(lossesOf(master)).containsExactly(UNKNOWN);
    }

    @Test
    void aPromotionThatIsTakenBackLosesTheWritesOfThePromotedReplica() {
        master.write(10).read();
        replica.copy(master).read();
        long safe = replica.promote().read();
        replica.write(4).read();
        master.write(50).read();
        replica.copy(master).read();
        master.write(50).read();

        assertThat(lossesOf(master)).isEmpty();
        assertThat(lossesOf(replica))
                .singleElement()
                .extracting("writes", "afterMicros")
                .containsExactly(4L, OptionalLong.of(safe));
    }

    @Test
    void ofTwoSuccessorsTheEarlierForkGivesTheTimeAndTheLaterOneTheCount() {
        long safe = cutOff();
        master.write(10).read();
        Server other = new Server(R2, "c").copy(master.write(10));
        master.read();
        master.write(7).read();
        other.promote().read();
        master.copy(other).read();

        assertThat(lossesOf(master))
                .singleElement()
                .extracting("writes", "afterMicros")
                .containsExactly(7L, OptionalLong.of(safe));
    }

    @Test
    void anotherShardIsNoSuccessor() {
        Server other = new Server(M2, "c");
        other.write(10).read();
        cutOff();
        other.write(10).read();

        assertThat(lossesOf(other)).isEmpty();
    }

    @Test
    void aNewIdForTheFirstReplicaIsNoChange() {
        long start = master.read();
        master.history = new Reading.History("a", true, "with-backlog", "", -2);
        master.write(10).read();

        assertThat(losses.changes()).isEmpty();
        assertThat(losses.knowsSince(M1, start + 1)).isTrue();
    }

    @Test
    void twoFailoversBetweenTwoReadingsAreAChange() {
        master.write(10).read();
        replica.promote();
        master.copy(replica).promote().read();

        assertThat(lossesOf(master)).containsExactly(UNKNOWN);
    }

    @Test
    void aLongSplitKeepsItsBounds() {
        for (int i = 0; i < 1000; i++) {
            master.write(1).read();
        }
        long safe = cutOff();
        for (int i = 0; i < 1000; i++) {
            master.write(1).read();
        }
        master.copy(replica).read();

        assertThat(lossesOf(master)).singleElement().isInstanceOfSatisfying(Loss.AtLeast.class, lost -> {
            assertThat(lost.writes()).isEqualTo(999);
            assertThat(lost.afterMicros()).hasValue(safe);
        });
    }

    @Test
    void whatAReplicaLacksIsAtStake() {
        long safe = master.write(10).read();
        assertThat(losses.atStake(M1)).isEqualTo(UNKNOWN);
        replica.copy(master).read();
        master.write(10).read();

        assertThat(losses.atStake(M1)).isEqualTo(after(safe));
    }
}

package org.clusterarium.simulator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class ProbeLedgerTest {
    private static final SlotRange FIRST = new SlotRange(0, 5460);
    private static final String MASTER = "127.0.0.11:7000";
    private static final String SUCCESSOR = "127.0.0.12:7001";

    private final ProbeLedger ledger = new ProbeLedger();

    @Test
    void aFaultMakesTheCountUnknownAndInvalidatesARunningCheck() {
        ledger.checkFinished();
        long before = ledger.disturbances();

        ledger.forgetCheck();

        assertThat(ledger.checkFinishedAfter(before)).isFalse();
        assertThat(ledger.report().lost()).isEmpty();
    }

    @Test
    void reportsShareTheOutagesThatHaveNotChanged() {
        ledger.acknowledged(1, 10, 0, MASTER, 1_000);
        refuse(3, 5_000);
        ledger.acknowledged(77, 12, 0, MASTER, 9_000);
        List<ProbeReport.Outage> first = ledger.report().outages();
        assertThat(ledger.report().outages()).isSameAs(first);

        refuse(3, 5_000_000);
        assertThat(ledger.report().outages()).hasSize(2).first().isSameAs(first.getFirst());
    }

    @Test
    void writesAreCountedAcrossManyGaps() {
        AcknowledgedWrites writes = new AcknowledgedWrites();
        for (long turn = 1; turn <= 30_000; turn++) {
            if (turn % 3 != 0) {
                writes.add(5, turn * HashSlot.COUNT);
            }
        }
        assertThat(writes.removeAbove(5, 29_989L * HashSlot.COUNT)).isEqualTo(7);
        assertThat(writes.newest(5)).isEqualTo(29_989L * HashSlot.COUNT);
        assertThat(writes.removeAbove(5, 0)).isEqualTo(20_000 - 7);
        assertThat(writes.newest(5)).isZero();
    }

    @Test
    void anOutageLastsFromTheLastAcknowledgementOfTheNodeToTheNextOneOfItsSlots() {
        ledger.acknowledged(1, 10, 0, MASTER, 1_000);
        ledger.acknowledged(2, 11, 0, MASTER, 2_000);
        refuse(3, 5_000);
        refuse(4, 6_000);
        ProbeReport.Outage open = ledger.report().outages().getFirst();
        assertThat(open).isEqualTo(new ProbeReport.Outage(FIRST, 2_000, OptionalLong.empty()));
        assertThat(ledger.hasOutage()).isTrue();

        ledger.acknowledged(77, 12, 0, SUCCESSOR, 9_000);
        assertThat(ledger.report().outages())
                .containsExactly(new ProbeReport.Outage(FIRST, 2_000, OptionalLong.of(9_000)));
        assertThat(ledger.hasOutage()).isFalse();
        assertThat(ledger.report().refused()).isEqualTo(2);
        assertThat(ledger.report().acknowledged()).isEqualTo(3);
    }

    @Test
    void anOutageGetsTheSlotsThatMovedToTheNodeJustBeforeItFailed() {
        SlotRange withMoved = new SlotRange(0, 5481);
        ledger.acknowledged(1, 10, 0, MASTER, 1_000);
        refuse(3, 5_000);

        ledger.refused(4, MASTER, 1_100_000, () -> SlotSet.of(withMoved), 1_100_000);

        assertThat(ledger.report().outages())
                .containsExactly(new ProbeReport.Outage(withMoved, 1_000, OptionalLong.empty()));
    }

    @Test
    void noSlotTakesWritesSinceTheLastGroupFailed() {
        ledger.acknowledged(1, 10, 0, MASTER, 1_000);
        refuse(3, 5_000);
        ledger.acknowledged(9_000, 11, 0, SUCCESSOR, 7_000);
        assertThat(ledger.report().combinedOutage()).isEmpty();

        ledger.refused(9_001, SUCCESSOR, 8_000, () -> SlotSet.ALL.minus(SlotSet.of(FIRST)), 8_000);

        assertThat(ledger.report().combinedOutage())
                .contains(new ProbeReport.Interruption(SlotSet.ALL, 7_000, OptionalLong.empty()));
    }

    @Test
    void itKnowsWhereTheWritesGoAndWhoTakesThem() {
        ledger.acknowledged(1, 10, 0, MASTER, 1_000);
        assertThat(ledger.report().targets()).containsExactly(new ProbeReport.Target(MASTER, true));

        refuse(3, 1_005_000);
        assertThat(ledger.report().targets()).containsExactly(new ProbeReport.Target(MASTER, false));

        ledger.acknowledged(77, 12, 0, SUCCESSOR, 3_000_000);
        assertThat(ledger.report().targets()).containsExactly(new ProbeReport.Target(SUCCESSOR, true));
    }

    @Test
    void aWriteThatStillGoesToTheDeadMasterDoesNotCountItsOutageTwice() {
        ledger.acknowledged(1, 10, 0, MASTER, 1_000);
        refuse(3, 5_000);
        ledger.acknowledged(77, 11, 0, SUCCESSOR, 9_000);
        refuse(4, 9_500);
        ledger.acknowledged(4, 12, 0, SUCCESSOR, 9_900);
        assertThat(ledger.report().outages())
                .containsExactly(
                        new ProbeReport.Outage(FIRST, 1_000, OptionalLong.of(9_000)),
                        new ProbeReport.Outage(FIRST, 9_000, OptionalLong.of(9_900)));
    }

    @Test
    void anOutageBeginsWhenItIsKnownToHaveBegunAlsoAfterALongPause() {
        ledger.acknowledged(1, 10, 0, MASTER, 1_000);
        ledger.assumeAvailableUntil(4_000);
        refuse(3, 5_000);
        ledger.assumeAvailableUntil(6_000);

        assertThat(ledger.report().outages())
                .containsExactly(new ProbeReport.Outage(FIRST, 4_000, OptionalLong.empty()));
    }

    @Test
    void nothingIsOutWhileTheProbeIsStillConnecting() {
        refuse(3, 1_000);
        assertThat(ledger.report().outages()).isEmpty();
        assertThat(ledger.report().refused()).isZero();
        ledger.acknowledged(4, 1, 0, MASTER, 2_000);
        refuse(3, 3_000);
        assertThat(ledger.report().outages()).hasSize(1);
    }

    @Test
    void theOutageOfOneSlotEndsWhenItsNewMasterTakesAnyWrite() {
        ledger.acknowledged(1, 10, 0, MASTER, 1_000);
        ledger.refused(1_140, MASTER, 1_500, () -> SlotSet.EMPTY, 2_000);

        ledger.endOutagesAt("127.0.0.13:7000", slot -> slot > FIRST.last(), 2_500);
        assertThat(ledger.hasOutage()).isTrue();
        ledger.endOutagesAt(SUCCESSOR, slot -> slot <= FIRST.last(), 3_000);

        assertThat(ledger.report().outages())
                .containsExactly(new ProbeReport.Outage(new SlotRange(1_140, 1_140), 1_000, OptionalLong.of(3_000)));
    }

    @Test
    void aMasterThatIsBackInItsRoleWasNotOutMeanwhile() {
        ledger.acknowledged(1, 10, 0, MASTER, 1_000);
        refuse(3, 5_000);
        ledger.acknowledged(77, 11, 0, SUCCESSOR, 9_000);
        ledger.acknowledged(78, 12, 0, SUCCESSOR, 116_000_000);

        refuse(4, 116_100_000);

        assertThat(ledger.report().outages().getLast().fromMicros()).isEqualTo(116_000_000);
    }

    @Test
    void slotsOfOtherNodesAreNotOut() {
        ledger.acknowledged(1, 10, 0, MASTER, 500);
        ledger.acknowledged(9_000, 1, 0, SUCCESSOR, 1_000);
        refuse(3, 5_000);
        assertThat(ledger.report().outages())
                .extracting(ProbeReport.Outage::slots)
                .containsExactly(FIRST);
    }

    @Test
    void acknowledgedWritesThatANewerWriteDidNotFindAreLost() {
        ledger.acknowledged(5, 10, 0, MASTER, 1);
        ledger.acknowledged(5, 20, 10, MASTER, 2);
        ledger.acknowledged(5, 30, 20, MASTER, 3);
        ledger.acknowledged(5, 40, 10, SUCCESSOR, 4);
        ledger.checkFinished();
        assertThat(ledger.report().lost()).hasValue(2);
    }

    @Test
    void acknowledgedWritesThatTheCheckDoesNotFindAreLost() {
        ledger.acknowledged(5, 10, 0, MASTER, 1);
        ledger.acknowledged(6, 11, 0, MASTER, 2);
        ledger.acknowledged(7, 12, 0, MASTER, 3);
        ledger.found(5, 0);
        ledger.found(6, 11);
        ledger.found(7, 99);
        assertThat(ledger.report().lost()).isEmpty();
        ledger.checkFinished();
        assertThat(ledger.report().lost()).hasValue(1);
    }

    @Test
    void aWriteDuringTheCheckIsNotTakenForLost() {
        ledger.acknowledged(5, 10, 0, MASTER, 1);
        ledger.acknowledged(6, 11, 0, MASTER, 2);
        long asked = ledger.newest(5);
        ledger.acknowledged(5, 20, 10, MASTER, 3);
        ledger.foundAfter(5, asked, 10);
        ledger.foundAfter(6, ledger.newest(6), 0);
        assertThat(ledger.checkFinishedAfter(ledger.disturbances())).isTrue();
        assertThat(ledger.report().lost()).hasValue(1);
    }

    @Test
    void aCheckDuringWhichAnOutageBeganProvesNothing() {
        ledger.acknowledged(1, 10, 0, MASTER, 1_000);
        long outages = ledger.disturbances();
        refuse(3, 5_000);
        assertThat(ledger.checkFinishedAfter(outages)).isFalse();
        assertThat(ledger.report().lost()).isEmpty();
    }

    @Test
    void aNewOutageMakesTheLostWritesUnknownUntilTheyAreCheckedAgain() {
        ledger.acknowledged(1, 10, 0, MASTER, 1_000);
        ledger.checkFinished();
        assertThat(ledger.report().lost()).hasValue(0);
        refuse(3, 5_000);
        assertThat(ledger.report().lost()).isEmpty();
        ledger.found(1, 0);
        ledger.checkFinished();
        assertThat(ledger.report().lost()).hasValue(1);
    }

    @Test
    void aWriteSentBeforeTheEndOfAnOutageBeginsNoNewOutage() {
        ledger.acknowledged(1, 10, 0, MASTER, 1_000);
        refuse(3, 5_000);
        ledger.acknowledged(77, 12, 0, SUCCESSOR, 9_000);
        ledger.refused(3, MASTER, 8_900, () -> SlotSet.EMPTY, 9_200);
        assertThat(ledger.hasOutage()).isFalse();
        assertThat(ledger.report().refused()).isEqualTo(2);
        refuse(3, 9_300);
        assertThat(ledger.hasOutage()).isTrue();
    }

    private void refuse(int slot, long timeMicros) {
        ledger.refused(slot, MASTER, timeMicros, () -> SlotSet.of(FIRST), timeMicros);
    }

    @Test
    void aSlotThatHadMovedToTheDeadMasterSharesItsOutage() {
        int moved = 16_000;
        ledger.acknowledged(moved, 9, 0, SUCCESSOR, 500);
        ledger.acknowledged(1, 10, 0, MASTER, 1_000);
        refuse(3, 5_000);
        ledger.acknowledged(16_001, 11, 0, SUCCESSOR, 6_000);

        refuse(moved, 7_000);

        assertThat(ledger.report().interruptions())
                .singleElement()
                .matches(outage -> outage.slots().contains(moved) && outage.fromMicros() == 1_000);
    }

    @Test
    void allWritesOfALongSplitBrainAreLost() {
        long last = 0;
        for (long turn : new long[] {1, 2, 3, 5, 6, 7, 8, 9, 10}) {
            ledger.acknowledged(0, turn * HashSlot.COUNT, last, MASTER, turn);
            last = turn * HashSlot.COUNT;
        }

        ledger.found(0, 2L * HashSlot.COUNT);
        ledger.checkFinished();

        assertThat(ledger.report().lost()).hasValue(7);
    }

    @Test
    void aWriteToASlotThatHadJustLeftTheDeadMasterDoesNotEndItsOutage() {
        SlotRange staying = new SlotRange(100, FIRST.last());
        AtomicReference<SlotSet> routed = new AtomicReference<>(SlotSet.of(FIRST));
        ledger.acknowledged(200, 10, 0, MASTER, 1_000);
        ledger.refused(201, MASTER, 5_000, routed::get, 5_000);
        routed.set(SlotSet.of(staying));

        ledger.acknowledged(7, 11, 0, "127.0.0.13:7000", 1_500_000);
        ledger.refused(202, MASTER, 1_600_000, routed::get, 1_600_000);

        assertThat(ledger.report().outages())
                .containsExactly(new ProbeReport.Outage(staying, 1_000, OptionalLong.empty()));
    }

    @Test
    void theOutageOfARemovedMasterEndsWhenOneOfItsHeirsTakesAWrite() {
        AtomicReference<SlotSet> routed = new AtomicReference<>(SlotSet.of(new SlotRange(1, 2)));
        ledger.acknowledged(1, 10, 0, MASTER, 1_000);
        ledger.refused(1, MASTER, 1_500, routed::get, 2_000);
        routed.set(SlotSet.EMPTY);

        ledger.endOutagesAt(SUCCESSOR, slot -> slot == 2, 3_000);

        assertThat(ledger.hasOutage()).isFalse();
    }
}

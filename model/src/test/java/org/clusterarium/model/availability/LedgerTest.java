package org.clusterarium.model.availability;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.availability.Evidence.Contact;
import org.clusterarium.model.availability.Evidence.Reporter;
import org.clusterarium.model.availability.Evidence.Sight;
import org.clusterarium.model.availability.Evidence.Silence;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private static final long SECOND = 1_000_000;
    private static final NodeId A = id('a');
    private static final NodeId B = id('b');
    private static final NodeId C = id('c');
    private static final NodeId SENTINEL = id('d');
    private static final NodeId OTHER_SENTINEL = id('e');
    private static final Service A_IS_LOST = new Service.Refused(Cause.LOST, Optional.of(A));
    private static final Service CONTESTED = new Service.Contested(A, B);

    private final Ledger ledger = new Ledger();
    private long now = 100 * SECOND;
    private SlotSet marked = SlotSet.EMPTY;
    private boolean awaitsProbe;

    private static NodeId id(char digit) {
        return new NodeId(String.valueOf(digit).repeat(40));
    }

    private Span ask() {
        now += SECOND / 10;
        return new Span(now - 1_000, now);
    }

    private void master(NodeId node, Cause... refusals) {
        role(node, ask(), Optional.empty(), SlotSet.ALL, refusals);
    }

    private void replica(NodeId node, NodeId master) {
        role(node, ask(), Optional.of(master), SlotSet.EMPTY);
    }

    private void role(NodeId node, Span at, Optional<NodeId> master, SlotSet slots, Cause... refusals) {
        ledger.accept(new Evidence.Role(
                at,
                node,
                new Evidence.Process(node.value(), Set.of()),
                master,
                new Evidence.Claim(at, slots, marked, 0),
                Set.of(refusals),
                awaitsProbe));
    }

    private void names(NodeId sentinel, NodeId master, Sight sight) {
        Evidence.Route route = new Evidence.Route("shop", master, SlotSet.ALL, List.of(A, B));
        ledger.accept(new Evidence.Report(ask(), sentinel, Reporter.SENTINEL, List.of(route), Map.of(master, sight)));
    }

    private void names(NodeId master) {
        names(SENTINEL, master, Sight.of(Contact.REACHES));
    }

    private void silent(NodeId node, Silence kind) {
        ledger.accept(new Evidence.NoAnswer(ask(), node, kind));
    }

    private Stretch stretch() {
        List<Stretch> all = ledger.advanceTo(now);
        assertThat(all).hasSize(1);
        return all.getFirst();
    }

    private Service service() {
        return stretch().service();
    }

    private void healthy() {
        master(A);
        replica(B, A);
        names(A);
        assertThat(service()).isEqualTo(Service.SERVED);
    }

    @Test
    void anOldAnswerProvesNothing() {
        healthy();
        now += 6 * SECOND;
        assertThat(service()).isEqualTo(Service.UNKNOWN);
    }

    @Test
    void aSilentMasterIsLostOnlyIfAWitnessHasLostItAndNoneReachesIt() {
        healthy();
        silent(A, Silence.UNREACHED);
        names(SENTINEL, A, Sight.of(Contact.WAITS));
        assertThat(service()).isEqualTo(Service.UNKNOWN);
        names(SENTINEL, A, Sight.of(Contact.LOST));
        names(OTHER_SENTINEL, A, Sight.of(Contact.REACHES));
        assertThat(service()).isEqualTo(Service.UNKNOWN);
        names(OTHER_SENTINEL, A, Sight.of(Contact.WAITS));
        assertThat(service()).isEqualTo(A_IS_LOST);
    }

    @Test
    void aLossFromBeforeTheLastAnswerIsNoWitness() {
        names(SENTINEL, A, Sight.of(Contact.LOST));
        master(A);
        silent(A, Silence.UNREACHED);
        assertThat(service()).isEqualTo(Service.UNKNOWN);
    }

    @Test
    void aMasterThatRefusesTheLoginIsNotLost() {
        healthy();
        silent(A, Silence.LOGIN);
        names(SENTINEL, A, Sight.of(Contact.LOST));
        assertThat(service()).isEqualTo(Service.UNKNOWN);
    }

    @Test
    void aLossBeginsBetweenTheLastSignOfLifeAndTheFirstMissedPing() {
        healthy();
        silent(A, Silence.UNREACHED);
        long alive = now + 20 * SECOND;
        now += 30 * SECOND;
        names(SENTINEL, A, new Sight(Contact.LOST, OptionalLong.of(alive), OptionalLong.of(alive + SECOND)));
        assertThat(stretch().began()).isEqualTo(new Span(alive, alive + SECOND));
    }

    @Test
    void aSuccessorServesOnceASentinelNamesIt() {
        healthy();
        silent(A, Silence.UNREACHED);
        names(SENTINEL, A, Sight.of(Contact.LOST));
        master(B);
        assertThat(service()).isEqualTo(A_IS_LOST);
        names(B);
        assertThat(service()).isEqualTo(Service.SERVED);
    }

    @Test
    void twoMastersAreContestedOnceTheirAnswersEncloseEachOther() {
        healthy();
        long replicated = now;
        master(B);
        assertThat(service()).as("a handover looks like this").isEqualTo(Service.SERVED);
        master(A);
        assertThat(service()).isEqualTo(CONTESTED);
        assertThat(stretch().began().earliestMicros()).isLessThan(replicated);
        replica(A, B);
        names(B);
        assertThat(service()).isEqualTo(Service.SERVED);
    }

    @Test
    void aSlowAnswerMayBeOlderThanThePromotion() {
        healthy();
        long asked = now;
        master(B);
        role(A, new Span(asked, ask().latestMicros()), Optional.empty(), SlotSet.ALL);
        assertThat(service()).isEqualTo(Service.SERVED);
    }

    @Test
    void aSilenceDoesNotEndWhatAProbeHasFound() {
        healthy();
        master(A, Cause.ACL);
        silent(A, Silence.UNREACHED);
        awaitsProbe = true;
        master(A);
        master(A);
        assertThat(service()).isEqualTo(Service.UNKNOWN);
        awaitsProbe = false;
        master(A);
        assertThat(service()).isEqualTo(Service.SERVED);
    }

    @Test
    void aRivalCanServeFromTheLastAnswerOfTheSentinels() {
        healthy();
        master(B);
        names(A);
        long switchMicros = now;
        master(A, Cause.MEMORY);
        master(B);
        assertThat(service()).isEqualTo(new Service.Refused(Cause.MEMORY, Optional.of(A)));
        names(B);
        assertThat(service()).isEqualTo(Service.SERVED);
        assertThat(stretch().began().earliestMicros()).isLessThanOrEqualTo(switchMicros);
    }

    @Test
    void aProbeFromBeforeTheSentinelsLeftTheRivalProvesNoRefusal() {
        healthy();
        master(B, Cause.ACL);
        names(B);
        master(B, Cause.ACL);
        assertThat(service()).isEqualTo(Service.UNKNOWN);

        now += 6 * SECOND;
        master(A);
        master(B, Cause.ACL);
        assertThat(service()).isEqualTo(new Service.Refused(Cause.ACL, Optional.of(B)));
    }

    @Test
    void aMasterThatIsPausedOrMayBeIsNoRival() {
        healthy();
        master(B);
        awaitsProbe = true;
        master(A);
        assertThat(service()).isEqualTo(Service.SERVED);
        awaitsProbe = false;
        master(A, Cause.PAUSED);
        master(B);
        names(B);
        assertThat(service()).isEqualTo(Service.SERVED);
    }

    @Test
    void bothEndsOfAMoveClaimItsSlots() {
        healthy();
        marked = SlotSet.ALL;
        master(B);
        master(A);
        assertThat(service()).isEqualTo(Service.SERVED);
    }

    @Test
    void theMasterOfAnotherNameIsNoRival() {
        for (int poll = 0; poll < 3; poll++) {
            master(A);
            master(C);
            ledger.accept(new Evidence.Report(
                    ask(),
                    SENTINEL,
                    Reporter.SENTINEL,
                    List.of(
                            new Evidence.Route("shop", A, SlotSet.ALL, List.of()),
                            new Evidence.Route("cache", C, SlotSet.ALL, List.of())),
                    Map.of()));
        }
        assertThat(ledger.advanceTo(now)).extracting(Stretch::service).containsExactly(Service.SERVED, Service.SERVED);
    }

    @Test
    void keysHaveNoMasterOnlyIfAllServersDenyThemTwice() {
        ledger.accept(new Evidence.Report(ask(), A, Reporter.CLUSTER_NODE, List.of(), Map.of()));
        ledger.accept(new Evidence.Report(ask(), B, Reporter.CLUSTER_NODE, List.of(), Map.of()));
        master(A);
        role(B, ask(), Optional.empty(), SlotSet.EMPTY);
        role(A, ask(), Optional.empty(), SlotSet.EMPTY);
        assertThat(service()).as("a move looks like this").isEqualTo(Service.UNKNOWN);
        role(B, ask(), Optional.empty(), SlotSet.EMPTY);
        role(A, ask(), Optional.empty(), SlotSet.EMPTY);
        assertThat(service()).isEqualTo(new Service.Refused(Cause.NO_MASTER, Optional.empty()));
    }

    @Test
    void sentinelsSendClientsToAReplicaOnlyIfTheySaySoAfterItsDemotion() {
        healthy();
        replica(A, B);
        master(B);
        assertThat(service()).isEqualTo(Service.UNKNOWN);
        names(A);
        assertThat(service()).isEqualTo(new Service.Refused(Cause.READ_ONLY, Optional.of(A)));
    }

    @Test
    void aRefusalThatOnlyAProbeShowsCanBeOlderThanTheLastGoodAnswer() {
        healthy();
        long served = now;
        master(A, Cause.ACL);
        assertThat(stretch().began().earliestMicros()).isLessThan(served - 2 * SECOND);
    }
}

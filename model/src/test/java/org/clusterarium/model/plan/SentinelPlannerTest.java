package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterSettings;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.check.ReplicaLogin;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.UserLogins;
import org.clusterarium.model.check.WriteRights;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.Recovery;
import org.clusterarium.model.operation.RecoveryAdvisor;
import org.clusterarium.model.plan.ClusterPicture.Watching;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.PromotionCheck;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.Sentinels;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class SentinelPlannerTest {
    private static final String NAME = Sentinels.NAME;
    private static final List<NodeAddress> ALL =
            List.of(Sentinels.sentinel(1), Sentinels.sentinel(2), Sentinels.sentinel(3));

    private static NodeId server(int host) {
        return AddressId.of(Sentinels.server(host));
    }

    private static ClusterPicture picture(Sentinels sentinels) {
        SentinelReports reports = sentinels.reports();
        return ClusterPicture.of(MergedView.of(SentinelViews.of(reports)))
                .with(new Watching(reports, Map.of(server(1), 50)));
    }

    @Test
    void theSentinelsFailOverToTheirOwnChoiceAtOnce() {
        Plan plan = SentinelPlanner.failOver(picture(new Sentinels(3)), NAME, Optional.empty());

        assertThat(plan.steps())
                .containsExactly(
                        new SentinelStep.FailOver(NAME, server(3), server(1), FailoverMode.ORDERLY, 50, true, ALL));
    }

    @Test
    void aPreviewSaysThatTheSuccessorHidesTheRightsOfTheSentinels() {
        SentinelReports open = new Sentinels(3).reports();
        SentinelReports hidden = open.with(Map.of(server(3), new PromotionCheck("", Set.of(), Set.of(), false, true)));

        assertThat(risksOfFailover(hidden)).contains(new Risk.SentinelRightsUnknown(server(3)));
        assertThat(risksOfFailover(open)).noneMatch(Risk.SentinelRightsUnknown.class::isInstance);
    }

    private static List<Risk> risksOfFailover(SentinelReports reports) {
        ClusterPicture picture = picture(new Sentinels(3)).with(new Watching(reports, Map.of()));
        return PlanPreview.of(SentinelPlanner.failOver(picture, NAME, Optional.empty()), picture, MoveRates.DEFAULT)
                .risks();
    }

    @Test
    void anUpgradeIncludesASentinelThatHasAHostOfItsOwn() {
        ClusterPicture picture = picture(new Sentinels(4));
        List<String> ticked =
                picture.topology().nodes().stream().map(picture::hostOf).toList();

        for (List<String> hosts : List.of(List.<String>of(), ticked)) {
            assertThat(MaintenancePlanner.nodeByNode(picture, hosts, false).steps())
                    .filteredOn(SentinelStep.Restart.class::isInstance)
                    .hasSize(4);
        }
    }

    /** The Sentinels would start another failover under the other name. */
    @Test
    void serversWithTwoNamesAreNotFailedOver() {
        ClusterPicture twice = picture(new Sentinels(3).alsoAs("cache", new Sentinels(3)));
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> SentinelPlanner.failOver(twice, NAME, Optional.empty()))
                .withMessageContaining("two names");
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> SentinelPlanner.monitor(picture(new Sentinels(3)), "cache", Sentinels.server(1), 2))
                .withMessageContaining("two names");
    }

    @Test
    void anotherReplicaIsPreferredFirstAndNoLongerAfterwards() {
        ClusterPicture picture = picture(new Sentinels(3));
        Plan plan = SentinelPlanner.failOver(picture, NAME, Optional.of(server(2)));

        assertThat(plan.steps())
                .containsExactly(
                        new SentinelStep.Prefer(NAME, server(2), 1, 100, false, ALL),
                        new SentinelStep.FailOver(NAME, server(2), server(1), FailoverMode.ORDERLY, 50, false, ALL),
                        new SentinelStep.Prefer(NAME, server(2), 100, 1, true, ALL));
        ClusterTopology after = Projection.after(picture.topology(), plan);
        assertThat(after.masters()).singleElement().returns(server(2), node -> node.id());
    }

    @Test
    void anUndoMakesTheOldMasterTheFirstChoice() {
        ClusterPicture picture = picture(new Sentinels(3));
        Plan plan = SentinelPlanner.failOver(picture, NAME, Optional.empty());

        UndoPlanner.Undo undo = UndoPlanner.undo(plan, picture.topology(), plan.steps());

        assertThat(undo.irreversible()).isEmpty();
        assertThat(undo.plan().steps())
                .containsExactly(
                        new SentinelStep.Prefer(NAME, server(1), 1, 50, false, ALL),
                        new SentinelStep.FailOver(NAME, server(1), server(3), FailoverMode.ORDERLY, 50, true, ALL),
                        new SentinelStep.Prefer(NAME, server(1), 50, 1, true, ALL));
    }

    @Test
    void maintenanceLetsTheSentinelsFailOverToo() {
        Plan plan = MaintenancePlanner.plan(picture(new Sentinels(3)), List.of("10.0.0.1"), true);

        assertThat(plan.steps().stream().filter(SentinelStep.FailOver.class::isInstance))
                .extracting(step -> ((SentinelStep.FailOver) step).replica())
                .containsExactly(server(3), server(1));
        assertThat(plan.steps()).noneMatch(PlanStep.Failover.class::isInstance);
    }

    @Test
    void whileAHostWithOneOfTwoSentinelsIsAwayNoFailoverIsPossible() {
        assertThat(awayFindings(new Sentinels(2), "10.0.0.2"))
                .containsExactly(new SentinelFinding.QuorumLost(NAME, 1, 2));
        assertThat(awayFindings(new Sentinels(2).quorum(1), "10.0.0.2"))
                .containsExactly(new SentinelFinding.MajorityLost(NAME, 1, 2, 2));
        assertThat(awayFindings(new Sentinels(2), "10.0.0.3"))
                .as("both Sentinels are on other hosts")
                .isEmpty();
        assertThat(awayFindings(new Sentinels(3), "10.0.0.2")).isEmpty();
    }

    private static List<Finding> awayFindings(Sentinels sentinels, String host) {
        ClusterPicture picture = picture(sentinels);
        Plan plan = MaintenancePlanner.plan(picture, List.of(host), true);
        return PlanPreview.of(plan, picture, MoveRates.DEFAULT).risks().stream()
                .flatMap(
                        risk -> risk instanceof Risk.DuringMaintenance away ? away.findings().stream() : Stream.empty())
                .toList();
    }

    @Test
    void sentinelsAreResetOneAfterTheOtherAndNeverWhileTheMasterIsDown() {
        Plan plan = SentinelPlanner.forgetDead(picture(new Sentinels(4).dead(4)), NAME);

        assertThat(plan.steps())
                .containsExactlyElementsOf(ALL.stream()
                        .map(sentinel -> new SentinelStep.Reset(NAME, sentinel, 2, 2))
                        .toList());
        Plan alone = SentinelPlanner.forgetDead(picture(new Sentinels(1).priority(0)), NAME);
        assertThat(alone.steps())
                .as("replicas that never take over are not waited for")
                .containsExactly(new SentinelStep.Reset(NAME, Sentinels.sentinel(1), 0, 0));
        ClusterPicture down = picture(new Sentinels(3).master("s_down,master"));
        assertThatThrownBy(() -> SentinelPlanner.forgetDead(down, NAME)).isInstanceOf(RefusedException.class);
    }

    /** Its own configuration makes the old master a master again when it starts. A dead replica that followed the present one comes back as such. */
    @Test
    void aPreviewReportsWhichServerTheSentinelsWouldForget() {
        SentinelReports reports = new Sentinels(3).replicas("s_down,slave").reports();
        assertThat(risks(reports)).isEmpty();
        assertThat(risks(new Sentinels(3)
                        .switched(1, 2, 3)
                        .replicas("s_down,slave")
                        .following(1)
                        .reports()))
                .containsExactly(
                        new Risk.ServerForgotten("10.0.0.1:6379", NAME),
                        new Risk.ServerForgotten("10.0.0.3:6379", NAME));
    }

    @Test
    void aSentinelThatHasNeverKnownTheOldMasterHidesNoRisk() {
        List<SentinelReports.SentinelReport> old = new Sentinels(3)
                .switched(1, 2, 3)
                .replicas("s_down,slave")
                .following(1)
                .reports()
                .all();
        List<SentinelReports.SentinelReport> fresh =
                new Sentinels(3).switched(1, 2, 3).reports().all();

        assertThat(risks(new SentinelReports(List.of(fresh.get(0), old.get(1), fresh.get(2)))))
                .contains(new Risk.ServerForgotten("10.0.0.1:6379", NAME));
    }

    @Test
    void removingASentinelNamesTheDeadOneThatIsForgottenToo() {
        ClusterPicture picture = picture(new Sentinels(4).dead(4));
        Plan removal = SentinelPlanner.retire(
                picture, picture.watching().reports().all().getFirst());
        Risk forgotten = new Risk.SentinelForgotten(Sentinels.sentinel(4).hostAndPort(), NAME);

        assertThat(PlanPreview.of(removal, picture, MoveRates.DEFAULT, SlotSet.EMPTY)
                        .risks())
                .containsOnlyOnce(forgotten);
        assertThat(PlanPreview.of(SentinelPlanner.forgetDead(picture, NAME), picture, MoveRates.DEFAULT, SlotSet.EMPTY)
                        .risks())
                .doesNotContain(forgotten);
    }

    private static List<Risk> risks(SentinelReports reports) {
        ClusterPicture picture =
                ClusterPicture.of(MergedView.of(SentinelViews.of(reports))).with(new Watching(reports, Map.of()));
        return PlanPreview.of(SentinelPlanner.forgetDead(picture, NAME), picture, MoveRates.DEFAULT, SlotSet.EMPTY)
                .risks()
                .stream()
                .filter(Risk.ServerForgotten.class::isInstance)
                .toList();
    }

    @Test
    void settingsGoToAllThatHaveAnotherAndSecretsToNone() {
        ClusterPicture picture = picture(new Sentinels(3));

        assertThat(SentinelPlanner.set(picture, NAME, "quorum", "3").steps())
                .hasSize(3)
                .startsWith(new SentinelStep.Set(NAME, "quorum", "3", "2", ALL.getFirst()));
        assertThat(SentinelPlanner.set(picture, NAME, "quorum", "2").steps()).isEmpty();
        assertThatThrownBy(() -> SentinelPlanner.set(picture, NAME, "auth-pass", "x"))
                .isInstanceOf(RefusedException.class)
                .hasMessageNotContaining(" x");
        assertThatThrownBy(() -> SentinelPlanner.remove(picture, "other"))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining(NAME);
    }

    @Test
    void aReplicaIsShutDownBeforeTheSentinelsForgetIt() {
        Plan plan = RemoveNodePlanner.plan(
                picture(new Sentinels(3)),
                new RemoveNodePlanner.RemoveNodeRequest(server(2), ClusterPicture.Measure.SLOTS, false, true));

        assertThat(plan.steps())
                .containsExactly(
                        new PlanStep.Shutdown(server(2)),
                        new SentinelStep.Reset(NAME, ALL.get(0), 2, 1),
                        new SentinelStep.Reset(NAME, ALL.get(1), 2, 1),
                        new SentinelStep.Reset(NAME, ALL.get(2), 2, 1));
    }

    @Test
    void aSilentMasterThatSentinelsHoldDownIsNotAskedToHandOver() {
        // as its replicas see a master that hangs
        ClusterPicture hanging = picture(new Sentinels(3))
                .with(Watching.by(new Sentinels(3).master("master,s_down").reports()));

        assertThat(SentinelPlanner.failOver(hanging, NAME, Optional.empty())
                        .steps()
                        .getFirst())
                .isInstanceOfSatisfying(
                        SentinelStep.FailOver.class,
                        step -> assertThat(step.mode()).isEqualTo(FailoverMode.TAKEOVER));
    }

    @Test
    void aSentinelThatHasLostItsMasterGetsItBackWithTheSettingsOfTheOthers() {
        List<SentinelReports.SentinelReport> all =
                new ArrayList<>(new Sentinels(3).reports().all());
        all.set(2, all.get(2).with(List.of()));
        ClusterPicture picture = picture(new Sentinels(3)).with(Watching.by(new SentinelReports(all)));

        List<PlanStep> steps = SentinelPlanner.monitorAgain(picture, NAME).steps();

        assertThat(steps.getFirst()).isEqualTo(new SentinelStep.Monitor(NAME, Sentinels.server(1), 2, ALL.get(2)));
        assertThat(steps.subList(1, steps.size()))
                .isNotEmpty()
                .allMatch(step ->
                        step instanceof SentinelStep.Set set && set.sentinel().equals(ALL.get(2)));
    }

    @Test
    void aFailoverIsAskedLastOfASentinelInTiltMode() {
        Plan plan = SentinelPlanner.failOver(picture(new Sentinels(3).inTilt(1)), NAME, Optional.empty());

        assertThat(plan.steps())
                .filteredOn(SentinelStep.FailOver.class::isInstance)
                .flatExtracting(step -> ((SentinelStep.FailOver) step).sentinels())
                .containsExactly(Sentinels.sentinel(2), Sentinels.sentinel(3), Sentinels.sentinel(1));
    }

    @Test
    void removingASentinelLowersOnlyAQuorumThatTheOthersCannotReach() {
        ClusterPicture two = picture(new Sentinels(2));
        ClusterPicture three = picture(new Sentinels(3));

        assertThat(SentinelPlanner.retire(two, two.watching().reports().all().getLast())
                        .steps())
                .startsWith(new SentinelStep.Set(NAME, "quorum", "1", "2", Sentinels.sentinel(1)));
        assertThat(SentinelPlanner.retire(
                                three, three.watching().reports().all().getLast())
                        .steps())
                .noneMatch(SentinelStep.Set.class::isInstance);
    }

    @Test
    void aWatchedReplicaCannotLeaveWhileItRuns() {
        var request = new RemoveNodePlanner.RemoveNodeRequest(server(2), ClusterPicture.Measure.SLOTS, false, false);

        assertThatThrownBy(() -> RemoveNodePlanner.plan(picture(new Sentinels(3)), request))
                .hasMessageContaining("if it is shut down too");
    }

    @Test
    void aServerThatIsListedTwiceNeedsAResetBeforeAFailover() {
        ClusterPicture twice = picture(new Sentinels(3).withAlias());

        assertThatThrownBy(() -> SentinelPlanner.failOver(twice, NAME, Optional.empty()))
                .hasMessageContaining("one server twice");
        assertThat(SentinelPlanner.forgetDead(twice, NAME).steps())
                .contains(new SentinelStep.Reset(NAME, Sentinels.sentinel(1), 2, 1));
    }

    @Test
    void aSentinelThatWatchesNothingCanLeave() {
        var all = new Sentinels(4).reports().all();
        var idle = all.getLast().with(List.of());
        SentinelReports reports = new SentinelReports(List.of(all.get(0), all.get(1), all.get(2), idle));

        Plan plan = SentinelPlanner.retire(picture(new Sentinels(4)).with(new Watching(reports, Map.of())), idle);

        assertThat(plan.leavingSentinels()).containsExactly(idle.address());
        assertThat(plan.steps())
                .filteredOn(SentinelStep.Reset.class::isInstance)
                .hasSize(3);
    }

    @Test
    void leavingFewerThanThreeSentinelsIsARisk() {
        assertThat(risksOfRetiringOneOf(3)).containsExactly(new Risk.Placement(new SentinelFinding.Few(NAME, 2, 2)));
        assertThat(risksOfRetiringOneOf(4)).isEmpty();
    }

    private static List<Risk> risksOfRetiringOneOf(int sentinels) {
        ClusterPicture picture = picture(new Sentinels(sentinels));
        Plan plan = SentinelPlanner.retire(
                picture, picture.watching().reports().all().getLast());
        return PlanPreview.of(plan, picture, MoveRates.DEFAULT).risks();
    }

    @Test
    void aFailoverThatStopsHalfwayKnowsThePriorityThatItLeavesAndItsUndoRestoresIt() {
        Sentinels sentinels = new Sentinels(3);
        ClusterPicture picture = picture(sentinels);
        Plan plan = SentinelPlanner.failOver(picture, NAME, Optional.of(server(2)));
        OperationState ready = OperationState.of(Operation.prepare("id", plan, picture.topology(), 1));
        OperationState begun = ready.after(new OperationEvent.Begun(0));
        OperationState preferred = begun.after(new OperationEvent.Done(0));
        OperationState promoted = preferred.after(new OperationEvent.Begun(1)).after(new OperationEvent.Done(1));
        OperationState failed =
                begun.after(new OperationEvent.Failed(0, Reason.of(SentinelObstacle.PRIORITY_UNREAD, server(2))));
        for (OperationState halfway :
                List.of(begun.after(new OperationEvent.Stopped(0)), failed, preferred, promoted)) {
            assertThat(halfway.unrestoredPriorities()).hasSize(1);
            Recovery recovery = RecoveryAdvisor.advise(halfway, SentinelViews.of(sentinels.reports()));
            assertThat(recovery.rollBack().steps()).endsWith(plan.steps().getLast());
            assertThat(recovery.left()).contains(Reason.of(Leftover.STILL_PREFERRED, server(2), "1", "100"));
        }
        assertThat(preferred
                        .after(new OperationEvent.Begun(1))
                        .after(new OperationEvent.Failed(1, Reason.of(SentinelObstacle.OTHER_PROMOTED, "other:1")))
                        .isOutdated())
                .as("no resume can promote the replica after another one has won")
                .isTrue();
        OperationState done = promoted.after(new OperationEvent.Begun(2)).after(new OperationEvent.Done(2));
        assertThat(List.of(ready, done))
                .allMatch(state -> state.unrestoredPriorities().isEmpty());
    }

    @Test
    void theUndoOfAFailoverPrefersOnlyTheFormerMaster() {
        ClusterPicture picture = picture(new Sentinels(3));
        Plan plan = SentinelPlanner.failOver(picture, NAME, Optional.of(server(2)));

        assertThat(UndoPlanner.undo(plan, picture.topology()).plan().steps())
                .filteredOn(SentinelStep.Prefer.class::isInstance)
                .extracting(step -> ((SentinelStep.Prefer) step).replica())
                .containsExactly(server(1), server(1));
    }

    @Test
    void watchingAMasterThatNeedsAPasswordIsARisk() {
        Risk risk = new Risk.SentinelLacksPassword(server(9), "shop");

        assertThat(risksOfWatching(true)).containsOnlyOnce(risk);
        assertThat(risksOfWatching(false)).doesNotContain(risk);
    }

    private static List<Risk> risksOfWatching(boolean needsPassword) {
        ClusterPicture seen = picture(new Sentinels(3));
        ServerState master = ServerState.UNKNOWN.with(new ServerState.Probes(
                0,
                false,
                Set.of(),
                0,
                0,
                Optional.empty(),
                ServerState.ConfigAccess.NOT_FORBIDDEN,
                new UserLogins(Map.of(), needsPassword, false, WriteRights.UNKNOWN),
                ReplicaLogin.UNKNOWN,
                Optional.empty(),
                ClusterSettings.UNKNOWN,
                Optional.empty()));
        ClusterPicture picture = new ClusterPicture(
                seen.topology(), seen.domains(), Map.of(server(9), master), seen.figures(), seen.watching());
        return PlanPreview.of(
                        SentinelPlanner.monitor(picture, "shop", Sentinels.server(9), 2), picture, MoveRates.DEFAULT)
                .risks();
    }

    @Test
    void aQuorumAboveTheLivingSentinelsIsARisk() {
        ClusterPicture picture = picture(new Sentinels(4).dead(4));
        Function<String, List<Risk>> risks = quorum -> PlanPreview.of(
                        SentinelPlanner.set(picture, NAME, "quorum", quorum), picture, MoveRates.DEFAULT)
                .risks();

        assertThat(risks.apply("4")).containsExactly(new Risk.Placement(new SentinelFinding.QuorumLost(NAME, 3, 4)));
        assertThat(risks.apply("3")).isEmpty();
    }
}

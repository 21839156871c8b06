package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.LossForecast;
import org.clusterarium.model.check.OutageCheck;
import org.clusterarium.model.check.Situation;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.check.SnapshotCheck;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.ShardNumbering;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.chaos.MomentWriter;
import org.clusterarium.views.scene.Actor;
import org.clusterarium.views.scene.Figure;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Moment;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.scene.ParticlePositions;
import org.clusterarium.views.scene.Ribbons;
import org.clusterarium.views.scene.SlowMotion;
import org.clusterarium.views.scene.Viewport;
import org.clusterarium.views.slotmap.OwnershipMap;
import org.clusterarium.views.slotmap.SlotState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** At every moment of recorded failovers the sentence, the picture, the state, the story, the slot map and What if say the same. */
@Tag("slow")
class OneTruthTest {
    private static final long SECOND = 1_000_000;
    private static final long STEP = 50_000;

    private final VirtualLab lab =
            VirtualLab.form(new VirtualLab.Options("truth", new LabOptions(3, 3, 1, 7000, 2_000), 5));
    private final Set<Class<? extends Situation>> seen = new HashSet<>();

    @Test
    void aHostDiesAndReturns() {
        inject(new Fault.KillHost("host02"), 8);
        inject(new Fault.BootHost("host02"), 8);

        compare();

        assertThat(seen)
                .contains(
                        Situation.Served.class,
                        Situation.Silent.class,
                        Situation.Suspected.class,
                        Situation.Scheduled.class,
                        Situation.Replaced.class);
    }

    @Test
    void twoOfThreeHostsDie() {
        inject(new Fault.KillHost("host02"), 0);
        inject(new Fault.KillHost("host03"), 8);
        inject(new Fault.HealAll(), 8);

        compare();

        assertThat(seen).contains(Situation.NoMajority.class);
    }

    @Test
    void aHostIsCutOffAndComesBack() {
        inject(new Fault.Partition(List.of("host01")), 10);
        inject(new Fault.HealPartition(), 8);

        compare();

        assertThat(seen).contains(Situation.Split.class);
    }

    @Test
    void aHostWhoseSentinelAnswersIsNotDeadAndTheClientFollowsTheFailover() {
        VirtualLab watched = VirtualLab.form(new VirtualLab.Options("watched", LabOptions.SENTINELS, 5));
        LabNode master = watched.nodes().getFirst();
        String address = master.address().hostAndPort();
        assertThat(watched.latest().probe().targets()).containsExactly(new ProbeReport.Target(address, true));

        watched.inject(new Fault.KillNode(master.id()));
        watched.runFor(2 * SECOND);
        assertThat(watched.latest().hosts().getFirst().state()).isEqualTo(ProcessState.RUNNING);
        assertThat(watched.latest().probe().targets()).containsExactly(new ProbeReport.Target(address, false));

        watched.inject(new Fault.KillHost("host01"));
        watched.runFor(30 * SECOND);
        assertThat(watched.latest().hosts().getFirst().state()).isEqualTo(ProcessState.KILLED);
        assertThat(watched.latest().probe().targets())
                .singleElement()
                .matches(target -> target.acknowledges() && !target.address().equals(address));
    }

    private void inject(Fault fault, long seconds) {
        lab.inject(fault);
        lab.runFor(seconds * SECOND + STEP);
    }

    private void compare() {
        List<DeploymentSnapshot> snapshots = lab.timeline().snapshots(0, Long.MAX_VALUE);
        for (int i = 0; i < snapshots.size(); i++) {
            DeploymentSnapshot shown = snapshots.get(i);
            long end = i + 1 < snapshots.size() ? snapshots.get(i + 1).timeMicros() : shown.timeMicros() + STEP;
            for (long now = shown.timeMicros(); now < end; now += STEP) {
                compareAt(shown, now);
            }
        }
    }

    private void compareAt(DeploymentSnapshot shown, long now) {
        Situation situation = Situation.at(lab.timeline(), now).orElseThrow();
        seen.add(situation.getClass());
        String sentence =
                new MomentWriter(Locale.ENGLISH).write(lab.timeline(), now).whole();
        Optional<FailoverStory> story = FailoverStory.latest(lab.timeline(), now);
        String moment = (now - story.map(FailoverStory::startMicros).orElse(now)) / 1e6 + " s: " + sentence;
        OwnershipMap map = OwnershipMap.of(shown, List.of(), node -> 0);
        Set<SlotState> slots = EnumSet.noneOf(SlotState.class);
        map.runs().forEach(run -> slots.add(run.state()));

        assertThat(slots.contains(SlotState.CONFLICT)).as("slot map, " + moment).isEqualTo(isSplit(situation));
        compareWithStory(situation, story, moment);
        // what happened after the last poll is known to the story at once
        if (lab.timeline().events(shown.timeMicros() + 1, now + 1).isEmpty()) {
            compareWithState(situation, shown, moment);
            LiveScene picture = picture(shown);
            compareWithPicture(situation, picture, moment);
            assertThat(picture.figures().stream().anyMatch(Figure.Hatch.class::isInstance))
                    .as("hatched in the picture, " + moment)
                    // a cut-off master refuses commands, so its successor alone serves the slots
                    .isEqualTo(situation instanceof Situation.Split split
                                    && split.writes() == Situation.Split.Writes.ACCEPTED
                            || shown.health().coveredSlots().size() < HashSlot.COUNT);
        }
    }

    private static boolean isSplit(Situation situation) {
        return situation instanceof Situation.Split;
    }

    private static LiveScene picture(DeploymentSnapshot shown) {
        Moment moment = new Moment(
                shown,
                shown.timeMicros(),
                List.of(),
                LastingFaults.NONE,
                ShardNumbering.EMPTY,
                Set.of(),
                Map.of(),
                true,
                List.of(),
                OptionalLong.empty(),
                List.of(),
                Optional.empty());
        return new LiveScene(moment, Focus.NONE, new Viewport(1280, 520, Locale.ENGLISH, false, false));
    }

    private static void compareWithPicture(Situation situation, LiveScene picture, String moment) {
        int ribbons = picture.ribbons().stream()
                .mapToInt(ribbon -> ribbon.range().size())
                .sum();
        assertThat(ribbons > HashSlot.COUNT)
                .as("two ribbons from the same slots, " + moment)
                .isEqualTo(isSplit(situation));
        assertThat(picture.actors().stream()
                        .filter(actor -> actor.note().text().equals("split brain"))
                        .map(Actor::id))
                .as("called split brain in the picture, " + moment)
                .isEqualTo(
                        situation instanceof Situation.Split it && it.writes() == Situation.Split.Writes.ACCEPTED
                                ? List.of(it.older())
                                : List.of());
        if (situation instanceof Situation.Replaced it) {
            assertThat(picture.ribbons())
                    .as("picture, " + moment)
                    .extracting(Ribbons.Ribbon::master)
                    .contains(it.by())
                    .doesNotContain(it.former());
        }
        if (situation instanceof Situation.Agreed it) {
            assertThat(it.masters())
                    .as("failed in the picture, " + moment)
                    .map(master -> picture.actor(master).orElseThrow())
                    .allMatch(master -> master.role().text().equals("failed")
                            || master.note().text().matches("cut off|.*FAIL"));
        }
    }

    private static void compareWithStory(Situation situation, Optional<FailoverStory> story, String moment) {
        List<StoryStep> steps = story.map(FailoverStory::steps).orElse(List.of());
        switch (situation) {
            case Situation.NoMajority it ->
                assertThat(steps)
                        .as("story, " + moment)
                        .anyMatch(step -> step.kind() == StoryKind.NO_MAJORITY
                                && step.count() <= it.voters().living()
                                && step.needed() == it.voters().needed());
            case Situation.Voting it ->
                assertThat(steps.stream()
                                .filter(step -> step.kind() == StoryKind.VOTE
                                        && step.actor().equals(Optional.of(it.candidate())))
                                .mapToInt(StoryStep::count)
                                .max()
                                .orElse(0))
                        .as("story, " + moment)
                        .isEqualTo(it.votes());
            case Situation.Replaced it ->
                assertThat(steps)
                        .as("story, " + moment)
                        .anyMatch(step -> step.kind() == StoryKind.PROMOTED
                                && step.actor().equals(Optional.of(it.by())));
            default -> {}
        }
    }

    private static void compareWithState(Situation situation, DeploymentSnapshot shown, String moment) {
        HealthState state = Health.of(
                        new OutageCheck(shown, SnapshotCheck.check(shown, ClusterObservation.of(shown))).findings(),
                        Health.Circumstances.DEFAULT)
                .state();
        boolean isServed = switch (situation) {
            case Situation.Served it -> true;
            case Situation.Away it -> true;
            case Situation.Replaced it -> true;
            case Situation.CutOff it -> true;
            case Situation.Copying it -> true;
            case Situation.Split it -> shown.services().equals(Set.of(Service.SERVED));
            default -> false;
        };
        LossForecast whatIf = LossForecast.of(shown, Set.of());

        assertThat(state == HealthState.OUTAGE).as("state, " + moment).isEqualTo(!isServed);
        if (isSplit(situation) && shown.health().coveredSlots().size() == HashSlot.COUNT) {
            assertThat(SnapshotCheck.check(shown, ClusterObservation.of(shown)))
                    .as("the successor serves the slots, " + moment)
                    .noneMatch(SlotFinding.SlotsOfFailedOwner.class::isInstance)
                    .anyMatch(SlotFinding.SlotsClaimedTwice.class::isInstance);
            assertThat(OwnershipMap.of(shown, List.of(), node -> 0).served()).isEqualTo(HashSlot.COUNT);
        }
        if (!isSplit(situation)) {
            assertThat(whatIf.hasMajority())
                    .as("What if, " + moment)
                    .isEqualTo(!(situation instanceof Situation.NoMajority));
            // masters that live may refuse commands for a moment longer
            assertThat(whatIf.shards().isEmpty())
                    .as("What if, " + moment)
                    .isEqualTo(isServed || situation instanceof Situation.Refused);
        }
    }

    @Test
    void aBootedMasterThatTakesNoWritesYetIsNoSplitBrain() {
        inject(new Fault.KillHost("host02"), 8);
        long boot = lab.nowMicros();
        lab.inject(new Fault.BootHost("host02"));
        for (int poll = 0; poll < 100; poll++) {
            lab.refresh();
            lab.runFor(STEP / 5);
        }

        compare();

        List<DeploymentSnapshot> polls = lab.timeline().snapshots(boot, Long.MAX_VALUE);
        assertThat(polls)
                .as("the old claim")
                .anyMatch(poll -> poll.views().entrySet().stream()
                                .filter(own ->
                                        !own.getValue().slotsOf(own.getKey()).isEmpty())
                                .count()
                        == 4);
        assertThat(seen).doesNotContain(Situation.Split.class);
        assertThat(polls)
                .flatMap(poll ->
                        new OutageCheck(poll, SnapshotCheck.check(poll, ClusterObservation.of(poll))).findings())
                .noneMatch(finding -> finding.state() == HealthState.OUTAGE);
        assertThat(FailoverStory.latest(lab.timeline(), lab.nowMicros())
                        .orElseThrow()
                        .steps())
                .noneMatch(step -> step.kind() == StoryKind.SPLIT_BRAIN);
    }

    @Test
    void aVoteThatTheStoryCountsHasReachedItsCandidate() {
        inject(new Fault.KillHost("host02"), 8);
        long counted = lab.timeline().events(0, Long.MAX_VALUE).stream()
                .filter(TraceEvent.VoteCounted.class::isInstance)
                .findFirst()
                .orElseThrow()
                .timeMicros();

        // the request takes one flight, and the vote a second one
        assertThat((SlowMotion.messageTime(lab.timeline(), counted) - counted)
                        / (double) ParticlePositions.LABELLED_FLIGHT_MICROS)
                .isBetween(1.9, 2.0);
    }

    @Test
    void noKeysFlowAcrossACut() {
        List<ClusterNode> masters = lab.latest().topology().masters();
        SlotMove move = new SlotMove(
                masters.get(0).id(), masters.get(1).id(), masters.get(0).slots());
        assertThat(flowingKeys(move)).isPositive();

        inject(new Fault.Partition(List.of(lab.latest().hostNames().get(move.target()))), 0);

        assertThat(flowingKeys(move)).isZero();
    }

    private int flowingKeys(SlotMove move) {
        Moment moment = Moment.of(lab, lab.nowMicros(), ShardNumbering.EMPTY)
                .with(Map.of(), List.of(), OptionalLong.empty(), List.of(move));
        Motion motion = new Motion(
                new LiveScene(moment, Focus.NONE, new Viewport(1280, 520, Locale.ENGLISH, false, false)),
                lab.nowMicros());
        int timers = motion.sprites().size();
        motion.addMigratingKeys();
        return motion.sprites().size() - timers;
    }
}

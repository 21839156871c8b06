package org.clusterarium.views.scene;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.SampleDeployment.HOST01_6381;
import static org.clusterarium.views.SampleDeployment.HOST01_6382;
import static org.clusterarium.views.SampleDeployment.HOST02_6381;
import static org.clusterarium.views.SampleDeployment.HOST03_6381;
import static org.clusterarium.views.SampleDeployment.KILL;
import static org.clusterarium.views.SampleDeployment.PROMOTION;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.observe.Testimony;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Figure.Band;
import org.clusterarium.views.scene.Figure.Hatch;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.topology.TopologyViewModel;
import org.junit.jupiter.api.Test;

/** Every label, ribbon and ring agrees with the moment. */
class LiveSceneTest {
    private static final Viewport SCREEN = Scenes.small(Locale.ENGLISH);

    private final TopologyViewModel picture =
            Scenes.at(new SampleDeployment(SampleDeployment.END), SampleDeployment.START);

    private LiveScene at(long micros) {
        picture.moment().seek(micros);
        return picture.scene(SCREEN);
    }

    private static String told(LiveScene scene, NodeId node) {
        Actor actor = scene.actor(node).orElseThrow();
        return actor.role().text() + ", " + actor.note().text();
    }

    private static long hatched(LiveScene scene) {
        return scene.figures().stream().filter(Hatch.class::isInstance).count();
    }

    @Test
    void theBarIsToScaleAndEachRangeHasARibbonToItsMaster() {
        LiveScene scene = at(KILL - 1);
        SlotBar bar = scene.bar().orElseThrow();

        assertThat(bar.position(8_192)).isEqualTo(bar.box().middleX());
        assertThat(Scenes.texts(scene)).contains("0–5460", "5461–10922", "10923–16383");
        assertThat(hatched(scene)).isZero();
        assertThat(scene.ribbons()).hasSize(3).allSatisfy(ribbon -> {
            assertThat(ribbon.band().sections().getFirst().left())
                    .isCloseTo(bar.position(ribbon.range().first()), Offset.offset(0.01));
            assertThat(ribbon.band().sections().getLast().middle())
                    .isCloseTo(
                            scene.layout().spot(ribbon.master()).orElseThrow().x(), Offset.offset(0.01));
        });
    }

    @Test
    void aBrokenMoveHatchesOnlyItsOwnSlots() {
        SlotSet slot = SlotSet.ofSlots(List.of(100));
        picture.setChecks(
                () -> List.of(new SlotFinding.MigrationTargetLost(HOST01_6381, HOST02_6381, slot)),
                OptionalLong::empty);

        LiveScene scene = at(KILL - 1);

        assertThat(scene.figures())
                .filteredOn(Hatch.class::isInstance)
                .singleElement()
                .satisfies(hatch -> assertThat(((Hatch) hatch).box().width()).isLessThan(20));
        assertThat(Scenes.texts(scene)).contains("0–5460");
    }

    @Test
    void aRingFillsAtTheWaitingNodeUntilTheNodeTimeoutAndOnlyIfThatIsKnown() {
        ((RecordedTimeline) picture.moment().timeline().orElseThrow())
                .append(new TraceEvent.BeliefChanged(
                        KILL + 300_000,
                        HOST03_6381,
                        NewsKind.SUSPICION,
                        HOST02_6381,
                        false,
                        Optional.empty(),
                        List.of(),
                        300,
                        Optional.empty()));
        assertThat(at(KILL + 2_000_000).actors())
                .allMatch(actor -> actor.timer().isEmpty());

        picture.setChecks(List::of, () -> OptionalLong.of(5_000));
        LiveScene scene = at(KILL + 2_500_000);

        assertThat(told(scene, HOST02_6381)).isEqualTo("master, off");
        assertThat(scene.actor(HOST02_6381).orElseThrow().timer()).isEmpty();
        assertThat(told(scene, HOST03_6381)).isEqualTo("master, waits for host02:6381");
        assertThat(scene.actor(HOST03_6381).orElseThrow().timer().orElseThrow().fraction(KILL + 2_500_000))
                .isEqualTo(0.5);
        assertThat(Scenes.texts(scene)).contains("off for 2.5 s");
        assertThat(hatched(scene)).isEqualTo(1);
    }

    @Test
    void aNodeHasFailedAsSoonAsTheStorySaysSo() {
        long beforeThePoll = SampleDeployment.FAIL - 1_000;
        assertThat(told(at(beforeThePoll - 1), HOST02_6381)).startsWith("master, suspected");
        ((RecordedTimeline) picture.moment().timeline().orElseThrow())
                .append(new TraceEvent.Failed(beforeThePoll, HOST02_6381, HOST03_6381, true, 2, 2));

        assertThat(told(at(beforeThePoll), HOST02_6381)).isEqualTo("failed, 2 masters agree");
    }

    @Test
    void theElectionIsReportedAtEachNode() {
        assertThat(at(SampleDeployment.ELECTION - 100_000)
                        .actor(HOST01_6382)
                        .orElseThrow()
                        .timer())
                .isPresent();
        assertThat(told(at(SampleDeployment.ELECTION), HOST01_6382)).isEqualTo("candidate, 0 of 2 votes");
        assertThat(told(at(SampleDeployment.ELECTION + 29_500), HOST01_6382))
                .as("the second vote is on its way")
                .isEqualTo("candidate, 1 of 2 votes");
        assertThat(told(at(SampleDeployment.ELECTION), HOST02_6381)).isEqualTo("failed, 2 masters agree");

        LiveScene after = at(PROMOTION + 1_500_000);
        assertThat(told(after, HOST01_6382)).isEqualTo("master, promoted");
        assertThat(told(after, HOST03_6381))
                .isEqualTo("master, voted for "
                        + after.actor(HOST01_6382).orElseThrow().name());
        assertThat(told(at(PROMOTION + RecentEvents.PROMOTED_MICROS), HOST01_6382))
                .matches("master, [0-9.]+ [KMG]iB · [0-9.k]+ commands/s");
    }

    @Test
    void theRibbonSwingsToThePromotedReplicaWhichJoinsTheRowOfMastersInItsColour() {
        LiveScene before = at(KILL - 1);
        LiveScene halfway = at(PROMOTION + Ribbons.SWING_MICROS / 2);
        LiveScene after = at(PROMOTION + Ribbons.SWING_MICROS);
        Layout.Spot promoted = after.layout().spot(HOST01_6382).orElseThrow();

        assertThat(halfway.layout().spot(HOST01_6382).orElseThrow().y())
                .isStrictlyBetween(
                        promoted.y(),
                        before.layout().spot(HOST01_6382).orElseThrow().y());
        assertThat(end(halfway))
                .isCloseTo(
                        (halfway.layout().spot(HOST02_6381).orElseThrow().x()
                                        + halfway.layout()
                                                .spot(HOST01_6382)
                                                .orElseThrow()
                                                .x())
                                / 2,
                        Offset.offset(0.01));
        assertThat(end(after)).isCloseTo(promoted.x(), Offset.offset(0.01));
        assertThat(after.layout().spot(HOST01_6381).orElseThrow().y()).isEqualTo(promoted.y());
        assertThat(after.actor(HOST01_6382).orElseThrow().colour())
                .isEqualTo(before.actor(HOST02_6381).orElseThrow().colour());
    }

    private static double end(LiveScene scene) {
        return scene.ribbons().stream()
                .filter(ribbon -> ribbon.master().equals(HOST01_6382))
                .findFirst()
                .orElseThrow()
                .band()
                .sections()
                .getLast()
                .middle();
    }

    @Test
    void slotsThatRefuseWritesAreHatchedWithTheReason() {
        LiveScene scene = refusing(Map.of(HOST01_6381, WriteObstacle.MEMORY, HOST03_6381, WriteObstacle.REPLICAS));

        assertThat(hatched(scene)).isEqualTo(2);
        assertThat(Scenes.texts(scene))
                .contains("no writes: memory is full", "no writes: too few replicas", "memory is full");
    }

    @Test
    void oneSlotWithoutAMasterIsSeen() {
        DeploymentSnapshot whole = picture.moment().snapshot().get();
        SlotSet hole = SlotSet.of(new SlotRange(700, 700));
        LiveScene scene = of(
                whole.with(whole.topology()
                        .with(whole.topology().nodes().stream()
                                .map(node -> node.withSlots(node.slots().minus(hole)))
                                .toList())),
                LastingFaults.NONE);

        assertThat(scene.figures())
                .filteredOn(Hatch.class::isInstance)
                .singleElement()
                .satisfies(hatch -> assertThat(((Hatch) hatch).box().width()).isGreaterThanOrEqualTo(5));
    }

    private LiveScene of(DeploymentSnapshot snapshot, LastingFaults faults) {
        return new LiveScene(
                new Moment(
                        snapshot,
                        snapshot.timeMicros(),
                        List.of(),
                        faults,
                        picture.moment().shards(),
                        Set.of(),
                        Map.of(),
                        true,
                        List.of(),
                        OptionalLong.empty(),
                        List.of(),
                        Optional.empty()),
                Focus.NONE,
                SCREEN);
    }

    @Test
    void aGapCutsTheNetworkAndNoHealthyArrowCrossesTheCut() {
        DeploymentSnapshot snapshot = picture.moment().snapshot().get();
        LiveScene whole = of(snapshot, LastingFaults.NONE);
        Fault.Partition cut = new Fault.Partition(List.of("host01"));
        LiveScene apart = of(snapshot, new LastingFaults(List.of(cut)));

        assertThat(whole.switches())
                .filteredOn(one -> one.kind() == Switch.Kind.CUT)
                .flatMap(one -> one.fault().stream().toList())
                .containsExactly(cut, new Fault.Partition(List.of("host03")));
        assertThat(apart.switches())
                .filteredOn(one -> one.kind() == Switch.Kind.CONNECT)
                .extracting(Switch::host)
                .containsExactly("host01");
        assertThat(solidArrows(whole)).isEqualTo(3);
        assertThat(solidArrows(apart)).isEqualTo(1);
        assertThat(apart.actors())
                .filteredOn(actor -> actor.note().text().equals("cut off from its master"))
                .hasSize(2);
        assertThat(apart.switches()).noneMatch(one -> one.kind() == Switch.Kind.CUT);
    }

    @Test
    void theArrowThatPassesAHostThatIsCutOffTouchesNoCut() {
        LiveScene scene = of(
                picture.moment().snapshot().get(), new LastingFaults(List.of(new Fault.Partition(List.of("host02")))));
        Map<Boolean, List<Curve>> byArrow = scene.figures().stream()
                .flatMap(figure ->
                        figure instanceof Figure.Stroke line && line.style().dash() == 0
                                ? Stream.of(line)
                                : Stream.empty())
                .collect(Collectors.partitioningBy(
                        Figure.Stroke::hasHead, Collectors.mapping(Figure.Stroke::curve, Collectors.toList())));

        assertThat(byArrow.get(true)).hasSize(1);
        assertThat(byArrow.get(false))
                .isNotEmpty()
                .noneMatch(piece -> byArrow.get(true).getFirst().passes(piece.fromX(), piece.fromY(), 10));
    }

    @Test
    void keysFlowFromTheRangeThatMovesNowAndNotFromTheLargest() {
        SlotSet next = SlotSet.of(new SlotRange(10, 19));
        SlotMove move = new SlotMove(
                SampleDeployment.HOST01_6381,
                SampleDeployment.HOST02_6381,
                next.plus(SlotSet.of(new SlotRange(3_000, 5_000))));
        Moment moment = new Moment(
                picture.moment().snapshot().get(),
                SampleDeployment.START,
                List.of(),
                LastingFaults.NONE,
                picture.moment().shards(),
                Set.of(),
                Map.of(),
                true,
                List.of(),
                OptionalLong.empty(),
                List.of(move),
                Optional.empty());

        assertThat(moment.flowing()).extracting(SlotMove::slots).containsExactly(next);
    }

    private static long solidArrows(LiveScene scene) {
        return scene.figures().stream()
                .filter(figure -> figure instanceof Figure.Stroke line
                        && line.hasHead()
                        && line.style().dash() == 0)
                .count();
    }

    @Test
    void keysRunDownTheRibbonOfSlotsThatMove() {
        SlotMove move = new SlotMove(HOST01_6381, HOST03_6381, SlotSet.of(new SlotRange(4_000, 5_460)));
        picture.setMoves(() -> List.of(move));
        LiveScene scene = at(KILL - 1);
        Motion motion = new Motion(scene, KILL - 1);
        motion.addMigratingKeys();
        Band band = scene.band(move.slots(), HOST03_6381).orElseThrow();

        assertThat(Scenes.texts(scene)).contains("sends 1,461", "gets 1,461");
        assertThat(scene.figures()).contains(band);
        assertThat(motion.sprites())
                .isNotEmpty()
                .allMatch(key -> band.contains(key.box().middleX(), key.box().middleY()));
    }

    @Test
    void theWheelZoomsDownToOneSlotAndKeepsItUnderThePointer() {
        SlotBar bar = at(KILL - 1).bar().orElseThrow();
        int slot = bar.slotAt(300);
        for (int turn = 0; turn < 40; turn++) {
            bar = new SlotBar(bar.box(), bar.zoomed(300, 0.7), false);
        }
        assertThat(bar.shown()).isEqualTo(new SlotRange(slot, slot));
        for (int turn = 0; turn < 40; turn++) {
            bar = new SlotBar(bar.box(), bar.zoomed(300, 1.4), false);
        }
        assertThat(bar.shown()).isEqualTo(Focus.ALL_SLOTS);
    }

    private LiveScene refusing(Map<NodeId, WriteObstacle> obstacles) {
        at(KILL - 1);
        DeploymentSnapshot now = picture.moment().snapshot().get();
        Map<NodeId, NodeStatus> nodes = new LinkedHashMap<>(now.nodes());
        obstacles.forEach((master, obstacle) -> nodes.computeIfPresent(master, (_, status) -> status.with(obstacle)));
        return of(new Testimony().judge(now.withNodes(nodes)), LastingFaults.NONE);
    }

    @Test
    void theSlotsOfAMasterThatIsSilentOnlyToThisProgramAreNotRed() {
        at(KILL - 1);
        DeploymentSnapshot now = picture.moment().snapshot().get();
        Map<NodeId, NodeStatus> nodes = new LinkedHashMap<>(now.nodes());
        nodes.computeIfPresent(HOST01_6381, (_, status) -> status.silent(ProcessState.UNKNOWN));

        assertThat(of(new Testimony().judge(now.withNodes(nodes)), LastingFaults.NONE)
                        .figures())
                .filteredOn(Figure.Hatch.class::isInstance)
                .singleElement()
                .asString()
                .contains(Token.WARN.name());
    }

    @Test
    void slotsThatRefuseReadsAreHatchedToo() {
        LiveScene scene = refusing(Map.of(HOST01_6381, WriteObstacle.ACL_READS));

        assertThat(hatched(scene)).isEqualTo(1);
        assertThat(Scenes.texts(scene)).contains("no reads: the ACL refuses them");
    }

    @Test
    void noPingIsDrawnInsideALabel() {
        int hidden = 0;
        for (long now = KILL - 3_000_000; now < KILL; now += 20_000) {
            LiveScene scene = at(now);
            Motion motion = picture.motion(message -> "");
            hidden += motion.messages().keySet().stream()
                    .filter(message ->
                            motion.sprites().stream().noneMatch(dot -> dot.key().equals(message.identity())))
                    .toList()
                    .size();
            for (Sprite dot : motion.sprites()) {
                assertThat(scene.labels())
                        .noneMatch(label -> label.box()
                                .contains(dot.box().middleX(), dot.box().middleY()));
            }
        }
        assertThat(hidden).as("pings that passed a label").isPositive();
    }

    @Test
    void theLabelOfAMessageGivesWayToAButtonOnItsLane() {
        Layout layout = at(KILL - 1).layout();
        Layout.Spot from = layout.spot(HOST01_6381).orElseThrow();
        Layout.Spot to = layout.spot(HOST03_6381).orElseThrow();
        Curve lane = Curve.bowed(from.x(), from.y(), to.x(), to.y(), 0);
        Switch button = new Switch(
                Switch.Kind.KILL, "host02", Box.around(lane.xAt(0.5), lane.yAt(0.5), 40, 30), Optional.empty());
        PillTracks tracks = new PillTracks(layout, List.of(), List.of(button), new Box(0, 0, 2_000, 2_000));
        Particle halfway = new Particle(
                MessageKind.FAIL, HOST01_6381, HOST03_6381, 0, 0.5, 0, false, Optional.empty(), Optional.empty());

        assertThat(tracks.place(halfway, lane, 100).overlap(button.box())).isZero();
    }

    @Test
    void aClickOnThePromotionShowsTheRibbonAtTheNewMaster() {
        assertThat(at(PROMOTION + 1).isSwinging()).isTrue();

        picture.moment().seekEvent(PROMOTION);

        assertThat(picture.scene(SCREEN).isSwinging()).isFalse();
    }

    @Test
    void whatOnlyACheckFindsStandsBesideItsNode() {
        picture.setChecks(
                () -> List.of(
                        new ReplicationFinding.MasterLostKeys(HOST01_6381, 0, 9, false),
                        new MembershipFinding.SlowNode(HOST03_6381, 800),
                        new ReplicationFinding.ReplicaLacksKeys(HOST01_6382, HOST02_6381, 1, 9)),
                OptionalLong::empty);

        assertThat(Stream.of(HOST01_6381, HOST03_6381, HOST01_6382).map(node -> told(at(KILL - 1), node)))
                .containsExactly("master, has lost keys", "master, slow", "replica, lacks keys");
    }

    @Test
    void theBarDoesNotCallABusyMasterSilent() {
        at(KILL - 1);
        DeploymentSnapshot now = picture.moment().snapshot().get();
        Map<NodeId, NodeStatus> nodes = new LinkedHashMap<>(now.nodes());
        nodes.put(
                HOST01_6381,
                new NodeStatus(
                        HOST01_6381,
                        ProcessState.UNKNOWN,
                        false,
                        1,
                        0,
                        0,
                        0,
                        0,
                        OptionalLong.empty(),
                        false,
                        "",
                        false,
                        Set.of(WriteObstacle.BUSY),
                        ""));
        DeploymentSnapshot busy =
                new DeploymentSnapshot(now.timeMicros(), now.topology(), now.hosts(), nodes, now.health(), now.probe());

        assertThat(Scenes.texts(of(Testimony.judgeAlone(busy), LastingFaults.NONE)))
                .contains("refused: the master is busy");
    }

    @Test
    void theRangeOfAMasterIsNotWrittenIntoTheFrameOfOtherSlots() {
        picture.selection().slots().set(SlotSet.of(new SlotRange(100, 2_900)));
        LiveScene scene = at(KILL - 1);

        assertThat(scene.figures())
                .filteredOn(figure ->
                        figure instanceof Figure.Text text && text.text().startsWith("0–"))
                .singleElement()
                .matches(label -> scene.bar()
                                .orElseThrow()
                                .slotAt(((Figure.Text) label).box().left())
                        > 2_900);
    }

    @Test
    void aReplicaOfAReplicaWithoutLinkGetsNoWrites() {
        at(SampleDeployment.FAIL);
        DeploymentSnapshot now = picture.moment().snapshot().get();
        List<ClusterNode> replicas =
                now.topology().nodes().stream().filter(ClusterNode::isReplica).toList();
        ClusterNode last = replicas.stream()
                .filter(node ->
                        now.answers(node.id()) && now.answers(node.masterId().orElseThrow()))
                .findFirst()
                .orElseThrow();

        // one of the others is dead, and one has lost its master
        assertThat(replicas).filteredOn(node -> !node.equals(last)).hasSize(2).allSatisfy(middle -> {
            ClusterTopology chain = now.topology()
                    .with(now.topology().nodes().stream()
                            .map(node -> node.equals(last) ? node.asReplicaOf(middle.id()) : node)
                            .toList());
            DeploymentSnapshot chained = new DeploymentSnapshot(
                    now.timeMicros(), chain, now.hosts(), now.nodes(), now.health(), now.probe());
            assertThat(told(of(chained, LastingFaults.NONE), last.id())).isEqualTo("replica, gets no writes");
        });
    }
}

package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.app.engine.operation.run.TestOperations.done;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.lab.LabSession;
import org.clusterarium.app.engine.monitor.lab.SimulatedSession;
import org.clusterarium.app.engine.monitor.poll.SessionWork;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.LabNames;
import org.clusterarium.model.lesson.Condition;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentDriver;
import org.clusterarium.model.lesson.KeyClient;
import org.clusterarium.model.lesson.LabActions;
import org.clusterarium.model.lesson.TypedCommand;
import org.clusterarium.model.lesson.TypedLine;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.RemoveNodePlanner.RemoveNodeRequest;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.model.watch.Terminal;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualExperiment;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonReader;
import org.clusterarium.views.lesson.SavedLesson;
import org.clusterarium.views.wizard.addnode.QuickAdd;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A saved lesson leads to the lab that the teacher had. */
@Tag("slow")
class SavedLessonTest {
    private static final long LIMIT_MICROS = 600_000_000;
    private static final int TIMEOUT_SECONDS = 60;
    private static final double SPEED = 20;

    private static VirtualLab.Options options(NewLab wanted) {
        return new VirtualLab.Options(
                "lab", Scenario.of(LabOptions.of(wanted), wanted.seed()).withWrites(50));
    }

    private static SimulatedSession simulate(NewLab wanted) {
        SimulatedSession session = SimulatedSession.start(options(wanted), OperationService::onLab);
        done(session.lab()).clock().orElseThrow().run(SPEED);
        return session;
    }

    @Test
    void aClusterThatGrewFailedAndShrank() {
        try (SimulatedSession session = simulate(new NewLab(NewLab.Kind.CLUSTER, true, 3, 3, 1, 0, 2_000, 42))) {
            VirtualLab lab = done(session.lab());
            growAndWrite(lab);
            inject(lab, new Fault.PowerOffHost("host02"));
            await(lab, now -> outcome(now).stream().anyMatch(line -> line.startsWith("B2 master")));
            inject(lab, new Fault.HealAll());
            awaitHealed(lab);
            run(
                    lab,
                    picture -> RemoveNodePlanner.plan(
                            picture, new RemoveNodeRequest(id(lab, "C2"), Measure.SLOTS, false, true)));
            await(lab, now -> now.topology().nodes().size() == 7);
            run(lab, picture -> MaintenancePlanner.failBack(picture, List.of(id(lab, "B"))));
            awaitHealed(lab);

            VirtualLab repeated = repeat(lab);

            assertThat(outcome(repeated.latest()))
                    .isEqualTo(outcome(lab.latest()))
                    .anyMatch(line -> line.startsWith("D master"));
            assertThat(type(repeated, "redis-cli -c -h {1.ip} -p {1.port} get \"\\x7b1}cart\""))
                    .endsWith("two words");
        }
    }

    @Test
    void sentinelsWithTheirOwnQuorum() {
        try (SimulatedSession session =
                simulate(new NewLab(NewLab.Kind.SENTINELS, true, 3, 1, 2, 3, 1_000, 42).withQuorum(1))) {
            VirtualLab lab = done(session.lab());
            NodeAddress sentinel = done(lab.startSentinel("host04"));
            run(lab, picture -> SentinelPlanner.add(picture, sentinel));
            addNode(lab, Optional.of("host02"));
            run(lab, picture -> MaintenancePlanner.failBack(picture, List.of(id(lab, "A3"))));
            awaitHealed(lab);
            inject(lab, new Fault.KillNode(lab.latest().sentinels().all().get(1).key()));
            await(lab, now -> now.sentinels().answering().size() == 3);

            VirtualLab repeated = repeat(lab);

            assertThat(outcome(repeated.latest()))
                    .isEqualTo(outcome(lab.latest()))
                    .anyMatch(line -> line.startsWith("A3 master"));
            assertThat(repeated.latest().sentinels().opinions("mymaster"))
                    .isNotEmpty()
                    .allMatch(opinion -> opinion.master().settings().quorum() == 1);
        }
    }

    @Test
    void plainReplicationWithAPromotionByHand() {
        try (SimulatedSession session = simulate(new NewLab(NewLab.Kind.REPLICATION, true, 3, 1, 2, 0, 5_000, 42))) {
            VirtualLab lab = done(session.lab());
            run(lab, picture -> MaintenancePlanner.failBack(picture, List.of(id(lab, "A2"))));
            inject(lab, new Fault.PauseNode(id(lab, "A3")));
            await(lab, now -> !now.answers(id(lab, "A3")));

            assertThat(outcome(repeat(lab).latest()))
                    .isEqualTo(outcome(lab.latest()))
                    .anyMatch(line -> line.startsWith("A2 master"));
        }
    }

    @Tag("nightly")
    @Test
    void aLabOnRealSockets() throws LabStartException {
        Lesson lesson;
        List<String> wanted;
        try (LabSession session =
                LabSession.start("lab", new LabOptions(3, 3, 1, 0, 15_000), Optional.of(OperationService::onLab))) {
            Deployment lab = session.cluster();
            growAndWrite(lab);
            inject(lab, new Fault.PowerOffHost("host04"));
            await(lab, now -> !now.answers(id(lab, "D")));
            wanted = outcome(ExperimentDriver.latest(lab));
            lesson = saved(lab);
        }
        assertThat(lesson.lab().isSimulated()).isFalse();

        try (LabSession session =
                LabSession.start("lesson", LabOptions.of(lesson.lab()).onFreePorts())) {
            Deployment lab = session.cluster();
            Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
            Terminal terminal =
                    line -> new TypedCommand(TypedLine.of(line), lab.follower().orElseThrow()::send).send();
            ExperimentDriver driver =
                    new ExperimentDriver(experiment(lesson), lab, Optional.of(terminal), tasks::add, failure -> {
                        throw new IllegalStateException(failure);
                    });
            Await.until("the lesson is over", TIMEOUT_SECONDS, () -> {
                Stream.generate(tasks::poll).takeWhile(Objects::nonNull).forEach(Runnable::run);
                driver.advance();
                return driver.run().isDone();
            });

            await(lab, now -> outcome(now).equals(wanted));
        }
    }

    @Test
    void aRemovalWarnsOfAMemberOnlyWhileThatIsDown() {
        try (SimulatedSession session = simulate(new NewLab(NewLab.Kind.CLUSTER, true, 3, 3, 1, 0, 1_000, 42))) {
            VirtualLab lab = done(session.lab());
            NodeId absent = id(lab, "A2");
            NodeId first = id(lab, "B2");
            inject(lab, new Fault.KillNode(absent));
            await(lab, now -> now.topology().node(absent).orElseThrow().has(NodeFlag.FAIL));
            Operations operations = lab.operations().orElseThrow();
            ClusterPicture without =
                    done(operations.inspection().survey(Set.of())).picture();
            Plan slowMove = ReshardPlanner.plan(
                    without, new ReshardPlanner.ReshardRequest.Number(id(lab, "B"), 100, List.of(id(lab, "C"))));
            Plan removal = RemoveNodePlanner.plan(without, new RemoveNodeRequest(first, Measure.SLOTS, false, true));
            done(operations.start(removal.after(slowMove), new OperationPace(0, 1)));
            inject(lab, new Fault.BootNode(absent));
            await(lab, now -> now.answers(absent) && now.topology().isUsable(absent));
            operations.setPace(OperationPace.FULL);

            assertThat(awaitOperation(lab).result().unverifiedReasons()).isEmpty();

            NodeId second = id(lab, "C2");
            inject(lab, new Fault.KillNode(absent));
            await(lab, now -> now.topology().node(absent).orElseThrow().has(NodeFlag.FAIL));

            assertThat(run(
                                    lab,
                                    picture -> RemoveNodePlanner.plan(
                                            picture, new RemoveNodeRequest(second, Measure.SLOTS, false, true)))
                            .result()
                            .unverifiedReasons())
                    .containsExactly(Reason.of(CheckResult.CHECK_NOT_FORGOTTEN, List.of(absent), second));
        }
    }

    /** Adds a master, writes a key whose hash tag looks like a placeholder, moves its slot with others, and adds a replica. */
    private static void growAndWrite(Deployment lab) {
        awaitHealed(lab);
        addNode(lab, Optional.empty());
        KeyClient.send(lab, "SET {1}cart \"two words\"");
        int slot = HashSlot.of("1".getBytes(StandardCharsets.UTF_8));
        SlotSet slots = SlotSet.of(new SlotRange(slot - 50, slot + 50), new SlotRange(0, 9));
        await(lab, now -> now.topology().nodes().size() == 7);
        run(
                lab,
                picture -> ReshardPlanner.plan(picture, new ReshardPlanner.ReshardRequest.Chosen(id(lab, "D"), slots)));
        await(lab, now -> now.topology().slotsOf(id(lab, "D")).equals(slots));
        addNode(lab, Optional.of("host01"));
    }

    private static void addNode(Deployment lab, Optional<String> host) {
        done(QuickAdd.start(
                lab.lab().orElseThrow(), lab.operations().orElseThrow(), ExperimentDriver.latest(lab), host));
        awaitOperation(lab);
    }

    private static Lesson saved(Deployment lab) {
        LabActions actions = LabActions.of(lab).orElseThrow();
        assertThat(LessonReader.read(SavedLesson.of(actions, Locale.SIMPLIFIED_CHINESE))
                        .pages())
                .hasSize(2);
        String text = SavedLesson.of(actions, Locale.ENGLISH);

        assertThat(text).doesNotContain("127.0.0", "not repeated");
        return LessonReader.read(text);
    }

    private static Experiment experiment(Lesson lesson) {
        return lesson.pages().getLast().experiment().orElseThrow();
    }

    private static VirtualLab repeat(VirtualLab original) {
        Lesson lesson = saved(original);
        VirtualLab lab = VirtualLab.form(options(lesson.lab()));
        VirtualExperiment played = VirtualExperiment.play(experiment(lesson), lab, LIMIT_MICROS);
        assertThat(played.problem()).isEmpty();
        assertThat(played.run().waitsFor()).isEmpty();
        assertThat(played.run().typed()).noneMatch(typed -> typed.output().contains("ERR"));
        lab.runFor(1_000_000);
        return lab;
    }

    private static String type(VirtualLab lab, String line) {
        return VirtualExperiment.play(Experiment.read(line, 1), lab, LIMIT_MICROS)
                .run()
                .typed()
                .getFirst()
                .output();
    }

    /** What the picture says of each server and Sentinel. */
    private static List<String> outcome(DeploymentSnapshot now) {
        NodeNames names = NodeNames.of(now);
        return Stream.concat(
                        now.topology().nodes().stream()
                                .map(node -> names.of(node.id()) + " "
                                        + node.masterId()
                                                .map(master -> "replica of " + names.of(master))
                                                .orElse("master " + node.slots())
                                        + " on " + now.hostNames().get(node.id()) + " " + now.process(node.id())),
                        now.sentinels().all().stream().map(one -> names.of(one.key()) + " answers: " + one.answers()))
                .sorted()
                .toList();
    }

    private static NodeId id(Deployment lab, String name) {
        return new LabNames(ExperimentDriver.latest(lab).hosts())
                .all().entrySet().stream()
                        .filter(named -> named.getValue().equals(name))
                        .findFirst()
                        .orElseThrow()
                        .getKey();
    }

    private static void inject(Deployment lab, Fault fault) {
        done(lab.lab().orElseThrow().inject(fault));
    }

    private static OperationState run(Deployment lab, Function<ClusterPicture, Plan> planner) {
        Operations operations = lab.operations().orElseThrow();
        done(operations.start(
                planner.apply(done(operations.inspection().survey(Set.of())).picture()), OperationPace.FULL));
        return awaitOperation(lab);
    }

    private static OperationState awaitOperation(Deployment lab) {
        SessionWork operations = (SessionWork) lab.operations().orElseThrow();
        Await.until("the operation ends", TIMEOUT_SECONDS, () -> !operations.isRunning());
        OperationState state = operations.current().orElseThrow().state();
        assertThat(state.phase()).isEqualTo(OperationState.OperationPhase.DONE);
        long endMicros = lab.nowMicros();
        await(lab, now -> now.timeMicros() > endMicros + 500_000);
        return state;
    }

    private static void awaitHealed(Deployment lab) {
        long sinceMicros = lab.nowMicros();
        await(
                lab,
                now -> now.timeMicros() > sinceMicros + 500_000
                        && Condition.HEALED.holds(lab.timeline(), sinceMicros, now.timeMicros()));
    }

    private static void await(Deployment lab, Predicate<DeploymentSnapshot> wanted) {
        Await.until(
                "the lab has changed",
                TIMEOUT_SECONDS,
                () -> wanted.test(ExperimentDriver.latest(lab)),
                () -> outcome(ExperimentDriver.latest(lab)).toString());
    }
}

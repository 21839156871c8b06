package org.clusterarium.app.engine.operation.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.step.RecordedRun.Disturbance;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.ClusterPicture.Watching;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The changing commands of steps, in order: undisturbed, and with each {@link Disturbance} of each of their first commands. The files in
 * {@code src/test/transcripts/steps} list the runs that differ from the undisturbed one. Moves of slots, imports and backups are tested on real servers.
 */
@Tag("slow")
class StepTranscriptsTest {
    private static final Path FOLDER = Path.of("src", "test", "transcripts", "steps");
    private static final LabOptions CLUSTER = new LabOptions(3, 3, 1, 7_000, 2_000);
    private static final LabOptions WATCHED = new LabOptions(3, 1, 2, 6_379, 2_000, "redis-7.0", 3);
    private static final int MAX_DISTURBED_COMMANDS = 6;

    /** The slot of the key {@code bar}, which the first master owns. */
    private static final SlotSet SLOT = SlotSet.ofSlots(List.of(5_061));

    @TempDir
    private Path folder;

    private record Case(String name, LabOptions lab, Function<Servers, List<PlanStep>> steps) {
        @Override
        public String toString() {
            return name;
        }
    }

    private record Servers(VirtualLab lab) {
        ClusterTopology now() {
            return lab.latest().topology();
        }

        /** The masters are counted by their first slot. */
        NodeId master(int number) {
            return now().masters().stream()
                    .sorted(Comparator.comparing(
                            node -> node.slots().stream().min().orElse(0)))
                    .toList()
                    .get(number)
                    .id();
        }

        NodeId replica() {
            return now().replicasOf(master(0)).getFirst().id();
        }

        List<NodeId> allBut(NodeId node) {
            return now().nodes().stream()
                    .map(ClusterNode::id)
                    .filter(id -> !id.equals(node))
                    .toList();
        }

        NodeAddress sentinel() {
            return lab.latest().sentinels().addresses().values().stream()
                    .findFirst()
                    .orElseThrow();
        }

        Servers withKey() {
            var unused = lab.gateway()
                    .send(now().node(master(0)).orElseThrow().address(), NodeCommand.of("SET", "bar", "1"));
            lab.runFor(100_000);
            return this;
        }

        List<PlanStep> sentinelFailover() {
            ClusterPicture picture = new ClusterPicture(
                    now(),
                    FailureDomains.NONE,
                    ClusterObservation.serversOf(lab.latest()),
                    SlotFigures.UNKNOWN,
                    Watching.by(lab.latest().sentinels()));
            return SentinelPlanner.failOver(picture, "mymaster", Optional.empty())
                    .steps();
        }
    }

    static Stream<Case> cases() {
        return Stream.of(
                new Case(
                        "failover",
                        CLUSTER,
                        on -> List.of(new PlanStep.Failover(on.replica(), on.master(0), FailoverMode.ORDERLY))),
                new Case(
                        "failover-and-back",
                        CLUSTER,
                        on -> List.of(
                                new PlanStep.Failover(on.replica(), on.master(0), FailoverMode.ORDERLY),
                                new PlanStep.AwaitReplica(on.master(0), on.replica()),
                                new PlanStep.Failover(on.master(0), on.replica(), FailoverMode.ORDERLY))),
                new Case(
                        "takeover",
                        CLUSTER,
                        on -> List.of(new PlanStep.Failover(on.replica(), on.master(0), FailoverMode.TAKEOVER))),
                new Case(
                        "replicate",
                        CLUSTER,
                        on -> List.of(
                                new PlanStep.Replicate(on.replica(), on.master(1)),
                                new PlanStep.AwaitReplica(on.replica(), on.master(1)))),
                new Case(
                        "remove-node",
                        CLUSTER,
                        on -> List.of(
                                new PlanStep.Forget(on.replica(), on.allBut(on.replica())),
                                new PlanStep.Reset(on.replica(), false),
                                new PlanStep.AwaitAgreement(5),
                                new PlanStep.Shutdown(on.replica()))),
                new Case(
                        "meet",
                        CLUSTER,
                        on -> List.of(
                                new PlanStep.Reset(on.replica(), false),
                                new PlanStep.CopyFunctions(on.master(0), on.replica()),
                                new PlanStep.Meet(on.replica(), on.master(1)))),
                new Case(
                        "drop-copies",
                        CLUSTER,
                        on -> List.of(
                                new PlanStep.Reset(on.replica(), false),
                                new PlanStep.DropCopies(on.replica(), false, List.of(on.master(0))))),
                new Case(
                        "configure",
                        CLUSTER,
                        on -> List.of(new PlanStep.Configure(on.master(0), "repl-timeout", "90", "60", true, true))),
                new Case(
                        "configure-harm",
                        CLUSTER,
                        on -> List.of(
                                new PlanStep.Configure(on.master(0), "min-replicas-to-write", "3", "0", true, true))),
                new Case(
                        "delete-and-add-slots",
                        CLUSTER,
                        on -> List.of(
                                new PlanStep.DeleteSlots(on.master(0), SLOT),
                                new PlanStep.AddSlots(on.master(0), SLOT),
                                new PlanStep.CloseSlots(on.master(0), SLOT))),
                new Case(
                        "claim-slots-and-move-keys",
                        CLUSTER,
                        on -> List.of(
                                new PlanStep.YieldSlots(on.withKey().master(0), on.master(1), SLOT),
                                new PlanStep.ClaimSlots(on.master(1), SLOT),
                                new PlanStep.MoveKeys(on.master(0), on.master(1), SLOT))),
                new Case(
                        "delete-copies",
                        CLUSTER,
                        on -> List.of(
                                new PlanStep.YieldSlots(on.withKey().master(0), on.master(1), SLOT),
                                new PlanStep.ClaimSlots(on.master(1), SLOT),
                                new PlanStep.DeleteCopies(on.master(0), on.master(1), SLOT, false))),
                new Case(
                        "promote",
                        WATCHED,
                        on -> List.of(new PlanStep.Failover(on.replica(), on.master(0), FailoverMode.ORDERLY))),
                new Case(
                        "detach",
                        WATCHED,
                        on -> List.of(
                                new PlanStep.Detach(on.replica(), on.master(0)),
                                new PlanStep.Replicate(on.replica(), on.master(0)))),
                new Case("sentinel-failover", WATCHED, Servers::sentinelFailover),
                new Case(
                        "sentinel-settings",
                        WATCHED,
                        on -> List.of(
                                new SentinelStep.Prefer(
                                        "mymaster", on.replica(), 1, 100, false, List.of(on.sentinel())),
                                new SentinelStep.Set("mymaster", "quorum", "3", "2", on.sentinel()),
                                new SentinelStep.Reset("mymaster", on.sentinel(), 2, 2))));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void stepsSendTheExpectedCommands(Case one) throws IOException {
        VirtualLab lab = form(one);
        RecordedRun calm = new RecordedRun(lab, Disturbance.NONE, 0);
        List<String> usual = calm.run(one.steps().apply(new Servers(lab)), folder);
        StringBuilder text = new StringBuilder(section("undisturbed", usual));
        for (int command = 0; command < Math.min(MAX_DISTURBED_COMMANDS, calm.sent()); command++) {
            for (Disturbance disturbance : EnumSet.complementOf(EnumSet.of(Disturbance.NONE))) {
                VirtualLab another = form(one);
                List<String> lines = new RecordedRun(another, disturbance, command)
                        .run(one.steps().apply(new Servers(another)), folder);
                text.append(lines.equals(usual) ? "" : section(disturbance + " at command " + (command + 1), lines));
            }
        }
        compare(FOLDER.resolve(one.name() + ".txt"), text.toString());
    }

    private static VirtualLab form(Case one) {
        return VirtualLab.form(new VirtualLab.Options(one.name(), Scenario.of(one.lab(), 1)));
    }

    private static String section(String title, List<String> lines) {
        return title + "\n  " + String.join("\n  ", lines) + "\n";
    }

    private static void compare(Path file, String actual) throws IOException {
        if (Boolean.getBoolean("transcripts.rewrite")) {
            Files.writeString(file, actual);
        }
        assertThat(actual)
                .as("%s; -Dtranscripts.rewrite=true accepts the change", file)
                .isEqualTo(Files.readString(file).replace("\r", ""));
    }
}

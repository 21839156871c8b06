package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ListView;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.chaos.FaultItems;
import org.clusterarium.views.chaos.LabControl;
import org.clusterarium.views.timeline.EventsViewModel;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A student without any other software adds a node to a lab, and removes it again. */
@Tag("slow")
class LabNodesWindowTest {
    private static final int TIMEOUT_SECONDS = 180;

    @TempDir
    private Path folder;

    @Tag("nightly")
    @ParameterizedTest
    @CsvSource({"CLUSTER, false, 0", "CLUSTER, true, 4096", "SENTINELS, false, 0", "SENTINELS, true, 0"})
    void theWizardStartsANodeAndTheOtherOneStopsIt(NewLab.Kind kind, boolean isSimulated, int slots) {
        boolean isCluster = kind == NewLab.Kind.CLUSTER;
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(kind, isSimulated, 3, isCluster ? 3 : 1, 1, isCluster ? 0 : 3, 15_000, 42));
            int before = isCluster ? 6 : 2;
            await(
                    window,
                    "the lab is shown",
                    () -> window.window().moment().snapshot().get().topology().memberCount() == before);
            Deployment lab =
                    window.get(() -> window.window().moment().deployment().get().orElseThrow());

            window.press("wizard.add-node");
            window.awaitText("add-node-source", "Start a new Java node");
            window.picture("lab-add-node-" + kind + "-" + isSimulated);
            window.click("wizard-next");
            window.click(slots > 0 ? "add-node-role-master" : "add-node-role-replica-of-poorest");
            begin(window);
            if (slots > 0) {
                await(
                        window,
                        "the first slots have moved",
                        () -> now(window).topology().owners().size() == 4);
                window.picture("lab-slots-move");
                window.click("operation-full-speed");
                assertThat(lab.operations()
                                .orElseThrow()
                                .current()
                                .orElseThrow()
                                .pace())
                        .isEqualTo(OperationPace.FULL);
            }
            finish(window);
            LabNode added = lab.lab().orElseThrow().nodes().getLast();
            await(
                    window,
                    "it is a member",
                    () -> shown(window, added)
                            .filter(node -> node.slots().size() == slots && node.isMaster() == slots > 0)
                            .isPresent());
            assertThat(lab.lab().orElseThrow().nodes()).hasSize(before + 1);
            await(
                    window,
                    "it has a name",
                    () -> NodeNames.of(now(window)).of(added.id()).matches(slots > 0 ? "D" : "[ABC]3"));
            window.picture("lab-node-added-" + kind + "-" + isSimulated);
            window.onFx(() -> window.window().selection().node().set(Optional.of(added.id())));
            window.press("wizard.remove-node");
            apply(window);
            await(window, "it has left", () -> shown(window, added).isEmpty());
            await(
                    window,
                    "the lab will not boot it again",
                    () -> lab.lab().orElseThrow().nodes().size() == before);
            window.awaitText("health-state", "Healthy");
            window.picture("lab-node-removed-" + isSimulated);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSentinelComesOnANewHostAndLeavesWithIt(boolean isSimulated) {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.SENTINELS, isSimulated, 3, 1, 1, 3, 15_000, 42));
            await(
                    window,
                    "the lab is shown",
                    () -> now(window).sentinels().answering().size() == 3);

            startOnNewHost(window, "add-node-kind-server");
            window.click("wizard-next");
            assertThat(window.get(() -> now(window).topology().masters()))
                    .as("it has joined nothing")
                    .hasSize(1);
            window.click("operation-discard");
            await(
                    window,
                    "the idle server is gone",
                    () -> now(window).hosts().size() == 3 && now(window).nodes().size() == 2);

            startOnNewHost(window, "add-node-kind-sentinel");
            window.picture("lab-add-sentinel-" + isSimulated);
            apply(window);
            await(window, "all know each other", () -> knownSentinels(window).equals(List.of(4, 4, 4, 4)));
            NodeId added =
                    window.get(() -> now(window).sentinels().all().getLast().key());
            assertThat(window.get(() -> NodeNames.of(now(window)).of(added))).isEqualTo("S4");
            assertThat(window.get(() -> now(window).hosts().getLast().state())).isEqualTo(ProcessState.RUNNING);
            window.picture("lab-sentinel-added-" + isSimulated);

            // its connections end, and the next plan must not stumble over them
            for (int answering : List.of(3, 4)) {
                window.onFx(() -> new FaultItems(
                                new LabControl(window.window().moment(), Runnable::run, (fault, reason) -> {}),
                                Locale.ENGLISH)
                        .ofNode(added)
                        .getFirst()
                        .fire());
                await(
                        window,
                        "its menu has killed or booted it",
                        () -> now(window).sentinels().answering().size() == answering);
            }

            window.pressFor(added, "wizard.remove-node");
            apply(window);
            await(
                    window,
                    "the others have forgotten it",
                    () -> knownSentinels(window).equals(List.of(3, 3, 3)));
            await(
                    window,
                    "its host is gone",
                    () -> now(window).hosts().size() == 3
                            && now(window).sentinels().all().size() == 3);
        }
    }

    @Test
    void plusAddsANodeWithoutADialog() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.CLUSTER, true, 3, 3, 1, 0, 5_000, 42));
            window.awaitText("health-state", "Healthy");
            Set<String> names = ConcurrentHashMap.newKeySet();
            window.onFx(() -> window.window()
                    .moment()
                    .snapshot()
                    .subscribe(now -> now.topology().nodes().stream()
                            .filter(node -> !node.has(NodeFlag.HANDSHAKE))
                            .forEach(node -> names.add(NodeNames.of(now).of(node.id())))));

            window.click("picture-add-node-host01");
            finish(window);
            window.click("picture-add-host");
            finish(window);

            await(window, "both have joined", () -> now(window).topology().memberCount() == 8);
            assertThat(window.get(() -> now(window).topology().masters())).hasSize(4);
            assertThat(names)
                    .as("each node had one name")
                    .hasSize(8)
                    .contains("D")
                    .anyMatch(name -> name.matches("[BC]3"));
            window.picture("lab-plus");
        }
    }

    private static void startOnNewHost(ConnectedWindow window, String kind) {
        window.press("wizard.add-node");
        window.awaitText("add-node-source", "Start a new Java node");
        window.click(kind);
        // a Sentinel gets a new host by itself, because each host has one
        if (!kind.endsWith("sentinel")) {
            window.onFx(() -> ((ComboBox<?>) window.find("#add-node-host").getFirst())
                    .getSelectionModel()
                    .selectLast());
        }
        window.picture("lab-new-host");
        window.click("wizard-next");
        await(window, "the host is there", () -> now(window).hosts().size() == 4);
        Await.until("the second page is shown", TIMEOUT_SECONDS, () -> !window.isShown("add-node-host"));
    }

    /** How many Sentinels each of them can count on. */
    private static List<Integer> knownSentinels(ConnectedWindow window) {
        return now(window).sentinels().opinions("mymaster").stream()
                .map(opinion -> opinion.master().sentinels().size() + 1)
                .toList();
    }

    private static DeploymentSnapshot now(ConnectedWindow window) {
        return window.window().moment().snapshot().get();
    }

    private static Optional<ClusterNode> shown(ConnectedWindow window, LabNode node) {
        return window.window().moment().snapshot().get().topology().node(node.id());
    }

    private static void await(ConnectedWindow window, String what, Supplier<Boolean> condition) {
        Await.until(what, TIMEOUT_SECONDS, () -> window.get(condition));
    }

    private static void apply(ConnectedWindow window) {
        begin(window);
        finish(window);
    }

    private static void begin(ConnectedWindow window) {
        window.click("wizard-next");
        window.click("operation-apply");
    }

    private static void acceptLossIfAsked(ConnectedWindow window) {
        window.node("operation-apply");
        if (window.isShown("staged-accept-LOSE_WRITES")) {
            window.click("staged-accept-LOSE_WRITES");
        }
    }

    private static void finish(ConnectedWindow window) {
        Await.until(
                "the plan is done",
                TIMEOUT_SECONDS,
                () -> window.text("operation-phase").contains("DONE"));
        window.click("operation-close");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void inPlainReplicationTheClientFindsAnAddedReplicaThatWasPromoted(boolean isSimulated) {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.REPLICATION, isSimulated, 2, 1, 1, 0, 5_000, 42));
            awaitWritesTo(window, "A");
            window.press("wizard.add-node");
            window.awaitText("add-node-source", "Start a new Java node");
            window.onFx(() -> ((ComboBox<?>) window.find("#add-node-host").getFirst())
                    .getSelectionModel()
                    .selectLast());
            window.click("wizard-next");
            window.click("add-node-role-replica-of-poorest");
            apply(window);
            await(window, "it has joined", () -> now(window).nodes().size() == 3);

            Lab lab = window.get(() -> window.window()
                    .moment()
                    .deployment()
                    .get()
                    .orElseThrow()
                    .lab()
                    .orElseThrow());
            lab.inject(new Fault.KillHost("host01"));
            await(window, "writes fail", () -> now(window).probe().isDown());
            window.press("show.state");
            window.awaitText("doctor", "Promote a replica");
            window.picture("lab-plain-killed-" + isSimulated);
            window.onFx(() -> window.window()
                    .selection()
                    .node()
                    .set(Optional.of(lab.nodes().getLast().id())));
            window.press("wizard.failover");
            window.click("wizard-next");
            // the kill can come when the last write has reached only the other replica
            acceptLossIfAsked(window);
            window.click("operation-apply");
            window.node("operation-confirm-go");
            assertThat(window.isShown("operation-confirm-name")).isFalse();
            window.picture("lab-plain-confirm");
            window.click("operation-confirm-go");
            finish(window);
            awaitWritesTo(window, "A3");

            window.press("show.chaos");
            lab.inject(new Fault.BootHost("host01"));
            window.awaitText("story", "Split brain");
            lab.inject(new Fault.KillHost("host01"));
            Await.until(
                    "a new story begins",
                    TIMEOUT_SECONDS,
                    () -> !window.text("story").contains("Split brain"));
            lab.inject(new Fault.BootHost("host01"));
            window.awaitText("story", "Split brain");
            window.click("fail-back");
            awaitWritesTo(window, "A");
            finish(window);
            window.picture("lab-plain-repaired-" + isSimulated);
        }
    }

    private static void awaitWritesTo(ConnectedWindow window, String name) {
        await(window, name + " alone takes the writes", () -> {
            DeploymentSnapshot now = now(window);
            return now.probe().acknowledged() > 0
                    && !now.probe().isDown()
                    && now.topology().masters().stream()
                            .filter(master -> now.answers(master.id()))
                            .map(master -> NodeNames.of(now).of(master.id()))
                            .toList()
                            .equals(List.of(name));
        });
    }

    @Test
    void theLastSentinelButOneCanLeave() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.SENTINELS, true, 3, 1, 1, 2, 15_000, 42));
            await(window, "both know each other", () -> knownSentinels(window).equals(List.of(2, 2)));
            window.onFx(() -> window.window()
                    .selection()
                    .node()
                    .set(Optional.of(now(window).sentinels().all().getLast().key())));
            window.press("wizard.remove-node");
            apply(window);
            await(window, "one is left", () -> knownSentinels(window).equals(List.of(1)));
        }
    }

    @Test
    void theFindingOfEmptyServersOpensTheWizardThatCreatesACluster() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(NewLab.Kind.SERVERS.defaults());
            await(window, "all servers answer", () -> now(window).nodes().size() == 6);
            window.press("show.state");
            window.awaitText("doctor", "Create a cluster");

            window.onFx(() -> ((Button) window.find(".doctor-action").getFirst()).fire());

            Await.until("the wizard is open", () -> window.isShown("wizard-next"));
            window.picture("lab-create-from-finding");
        }
    }

    @Tag("nightly")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void plainReplicationGetsSentinelsThatReplaceItsMaster(boolean isSimulated) {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.REPLICATION, isSimulated, 3, 1, 2, 0, 5_000, 42));
            awaitWritesTo(window, "A");
            for (int count : List.of(1, 2, 3)) {
                window.press("show.state");
                window.awaitText("doctor", "Add a Sentinel");
                window.picture("lab-sentinel-missing-" + count);
                window.onFx(() -> window.find(".doctor-action").stream()
                        .map(Button.class::cast)
                        .filter(button -> button.getText().startsWith("Add a Sentinel"))
                        .findFirst()
                        .orElseThrow()
                        .fire());
                window.awaitText("add-node-source", "Start a new Java node");
                window.click("wizard-next");
                Await.until("the second page is shown", TIMEOUT_SECONDS, () -> !window.isShown("add-node-host"));
                window.picture("lab-sentinel-wizard-" + count);
                apply(window);
                await(
                        window,
                        "all know each other",
                        () -> knownSentinels(window).equals(Collections.nCopies(count, count)));
            }
            window.awaitText("health-state", "Healthy");

            window.press("show.chaos");
            inject(window, new Fault.KillHost("host01"));
            await(window, "writes fail", () -> now(window).probe().isDown());
            await(window, "writes work again", () -> !now(window).probe().isDown());
            window.awaitText("story", "voted for");
            window.picture("lab-first-sentinels-" + isSimulated);
        }
    }

    private static void inject(ConnectedWindow window, Fault fault) {
        window.onFx(() -> window.window()
                .moment()
                .deployment()
                .get()
                .flatMap(Deployment::lab)
                .orElseThrow()
                .inject(fault));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRemovedSentinelKeepsItsNameAndWasNotKilled(boolean isSimulated) {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.SENTINELS, isSimulated, 3, 1, 2, 3, 5_000, 42));
            awaitWritesTo(window, "A");
            await(window, "all know each other", () -> knownSentinels(window).equals(List.of(3, 3, 3)));
            NodeId last =
                    window.get(() -> now(window).sentinels().all().getLast().key());
            inject(window, new Fault.KillNode(last));
            window.awaitText("story", "Sentinel S3");
            inject(window, new Fault.BootNode(last));
            window.awaitText("health-state", "Healthy");
            window.pressFor(last, "wizard.remove-node");
            apply(window);
            await(window, "it is gone", () -> now(window).sentinels().all().size() == 2);

            window.press("show.chaos");
            window.picture("lab-sentinel-removed");
            assertThat(window.text("story")).contains("Sentinel S3").doesNotContainPattern(":[0-9]{5}");
            window.press("show.events");
            window.picture("lab-removed-events");
            await(
                    window,
                    "only the fault is a kill",
                    () -> ((ListView<?>) window.find("#events-list").getFirst())
                            .getItems().stream()
                                    .map(entry -> ((EventsViewModel.Entry) entry).text())
                                    .toList()
                                    .containsAll(List.of("S3: stopped and removed", "S3: terminated")));
        }
    }

    @Test
    void anOutdatedPlanSaysSoOnce() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.REPLICATION, true, 3, 1, 2, 0, 5_000, 42));
            awaitWritesTo(window, "A");
            window.press("wizard.failover");
            window.click("wizard-next");
            window.node("operation-apply");
            Lab lab = window.get(() -> window.window()
                    .moment()
                    .deployment()
                    .get()
                    .flatMap(Deployment::lab)
                    .orElseThrow());
            lab.removeNode(lab.nodes().getLast().address());
            window.awaitText("operation-strip", "nodes changed");
            window.picture("lab-plan-outdated");
            assertThat(window.text("operation-strip"))
                    .containsOnlyOnce("nodes changed")
                    .doesNotContain("cluster");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRepairOfASplitBrainSavesTheOtherMasterFirst(boolean isSimulated) {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.REPLICATION, isSimulated, 3, 1, 2, 0, 5_000, 42));
            awaitWritesTo(window, "A");
            inject(window, new Fault.KillHost("host01"));
            window.awaitText("health-state", "Outage");
            window.press("wizard.failover");
            begin(window);
            window.click("operation-confirm-go");
            finish(window);
            inject(window, new Fault.BootHost("host01"));
            window.press("show.state");
            // until the split brain is proven, its card is not the first
            window.awaitText("health-reason", "Split brain");
            window.awaitText("doctor", "Make one a replica");
            window.onFx(() -> ((Button) window.find(".doctor-action").getFirst()).fire());
            window.click("wizard-next");
            // the client writes to either master, so that the old one can have more keys by now
            acceptLossIfAsked(window);
            window.picture("lab-split-plan-" + isSimulated);
            window.click("operation-apply");
            if (window.isShown("operation-confirm-go")) {
                window.click("operation-confirm-go");
            }

            Await.until("the repair ends", TIMEOUT_SECONDS, () -> window.isShown("operation-close"), window::evidence);
            window.picture("lab-split-repaired-" + isSimulated);
            OperationState end = window.get(
                            () -> window.window().moment().operations().orElseThrow())
                    .current()
                    .orElseThrow()
                    .state();
            assertThat(end.phase()).isEqualTo(OperationState.OperationPhase.DONE);
            assertThat(end.result().checks())
                    .extracting(Reason::what)
                    .contains(isSimulated ? CheckResult.CHECKED_SIMULATED : CheckResult.CHECKED_SAVED_FIRST);
            if (!isSimulated) {
                window.awaitText("running-operation", "saved first, in the folder");
            }
        }
    }

    @Test
    void theStateStaysKnownWhenAReplacedMasterBoots() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.REPLICATION, false, 3, 1, 2, 0, 5_000, 42));
            awaitWritesTo(window, "A");
            List<String> states = new CopyOnWriteArrayList<>();
            window.onFx(() -> window.window()
                    .health()
                    .verdict()
                    .subscribe(verdict -> verdict.ifPresent(
                            known -> states.add(known.health().state().name()))));
            inject(window, new Fault.KillHost("host01"));
            window.awaitText("health-state", "Outage");
            window.press("wizard.failover");
            begin(window);
            window.click("operation-confirm-go");
            finish(window);

            // a poll must fall between the start of the process and its first answer
            for (int boot = 0; boot < 8; boot++) {
                window.awaitText("health-state", "At risk");
                inject(window, new Fault.BootHost("host01"));
                window.awaitText("health-state", "Outage");
                inject(window, new Fault.KillHost("host01"));
            }

            assertThat(states).doesNotContain("UNKNOWN");
        }
    }

    @Test
    void aRepairFinishesAFailedMoveAndRestoresTheMasters() {
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(NewLab.Kind.CLUSTER, false, 3, 3, 1, 0, 2_000, 42));
            window.awaitText("health-state", "Healthy");
            NodeId target = window.get(() -> ownerOfLastSlot(window));
            SlotSet slots = SlotSet.parse("0-999");
            window.onFx(() -> window.window().staged().stageSlots(slots, target));
            window.click("operation-apply");
            await(
                    window,
                    "slots move",
                    () -> now(window).topology().slotsOf(target).contains(0));
            inject(window, new Fault.KillHost("host03"));
            await(
                    window,
                    "its replica has taken over",
                    () -> !ownerOfLastSlot(window).equals(target));
            inject(window, new Fault.KillHost("host01"));
            window.awaitText("operation-phase", "FAILED");

            window.click("heal-all");
            window.press("failBack");

            await(
                    window,
                    "the first master has all slots of the move",
                    () -> slots.minus(now(window).topology().slotsOf(target)).isEmpty());
        }
    }

    private static NodeId ownerOfLastSlot(ConnectedWindow window) {
        return now(window).topology().owners().stream()
                .filter(owner -> owner.slots().contains(16_383))
                .findFirst()
                .orElseThrow()
                .id();
    }
}

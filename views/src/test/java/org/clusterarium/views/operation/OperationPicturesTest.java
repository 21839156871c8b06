package org.clusterarium.views.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.SampleDeployment.HOST01_6381;
import static org.clusterarium.views.SampleDeployment.HOST01_6382;
import static org.clusterarium.views.SampleDeployment.HOST02_6381;
import static org.clusterarium.views.SampleDeployment.HOST03_6381;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.AtomicObstacle;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ConfigurationPlanner;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.RemoveNodePlanner.RemoveNodeRequest;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.control.DetailsScroll;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowView;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes pictures of the window while something is staged, runs, failed or was left, for people to look at. */
@Tag("slow")
class OperationPicturesTest {
    private static final SlotSet FIRST = SlotSet.of(new SlotRange(1_024, 1_160));
    private static final SlotSet SECOND = SlotSet.of(new SlotRange(6_000, 7_499));

    private final SampleOperations port = new SampleOperations();

    private void stage(WindowViewModel window) {
        window.staged().stageSlots(FIRST, HOST03_6381);
        window.staged().stageSlots(SECOND, HOST01_6381);
        window.staged().stageReplica(HOST01_6382, HOST03_6381);
        window.selection().slots().set(SlotSet.of(new SlotRange(12_000, 12_499)));
    }

    private void stageBigKeys(WindowViewModel window) {
        port.setRisks(List.of(
                new Risk.BigKey(HOST01_6381, 120, "carts:{7}", 210_000_000, 4_200, false),
                new Risk.BigKey(HOST01_6381, 121, "sessions:{9}", 1_800_000_000, 36_000, true)));
        stage(window);
    }

    private void run(WindowViewModel window) {
        stage(window);
        window.selection().slots().set(SlotSet.EMPTY);
        window.operations().apply();
        port.setPace(new OperationPace(5_000));
        port.finishSteps(5);
        port.happens(new OperationEvent.Begun(5), new OperationEvent.Begun(6));
    }

    @Test
    void stagedDark() {
        picture("operation-staged-dark", Theme.DARK, Locale.ENGLISH, 100, this::stageBigKeys);
    }

    @Test
    void stagedLightChinese() {
        picture("operation-staged-light-zh", Theme.LIGHT, Locale.SIMPLIFIED_CHINESE, 100, this::stageBigKeys);
    }

    private void stageAtomic(WindowViewModel window) {
        port.offerAtomic(
                new Risk.ByServers(FIRST.plus(SECOND)),
                new Risk.AtomicDefect("Valkey 9.1.2", Reason.of(AtomicObstacle.DEFECT_PENDING), "Valkey 9.1.5"),
                new Risk.AtomicDefect("Valkey 9.1.2", Reason.of(AtomicObstacle.DEFECT_TRANSACTIONS), ""));
        stage(window);
        window.staged().method().atomic().set(true);
    }

    @Test
    void stagedAtomic() {
        picture("operation-atomic-dark", Theme.DARK, Locale.ENGLISH, 100, this::stageAtomic);
        picture("operation-atomic-light-zh", Theme.LIGHT, Locale.SIMPLIFIED_CHINESE, 100, this::stageAtomic);
    }

    @Test
    void stagedTwiceAsLarge() {
        picture("operation-staged-200-dark", Theme.DARK, Locale.ENGLISH, 200, this::stageBigKeys);
    }

    @Test
    void runningLight() {
        picture("operation-running-light", Theme.LIGHT, Locale.ENGLISH, 100, this::run);
    }

    @Test
    void runningDarkChinese() {
        picture("operation-running-dark-zh", Theme.DARK, Locale.SIMPLIFIED_CHINESE, 100, this::run);
    }

    @Test
    void runningTwiceAsLarge() {
        picture("operation-running-200-light", Theme.LIGHT, Locale.SIMPLIFIED_CHINESE, 200, this::run);
    }

    @Test
    void theStepsOfAnEndedOperationLeaveTheirRoomToTheNextPlan() {
        picture("operation-ended-and-next-dark", Theme.DARK, Locale.ENGLISH, 100, window -> {
            stage(window);
            window.operations().apply();
            port.finishSteps(
                    port.current().orElseThrow().state().operation().steps().size());
            window.operations().running().pulse(1_000_000);
            Parent ended = (Parent) strip().lookup("#running-operation");
            assertThat(ended.getChildrenUnmodifiable()).hasAtLeastOneElementOfType(DetailsScroll.class);
            assertThat(window.operations().running().isUnderWay()).isFalse();

            window.staged().stageSlots(SECOND, HOST03_6381);
            assertThat(window.staged().staged().get()).isPresent();
            assertThat(strip().lookup("#staged-plan")).isNotNull();
            assertThat(ended.getChildrenUnmodifiable()).doesNotHaveAnyElementsOfTypes(DetailsScroll.class);
        });
    }

    @Test
    void aNumberThatIsBeingTypedSurvivesANewPreview() {
        picture("operation-typing-dark", Theme.DARK, Locale.ENGLISH, 100, window -> {
            window.staged().stageSlots(FIRST, HOST03_6381);
            strip().applyCss();
            TextField count = (TextField) strip().lookup("#staged-count");
            count.requestFocus();
            count.setText("12");

            window.staged().stageReplica(HOST01_6382, HOST03_6381);

            TextField shown = (TextField) strip().lookup("#staged-count");
            assertThat(shown.getText()).isEqualTo("12");
            assertThat(shown.getScene().getFocusOwner()).isSameAs(shown);
        });
    }

    private static Node strip() {
        return Window.getWindows().stream()
                .map(shown -> shown.getScene().getRoot().lookup("#operation-strip"))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void anotherTryIsNotTheMainButtonWhileKeysAreInTheWay() {
        picture("operation-keys-in-the-way", Theme.DARK, Locale.ENGLISH, 100, window -> {
            run(window);
            port.happens(
                    new OperationEvent.Failed(5, Reason.of(StepObstacle.KEYS_IN_THE_WAY, "host01:6381", 2, "6640", "")),
                    new OperationEvent.Stopped(6));
            window.operations().running().refresh();
            strip().applyCss();
            assertThat(strip().lookup("#operation-retry").getStyleClass()).doesNotContain("accent");
            assertThat(strip().lookup("#operation-end").getStyleClass()).contains("accent");
        });
    }

    @Test
    void failedDark() {
        picture("operation-failed-dark", Theme.DARK, Locale.ENGLISH, 100, window -> {
            run(window);
            port.happens(
                    new OperationEvent.Failed(
                            5,
                            Reason.of(
                                    StepObstacle.KEYS_STAY,
                                    "6640",
                                    Reason.of(StepObstacle.SAID, "BUSYKEY Target key name already exists"))),
                    new OperationEvent.Stopped(6));
        });
    }

    @Test
    void aRefusalToGoOnIsShown() {
        picture("operation-refused-light-zh", Theme.LIGHT, Locale.SIMPLIFIED_CHINESE, 100, window -> {
            run(window);
            port.happens(new OperationEvent.Pause(), new OperationEvent.Stopped(5), new OperationEvent.Stopped(6));
            port.refuses(Reason.of(StepObstacle.HEIR_MISSING, HOST01_6381));
            window.operations().running().pulse(1_000_000);
            assertThat(strip().lookupAll(".label"))
                    .anyMatch(label -> ((Labeled) label).getText().startsWith("上一次尝试失败"));
        });
    }

    @Test
    void aResultThatIsNotVerifiedHasNothingGreen() {
        picture("operation-unverified-dark", Theme.DARK, Locale.ENGLISH, 100, window -> {
            window.staged().stageSlots(SlotSet.ofSlots(List.of(11_000)), HOST01_6381);
            window.operations().apply();
            port.finishSteps(
                    port.current().orElseThrow().state().operation().steps().size());
            window.operations().running().pulse(1_000_000);
            strip().applyCss();
            assertThat(((Labeled) strip().lookup("#operation-phase")).getText()).isEqualTo("DONE, NOT VERIFIED");
            assertThat(strip().lookupAll(".operation-line")).isNotEmpty();
            assertThat(strip().lookupAll("*:ok")).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"CHECKED_NO_REWRITE", "CHECKED_NO_FILE", "CHECKED_REWRITE_SKIPPED"})
    void aValueThatIsNotSavedHasNothingGreen(CheckResult rewrite) {
        picture("operation-unsaved-dark", Theme.DARK, Locale.ENGLISH, 100, window -> {
            window.staged()
                    .stage(ConfigurationPlanner.plan(
                            SampleOperations.survey(window.moment().snapshot().get())
                                    .picture(),
                            "hz",
                            "20",
                            new TreeMap<>(Map.of(HOST01_6381, "10"))));
            window.operations().apply();
            port.happens(
                    new OperationEvent.Begun(0),
                    new OperationEvent.Verified(
                            0, Verification.passed(rewrite, List.of(HOST01_6381), "ERR Permission denied")),
                    new OperationEvent.Verified(0, Verification.passed(CheckResult.CHECKED_SETTINGS)),
                    new OperationEvent.Done(0));
            window.operations().running().pulse(1_000_000);
            strip().applyCss();
            assertThat(((Labeled) strip().lookup("#operation-phase")).getText()).isEqualTo("DONE, NOT SAVED");
            assertThat(strip().lookupAll("*:ok")).isEmpty();
        });
    }

    @Test
    void aNewPlanAsksBeforeItReplacesTheStagedOne() {
        picture("operation-replace-light-zh", Theme.LIGHT, Locale.SIMPLIFIED_CHINESE, 100, window -> {
            stage(window);
            window.staged()
                    .stage(MaintenancePlanner.plan(
                            SampleOperations.survey(window.moment().snapshot().get())
                                    .picture(),
                            List.of("host01"),
                            true));
            assertThat(window.staged().replacement().get()).isPresent();
        });
    }

    @Test
    void handedOverLight() {
        picture("operation-handover-light", Theme.LIGHT, Locale.ENGLISH, 100, window -> {
            Plan plan = MaintenancePlanner.plan(
                    SampleOperations.survey(window.moment().snapshot().get()).picture(), List.of("host01"), true);
            window.staged().stage(plan);
            window.operations().apply();
            int waits = 0;
            while (!(plan.steps().get(waits) instanceof PlanStep.HandOver)) {
                waits++;
            }
            port.finishSteps(waits);
            port.happens(new OperationEvent.Begun(waits));
        });
    }

    @Test
    void aServerThatCameBackOtherwiseCanBeAccepted() {
        picture("operation-differs-dark", Theme.DARK, Locale.ENGLISH, 100, window -> {
            Plan plan = MaintenancePlanner.plan(
                    SampleOperations.survey(window.moment().snapshot().get()).picture(), List.of("host01"), true);
            window.staged().stage(plan);
            window.operations().apply();
            int compares = 0;
            while (!(plan.steps().get(compares) instanceof PlanStep.VerifyRestart)) {
                compares++;
            }
            port.finishSteps(compares);
            port.happens(new OperationEvent.Begun(compares));
            port.asks(Reason.of(StepObstacle.OTHER_SETTINGS, HOST01_6381, "maxmemory is 1048576, expected 0"));
        });
    }

    @Test
    void theRunningStepIsVisibleAmongMany() {
        picture("operation-rolling-dark", Theme.DARK, Locale.ENGLISH, 100, window -> {
            Plan plan = MaintenancePlanner.plan(
                    SampleOperations.survey(window.moment().snapshot().get()).picture(),
                    List.of("host01", "host02", "host03"),
                    true);
            window.staged().stage(plan);
            window.operations().apply();
            port.finishSteps(12);
            port.happens(new OperationEvent.Begun(12));
        });
    }

    @Test
    void leftBehindOnProductionDark() {
        picture("operation-left-dark", ConnectionLabel.PROD, window -> {
            window.staged()
                    .stage(RemoveNodePlanner.plan(
                            SampleOperations.survey(window.moment().snapshot().get())
                                    .picture(),
                            new RemoveNodeRequest(HOST02_6381, Measure.SLOTS, false, false)));
        });
    }

    private void picture(String name, ConnectionLabel label, Consumer<WindowViewModel> prepare) {
        port.leftBehind(SampleLeft.halfMoved());
        picture(
                name,
                Theme.DARK,
                Locale.ENGLISH,
                100,
                prepare,
                window -> window.watch(new SampleRemote(label).offering(port)));
    }

    private void picture(String name, Theme theme, Locale language, int zoom, Consumer<WindowViewModel> prepare) {
        picture(
                name,
                theme,
                language,
                zoom,
                prepare,
                window -> window.watch(new SampleDeployment(SampleDeployment.START + 1_000_000).offering(port)));
    }

    private static void picture(
            String name,
            Theme theme,
            Locale language,
            int zoom,
            Consumer<WindowViewModel> prepare,
            Consumer<WindowViewModel> watch) {
        WindowViewModel window =
                new WindowViewModel(new WindowSettings(theme, language, false, zoom, 1440, 900), Runnable::run);
        window.savePlan().set(Optional.of(plan -> {}));
        Stage stage = FxStage.onFx(() -> {
            watch.accept(window);
            WindowView view = new WindowView(window);
            Stage made = new Stage();
            made.setScene(new Scene(view, 1440, 900));
            made.show();
            return made;
        });
        WindowView view = (WindowView) stage.getScene().getRoot();
        try {
            FxStage.onFx(() -> prepare.accept(window));
            FxStage.settle(stage, () -> view.renderFrame(200_000));
            FxStage.picture(stage, name);
        } finally {
            // strip() would find this window in the next test
            FxStage.onFx(() -> {
                view.dispose();
                stage.close();
            });
        }
    }

    @Test
    void aCancelledFailoverNamesThePriorityThatItLeaves() {
        picture("operation-priority-left-light", Theme.LIGHT, Locale.ENGLISH, 100, window -> {
            window.staged()
                    .stage(new Plan(
                            Plan.PlanKind.FAILOVER,
                            DeploymentIdentity.of(
                                    window.moment().snapshot().get().topology()),
                            window.moment().snapshot().get().topology().nodes().stream()
                                    .map(node -> new Plan.PlannedNode(
                                            node.id(),
                                            node.address(),
                                            node.address().host()))
                                    .toList(),
                            List.of(new SentinelStep.Prefer("shop", HOST01_6382, 1, 100, false, List.of()))));
            window.operations().apply();
            port.happens(new OperationEvent.Begun(0), new OperationEvent.Cancel(), new OperationEvent.Stopped(0));
            window.operations().running().pulse(1_000_000);
            strip().applyCss();
            assertThat(strip().lookupAll(".operation-note-text"))
                    .anyMatch(label -> ((Labeled) label).getText().contains("is still 1"));
        });
    }
}

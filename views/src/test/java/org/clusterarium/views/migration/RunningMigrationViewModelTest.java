package org.clusterarium.views.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.migration.FakeMigrations.preview;
import static org.clusterarium.views.migration.FakeMigrations.side;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationPreview;
import org.clusterarium.model.migration.MigrationStatus;
import org.clusterarium.model.migration.MigrationStatus.Phase;
import org.clusterarium.model.migration.Migrations.Outlook;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.views.migration.RunningMigrationViewModel.Action;
import org.clusterarium.views.migration.RunningMigrationViewModel.Figures;
import org.clusterarium.views.words.MigrationWords;
import org.junit.jupiter.api.Test;

class RunningMigrationViewModelTest {
    private static final long SECOND = 1_000_000;

    private final FakeMigrations port = new FakeMigrations();
    private final PendingTask awaited = new PendingTask(Runnable::run);
    private final RunningMigrationViewModel model =
            new RunningMigrationViewModel(port, port, preview("old", "new"), awaited);

    private void plan(MigrationPreview preview) {
        model.planSwitch();
        port.looked.complete(new Outlook(preview, Optional.empty()));
    }

    private void switchWith(String command) {
        model.redirect().set(command);
        model.switchOver();
        port.switches++;
        port.switched.complete(null);
    }

    @Test
    void aTargetThatHasFallenBehindIsNotCalledReady() {
        MigrationWords words = new MigrationWords(Locale.ENGLISH);
        port.phase = MigrationStatus.Phase.FOLLOWING;
        assertThat(words.state(port.status())).endsWith("Ready to switch.");

        port.delayMillis = 11_000;
        assertThat(words.state(port.status())).isEqualTo("new is 11 s behind old.");
    }

    @Test
    void progressAndRateFollowTheStatus() {
        port.keys = 250;
        port.writtenBytes = 4_000;
        model.pulse(2 * SECOND);
        assertThat(model.figures()).isEqualTo(new Figures(0.25, 0, 2_000));

        model.togglePause();
        model.pulse(SECOND);
        assertThat(model.figures()).isEqualTo(new Figures(0.25, 0, 0));
        assertThat(model.canPlanSwitch()).isFalse();

        model.togglePause();
        assertThat(model.figures()).isEqualTo(new Figures(1, 1, 0));

        port.keys = 2_000;
        model.compare();
        assertThat(model.figures().compared()).as("more keys than expected").isBetween(0.9, 0.999);
    }

    @Test
    void eachDirectionHasItsOwnCommand() {
        plan(preview("old", "new"));
        switchWith("./use-new.sh");
        assertThat(model.isSwitchBack()).isTrue();

        plan(preview("new", "old"));
        assertThat(model.redirect().get()).isEmpty();
        switchWith("./use-old.sh");

        plan(preview("old", "new"));
        assertThat(model.redirect().get()).isEqualTo("./use-new.sh");
        assertThat(port.calls).containsExactly("switch ./use-new.sh false", "switch ./use-old.sh false");
    }

    @Test
    void aSwitchThatCannotPauseWritesNeedsItsTickEachTime() {
        MigrationPreview risky = new MigrationPreview(
                side("old", Optional.of("CLIENT PAUSE")), side("new", Optional.empty()), true, List.of());
        plan(risky);
        model.accepted().add(Notice.Kind.WRITES_NOT_STOPPED);
        model.cancelSwitch();

        plan(risky);
        model.switchOver();
        assertThat(port.calls).isEmpty();

        model.accepted().add(Notice.Kind.WRITES_NOT_STOPPED);
        model.switchOver();
        assertThat(port.calls).containsExactly("switch  true");
    }

    @Test
    void eachRiskOfAServerNeedsItsOwnTick() {
        plan(preview("old", "new")
                .withServerRisks(List.of(
                        Notice.of(Notice.Kind.SOURCE_SILENT, "a:1"), Notice.of(Notice.Kind.REPLICA_UNCHECKED, "b:1"))));
        model.accepted().add(Notice.Kind.SOURCE_SILENT);
        assertThat(model.canSwitch()).isFalse();

        model.accepted().add(Notice.Kind.REPLICA_LACKS_KEYS);
        assertThat(model.canSwitch()).isTrue();
    }

    @Test
    void aFailedSwitchIsReportedAndCanBeTriedAgain() {
        plan(preview("old", "new"));
        model.switchOver();
        assertThat(model.canPlanSwitch()).isFalse();

        MigrationException failure = new MigrationException(Kind.SWITCH_FAILED, "old");
        port.switched.completeExceptionally(failure);
        assertThat(awaited.problem().get()).contains(failure);
        assertThat(model.canPlanSwitch()).isTrue();
    }

    @Test
    void aStopCancelsASwitchWithoutAComplaint() {
        plan(preview("old", "new"));
        model.switchOver();
        model.stop();
        assertThat(model.requestedAction()).isEqualTo(Action.STOP);

        port.phase = Phase.STOPPED;
        port.switched.completeExceptionally(new CancellationException());
        port.ended.complete(null);
        assertThat(port.calls).endsWith("stop");
        assertThat(model.hasEnded()).isTrue();
        assertThat(model.requestedAction()).isEqualTo(Action.NONE);
        assertThat(awaited.problem().get()).isEmpty();
    }
}

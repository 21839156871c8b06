package org.clusterarium.views.migration;

import java.util.Locale;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.util.Subscription;
import org.clusterarium.model.migration.MigrationStatus;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.words.Messages;

/** A button in the top bar that says on every page how a migration is doing, and leads to it. Hidden if there is none. */
public final class MigrationButton extends Button {
    private final Subscription updates;

    public MigrationButton(ObservableValue<Optional<MigrationViewModel>> model, Runnable open, Locale language) {
        setId("migration-button");
        getStyleClass().addAll("pill", "pill-button");
        setMinWidth(USE_PREF_SIZE);
        setOnAction(event -> open.run());
        updates = model.flatMap(page -> page.map(MigrationViewModel::running).orElse(null))
                .flatMap(running ->
                        running.map(RunningMigrationViewModel::status).orElse(null))
                .map(Optional::of)
                .orElse(Optional.empty())
                .subscribe(status -> {
                    Parts.show(this, status.isPresent());
                    status.ifPresent(now -> show(now, language));
                });
    }

    private void show(MigrationStatus status, Locale language) {
        boolean isWaiting = status.trouble().isPresent() && status.phase().compareTo(MigrationStatus.Phase.PAUSED) < 0;
        boolean isRefusing = status.trouble()
                .filter(trouble -> trouble.kind() == Notice.Kind.WRITES_REFUSED)
                .isPresent();
        String waiting = isRefusing ? "brief.refusing" : "brief.waiting";
        setText(Messages.of(MigrationButton.class, "MigrationPage", language)
                .get(isWaiting ? waiting : "brief." + status.phase()));
        Pill.setTone(
                this,
                switch (status.phase()) {
                    case FAILED -> Tone.DANGER;
                    case PAUSED, STOPPED -> Tone.WARN;
                    default -> isWaiting ? Tone.WARN : Tone.INFO;
                });
    }

    /** Ends the updates. */
    public void dispose() {
        updates.unsubscribe();
    }
}

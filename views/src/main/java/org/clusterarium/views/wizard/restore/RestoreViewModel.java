package org.clusterarium.views.wizard.restore;

import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.clusterarium.model.plan.ImportPlanner;
import org.clusterarium.model.plan.RestorePlanner;
import org.clusterarium.model.plan.RestorePlanner.RestoreFacts;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The restore wizard: chooses the backup that is loaded into the empty cluster. */
public final class RestoreViewModel extends WizardRequest {
    private final StringProperty folder = new SimpleStringProperty("");
    private final BooleanProperty withoutModules = new SimpleBooleanProperty();
    private Optional<RestoreFacts> content = Optional.empty();

    public RestoreViewModel(Locale language) {
        super("restore", 2, Messages.of(RestoreViewModel.class, "Restore", language));
        watch(() -> content = Optional.empty(), folder);
        watch(withoutModules);
    }

    /** Reads the backup's files before the next page is shown, which takes a while. */
    @Override
    protected CompletionStage<Void> checkFirstPage() {
        String chosen = folder.get();
        return subject()
                .orElseThrow()
                .inspection()
                .backup(chosen.strip())
                .thenAcceptAsync(
                        found -> {
                            if (chosen.equals(folder.get())) {
                                content = Optional.of(found);
                                changed();
                            }
                        },
                        subject().orElseThrow().windowThread());
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        if (content.isEmpty()) {
            return missing();
        }
        RestoreFacts found = content.get();
        boolean leavesOut = withoutModules.get();
        int databases = ImportPlanner.databases(surveyed.survey().observation());
        return planned(() -> RestorePlanner.plan(surveyed.picture(), found, databases, leavesOut));
    }

    @Override
    protected String errorField() {
        return content.isEmpty() ? "folder" : "withoutModules";
    }

    /** The folder with the backup's files; empty for the folder in which this program saves its backups. */
    public StringProperty folder() {
        return folder;
    }

    /** Whether keys of modules are left out. */
    public BooleanProperty withoutModules() {
        return withoutModules;
    }
}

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
import org.clusterarium.model.plan.RestorePlanner.BackupContent;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** Which backup comes into the empty cluster. */
public final class RestoreViewModel extends WizardRequest {
    private final StringProperty folder = new SimpleStringProperty("");
    private final BooleanProperty withoutModules = new SimpleBooleanProperty();
    private Optional<BackupContent> content = Optional.empty();

    public RestoreViewModel(Locale language) {
        super(Messages.of(RestoreViewModel.class, "Restore", language));
        folder.addListener((observable, before, after) -> {
            content = Optional.empty();
            changed();
        });
        watch(withoutModules);
    }

    @Override
    public String name() {
        return "restore";
    }

    @Override
    public int pages() {
        return 2;
    }

    @Override
    protected void fill(WizardSubject looked) {
        // nothing to choose from: every master gets the keys of its slots
    }

    /** The files are read before the next page, which takes a while. */
    @Override
    protected CompletionStage<Void> leave(int page) {
        String chosen = folder.get();
        return subject().orElseThrow().operations().backup(chosen.strip()).thenAccept(found -> {
            if (chosen.equals(folder.get())) {
                content = Optional.of(found);
                changed();
            }
        });
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject looked) {
        if (content.isEmpty()) {
            return () -> new WizardDraft.Missing(texts().get("missing"));
        }
        BackupContent found = content.get();
        boolean leavesOut = withoutModules.get();
        int databases = ImportPlanner.databases(looked.survey().observation());
        return () -> new WizardDraft.Made(RestorePlanner.plan(looked.picture(), found, databases, leavesOut));
    }

    @Override
    protected String blamed() {
        return content.isEmpty() ? "folder" : "withoutModules";
    }

    /** With the files; empty for the one where this program saves its backups. */
    public StringProperty folder() {
        return folder;
    }

    /** Whether keys of modules are left out. */
    public BooleanProperty withoutModules() {
        return withoutModules;
    }
}

package org.clusterarium.views.wizard.backup;

import java.util.Locale;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import org.clusterarium.model.plan.BackupPlanner;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The backup wizard: chooses whether each shard's data is read from a replica or from its master. */
public final class BackupViewModel extends WizardRequest {
    private final BooleanProperty fromReplicas = new SimpleBooleanProperty(true);

    public BackupViewModel(Locale language) {
        super("backup", 1, Messages.of(BackupViewModel.class, "Backup", language));
        watch(fromReplicas);
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        boolean replicas = fromReplicas.get();
        return planned(() -> BackupPlanner.plan(surveyed.picture(), replicas));
    }

    @Override
    protected String errorField() {
        return "fromReplicas";
    }

    /** Whether a replica is read where one has all of its master's data. */
    public BooleanProperty fromReplicas() {
        return fromReplicas;
    }
}

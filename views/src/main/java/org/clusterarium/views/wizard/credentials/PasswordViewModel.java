package org.clusterarium.views.wizard.credentials;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.clusterarium.model.plan.CredentialPlanner;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The wizard that changes a password. The passwords go to the connection, never into the plan. */
public final class PasswordViewModel extends WizardRequest {
    private final StringProperty user = new SimpleStringProperty("");
    private final StringProperty next = new SimpleStringProperty("");
    private final StringProperty repeated = new SimpleStringProperty("");
    private final StringProperty old = new SimpleStringProperty("");

    public PasswordViewModel(Locale language) {
        super("password", 1, Messages.of(PasswordViewModel.class, "Password", language));
        watch(user, next, repeated);
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        String name = user.get().isBlank() ? "default" : user.get().strip();
        if (next.get().isEmpty() || repeated.get().isEmpty()) {
            return missing();
        }
        return next.get().equals(repeated.get())
                ? planned(() -> CredentialPlanner.changePassword(surveyed.picture(), name))
                : problem("repeated", "differs");
    }

    @Override
    protected void closed(boolean isStaged) {
        if (isStaged) {
            subject()
                    .orElseThrow()
                    .inspection()
                    .holdPasswords(
                            next.get().toCharArray(),
                            Optional.of(old.get())
                                    .filter(text -> !text.isEmpty())
                                    .map(String::toCharArray));
        }
    }

    @Override
    protected String errorField() {
        return "user";
    }

    public StringProperty user() {
        return user;
    }

    public StringProperty next() {
        return next;
    }

    public StringProperty repeated() {
        return repeated;
    }

    public StringProperty old() {
        return old;
    }
}

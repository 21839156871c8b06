package org.clusterarium.views.wizard.credentials;

import java.util.Locale;
import java.util.function.Supplier;
import org.clusterarium.model.plan.CredentialPlanner;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The wizard that reloads certificates. It has no fields. */
public final class CertificatesViewModel extends WizardRequest {
    public CertificatesViewModel(Locale language) {
        super("certificates", 1, Messages.of(CertificatesViewModel.class, "Certificates", language));
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        return planned(() -> CredentialPlanner.reloadCertificates(surveyed.picture()));
    }

    @Override
    protected String errorField() {
        return "files";
    }
}

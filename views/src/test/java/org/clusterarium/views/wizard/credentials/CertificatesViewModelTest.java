package org.clusterarium.views.wizard.credentials;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.clusterarium.views.wizard.WizardBench;
import org.junit.jupiter.api.Test;

class CertificatesViewModelTest {
    private final WizardBench bench = new WizardBench();

    @Test
    void aConnectionWithoutTlsCannotCheckCertificates() {
        bench.open(new CertificatesViewModel(Locale.ENGLISH));

        assertThat(bench.problem()).startsWith("files: ").contains("Connect with TLS");
    }
}

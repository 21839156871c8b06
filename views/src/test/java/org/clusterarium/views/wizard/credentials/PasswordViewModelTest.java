package org.clusterarium.views.wizard.credentials;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.clusterarium.model.plan.PasswordStage;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.views.wizard.WizardBench;
import org.junit.jupiter.api.Test;

class PasswordViewModelTest {
    private final WizardBench bench = new WizardBench();

    @Test
    void thePasswordIsTypedTwiceAndStaysOutOfThePlan() {
        PasswordViewModel request = bench.open(new PasswordViewModel(Locale.ENGLISH));
        request.next().set("the-next-secret");
        request.repeated().set("the-next-secert");
        assertThat(bench.problem()).isEqualTo("repeated: The two passwords differ.");

        request.repeated().set("the-next-secret");
        assertThat(bench.plan().steps())
                .hasSize(4)
                .startsWith(new PlanStep.ChangePassword("default", PasswordStage.ADD, List.of(), List.of()));
        assertThat(bench.plan().toString()).doesNotContain("the-next-secret");
    }
}

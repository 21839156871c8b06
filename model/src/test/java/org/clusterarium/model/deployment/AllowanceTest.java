package org.clusterarium.model.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.deployment.ConnectionSettings.Allowance;
import org.junit.jupiter.api.Test;

class AllowanceTest {
    @Test
    void aRiskIsAcceptedWithItsReasonUntilItIsTakenBack() {
        Allowance allowance = Allowance.NONE.accepting("OneHost", "a test system");
        assertThat(allowance.with(Set.of("OneHost", "NodeFailed")).risks())
                .containsEntry("OneHost", "a test system")
                .containsEntry("NodeFailed", "");
        assertThat(Health.Circumstances.of(allowance, 0, false).acceptedKinds()).containsExactly("OneHost");
        assertThat(allowance.without("OneHost")).isEqualTo(Allowance.NONE);
    }

    @Test
    void announcedWorkEndsByItself() {
        Allowance allowance = Allowance.NONE.withWorkUntil(5);
        assertThat(Health.Circumstances.of(allowance, 4, false).inMaintenance()).isTrue();
        assertThat(Health.Circumstances.of(allowance, 5, false).inMaintenance()).isFalse();
    }
}

package org.clusterarium.model.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.junit.jupiter.api.Test;

class AlarmSuppressionTest {
    @Test
    void aRiskIsAcceptedWithItsReasonUntilItIsTakenBack() {
        AlarmSuppression suppression = AlarmSuppression.NONE.accepting("OneHost", "a test system");
        assertThat(suppression.with(Set.of("OneHost", "NodeFailed")).risks())
                .containsEntry("OneHost", "a test system")
                .containsEntry("NodeFailed", "");
        assertThat(Health.Circumstances.of(suppression, 0, false).acceptedKinds())
                .containsExactly("OneHost");
        assertThat(suppression.without("OneHost")).isEqualTo(AlarmSuppression.NONE);
    }

    @Test
    void announcedWorkEndsByItself() {
        AlarmSuppression suppression = AlarmSuppression.NONE.withWorkUntil(5);
        assertThat(Health.Circumstances.of(suppression, 4, false).inMaintenance())
                .isTrue();
        assertThat(Health.Circumstances.of(suppression, 5, false).inMaintenance())
                .isFalse();
    }
}

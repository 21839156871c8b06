package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.plan.AtomicObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.junit.jupiter.api.Test;

class RemedyTest {
    /** Valkey 9 says so when the target of a migration dies. */
    @Test
    void serversThatLostEachOtherPointToANode() {
        Reason said = Reason.of(StepObstacle.SAID, "Connection lost to target.");

        assertThat(Remedy.of(Reason.of(AtomicObstacle.MIGRATION_GIVEN_UP, List.of(said))))
                .isEqualTo(Remedy.NODE);
    }
}

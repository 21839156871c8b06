package org.clusterarium.model.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.junit.jupiter.api.Test;

class TroubleKindTest {
    @Test
    void aServerThatRunsAScriptIsBusyAndOneThatHasAKeyIsNot() {
        assertThat(TroubleKind.ofError(
                        "BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE."))
                .isEqualTo(TroubleKind.BUSY);
        assertThat(TroubleKind.ofError("BUSYKEY Target key name already exists."))
                .isEqualTo(TroubleKind.OTHER);
    }
}

package org.clusterarium.model.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class AclGrantTest {
    @Test
    void allKeysAreOpenedToTheCommandsThatNeedThemAlone() {
        assertThat(AclRights.grant("ann", List.of("migrate", "cluster|setslot", "select"), true))
                .isEqualTo("ACL SETUSER ann +cluster|setslot (~* +migrate +select)");
        assertThat(AclRights.grant("ann", List.of("migrate", "cluster|setslot"), false))
                .isEqualTo("ACL SETUSER ann +cluster|setslot ~* +migrate");
        assertThat(AclRights.grant("default", List.of("cluster|failover"), true))
                .isEqualTo("ACL SETUSER default +cluster|failover");
    }

    @Test
    void rightsAreAskedForAsTheServerNamesThem() {
        assertThat(AclRights.dryRun("ann", "cluster|setslot").words()).isEqualTo("ACL DRYRUN");
        assertThat(AclRights.harmless("cluster|setslot").orElseThrow().words()).isEqualTo("CLUSTER SETSLOT");
        assertThat(AclRights.harmless("shutdown")).isEmpty();
        assertThatThrownBy(() -> AclRights.dryRun("ann", "brew|coffee")).isInstanceOf(IllegalArgumentException.class);
    }
}

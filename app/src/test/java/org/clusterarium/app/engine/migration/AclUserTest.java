package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.MigrationUsers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fields are those of ACL GETUSER and ACL GETROLE on Valkey 9.2. */
class AclUserTest {
    private static NodeReply list(Object... items) {
        return new NodeReply.Array(Stream.of(items)
                .map(item -> item instanceof NodeReply reply ? reply : NodeReply.Text.of(item.toString()))
                .toList());
    }

    @Test
    void aUserWritesByTheSelectorsOfItsOwnRoles() {
        AclUser app = AclUser.of(
                "app", list("flags", list("on"), "commands", "-@all", "selectors", list(), "roles", list("writer")));
        AclUser writer = AclUser.of(
                "role writer", list("commands", "+@read", "selectors", list(list("commands", "-@all +set"))));
        AclUser other =
                AclUser.of("role other", list("commands", "+@read", "selectors", list(list("commands", "+@all"))));

        assertThat(app.selectorsWith(List.of(app, writer, other))).containsExactly("-@all +set");
    }

    @ParameterizedTest
    @CsvSource({
        "app, ACL SETUSER app -@write, ACL SETUSER clusterarium-migration:app reset +@all, ACL DELUSER clusterarium-migration:app",
        "role app, ACL SETROLE app -@write, ACL SETROLE clusterarium-migration:app +@all, ACL DELROLE clusterarium-migration:app"
    })
    void aRoleAndAUserOfOneNameHaveTheirOwnBackups(String name, String close, String backUp, String delete) {
        String backup = MigrationUsers.backupOf(name);

        assertThat(Stream.of(AclUser.set(name, "-@write"), AclUser.create(backup, "+@all"), AclUser.delete(backup))
                        .map(OldServerFence::line))
                .containsExactly(close, backUp, delete);
        assertThat(MigrationUsers.originalOf(backup)).contains(name);
        assertThat(MigrationUsers.contains(backup)).isTrue();
        assertThat(MigrationUsers.contains(name)).isFalse();
    }
}

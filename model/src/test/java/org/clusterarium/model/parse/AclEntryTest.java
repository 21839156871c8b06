package org.clusterarium.model.parse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;
import org.junit.jupiter.api.Test;

class AclEntryTest {
    private static AclEntry read(String line) {
        return AclEntry.allOf(new NodeReply.Array(List.of(NodeReply.Text.of(line))))
                .getFirst();
    }

    @Test
    void parenthesesInNamesAndKeysBeginNoSelector() {
        AclEntry user = read("user (shop) on nopass ~cart(eu):* &* +@all (%R~log(s) resetchannels -@all +get)");

        assertThat(user.name()).isEqualTo("(shop)");
        assertThat(user.selectors()).hasSize(2);
        assertThat(user.selectors().getFirst().writableKeys()).containsExactly("cart(eu):*");
        assertThat(user.selectors().getFirst().commands()).containsExactly("+@all");
        assertThat(user.selectors().getLast().readableKeys()).containsExactly("log(s)");
        assertThat(user.selectors().getLast().writableKeys()).isEmpty();
        assertThat(user.selectors().getLast().commands()).containsExactly("-@all", "+get");
    }

    /** The lines are from Valkey 9.2.2. */
    @Test
    void aUserHasTheRightsOfItsRoles() {
        List<AclEntry> users = AclEntry.allOf(new NodeReply.Array(Stream.of(
                        "role app ~* resetchannels +@all",
                        "role reader %R~* resetchannels -@all +@read",
                        "role writer ~cart:* resetchannels -@all +@write (~log resetchannels -@all +xadd)",
                        "user app on nopass resetchannels -@all (resetchannels -@all +ping) role=writer,reader",
                        "user boss on nopass resetchannels -@all role=app",
                        "user default on nopass ~* &* +@all",
                        "user idle on nopass resetchannels -@all")
                .<NodeReply>map(NodeReply.Text::of)
                .toList()));

        assertThat(users).extracting(AclEntry::name).containsExactly("app", "boss", "default", "idle");
        AclEntry app = users.getFirst();
        assertThat(app.roles()).extracting(AclEntry.Role::name).containsExactly("reader", "writer");
        assertThat(app.own()).flatExtracting(AclRules::commands).containsExactly("-@all", "-@all", "+ping");
        assertThat(app.selectors()).flatExtracting(AclRules::writableKeys).containsExactly("cart:*", "log");
        assertThat(users).extracting(AclEntry::isUsable).containsExactly(true, true, true, false);
        assertThat(users).extracting(AclEntry::isUnrestricted).containsExactly(false, true, true, false);
    }

    @Test
    void aNameIsNoFlag() {
        assertThat(read("user on off nopass ~* +@all").isEnabled()).isFalse();
        assertThat(read("user nopass on ~* +@all").isUsable()).isFalse();
        assertThat(read("user shop on #1a ~* +@all").isUsable()).isTrue();
        assertThat(read("user shop on #1a ~* -@all").isUsable()).isFalse();
    }

    @Test
    void theLastRuleThatMeansACommandDecides() {
        Set<String> set = Set.of("set", "@write", "@all");

        assertThat(AclRules.of("+@all -@write +set").permits(set)).contains(true);
        assertThat(AclRules.of("+set -@write +get").permits(set)).contains(false);
        assertThat(AclRules.of("~set +get").permits(set)).isEmpty();
        assertThat(AclRules.of("+@all -@write +set -del").grantedAfterRevoking("@write"))
                .containsExactly("set");
    }
}

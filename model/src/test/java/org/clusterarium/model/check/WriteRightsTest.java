package org.clusterarium.model.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.NodeReply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteRightsTest {
    @ParameterizedTest
    @CsvSource({
        "~* &* +@all, ~* &* +@all -@write, true",
        "~* &* +@all -flushall, ~* &* -@all +@read +@connection, true",
        "~* -@all +@write, %R~* +@all, true",
        "~* -@all +@read (~cart:* +@all), ~* -@all +@read, true",
        "~* +@all, ~* +@all -flushall, false",
        "~* +@all, ~* -@all +get, true",
        "~* +@all, ~* -@all +get +set, true",
        "~* -@all +set, ~* -@all +set, false",
        "~* +@all, ~* -@all +@string +@hash, false",
        "~* +@all, ~* +@all -@write (~cart:* +@write), true",
        "~cart:* +@all, ~* +@all -@write (~cart:* +@write), false",
        "~* +@all, ~cart:* +@all, true",
        "~cart:* +@all, ~cart:* ~log(eu) +@all, false",
        "~cart:* ~order:* +@all, ~cart:* %R~order:* +@all, true",
        "~cart:7 ~cart:old:* +@all, %RW~cart:* +@all, false",
        "~cart:* +@all, ~cart: +@all, true",
        "~cart:* +@all, ~?art:* +@all, false",
        "~* +@all (~log:* -@all +get), ~* +@all, false",
        // Redis 6.0 spells -@all +@read like this
        "~* -@all +@read +@hash +@bitmap +@geo -hset -setbit -geoadd, ~* -@all +@read, false"
    })
    void aUserIsRefusedOnlyIfItSurelyLosesMostWriteCommandsOfSomeKeys(
            String atMaster, String atReplica, boolean isRefused) {
        assertThat(logins(atMaster).refusedAt(logins(atReplica))).isEqualTo(isRefused ? List.of("app") : List.of());
    }

    @Test
    void aMasterLocksNoUserOutByNarrowerKeyPatterns() {
        assertThat(logins("~* +@all").unusableAt(logins("~cart:* +@all"))).isEmpty();
        assertThat(logins("~* +@all").unusableAt(logins("%R~* +@all"))).containsExactly("app");
    }

    private static UserLogins logins(String rules) {
        NodeReply none = new NodeReply.Nil();
        NodeReply list = new NodeReply.Array(List.of(NodeReply.Text.of("user app on nopass " + rules)));
        Map<String, String> settings = new HashMap<>(ReplicaLogin.settings(List.of(none, none, none, list)));
        settings.put(ConfigurationCheck.USERS, "app");
        return UserLogins.of(settings);
    }
}

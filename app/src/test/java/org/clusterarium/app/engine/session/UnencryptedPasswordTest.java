package org.clusterarium.app.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class UnencryptedPasswordTest {
    @Test
    void onlyAnotherNetworkIsWorthAWarning() {
        assertThat(elsewhere("10.1.0.1", "10.1.7.9")).isEmpty();
        assertThat(elsewhere("127.0.0.1", "127.9.0.1")).isEmpty();
        assertThat(elsewhere("shop.example", "203.0.113.7")).isEmpty();
        assertThat(elsewhere("2001:db8:1::1", "2001:db8:1:7::1")).isEmpty();
        assertThat(elsewhere("10.1.0.1", "203.0.113.7")).contains(node("203.0.113.7"));
        assertThat(elsewhere("127.0.0.1", "10.0.0.1")).contains(node("10.0.0.1"));
        assertThat(elsewhere("2001:db8:1::1", "2001:db8:2::1")).contains(node("2001:db8:2::1"));
    }

    private static Optional<NodeAddress> elsewhere(String seed, String member) {
        return UnencryptedPassword.elsewhere(List.of(node(seed)), List.of(node(seed), node(member)));
    }

    private static NodeAddress node(String host) {
        return NodeAddress.of(host, 6379);
    }
}

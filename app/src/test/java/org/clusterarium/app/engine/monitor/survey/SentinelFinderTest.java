package org.clusterarium.app.engine.monitor.survey;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SentinelFinderTest {
    @Test
    void aSentinelIsKnownByTheNameOfItsConnection() {
        String clients = """
                id=4 addr=10.0.0.9:51234 laddr=10.0.0.1:6379 fd=9 name=app age=1 idle=0 flags=P db=0
                id=7 addr=[::1]:40022 laddr=[::1]:6379 fd=10 name=sentinel-0123abcd-pubsub age=8 idle=0 flags=P db=0
                """;
        assertThat(SentinelFinder.hosts(clients)).containsOnly(java.util.Map.entry("0123abcd", "::1"));
        assertThat(SentinelFinder.hosts(clients.replace("sentinel-0123abcd", "sentinel-of-mine")))
                .isEmpty();
        assertThat(SentinelFinder.hosts("")).isEmpty();
    }

    @Test
    void sentinelsWithTheSameIdCountApart() {
        String clients = """
                id=6 addr=10.0.0.7:40021 name=sentinel-11111111-cmd age=8
                id=7 addr=10.0.0.7:40022 name=sentinel-11111111-pubsub age=8
                id=8 addr=10.0.0.8:40022 name=sentinel-11111111-pubsub age=8
                """;
        assertThat(SentinelFinder.subscriptions(clients)).isEqualTo(2);
    }
}

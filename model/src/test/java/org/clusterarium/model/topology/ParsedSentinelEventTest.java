package org.clusterarium.model.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Texts as redis 7.0.15 published them. */
class ParsedSentinelEventTest {
    @Test
    void eventsAreTakenApart() {
        assertThat(ParsedSentinelEvent.of("+odown", "master mymaster 10.0.0.1 6379 #quorum 2/2"))
                .isEqualTo(
                        new ParsedSentinelEvent("+odown", "master", Optional.of(Sentinels.server(1)), "#quorum 2/2"));
        assertThat(ParsedSentinelEvent.of("+sdown", "slave 10.0.0.2:6379 10.0.0.2 6379 @ mymaster 10.0.0.1 6379"))
                .isEqualTo(new ParsedSentinelEvent("+sdown", "slave", Optional.of(Sentinels.server(2)), ""));
        assertThat(ParsedSentinelEvent.of("+switch-master", "mymaster 10.0.0.1 6379 10.0.0.3 6379"))
                .isEqualTo(new ParsedSentinelEvent(
                        "+switch-master", "master", Optional.of(Sentinels.server(3)), "mymaster"));
        assertThat(ParsedSentinelEvent.of("+new-epoch", "7"))
                .isEqualTo(new ParsedSentinelEvent("+new-epoch", "", Optional.empty(), "7"));
    }
}

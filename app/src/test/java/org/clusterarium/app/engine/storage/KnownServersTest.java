package org.clusterarium.app.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownServersTest {
    @TempDir
    private Path folder;

    @Test
    void aReplicaThatCameBackAtAnotherAddressIsNotMissed() {
        KnownServers known = new KnownServers(folder.resolve("servers.txt"), Clock.systemUTC());
        known.note(List.of("10.0.0.1:6379", "10.0.0.2:6379", "10.0.0.3:6380"));
        List<String> now = List.of("10.0.0.1:6379", "10.0.0.9:6380");
        List<String> silent = known.companions(now);
        assertThat(silent).containsExactly("10.0.0.2:6379", "10.0.0.3:6380");

        assertThat(known.replaced(now, silent)).as("the one with its port").containsExactly("10.0.0.3:6380");
        known.note(now);

        assertThat(known.companions(now)).as("the other is still missing").containsExactly("10.0.0.2:6379");
        assertThat(known.replaced(now, known.companions(now))).isEmpty();
    }

    @Test
    void onlyARecentSurveyConfirmsAnAddress() {
        Path file = folder.resolve("servers.txt");
        Clock clock = Clock.fixed(Instant.ofEpochSecond(1_000_000), ZoneOffset.UTC);
        KnownServers known = new KnownServers(file, clock);
        known.note(List.of("master:1", "replica:1"));
        assertThat(known.wasJustSeen("replica:1")).isTrue();
        assertThat(new KnownServers(file, Clock.offset(clock, Duration.ofMinutes(11))).wasJustSeen("replica:1"))
                .isFalse();
        known.note(List.of("master:1"));
        assertThat(known.wasJustSeen("replica:1")).as("it was missed since").isFalse();
    }
}

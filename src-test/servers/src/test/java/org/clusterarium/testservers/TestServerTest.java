package org.clusterarium.testservers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestServerTest {
    @ParameterizedTest
    @CsvSource({
        "REDIS_7, Redis server v=7.0",
        "REDIS_8, Redis server v=8.0",
        "REDIS_8_6, Redis server v=8.6",
        "REDIS_8_8, Redis server v=8.8",
        "VALKEY_8, Valkey server v=8.1",
        "VALKEY_9, Valkey server v=9."
    })
    void eachIsTheServerOfItsName(TestServer server, String version) throws IOException {
        Process process = new ProcessBuilder(server.server(), "--version").start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .startsWith(version);
    }
}

package org.clusterarium.app.cli.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@DisabledOnOs({OS.WINDOWS, OS.MAC})
@Tag("slow")
class LabTestCommandTest {
    private final Path folder;
    private final Commands commands;

    LabTestCommandTest(@TempDir Path folder) {
        this.folder = folder;
        commands = new Commands(folder);
    }

    private int test(String... words) {
        return commands.execute(Stream.concat(Stream.of("lab", "test", "--out", folder.toString()), Stream.of(words))
                .toArray(String[]::new));
    }

    @Test
    void anOutageAboveTheLimitFailsAndIsInAllReports() throws Exception {
        String writer =
                "while :; do echo 'incr <visits>'; sleep 0.05; done | " + TestServer.REDIS_7.cli() + " -c -u {url}";

        int code = test(
                "--json",
                "--server",
                TestServer.REDIS_7.server(),
                "--fault",
                "full-memory",
                "--max-outage",
                "1",
                "--",
                "sh",
                "-c",
                writer);

        assertThat(code).as(commands.said()).isEqualTo(1);
        JsonNode fault = new ObjectMapper().readTree(commands.out()).at("/faults/0");
        assertThat(fault.get("outageMillis").asLong()).isGreaterThan(1_000);
        assertThat(fault.at("/errors/0/text").asString()).startsWith("OOM");
        assertThat(folder.resolve("report.json")).content().isEqualToIgnoringNewLines(commands.out());
        assertThat(folder.resolve("report.html")).content().contains("passed 0 of 1 fault", "the limit is 1.0 s");
        assertThat(folder.resolve("application.log")).content().contains("OOM");
        Document xml = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(folder.resolve("junit.xml").toFile());
        assertThat(xml.getElementsByTagName("failure").item(0).getTextContent()).startsWith("Full memory: failed for");
    }

    @Test
    void aProgramThatEndsEarlyIsQuoted() {
        Path variables = folder.resolve(".env");

        int code = test(
                "--env-file",
                variables.toString(),
                "--env",
                "CACHE={url}",
                "--",
                "sh",
                "-c",
                "echo got $CACHE; grep PORT " + variables + "; exit 3");

        assertThat(code).isEqualTo(1);
        assertThat(commands.err())
                .contains("exit code 3", "never sent a command", "got redis://127.0.0.1", "REDIS_PORT=");
    }

    @Test
    void badInputChangesNothing() throws Exception {
        Path variables = Files.writeString(folder.resolve(".env"), "MINE=1");

        assertThat(test("--env-file", variables.toString(), "--", "true")).isEqualTo(1);
        assertThat(variables).hasContent("MINE=1");
        assertThat(test("--fault", "lagging-sentinel", "--", "true")).isEqualTo(2);
        assertThat(commands.err()).contains("needs Sentinels");
        assertThat(test("--server", "/no/such/server", "--", "true")).isEqualTo(1);
        assertThat(commands.err()).contains("did not start", "/no/such/server");
    }
}

package org.clusterarium.app.cli.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.clusterarium.app.engine.storage.PlanStore;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.preview.SavedPlan;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.testservers.RedisProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanDocumentTest {
    @TempDir
    Path folder;

    @Test
    void saveAloneChangesNothingAndTheFileReadsWithoutAConnection() throws IOException {
        Commands commands = new Commands(folder);
        Path file = folder.resolve("memory.clusterarium-plan");
        String address;
        long before = System.currentTimeMillis();
        try (RedisProcess server = RedisProcess.start()) {
            address = server.address().hostAndPort();
            assertThat(commands.execute(
                            "cluster", "set-config", address, "maxmemory=900000gb", "--save", file.toString()))
                    .as(commands::said)
                    .isZero();
            assertThat(server.ask("INFO", "memory")).contains("maxmemory:0");
        }

        assertThat(commands.execute("cluster", "plan", file.toString()))
                .as(commands::said)
                .isZero();
        assertThat(commands.out())
                .containsSubsequence(
                        "Plan “Change an option” for " + address + ", saved on 2",
                        "Set maxmemory",
                        "Caution: This maxmemory is more than the memory of the machines of " + address,
                        "Way back:",
                        "Set maxmemory of " + address + " to 0");
        assertThat(PlanStore.read(file).cover().orElseThrow().savedMillis())
                .isBetween(before - 60_000, before + 600_000);
        assertThat(commands.execute("cluster", "plan", file.toString(), "--json"))
                .isZero();
        assertThat(commands.out()).contains("wayBack", "MEDIUM");

        String text = Files.readString(file);
        assertThat(text).startsWith("clusterarium-plan 3\n");
        for (int length = 0; length < text.length(); length++) {
            StringReader cut = new StringReader(text.substring(0, length));
            assertThatThrownBy(() -> SavedPlan.read(cut)).isInstanceOf(MalformedTextException.class);
        }
        assertThatThrownBy(() -> SavedPlan.read(new StringReader(text.replace("plan 3", "plan 4"))))
                .hasMessageContaining("a later release");

        Files.writeString(file, text.substring(0, text.length() / 2));
        assertThat(commands.execute("cluster", "plan", file.toString())).isEqualTo(1);
        assertThat(commands.said()).containsOnlyOnce(file.toString());
    }

    @Test
    void theHelpListsOnlyOptionsThatApply() {
        Commands commands = new Commands(folder);
        for (String command : List.of("backup", "create", "failover")) {
            commands.execute("cluster", command, "--help");
            assertThat(commands.out()).contains("--save").doesNotContain("--big-keys", "--pipeline");
        }
        commands.execute("cluster", "reshard", "--help");
        assertThat(commands.out()).contains("--big-keys", "--pipeline");
    }
}

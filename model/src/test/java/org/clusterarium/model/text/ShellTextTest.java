package org.clusterarium.model.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.CommandText;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Copied lines, in a real shell. */
class ShellTextTest {
    private static final Path BASH = Path.of("/bin/bash");

    @TempDir
    private Path folder;

    /** As if typed, with the history of an interactive shell; {@code redis-cli} prints its arguments. */
    private String typed(String line) throws IOException, InterruptedException {
        assumeTrue(!OS.WINDOWS.isCurrentOs() && Files.isExecutable(BASH), "There is no bash");
        String script = "set -o history; set -H\nredis-cli() { printf '[%s]' \"$@\"; }\n: before\n" + line + "\n";
        ProcessBuilder shell = new ProcessBuilder(BASH.toString(), "--norc").directory(folder.toFile());
        shell.environment().put("LC_ALL", "C.UTF-8");
        shell.environment().remove("REDIS_PASSWORD");
        Process bash = shell.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        bash.getOutputStream().write(script.getBytes(StandardCharsets.UTF_8));
        bash.getOutputStream().close();
        String printed = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        bash.waitFor();
        return printed;
    }

    @Test
    void everyArgumentStaysUnchanged() throws Exception {
        for (String word : List.of(
                "plain",
                "",
                "a b",
                "!!",
                "it's !!",
                "$(touch x)",
                "`id`",
                "a;b|c&d",
                "\\",
                "\"",
                "~",
                "*",
                "=ls",
                "中文",
                "\u001b[2J!'\n",
                "\u202e")) {
            assertThat(typed("redis-cli " + ShellText.quoted(word))).isEqualTo("[" + word + "]");
        }
    }

    @Test
    void onWindowsAnArgumentHasDoubleQuotesOrIsLeftOut() {
        assertThat(Stream.of("cart:1", "C:\\lab\\ca.pem", "C:\\my lab", "a&b", "it's", "{a},b", "-x.y"))
                .map(word -> ShellText.quoted(word, OperatingSystem.WINDOWS))
                .containsExactly(
                        "cart:1", "C:\\lab\\ca.pem", "\"C:\\my lab\"", "\"a&b\"", "\"it's\"", "\"{a},b\"", "\"-x.y\"");
        assertThat(Stream.of("$(calc)", "%PATH%", "a\"&calc", "a”;calc", "`n", "!x!", "a b\\", "a\nb"))
                .map(word -> ShellText.quoted(word, OperatingSystem.WINDOWS))
                .containsOnly("<<quote this word yourself>>");
        assertThat(ShellText.quoted("a b", OperatingSystem.MACOS)).isEqualTo("'a b'");
    }

    @Test
    void aLineWithoutItsPasswordIsNotCarriedOut() throws Exception {
        // names that redirections would read
        Files.writeString(folder.resolve("password"), "");
        Files.writeString(folder.resolve("key"), "");
        for (List<String> words : List.of(
                List.of("CONFIG", "SET", "requirepass", "hunter2"),
                List.of("CONFIG", "SET", "masterauth", "hunter2", "maxmemory", "1"),
                List.of("ACL", "SETUSER", "ann", ">hunter2", "on"),
                List.of("MIGRATE", "h", "1", "key", "0", "10", "COPY"))) {
            NodeCommand command = NodeCommand.of(
                    words.getFirst(), words.subList(1, words.size()).toArray(String[]::new));
            String line = CommandText.redisCli(NodeAddress.of("h", 1), "", command);
            assertThat(line).doesNotContain("hunter2");
            assertThat(typed(line)).isEmpty();
        }
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("password", "key");
    }
}

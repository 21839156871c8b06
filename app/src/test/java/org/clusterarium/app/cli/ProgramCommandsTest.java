package org.clusterarium.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.clusterarium.app.cli.base.BaseCommand;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.launch.Console;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ProgramCommandsTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int execute(String... words) {
        Environment environment = new Environment(
                new Properties(),
                Map.of("CLUSTERARIUM_CONFIG_DIR", "here", "CLUSTERARIUM_HEADLESS", "1"),
                InputStream.nullInputStream());
        return ClusterariumCommand.commandLine(environment, words)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words);
    }

    @Test
    void helpExplainsEachCommand() {
        assertThat(execute("help")).isZero();
        assertThat(out.toString()).contains("cluster", "completion").doesNotContain("shell-files");
        assertThat(execute("help", "cluster", "reshard")).isZero();
        assertThat(out.toString())
                .contains("Usage: clusterarium cluster reshard [OPTIONS]", "--slot-ranges")
                .containsSubsequence("--dry-run", "Connection:", "--tls");
        assertThat(execute("help", "cluster", "reshrad")).isEqualTo(2);
        assertThat(err.toString()).contains("'reshrad' is not a command.", "cluster reshard");
    }

    @Test
    void anOutOfMemoryErrorNamesTheRemedy() {
        CommandLine line = ClusterariumCommand.commandLine(
                        new Environment(new Properties(), Map.of(), InputStream.nullInputStream()), "version")
                .addSubcommand("grow", new BaseCommand() {
                    @Override
                    protected int run() {
                        throw new OutOfMemoryError("Java heap space");
                    }
                })
                .setErr(new PrintWriter(err));
        assertThat(line.execute("grow")).isEqualTo(CommandLine.ExitCode.SOFTWARE);
        assertThat(err.toString()).contains("more memory than the program has", "CLUSTERARIUM_OPTS=-Xmx");
    }

    @Test
    void versionReportsWhereFilesAre() {
        assertThat(execute("version")).isZero();
        assertThat(out.toString()).contains("clusterarium ", "JDK ", "Settings: here");
    }

    @Test
    void anAddressOpensTheWindowAndAnUnknownCommandIsExplained() {
        assertThat(execute("10.0.0.1:6379")).isEqualTo(1);
        assertThat(err.toString()).contains("no display for the window", "cluster check 10.0.0.1:6379");
        assertThat(execute("clutser")).isEqualTo(2);
        assertThat(err.toString()).contains("'clutser' is not a command, a file, or a server", "clusterarium cluster");
        err.getBuffer().setLength(0);
        assertThat(execute("clster", "check", "10.0.0.1:6379")).isEqualTo(2);
        assertThat(err.toString()).contains("'clster' is not a command", "Did you mean: clusterarium cluster?");
        err.getBuffer().setLength(0);
        assertThat(execute("lesson.md")).isEqualTo(2);
        assertThat(err.toString())
                .contains("'lesson.md' is not a command, a file, or a server")
                .doesNotContain("Did you mean");
    }

    @Test
    void fishCompletesCommandsBelowTheirGroup() {
        assertThat(execute("completion", "fish")).isZero();
        assertThat(out.toString().lines())
                .contains("complete -c clusterarium -n '__fish_use_subcommand' -f -a sim"
                        + " -d 'Simulates clusters. The same seed gives the same run.'")
                .anyMatch(
                        line -> line.startsWith("complete -c clusterarium -n '__fish_seen_subcommand_from cluster; and"
                                + " __fish_seen_subcommand_from check' -l deep"));
    }

    /** The script is bash's own judge: it completes what a user types. */
    @Test
    void bashCompletesAnOption(@TempDir Path folder) throws IOException, InterruptedException {
        assertThat(completed(folder, "clusterarium cluster check --dee")).isEqualTo("--deep");
    }

    private String completed(Path folder, String typed) throws IOException, InterruptedException {
        TestServer.installed("bash");
        execute("completion", "bash");
        Path script = Files.writeString(folder.resolve("completion"), out.toString());
        int last = typed.split(" ").length - 1;
        Process bash = new ProcessBuilder(
                        "bash",
                        "-c",
                        "source " + script
                                + "; COMP_WORDS=(" + typed + "); COMP_CWORD=" + last + "; COMP_LINE='';"
                                + " _complete_clusterarium; echo \"${COMPREPLY[@]}\"")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String completed = new String(bash.getInputStream().readAllBytes());
        assertThat(bash.waitFor(30, TimeUnit.SECONDS)).isTrue();
        return completed.strip();
    }

    @Test
    void eachCommandHasAManPage(@TempDir Path folder) throws IOException {
        assertThat(execute("shell-files", folder.toString())).isZero();
        assertThat(folder.resolve("completion")).isDirectoryContaining("glob:**_clusterarium");
        assertThat(Files.readString(folder.resolve("man/man1/clusterarium-lab-run.1")))
                .contains(".SH OPTIONS", "\\-\\-hosts=N", "(default 3)", "clusterarium\\-lab\\fR(1)")
                .doesNotContain("${", "%n");
        try (Stream<Path> pages = Files.list(folder.resolve("man/man1"))) {
            assertThat(pages).hasSizeGreaterThan(30);
        }
    }

    @Test
    void marksAreColouredInATerminal() {
        PrintWriter terminal = new Console.ColouredLines(new PrintWriter(out, true));
        Console console = new Console(terminal, terminal, false);

        console.out().printf("[OK] %s%n", "all\u001b[2J");
        console.out().println("no [OK]");
        console.out().println("[ERR] one");

        assertThat(out.toString()).isEqualToNormalizingNewlines("""
                \u001b[1;32m[OK]\u001b[0m all\\x1b[2J
                no [OK]
                \u001b[1;31m[ERR]\u001b[0m one
                """);
    }

    @Test
    void bashCompletesWhatIsToBeExplained(@TempDir Path folder) throws IOException, InterruptedException {
        assertThat(completed(folder, "clusterarium help cluster resh")).isEqualTo("reshard");
    }
}

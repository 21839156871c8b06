package org.clusterarium.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.support.TakenPorts;
import org.clusterarium.testservers.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class CommandLineTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lab",
                "sim",
                "nonsense",
                "lab run --hosts three",
                "lab run --hosts 0",
                "lab run --base-port 65000",
                "lab run --node-timeout 1",
                "lab run --password secret",
                "lab demo --replicas -1",
                "sim run --seed 1 --nodes 7",
                "sim run --seed 1 --kill-fraction 2",
                "cluster remove-node",
                "cluster backup",
                "cluster import 127.0.0.1:1",
                "cluster import 127.0.0.1:1 --from 127.0.0.1:99999",
                "cluster import 127.0.0.1:1 --from 127.0.0.1:2 --cluster-from-pass secret",
                "cluster rebalance 127.0.0.1:1 --by weight",
                "cluster rebalance 127.0.0.1:1 --weight a=-1",
                "cluster rebalance 127.0.0.1:1 --threshold -1",
                "cluster rebalance 127.0.0.1:1 --throttle fast",
                "cluster resume 127.0.0.1:1 --throttle -5",
                "cluster failover 127.0.0.1:1 --throttle 5",
                "cluster reshard 127.0.0.1:1 --to a",
                "cluster reshard 127.0.0.1:1 --to a --slots 5 --slot-ranges 0-4",
                "cluster reshard 127.0.0.1:1 --to a --from b --slot-ranges 0-4",
                "cluster reshard 127.0.0.1:1 --to a --slot-ranges 16384",
                "cluster reshard 127.0.0.1:1 --to a --slot-ranges ,",
                "cluster reshard 127.0.0.1:1 --to a --slots 0",
                "cluster reshard 127.0.0.1:1 --to a --slots 5 --pipeline 0",
                "cluster reshard 127.0.0.1:1 --to a --slots 5 --timeout 5",
                "cluster call 127.0.0.1:1",
                "cluster set-timeout 127.0.0.1:1",
                "cluster set-timeout 127.0.0.1:1 soon",
                "cluster set-timeout 127.0.0.1:1 99",
                "cluster failover",
                "--nonsense"
            })
    void badUsageIsExitCode2AndSaysWhatIsWrong(String line) {
        assertThat(execute(line.split(" "))).isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(err.toString())
                .containsAnyOf("Usage: clusterarium", "Did you mean: clusterarium", "Try 'clusterarium");
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void errorsAreJsonTooWithTheJsonOption() throws JacksonException {
        assertThat(execute("cluster", "reshard", "127.0.0.1:1", "--json")).isEqualTo(CommandLine.ExitCode.USAGE);
        JsonNode json = new ObjectMapper().readTree(out.toString());
        assertThat(json.path("ok").asBoolean(true)).isFalse();
        assertThat(json.path("error").asString()).contains("'--to=NODE'");
        assertThat(err.toString()).contains("'--to=NODE'");
    }

    @Test
    void optionsAreNamedAsTheUsageNamesThem() {
        execute("cluster", "rebalance", "127.0.0.1:1", "--weight", "much");
        assertThat(err.toString()).startsWith("Value for option '--weight'");
        assertThat(execute("cluster", "rebalance", "127.0.0.1:1", "--by", "keys"))
                .isEqualTo(1);
    }

    @Test
    void aMissingPlanFileGetsAClearError() {
        assertThat(execute("cluster", "plan", "nowhere.plan")).isEqualTo(1);
        assertThat(err.toString()).contains("There is no file or folder nowhere.plan.");
    }

    @Test
    void helpAndVersionAreAnsweredEverywhere() {
        assertThat(execute("--help")).isZero();
        assertThat(out.toString()).contains("lab", "sim", "--version");
        assertThat(execute("lab", "run", "--help")).isZero();
        assertThat(out.toString()).contains("--base-port", "--node-timeout");
        Environment jobs = new Environment(new Properties(), Map.of(), InputStream.nullInputStream());
        ClusterariumCommand.commandLine(jobs).getSubcommands().forEach((group, line) -> {
            if (!line.getCommandSpec().usageMessage().hidden()) {
                assertThat(execute(group, "--help")).as(group).isZero();
            }
            line.getSubcommands()
                    .keySet()
                    .forEach(name -> assertThat(execute(group, name, "--help"))
                            .as(group + " " + name)
                            .isZero());
        });
        assertThat(execute("--version")).isZero();
        assertThat(out.toString()).containsPattern("clusterarium \\d+\\.\\d+");
    }

    @Test
    void aCommandIsTheSameWhenTheOthersAreNotMade() {
        Environment jobs = new Environment(new Properties(), Map.of(), InputStream.nullInputStream());
        CommandLine all = cluster(ClusterariumCommand.commandLine(jobs));
        assertThat(all.getSubcommands()).hasSizeGreaterThan(10).allSatisfy((name, command) -> {
            CommandLine alone = cluster(ClusterariumCommand.commandLine(jobs, "cluster", name));
            assertThat(alone.getSubcommands().get(name).getUsageMessage()).isEqualTo(command.getUsageMessage());
        });
        assertThat(cluster(ClusterariumCommand.commandLine(jobs, "cluster", "--help"))
                        .getSubcommands())
                .hasSameSizeAs(all.getSubcommands());
    }

    @Test
    void argumentsAfterTheCommandOfCallArePassedOn() {
        for (String line : List.of(
                "cluster call --operate 127.0.0.1:1 SET a -x --json", "cluster call -h a -p 1 SET a -x --json")) {
            CommandLine.ParseResult call =
                    commandLine().parseArgs(line.split(" ")).subcommand().subcommand();
            List<String> words =
                    call.commandSpec().positionalParameters().getFirst().getValue();
            assertThat(words).endsWith("SET", "a", "-x", "--json").hasSize(line.contains("-h") ? 4 : 5);
            assertThat(call.hasMatchedOption("--json")).isFalse();
            assertThat(call.hasMatchedOption("--operate")).isEqualTo(line.contains("--operate"));
        }
    }

    private static CommandLine cluster(CommandLine all) {
        return all.getSubcommands().get("cluster");
    }

    @Test
    void aSimulationPrintsItsVerdictAsJson() throws JacksonException {
        assertThat(execute("sim", "run", "--seed", "7", "--duration", "20", "--json"))
                .as(err.toString())
                .isZero();
        JsonNode verdict = new ObjectMapper().readTree(out.toString());
        assertThat(verdict.path("ok").asBoolean()).isTrue();
        assertThat(verdict.path("seed").asLong()).isEqualTo(7);
        assertThat(verdict.path("traceHash").asString()).hasSize(32);
        assertThat(verdict.path("replay").asString())
                .startsWith("clusterarium sim run")
                .contains("--seed 7");
    }

    @Test
    void aReplayReportsWhatTheSentinelsDid(@TempDir Path folder) throws IOException {
        Path scenario = Files.writeString(folder.resolve("sentinels.txt"), """
                clusterarium-simulation 1
                stage lab 3 1 2 6379 2000 redis-7.0 3 1
                seed 1
                network 100 300 0
                writesPerSecond 100
                moments 1
                 5000000 inject kill-host host01
                """);
        assertThat(execute("sim", "replay", "--from", scenario.toString()))
                .as(err.toString())
                .isZero();
        assertThat(out.toString())
                .containsSubsequence("host01 killed", "seems down (SDOWN)", "voted for", "Not chosen", "is complete");
    }

    @Test
    void aLabOnAPortInUseFailsAndNamesThePort() throws Exception {
        int port = FreePorts.next(1);
        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getByName(TakenPorts.hostAddress(0)))) {
            assertThat(execute("lab", "run", "--base-port", "" + taken.getLocalPort()))
                    .isEqualTo(CommandLine.ExitCode.SOFTWARE);
        }
        assertThat(err.toString()).contains(TakenPorts.hostAddress(0) + ":" + port, "in use");
    }

    private int execute(String... arguments) {
        return commandLine().execute(arguments);
    }

    private CommandLine commandLine() {
        return ClusterariumCommand.commandLine(
                        new Environment(new Properties(), Map.of(), InputStream.nullInputStream()))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true));
    }
}

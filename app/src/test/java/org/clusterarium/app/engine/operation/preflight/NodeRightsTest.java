package org.clusterarium.app.engine.operation.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.clusterarium.app.engine.operation.step.RequiredRights.Need;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

/** What servers of several versions answer to users with several kinds of limits, and what is made of it. */
class NodeRightsTest {
    private static final NodeAddress NODE = NodeAddress.of("10.0.0.1", 6379);

    /** Answers by the text of a command: {@code -} begins a failure, {@code :} a number, {@code ?} silence. The chosen database stands before it if it is not the first. */
    private static final class Server implements ClusterGateway {
        private final UnaryOperator<String> answers;
        private String database = "";

        Server(UnaryOperator<String> answers) {
            this.answers = answers;
        }

        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OPERATE;
        }

        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            String text = String.join(
                    " ",
                    command.arguments().stream()
                            .map(word -> new String(word, StandardCharsets.UTF_8))
                            .toList());
            String answer = answers.apply(database + text);
            if (text.startsWith("SELECT ") && !answer.startsWith("-")) {
                database = text.endsWith(" 0") ? "" : text.substring(7) + "> ";
            }
            String rest = answer.substring(1);
            return CompletableFuture.completedFuture(
                    switch (answer.charAt(0)) {
                        case '-' -> new NodeReply.Error(rest);
                        case '?' -> new NodeReply.Unreachable(rest, TroubleKind.NO_ANSWER);
                        case ':' ->
                            text.startsWith("SELECT ")
                                    ? NodeReply.Text.of("OK")
                                    : new NodeReply.Int(Long.parseLong(rest));
                        default -> NodeReply.Text.of(answer);
                    });
        }

        @Override
        public void close() {
            // nothing is open
        }
    }

    private static NodeRights.Answer ask(List<String> rights, List<Integer> databases, UnaryOperator<String> answers) {
        Need need = new Need(new TreeSet<>(rights), new TreeSet<>(databases));
        return NodeRights.ask(new Server(answers), NODE, "ann", need);
    }

    @Test
    void aUserLimitedToOneDatabaseLacksAllRightsOnDataInTheOthers() {
        NodeRights.Answer answer = ask(
                List.of("cluster|setslot", "migrate", "select"),
                List.of(0, 1),
                text -> text.startsWith("SELECT 1") ? "-NOPERM No permissions to access database" : "OK");
        assertThat(answer.lacking()).containsExactlyInAnyOrder("migrate", "select");
        assertThat(answer.hasSelectors()).isTrue();
    }

    @Test
    void theRightToSelectADatabaseProvesNoRightsInIt() {
        NodeRights.Answer answer = ask(
                List.of("cluster|setslot", "dump", "migrate", "select"),
                List.of(0, 1, 2),
                text -> text.startsWith("2> ACL DRYRUN") && text.contains("dump")
                        ? "User ann has no permissions to run the 'dump' command"
                        : "OK");
        assertThat(answer.lacking()).containsExactly("dump");
    }

    @Test
    void withoutAclDryrunAScriptChecksEachDatabase() {
        NodeRights.Answer answer = ask(
                List.of("cluster|setslot", "migrate", "select"),
                List.of(0, 1),
                text -> text.contains("ACL DRYRUN")
                        ? "-NOPERM User ann has no permissions to run the 'acl|dryrun' command"
                        : text.startsWith("1> EVAL") && text.contains("migrate") ? ":0" : ":1");
        assertThat(answer.lacking()).containsExactly("migrate");
    }

    @Test
    void aCommandThatWasRenamedIsKnownToBeMissing() {
        assertThat(ask(
                                List.of("migrate", "select"),
                                List.of(0),
                                text -> text.contains("migrate") ? "-ERR Command 'migrate' not found" : "OK")
                        .unknown())
                .containsExactly("migrate");
        assertThat(ask(
                                List.of("migrate", "select"),
                                List.of(0),
                                text -> text.startsWith("migrate")
                                        ? "-ERR unknown command `migrate`, with args beginning with: "
                                        : "-ERR Unknown subcommand or wrong number of arguments for 'DRYRUN'")
                        .unknown())
                .as("before 7.0")
                .containsExactly("migrate");
    }

    @Test
    void withoutAclDryrunHarmlessCommandsTestTheRights() {
        NodeRights.Answer answer = ask(
                List.of("cluster|setslot", "cluster|reset", "migrate"),
                List.of(0),
                text -> text.startsWith("cluster setslot 16384")
                        ? "-NOPERM User ann has no permissions to run the 'cluster|setslot' command"
                        : text.startsWith("ACL")
                                ? "-NOPERM User ann has no permissions to run the 'acl|dryrun' command"
                                : "-IOERR error or timeout connecting to the client");
        assertThat(answer.lacking()).containsExactly("cluster|setslot");
        assertThat(answer.user()).isEqualTo("ann");
        assertThat(answer.hasSelectors()).isTrue();
    }

    @Test
    void aNodeThatHangsIsWaitedForOnce() {
        List<String> asked = new ArrayList<>();
        NodeRights.Answer answer = ask(List.of("cluster|failover", "info"), List.of(0), text -> {
            asked.add(text);
            return "?no answer in time";
        });
        assertThat(asked).containsExactly("ACL WHOAMI");
        assertThat(answer.lacking()).isEmpty();
    }

    @Test
    void withoutAclDryrunADeniedFailoverIsFound() {
        NodeRights.Answer answer = ask(
                List.of("cluster|failover", "cluster|reset"),
                List.of(0),
                text -> text.equals("cluster reset value")
                        ? "-ERR syntax error"
                        : "-NOPERM User ann has no permissions");
        assertThat(answer.lacking()).containsExactly("cluster|failover");
    }
}

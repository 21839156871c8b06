package org.clusterarium.views.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.console.CommandTable;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.ServerConsole;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.console.ConsoleViewModel.Entry;
import org.clusterarium.views.console.ConsoleViewModel.State;
import org.clusterarium.views.moment.MomentViewModel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConsoleViewModelTest {
    private final MomentViewModel moment = new MomentViewModel();
    private final Servers servers = new Servers();
    private final SampleRemote shop = new SampleRemote(ConnectionLabel.DEV).offering(servers);
    private final ConsoleViewModel console = new ConsoleViewModel(moment, Runnable::run);

    @BeforeEach
    void open() {
        moment.deployment().set(Optional.of(shop));
        console.pulse();
        servers.reply = node -> NodeReply.Text.of("PONG");
    }

    /** Servers that answer at once, unless they hang. */
    private static final class Servers implements ServerConsole {
        private final List<String> got = new ArrayList<>();
        private Function<NodeAddress, NodeReply> reply = node -> new NodeReply.Nil();
        private boolean hangs;
        private boolean isCancelled;

        @Override
        public CompletionStage<CommandTable> commands(NodeAddress node) {
            NodeReply range =
                    list("begin_search", list("spec", list("index", 1)), "find_keys", list("spec", list("lastkey", 0)));
            return CompletableFuture.completedStage(CommandTable.parse(
                    list(
                            list("get", 2, list("readonly", "fast"), 1, 1, 1, list(), list(), list(range)),
                            list("hgetall", 2, list("readonly"), 1, 1, 1, list(), list(), list(range)),
                            list(
                                    "sunion",
                                    -2,
                                    list("readonly"),
                                    1,
                                    -1,
                                    1,
                                    list(),
                                    list(),
                                    list(list(
                                            "begin_search",
                                            list("spec", list("index", 1)),
                                            "find_keys",
                                            list("spec", list("lastkey", -1))))),
                            list("set", 3, list("write"), 1, 1, 1, list(), list(), list(range))),
                    new NodeReply.Nil()));
        }

        private static NodeReply list(Object... items) {
            return new NodeReply.Array(Stream.of(items)
                    .map(item -> switch (item) {
                        case NodeReply reply -> reply;
                        case Integer number -> new NodeReply.Int(number);
                        default -> NodeReply.Text.of(item.toString());
                    })
                    .toList());
        }

        @Override
        public Sent send(List<NodeAddress> nodes, NodeCommand command, CommandTable table) {
            got.add(command.words() + " to " + nodes.size());
            Map<NodeAddress, NodeReply> replies = new LinkedHashMap<>();
            nodes.forEach(node -> replies.put(node, reply.apply(node)));
            return new Sent() {
                @Override
                public CompletionStage<Map<NodeAddress, NodeReply>> replies() {
                    return hangs ? new CompletableFuture<>() : CompletableFuture.completedStage(replies);
                }

                @Override
                public void cancel() {
                    isCancelled = true;
                }
            };
        }
    }

    private String shown() {
        ConsoleWords words = new ConsoleWords(Locale.ENGLISH);
        return console.output().stream().map(entry -> words.text(entry, false)).collect(Collectors.joining());
    }

    private Optional<String> summary() {
        return new ConsoleWords(Locale.ENGLISH).summary(console.output());
    }

    @Test
    void aKeyThatIsNoTextGoesToTheOwnerOfItsBytes() {
        List<NodeAddress> asked = new ArrayList<>();
        servers.reply = node -> {
            asked.add(node);
            return new NodeReply.Nil();
        };
        for (int last = 0x80; last <= 0x8f; last++) {
            int slot = HashSlot.of(new byte[] {'k', (byte) last});
            asked.clear();

            console.enter("GET \"k\\x" + Integer.toHexString(last) + "\"");

            assertThat(asked)
                    .containsExactlyElementsOf(moment.snapshot().get().topology().nodes().stream()
                            .filter(node -> node.slots().contains(slot))
                            .map(ClusterNode::address)
                            .toList())
                    .hasSize(1);
        }
    }

    @Test
    void equalAnswersAreShownOnceAndTheOtherIsNamed() {
        NodeAddress other = console.nodes().getFirst();
        int all = console.nodes().size();
        servers.reply = node -> new NodeReply.Int(node.equals(other) ? 1 : 0);

        assertThat(console.enter("dbsize")).isTrue();
        assertThat(shown())
                .isEqualTo("> dbsize\n%d nodes:\n(integer) 0\n\n%s:\n(integer) 1\n\n", all - 1, other.hostAndPort());
        assertThat(summary()).contains((all - 1) + " nodes gave the same answer, but not " + other.hostAndPort());
        console.target().set(Optional.of(other));
        console.enter("PING");
        assertThat(servers.got).containsExactly("DBSIZE to " + all, "PING to 1");
        assertThat(summary()).isEmpty();
    }

    @Test
    void aReadOnlyConnectionSendsNoChangeAndAnotherAsksFirst() {
        console.enter("SET k v");
        assertThat(servers.got).isEmpty();
        assertThat(shown()).contains("this connection is read-only. Switch to OPERATE first.");

        shop.switchMode(ConnectionMode.OPERATE, "");
        console.enter("SET k v");
        assertThat(console.state().get()).isInstanceOf(State.AwaitingConfirmation.class);
        console.cancel();
        assertThat(servers.got).isEmpty();
        console.enter("SET k v");
        console.enter("SET k other");
        assertThat(shown()).endsWith("> SET k v\nNot sent\n\n> SET k other\n");
        console.confirm();
        assertThat(servers.got).as("only the owner of the key").containsExactly("SET to 1");
        console.confirm();
        assertThat(servers.got).hasSize(1);
    }

    @Test
    void passwordsAreNotShownAgain() {
        console.enter("ACL SETUSER ann >s3");
        console.enter("AUTH s3");
        assertThat(shown()).startsWith("> ACL SETUSER ann •••\n").doesNotContain("s3");
    }

    @Test
    void aLargeValueIsOnlyReadWithConsent() {
        servers.reply = node -> new NodeReply.Int(ConsoleViewModel.LARGE_BYTES + 1);
        console.enter("HGETALL k");
        assertThat(servers.got).containsExactly("MEMORY USAGE to 1");
        assertThat(new ConsoleWords(Locale.ENGLISH)
                        .question((State.AwaitingConfirmation) console.state().get(), "shop (PROD)"))
                .startsWith("The value takes 4.0 MiB.")
                .contains("HGETALL", "shop (PROD)");
        console.confirm();
        console.enter("GET k");
        assertThat(servers.got).containsExactly("MEMORY USAGE to 1", "HGETALL to 1", "GET to 1");
    }

    @Test
    void aLargeValueInALaterKeyNeedsConsentToo() {
        servers.reply = node -> new NodeReply.Int(servers.got.size() == 2 ? ConsoleViewModel.LARGE_BYTES + 1 : 1);

        console.enter("SUNION {k}small {k}large {k}other");

        assertThat(servers.got).containsExactly("MEMORY USAGE to 1", "MEMORY USAGE to 1");
        assertThat(console.state().get()).isInstanceOf(State.AwaitingConfirmation.class);
    }

    @Test
    void aCommandThatTakesLongCanBeCancelled() {
        servers.hangs = true;
        console.enter("PING");
        assertThat(console.enter("PING")).as("one at a time").isFalse();
        console.cancel();
        assertThat(servers.isCancelled).isTrue();
        assertThat(console.output().getLast()).isInstanceOf(Entry.Cancelled.class);
        assertThat(console.state().get()).isInstanceOf(State.Ready.class);
    }

    @Test
    void anOpenQuoteCanBeCorrected() {
        assertThat(console.enter("ECHO \"a")).isFalse();
        assertThat(shown()).startsWith("A quote is not closed");
    }

    @Test
    void aRepairIsNotSentWhenItsFindingHasEnded() {
        shop.switchMode(ConnectionMode.OPERATE, "");
        AtomicBoolean applies = new AtomicBoolean(true);
        NodeAddress server = console.nodes().getFirst();
        console.enterAt(server, "SET k v", applies::get);

        applies.set(false);
        console.confirm();
        assertThat(shown()).contains("Not sent: no finding asks for this repair");
        console.enterAt(server, "SET k v", applies::get);
        console.confirm();
        assertThat(servers.got).isEmpty();

        console.enter("SET k v");
        console.confirm();
        assertThat(servers.got).as("a typed command needs no finding").hasSize(1);
    }
}

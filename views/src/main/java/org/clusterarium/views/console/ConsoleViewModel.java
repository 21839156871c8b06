package org.clusterarium.views.console;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.clusterarium.model.console.CommandInfo;
import org.clusterarium.model.console.CommandTable;
import org.clusterarium.model.console.Completion;
import org.clusterarium.model.console.ConsoleHistory;
import org.clusterarium.model.console.JoinedAnswer;
import org.clusterarium.model.console.TargetNodes;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SecretParameters;
import org.clusterarium.model.deployment.Verdict;
import org.clusterarium.model.investigate.SlowCommand;
import org.clusterarium.model.lesson.LabActions;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.text.QuotedWords;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.ServerConsole;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.NodeNames;

/** Sends what a person types to one node or to all, one command at a time, and keeps the answers. */
public final class ConsoleViewModel {
    /** A server needs some milliseconds to write a value of this size, and its clients wait meanwhile. */
    static final long LARGE_BYTES = 4 << 20;

    /** How many keys of a command are measured. Each takes a round trip. */
    private static final int MAX_MEASURED_KEYS = 20;

    private static final int MAX_ENTRIES = 200;

    private final MomentViewModel moment;
    private final Executor windowThread;
    private final ConsoleHistory history = new ConsoleHistory();
    private final ObservableList<Entry> output = FXCollections.observableArrayList();
    private final ObjectProperty<Optional<NodeAddress>> target = new SimpleObjectProperty<>(Optional.empty());
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State.Ready());
    private final ReadOnlyObjectWrapper<CommandTable> table = new ReadOnlyObjectWrapper<>(CommandTable.EMPTY);
    private final StringProperty input = new SimpleStringProperty("");
    private Optional<ServerConsole.Sent> sent = Optional.empty();
    private boolean isTableRequested;

    /** Whether the command that awaits confirmation still has its reason. */
    private BooleanSupplier isNeeded = () -> true;

    private final LatestRequest request;

    /** A part of the output. */
    public sealed interface Entry {
        record Command(String line, Optional<NodeAddress> node) implements Entry {}

        /** @param isJoined whether several nodes were asked */
        record Answers(List<JoinedAnswer> answers, boolean isJoined) implements Entry {}

        /** The command was refused and not sent. */
        record Refused(Verdict verdict, NodeCommand command) implements Entry {}

        /** The command was not sent, because the server has not supplied its command table. */
        record Undescribed() implements Entry {}

        /** A repair was not sent, because its finding has ended before the user agreed. */
        record Outdated() implements Entry {}

        /** @param wasSent whether the command had been sent, so that its outcome is unknown */
        record Cancelled(boolean wasSent) implements Entry {}

        /** Any other error. */
        record Problem(String text) implements Entry {}
    }

    /** What the console waits for. */
    public sealed interface State {
        record Ready() implements State {}

        record Running(String line) implements State {}

        /**
         * Waits for the user to confirm a command.
         *
         * @param largeBytes size of the value that would be read; 0 for a command that changes something
         */
        record AwaitingConfirmation(String line, NodeCommand command, List<NodeAddress> nodes, long largeBytes)
                implements State {}
    }

    /** @param windowThread runs a task later on the thread of the window */
    public ConsoleViewModel(MomentViewModel moment, Executor windowThread) {
        this.moment = moment;
        this.windowThread = windowThread;
        request = new LatestRequest(windowThread);
        moment.deployment().subscribe(shown -> {
            abortCommand();
            output.clear();
            input.set("");
            target.set(Optional.empty());
            table.set(CommandTable.EMPTY);
            isTableRequested = false;
        });
        target.subscribe(node -> isTableRequested = false);
    }

    public ObservableList<Entry> output() {
        return output;
    }

    /** The node that gets the commands; empty for all. */
    public ObjectProperty<Optional<NodeAddress>> target() {
        return target;
    }

    public ReadOnlyObjectProperty<State> state() {
        return state.getReadOnlyProperty();
    }

    /** The commands that the servers support; empty until {@link #pulse()} has fetched them. */
    public ReadOnlyObjectProperty<CommandTable> table() {
        return table.getReadOnlyProperty();
    }

    /** Nodes that can be asked, in their usual order. */
    public List<NodeAddress> nodes() {
        return addresses(moment.snapshot().get().topology().nodes());
    }

    /** The deployment's name as shown in confirmation prompts. */
    String deployment() {
        return moment.labelledName();
    }

    public ConnectionMode mode() {
        return moment.mode();
    }

    /**
     * Enters a repair for one node. The node stays the target.
     *
     * @param applies whether the repair is still needed. A late REPLICAOF NO ONE, for example, would make a second master.
     */
    public void enterAt(NodeAddress node, String line, BooleanSupplier applies) {
        aimAt(node);
        if (!applies.getAsBoolean()) {
            add(new Entry.Outdated());
        } else if (enter(line)) {
            isNeeded = applies;
        }
    }

    /** Begins a line for one node, which the user completes. The node stays the target. */
    public void beginAt(NodeAddress node, String beginning) {
        aimAt(node);
        input.set(beginning);
    }

    /** The line that is being typed. */
    StringProperty input() {
        return input;
    }

    private void aimAt(NodeAddress node) {
        target.set(Optional.of(nodes().stream()
                .filter(one -> one.withoutBus().equals(node.withoutBus()))
                .findFirst()
                .orElse(node)));
    }

    /** Called once per frame while the page is shown. */
    public void pulse() {

        if (!isTableRequested && !nodes().isEmpty()) {
            isTableRequested = true;
            NodeAddress node = target.get().orElseGet(() -> nodes().getFirst());
            console()
                    .ifPresent(port ->
                            port.commands(node).thenAccept(known -> windowThread.execute(() -> table.set(known))));
        }
    }

    public Completion complete(String line) {
        return Completion.of(line, table.get());
    }

    /** The command that is being typed. */
    public Optional<CommandInfo> help(String line) {
        return table.get().find(List.of(line.strip().split("\\s+")));
    }

    public String earlier(String shown) {
        return history.earlier(shown);
    }

    public String later(String shown) {
        return history.later(shown);
    }

    public void clear() {
        output.clear();
    }

    /**
     * Sends a line if the mode permits it.
     *
     * @return whether the line was accepted; otherwise the user may correct it
     */
    public boolean enter(String line) {
        List<String> words;
        try {
            words = QuotedWords.of(line);
        } catch (IllegalArgumentException openQuote) {
            add(new Entry.Problem(Failures.message(openQuote)));
            return false;
        }
        if (words.isEmpty() || state.get() instanceof State.Running || console().isEmpty()) {
            return false;
        }
        // entering a new command cancels a pending confirmation
        cancel();
        isNeeded = () -> true;
        NodeCommand command = NodeCommand.ofBytes(QuotedWords.bytes(line));
        history.add(line);
        add(new Entry.Command(withoutSecrets(line, words), target.get()));
        Verdict verdict = Verdict.of(mode(), command, table.get().traits(command));
        List<NodeAddress> nodes = target.get().map(List::of).orElseGet(() -> targets(command));
        if (verdict == Verdict.UNKNOWN && table.get().all().isEmpty()) {
            add(new Entry.Undescribed());
            isTableRequested = false;
        } else if (!verdict.isPermitted()) {
            add(new Entry.Refused(verdict, command));
        } else if (verdict == Verdict.ASK) {
            state.set(new State.AwaitingConfirmation(line, command, nodes, 0));
        } else if (mayBeLarge(command)) {
            checkSizeThenSend(line, command, nodes, table.get().keys(command));
        } else {
            send(line, command, nodes);
        }
        return true;
    }

    private static String withoutSecrets(String line, List<String> words) {
        BitSet secret = SecretParameters.in(words);
        return secret.isEmpty()
                ? line
                : IntStream.range(0, words.size())
                        .mapToObj(at -> secret.get(at) && !isAclRight(words, at) ? SlowCommand.HIDDEN : words.get(at))
                        .collect(Collectors.joining(" "));
    }

    /** Whether a word of ACL SETUSER is the user or one of its rights. The user must see these to agree to them. */
    private static boolean isAclRight(List<String> words, int at) {
        return words.getFirst().equalsIgnoreCase("ACL")
                && (at == 2 && words.get(at).matches("[\\w.-]+")
                        || words.get(at).matches("on|off|[+~-]@?[\\w|:*]+"));
    }

    private List<NodeAddress> targets(NodeCommand command) {
        ClusterTopology topology = moment.snapshot().get().topology();
        return addresses(TargetNodes.of(command, table.get(), topology));
    }

    private List<NodeAddress> addresses(List<ClusterNode> nodes) {
        DeploymentSnapshot now = moment.snapshot().get();
        return nodes.stream()
                .filter(node -> now.answers(node.id()))
                .map(ClusterNode::address)
                .toList();
    }

    private boolean mayBeLarge(NodeCommand command) {
        Set<String> traits = table.get().traits(command);
        return mode() != ConnectionMode.LAB
                && !CommandPolicy.permits(ConnectionMode.OBSERVE, command)
                && !traits.contains("fast");
    }

    /** Runs MEMORY USAGE on one key after the other. Asks for confirmation if a value is large, and otherwise sends the command. */
    private void checkSizeThenSend(String line, NodeCommand command, List<NodeAddress> nodes, List<byte[]> keys) {
        if (keys.isEmpty()) {
            send(line, command, nodes);
            return;
        }
        NodeCommand question = NodeCommand.ofBytes(
                Stream.concat(NodeCommand.of("MEMORY", "USAGE").arguments().stream(), Stream.of(keys.getFirst()))
                        .toList());
        run(line, question, nodes, replies -> {
            long bytes = replies.stream()
                    .mapToLong(answer -> answer.reply() instanceof NodeReply.Int size ? size.value() : 0)
                    .max()
                    .orElse(0);
            if (bytes > LARGE_BYTES) {
                state.set(new State.AwaitingConfirmation(line, command, nodes, bytes));
            } else {
                checkSizeThenSend(line, command, nodes, keys.subList(1, Math.min(keys.size(), MAX_MEASURED_KEYS)));
            }
        });
    }

    /** Confirms and sends the command of {@link State.AwaitingConfirmation}. */
    public void confirm() {
        if (state.get() instanceof State.AwaitingConfirmation asked) {
            if (isNeeded.getAsBoolean()) {
                send(asked.line(), asked.command(), asked.nodes());
            } else {
                abortCommand();
                add(new Entry.Outdated());
            }
        }
    }

    private void send(String line, NodeCommand command, List<NodeAddress> nodes) {
        moment.deployment()
                .get()
                .flatMap(LabActions::of)
                .ifPresent(actions -> nodes.forEach(node -> actions.sent(node, command, false)));
        run(line, command, nodes, answers -> {
            state.set(new State.Ready());
            add(new Entry.Answers(answers, nodes.size() > 1));
        });
    }

    private void run(String line, NodeCommand command, List<NodeAddress> nodes, Consumer<List<JoinedAnswer>> then) {
        state.set(new State.Running(line));
        ServerConsole.Sent underWay = console().orElseThrow().send(nodes, command, table.get());
        sent = Optional.of(underWay);
        moment.deployment()
                .get()
                .flatMap(Deployment::follower)
                .filter(any -> nodes.size() == 1)
                .ifPresent(follower -> follower.note(
                        nodes.getFirst(),
                        command,
                        underWay.replies()
                                .thenApply(
                                        replies -> replies.values().iterator().next())));
        request.await(
                underWay.replies(),
                replies -> {
                    sent = Optional.empty();
                    then.accept(JoinedAnswer.of(replies));
                },
                failure -> {
                    sent = Optional.empty();
                    state.set(new State.Ready());
                    add(new Entry.Problem(Failures.message(failure)));
                });
    }

    /** Cancels the running command, or the one that awaits confirmation. */
    public void cancel() {
        if (!(state.get() instanceof State.Ready)) {
            boolean wasSent = sent.isPresent();
            abortCommand();
            add(new Entry.Cancelled(wasSent));
        }
    }

    private void abortCommand() {
        request.cancel();
        sent.ifPresent(ServerConsole.Sent::cancel);
        sent = Optional.empty();
        state.set(new State.Ready());
    }

    private void add(Entry entry) {
        output.add(entry);
        if (output.size() > MAX_ENTRIES) {
            output.removeFirst();
        }
    }

    private Optional<ServerConsole> console() {
        return moment.deployment().get().flatMap(Deployment::console);
    }

    /** The name of the server at {@code host:port}. */
    public String nameOf(String address) {
        return NodeNames.of(moment.snapshot().get()).ofHostAndPort(address);
    }
}

package org.clusterarium.model.watch;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.KeyTrail;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent.KeyCommand;
import org.clusterarium.model.trace.TraceEvent.KeyCopies;
import org.clusterarium.model.trace.TraceEvent.KeyCopy;
import org.clusterarium.model.trace.TraceEvent.KeyReply;

/**
 * Traces the key that a user follows in a lab: records each command with its reply, and polls the nodes for their value of the key. {@link KeyTrail} reads those
 * events. Thread-safe; nothing blocks.
 */
public final class KeyFollower {
    /** Longer keys and values have no room in the picture. */
    public static final int MAX_BYTES = 64;

    /** A running node replies within this time. */
    private static final long ANSWER_MICROS = 500_000;

    private final RecordedTimeline timeline;
    private final LongSupplier nowMicros;
    private final ClusterGateway client;
    private final ClusterGateway observer;
    private volatile boolean isFollowing;
    private List<Object> lastRecordedState = List.of();
    private long recordedPollMicros;

    /**
     * Creates a follower.
     *
     * @param timeline of the lab; it may have a key from an earlier run
     * @param client sends the commands of the user
     * @param observer polls the nodes for the key
     */
    public KeyFollower(
            RecordedTimeline timeline, LongSupplier nowMicros, ClusterGateway client, ClusterGateway observer) {
        this.timeline = timeline;
        this.nowMicros = nowMicros;
        this.client = client;
        this.observer = observer;
        isFollowing = KeyTrail.at(timeline, timeline.endMicros()).isPresent();
    }

    /** Whether it is {@code SET key value}, {@code GET key} or {@code DEL key}. A key that expires would look lost, so SET has no options. */
    public static boolean follows(NodeCommand command) {
        boolean isKnown = switch (command.name()) {
            case "SET" -> command.size() == 3;
            case "GET", "DEL" -> command.size() == 2;
            default -> false;
        };
        return isKnown && command.arguments().stream().allMatch(word -> word.length <= MAX_BYTES);
    }

    /** Sends commands to a node in one piece, and notes the last one. Returns its reply. */
    public CompletionStage<NodeReply> send(NodeAddress node, List<NodeCommand> commands) {
        return note(node, commands.getLast(), client.sendAll(node, commands).thenApply(List::getLast));
    }

    /** Records a command that was just sent, if it is one that this class {@link #follows}. Returns the reply after recording it too. */
    public CompletionStage<NodeReply> note(NodeAddress address, NodeCommand command, CompletionStage<NodeReply> reply) {
        Optional<ClusterNode> node = latest().topology().nodes().stream()
                .filter(known -> known.address().hostAndPort().equals(address.hostAndPort()))
                .findFirst();
        if (node.isEmpty() || !follows(command)) {
            return reply;
        }
        NodeId id = node.get().id();
        List<String> words = IntStream.range(0, command.size())
                .mapToObj(place -> place == 0 ? command.name() : command.text(place))
                .toList();
        isFollowing = true;
        timeline.append(new KeyCommand(nowMicros.getAsLong(), id, words, KeyReply.PENDING, ""));
        return reply.thenApply(answer -> {
            KeyReply kind = kind(command, answer);
            timeline.append(new KeyCommand(nowMicros.getAsLong(), id, words, kind, text(kind, answer)));
            return answer;
        });
    }

    private static KeyReply kind(NodeCommand command, NodeReply reply) {
        return switch (reply) {
            case NodeReply.Unreachable lost -> KeyReply.UNANSWERED;
            case NodeReply.Error it when it.code().equals("MOVED") -> KeyReply.MOVED;
            case NodeReply.Error it when it.code().equals("ASK") -> KeyReply.ASK;
            case NodeReply.Error it -> KeyReply.REFUSED;
            case NodeReply.Nil nil -> KeyReply.NIL;
            default -> command.name().equals("GET") ? KeyReply.VALUE : KeyReply.DONE;
        };
    }

    private static String text(KeyReply kind, NodeReply reply) {
        if (reply instanceof NodeReply.Error failure) {
            return failure.message();
        }
        return kind == KeyReply.VALUE ? value(reply).orElse("") : "";
    }

    private static Optional<String> value(NodeReply reply) {
        return reply.text().map(text -> text.length() > MAX_BYTES ? text.substring(0, MAX_BYTES) + "…" : text);
    }

    private DeploymentSnapshot latest() {
        return timeline.snapshotAt(nowMicros.getAsLong());
    }

    /** Asks the nodes that may have the key. Call it with each new snapshot. */
    public void poll() {
        long askedMicros = nowMicros.getAsLong();
        Optional<KeyTrail> trail = isFollowing ? KeyTrail.at(timeline, askedMicros) : Optional.empty();
        if (trail.isEmpty()) {
            return;
        }
        DeploymentSnapshot now = latest();
        List<CompletableFuture<Optional<KeyCopy>>> answers = now.topology().nodes().stream()
                .filter(node -> now.answers(node.id()) && mayHave(node, trail.get(), now.topology()))
                .map(node -> ask(node, trail.get().key(), now.topology().has(Capability.SLOTS)))
                .toList();
        var unused = CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenAccept(all -> record(
                        trail.get(),
                        answers.stream()
                                .flatMap(answer -> answer.join().stream())
                                .toList(),
                        askedMicros));
    }

    private static boolean mayHave(ClusterNode node, KeyTrail trail, ClusterTopology topology) {
        ClusterNode master = node.masterId().flatMap(topology::node).orElse(node);
        // a former owner is left alone, because a removal takes its MOVED replies for those of clients
        boolean hadKey = Optional.ofNullable(trail.copies().get(node.id()))
                .flatMap(KeyTrail.Copy::value)
                .isPresent();
        return !topology.has(Capability.SLOTS)
                || hadKey
                || master.slots().plus(master.markedSlots()).contains(trail.slot());
    }

    /** Reads the key from one node. READONLY lets a replica reply, and ASKING an importing master. READWRITE resets the shared connection. */
    private CompletableFuture<Optional<KeyCopy>> ask(ClusterNode node, String key, boolean isCluster) {
        NodeCommand get = NodeCommand.of("GET", key);
        List<NodeCommand> commands = isCluster
                ? List.of(NodeCommand.of("READONLY"), NodeCommand.of("ASKING"), get, NodeCommand.of("READWRITE"))
                : List.of(get);
        return observer.sendAll(node.address(), commands)
                .thenApply(replies -> Optional.of(replies.get(commands.indexOf(get)))
                        .filter(reply -> kind(get, reply) != KeyReply.REFUSED && reply.answered())
                        .map(reply -> new KeyCopy(node.id(), node.masterId(), value(reply))))
                .toCompletableFuture();
    }

    /** Records the replies of a poll, unless they are unchanged, or outdated by a later poll or a command. */
    private synchronized void record(KeyTrail asked, List<KeyCopy> copies, long askedMicros) {
        List<Object> state = List.of(asked.latest(), asked.lastFaultMicros(), copies);
        boolean isOutdated = askedMicros < recordedPollMicros
                || asked.latest().reply() == KeyReply.PENDING
                        && askedMicros - asked.latest().timeMicros() < ANSWER_MICROS
                || timeline.events(askedMicros + 1, Long.MAX_VALUE).stream().anyMatch(KeyCommand.class::isInstance);
        if (!isOutdated && !state.equals(lastRecordedState)) {
            lastRecordedState = state;
            recordedPollMicros = askedMicros;
            timeline.append(new KeyCopies(nowMicros.getAsLong(), asked.key(), copies));
        }
    }
}

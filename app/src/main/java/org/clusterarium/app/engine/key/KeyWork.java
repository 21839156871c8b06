package org.clusterarium.app.engine.key;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.CommandPolicy.CommandRefusedException;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.key.KeyChange;
import org.clusterarium.model.key.KeyContent;
import org.clusterarium.model.key.KeyDetails;
import org.clusterarium.model.key.KeyEdit;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.model.key.KeyProblem;
import org.clusterarium.model.key.KeyQueries;
import org.clusterarium.model.key.KeyRefusedException;
import org.clusterarium.model.key.KeySearch;
import org.clusterarium.model.key.KeyService;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;

/** Reads and changes single keys on their masters. Follows redirections if a slot moves in the meantime. */
public final class KeyWork implements KeyService {
    private static final NodeCommand ASKING = NodeCommand.of("ASKING");
    private static final int MAX_ATTEMPTS = 4;

    private final ClusterGateway gateway;
    private final Supplier<ClusterTopology> topology;
    private final ValueDecoder decoder = new ValueDecoder();

    /**
     * @param gateway for single keys, taking announced addresses; this class does not close it
     * @param topology supplies the current topology
     */
    public KeyWork(ClusterGateway gateway, Supplier<ClusterTopology> topology) {
        this.gateway = gateway;
        this.topology = topology;
    }

    /** Replies, and the node that sent them. */
    private record Answer(NodeAddress node, List<NodeReply> replies) {}

    private static <T> CompletionStage<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }

    @Override
    public CompletionStage<KeyDetails> describe(KeyId key) {
        return inBackground(() -> {
            Answer answer = ask(master(key.slot()), key, KeyQueries.about(key));
            NodeReply type = required(answer.replies().getFirst());
            NodeReply size = KeyQueries.size(key, KeyType.named(type.name().orElse("")))
                    .map(question ->
                            ask(answer.node(), key, List.of(question)).replies().getFirst())
                    .orElse(new NodeReply.Nil());
            return new KeyDetails(
                    key,
                    hasSlots() ? OptionalInt.of(key.slot()) : OptionalInt.empty(),
                    answer.node(),
                    KeyQueries.facts(answer.replies(), size));
        });
    }

    @Override
    public CompletionStage<KeyContent> read(KeyDetails details) {
        return inBackground(() -> {
            KeyDetails.Facts facts = existing(details);
            Optional<NodeCommand> question = KeyQueries.first(details.key(), facts);
            if (question.isEmpty()) {
                return new KeyContent(List.of());
            }
            NodeReply reply = ask(details, question.get());
            boolean isWhole = facts.type() != KeyType.STRING || facts.size() <= KeyQueries.MAX_STRING_BYTES;
            return new KeyContent(KeyQueries.elements(facts.type(), reply).stream()
                    .map(stored -> element(stored, isWhole))
                    .toList());
        });
    }

    @Override
    public CompletionStage<Optional<KeyContent.Element>> element(KeyDetails details, String name) {
        return inBackground(() -> {
            KeyDetails.Facts facts = existing(details);
            KeyType type = facts.type();
            NodeCommand question = KeyQueries.element(details.key(), type, name)
                    .orElseThrow(() -> new KeyRefusedException(KeyProblem.OTHER_TYPE));
            long length = KeyQueries.length(details.key(), type, name)
                    .map(asked -> KeyQueries.integerOf(ask(details, asked)))
                    .orElseGet(() -> type == KeyType.LIST ? facts.bytes() / Math.max(1, facts.size()) : 0L);
            if (length > KeyQueries.MAX_BYTES) {
                throw new KeyRefusedException(KeyProblem.TOO_LARGE_TO_READ);
            }
            return KeyQueries.value(type, name, ask(details, question))
                    .map(value -> element(new KeyQueries.Stored(KeyName.bytes(name), value.bytes()), true));
        });
    }

    private static KeyDetails.Facts existing(KeyDetails details) {
        return details.facts().orElseThrow(() -> new KeyRefusedException(KeyProblem.NO_SUCH_KEY));
    }

    private NodeReply ask(KeyDetails details, NodeCommand question) {
        return required(
                ask(details.node(), details.key(), List.of(question)).replies().getFirst());
    }

    private KeyContent.Element element(KeyQueries.Stored stored, boolean isWhole) {
        return new KeyContent.Element(KeyName.exact(stored.name()), decoder.decode(stored.value(), isWhole));
    }

    @Override
    public CompletionStage<KeyChange.Done> change(KeyId key, KeyChange change) {
        return inBackground(() -> carryOut(key, change));
    }

    /** Applies a change in a transaction. Changes run one at a time, because WATCH applies to the whole shared connection. */
    private synchronized KeyChange.Done carryOut(KeyId key, KeyChange change) {
        KeyEdit edit = new KeyEdit(key, change, hasSlots());
        Answer state = ask(master(key.slot()), key, edit.questions());
        required(state.replies().get(1));
        List<NodeCommand> commands = Stream.of(
                        Stream.of(NodeCommand.of("MULTI")),
                        edit.commands(state.replies()).stream(),
                        Stream.of(NodeCommand.of("EXEC")))
                .flatMap(part -> part)
                .toList();
        List<NodeReply> replies = send(state.node(), key, commands);
        replies.forEach(KeyWork::required);
        if (!(replies.getLast() instanceof NodeReply.Array results)) {
            throw new KeyRefusedException(KeyProblem.CHANGED_MEANWHILE);
        }
        return edit.done(state.replies(), results.items());
    }

    @Override
    public CompletionStage<Void> search(KeySearch search, KeySearch.Listener listener) {
        return inBackground(() -> {
            KeyScan scan = new KeyScan(gateway, search, listener);
            if (search.slot().isPresent()) {
                int slot = search.slot().getAsInt();
                scan.ofSlot(slot, master(slot));
            } else {
                scan.of(topology.get().masters().stream()
                        .filter(topology.get()::isServing)
                        .map(ClusterNode::address)
                        .toList());
            }
            return null;
        });
    }

    private boolean hasSlots() {
        return topology.get().has(Capability.SLOTS);
    }

    private NodeAddress master(int slot) {
        ClusterTopology now = topology.get();
        List<ClusterNode> serving = now.masters().stream()
                .filter(node ->
                        now.isServing(node) && (!hasSlots() || node.slots().contains(slot)))
                .toList();
        if (!hasSlots() && serving.stream().filter(ClusterNode::isUsable).count() > 1) {
            // independent masters can each have a different key with this name
            throw new KeyRefusedException(KeyProblem.SEVERAL_MASTERS);
        }
        return serving.stream()
                // prefer a usable master: Sentinels may still list an old one
                .min(Comparator.comparing(node -> !node.isUsable()))
                .map(ClusterNode::address)
                .orElseThrow(() -> new KeyRefusedException(KeyProblem.NO_MASTER));
    }

    /** Sends commands about a key, and follows ASK and MOVED redirections while its slot moves. */
    private Answer ask(NodeAddress first, KeyId key, List<NodeCommand> questions) {
        NodeAddress node = first;
        boolean isAsking = false;
        for (int attempt = 1; ; attempt++) {
            List<NodeReply> replies = isAsking ? sendWithAsking(node, key, questions) : send(node, key, questions);
            Optional<NodeReply.Error> redirection = replies.stream()
                    .filter(reply -> reply instanceof NodeReply.Error failure
                            && (failure.code().equals("MOVED") || failure.code().equals("ASK")))
                    .map(NodeReply.Error.class::cast)
                    .findFirst();
            if (redirection.isEmpty() || attempt == MAX_ATTEMPTS) {
                return new Answer(node, replies);
            }
            isAsking = redirection.get().code().equals("ASK");
            node = redirectTarget(redirection.get().message());
        }
    }

    /** Returns the address in a redirection. Refuses addresses that are not members of the deployment. */
    private NodeAddress redirectTarget(String redirection) {
        String place = redirection.substring(redirection.lastIndexOf(' ') + 1);
        return topology.get().nodes().stream()
                .map(ClusterNode::address)
                .filter(address -> address.hostAndPort().equals(place))
                .findFirst()
                .orElseThrow(() -> new KeyRefusedException(KeyProblem.REFUSED, redirection));
    }

    private List<NodeReply> sendWithAsking(NodeAddress node, KeyId key, List<NodeCommand> questions) {
        List<NodeCommand> all = questions.stream()
                .flatMap(question -> Stream.of(ASKING, question))
                .toList();
        List<NodeReply> replies = send(node, key, all);
        return IntStream.range(0, questions.size())
                .mapToObj(question -> replies.get(2 * question + 1))
                .toList();
    }

    private List<NodeReply> send(NodeAddress node, KeyId key, List<NodeCommand> commands) {
        try {
            return gateway.sendAll(node, key.database(), commands)
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            if (Failures.cause(e) instanceof CommandRefusedException) {
                throw new KeyRefusedException(KeyProblem.READ_ONLY);
            }
            throw e;
        }
    }

    private static NodeReply required(NodeReply reply) {
        if (!reply.answered()) {
            throw new KeyRefusedException(KeyProblem.NO_ANSWER, reply.complaint());
        }
        if (!reply.isOk()) {
            throw new KeyRefusedException(KeyProblem.REFUSED, reply.complaint());
        }
        return reply;
    }
}

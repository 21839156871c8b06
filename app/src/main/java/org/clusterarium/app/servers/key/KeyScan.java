package org.clusterarium.app.servers.key;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.app.servers.survey.NodeQueries.RequestPace;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.model.key.KeyProblem;
import org.clusterarium.model.key.KeyQuestions;
import org.clusterarium.model.key.KeyRefusedException;
import org.clusterarium.model.key.KeySearch;
import org.clusterarium.model.topology.NodeAddress;

/** Walks through the keys of all masters at the same time, or of one slot, at a pace that clients do not feel. */
final class KeyScan {
    /** Names at which a server looks before it answers. */
    private static final int AT_ONCE = 1_000;
    /** To ask for the size of a key takes a server some microseconds. */
    private static final int SIZES_AT_ONCE = 20;

    private static final int SIZES_PER_SECOND = 400;

    private final ClusterGateway gateway;
    private final KeySearch search;
    private final KeySearch.Listener listener;
    private final Set<KeyId> found = new HashSet<>();
    private long seen;
    private long all;

    KeyScan(ClusterGateway gateway, KeySearch search, KeySearch.Listener listener) {
        this.gateway = gateway;
        this.search = search;
        this.listener = listener;
    }

    /** Blocks. Fails if a master does not answer, when the others are done. */
    void of(List<NodeAddress> masters) {
        for (NodeAddress master : masters) {
            all += ask(master, NodeCommand.of("DBSIZE")) instanceof NodeReply.Whole keys ? keys.value() : 0;
        }
        CompletableFuture.allOf(masters.stream()
                        .map(master -> CompletableFuture.runAsync(() -> walk(master), Thread::startVirtualThread))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    /** Blocks. Finds at most 1,000 keys, with their sizes. */
    void ofSlot(int slot, NodeAddress master) {
        NodeReply names =
                ask(master, NodeCommand.of("CLUSTER", "GETKEYSINSLOT", slot, Math.min(AT_ONCE, search.most())));
        List<KeyId> keys = required(master, names).texts().stream()
                .map(name -> KeyId.of(name, search.database()))
                .toList();
        RequestPace pace = RequestPace.of(SIZES_PER_SECOND, SIZES_AT_ONCE);
        for (int from = 0; from < keys.size() && isWanted(); from += SIZES_AT_ONCE) {
            List<KeyId> part = keys.subList(from, Math.min(keys.size(), from + SIZES_AT_ONCE));
            pace.await(part.size());
            List<NodeReply> sizes =
                    ask(master, part.stream().map(KeyQuestions::memory).toList());
            for (int i = 0; i < part.size(); i++) {
                tell(part.get(i), master, sizes.get(i) instanceof NodeReply.Whole bytes ? bytes.value() : -1);
            }
            reached(part.size(), keys.size());
        }
    }

    private List<NodeReply> ask(NodeAddress master, List<NodeCommand> questions) {
        return gateway.sendAll(master, search.database(), questions)
                .toCompletableFuture()
                .join();
    }

    private NodeReply ask(NodeAddress master, NodeCommand question) {
        return ask(master, List.of(question)).getFirst();
    }

    private static NodeReply required(NodeAddress master, NodeReply reply) {
        if (!(reply instanceof NodeReply.Sequence)) {
            throw new KeyRefusedException(KeyProblem.REFUSED, master.hostAndPort() + ": " + reply.complaint());
        }
        return reply;
    }

    private void walk(NodeAddress master) {
        RequestPace pace = RequestPace.of(search.perSecond(), 1);
        String cursor = "0";
        do {
            pace.await(1);
            NodeReply reply = ask(master, NodeCommand.of("SCAN", cursor, "MATCH", search.pattern(), "COUNT", AT_ONCE));
            List<NodeReply> page = required(master, reply).items();
            cursor = page.getFirst().text().orElse("0");
            for (byte[] name : page.get(1).texts()) {
                tell(KeyId.of(name, search.database()), master, -1);
            }
            reached(AT_ONCE, all);
        } while (!cursor.equals("0") && isWanted());
    }

    private synchronized boolean isWanted() {
        return found.size() < search.most() && listener.isWanted();
    }

    /** Servers may name a key twice. */
    private synchronized void tell(KeyId key, NodeAddress master, long bytes) {
        if (found.size() < search.most() && found.add(key)) {
            listener.found(new KeySearch.Found(key, master, bytes));
        }
    }

    private synchronized void reached(int more, long total) {
        seen = Math.min(seen + more, total);
        listener.reached(seen, total);
    }
}

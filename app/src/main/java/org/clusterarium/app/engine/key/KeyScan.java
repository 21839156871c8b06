package org.clusterarium.app.engine.key;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.app.engine.monitor.survey.NodeQueries.RequestPace;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.key.KeyDetails;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.model.key.KeyProblem;
import org.clusterarium.model.key.KeyQueries;
import org.clusterarium.model.key.KeyRefusedException;
import org.clusterarium.model.key.KeySearch;
import org.clusterarium.model.topology.NodeAddress;

/** Scans the keys of all masters in parallel, or the keys of one slot. It is throttled, so that clients do not notice it. */
final class KeyScan {
    /** The COUNT of each SCAN: how many keys a server examines before it replies. */
    private static final int SCAN_COUNT = 1_000;
    /** Number of keys described in one pipeline. Each key takes the server some microseconds. */
    private static final int KEYS_PER_PIPELINE = 20;

    private static final int KEYS_PER_SECOND = 400;

    private final ClusterGateway gateway;
    private final KeySearch search;
    private final KeySearch.Listener listener;
    private final Set<KeyId> found = new HashSet<>();
    private long scannedKeys;
    private long totalKeys;

    KeyScan(ClusterGateway gateway, KeySearch search, KeySearch.Listener listener) {
        this.gateway = gateway;
        this.search = search;
        this.listener = listener;
    }

    /** Scans all masters and blocks until the end. If a master does not answer, it fails after the others are done. */
    void of(List<NodeAddress> masters) {
        for (NodeAddress master : masters) {
            totalKeys += ask(master, NodeCommand.of("DBSIZE")) instanceof NodeReply.Int keys ? keys.value() : 0;
        }
        CompletableFuture.allOf(masters.stream()
                        .map(master -> CompletableFuture.runAsync(() -> scanMaster(master), Thread::startVirtualThread))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    /** Lists at most 1,000 keys of one slot. Blocks. */
    void ofSlot(int slot, NodeAddress master) {
        NodeReply names =
                ask(master, NodeCommand.of("CLUSTER", "GETKEYSINSLOT", slot, Math.min(SCAN_COUNT, search.most())));
        List<byte[]> keys = required(master, names).texts();
        list(keys, master, RequestPace.of(KEYS_PER_SECOND, KEYS_PER_PIPELINE, Time.REAL), keys.size());
    }

    /** Reports keys to the listener until it has enough. The remaining keys are not queried. */
    private void list(List<byte[]> names, NodeAddress master, RequestPace pace, long total) {
        for (int from = 0; from < names.size() && isWanted(); from += KEYS_PER_PIPELINE) {
            List<KeyId> part = names.subList(from, Math.min(names.size(), from + KEYS_PER_PIPELINE)).stream()
                    .map(name -> KeyId.of(name, search.database()))
                    .toList();
            if (search.withFacts()) {
                pace.await(part.size());
                describe(part, master);
            } else {
                part.forEach(key -> report(key, master, Optional.empty()));
            }
            reportProgress(part.size(), total);
        }
    }

    private void describe(List<KeyId> keys, NodeAddress master) {
        List<NodeReply> replies = ask(
                master,
                keys.stream().flatMap(key -> KeyQueries.about(key).stream()).toList());
        int each = replies.size() / keys.size();
        for (int i = 0; i < keys.size(); i++) {
            List<NodeReply> about = replies.subList(i * each, (i + 1) * each);
            // without an answer to TYPE and PTTL, the key would seem to never expire
            boolean hasFacts = about.get(0).isOk() && about.get(1).isOk();
            report(keys.get(i), master, hasFacts ? KeyQueries.facts(about, new NodeReply.Nil()) : Optional.empty());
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
        if (!(reply instanceof NodeReply.Array)) {
            throw new KeyRefusedException(
                    reply.answered() ? KeyProblem.REFUSED : KeyProblem.NO_ANSWER,
                    master.hostAndPort() + ": " + reply.complaint());
        }
        return reply;
    }

    private void scanMaster(NodeAddress master) {
        RequestPace pace = RequestPace.of(search.perSecond(), 1, Time.REAL);
        RequestPace describing = RequestPace.of(KEYS_PER_SECOND, KEYS_PER_PIPELINE, Time.REAL);
        String cursor = "0";
        do {
            pace.await(1);
            NodeReply reply =
                    ask(master, NodeCommand.of("SCAN", cursor, "MATCH", search.pattern(), "COUNT", SCAN_COUNT));
            List<NodeReply> page = required(master, reply).items();
            cursor = page.getFirst().text().orElse("0");
            List<byte[]> names = page.get(1).texts();
            list(names, master, describing, totalKeys);
            reportProgress(Math.max(0, SCAN_COUNT - names.size()), totalKeys);
        } while (!cursor.equals("0") && isWanted());
    }

    private synchronized boolean isWanted() {
        return found.size() < search.most() && listener.isWanted();
    }

    /** Reports a key to the listener once, because SCAN may return a key twice. */
    private synchronized void report(KeyId key, NodeAddress master, Optional<KeyDetails.Facts> facts) {
        if (found.size() < search.most() && found.add(key)) {
            listener.found(new KeySearch.Match(key, master, facts));
        }
    }

    private synchronized void reportProgress(int more, long total) {
        scannedKeys = Math.min(scannedKeys + more, total);
        listener.reached(scannedKeys, total);
    }
}

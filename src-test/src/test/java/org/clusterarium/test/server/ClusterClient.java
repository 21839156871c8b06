package org.clusterarium.test.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.test.server.RespClient.ErrorReply;

/** A client that follows redirects, as cluster clients do; for one thread. */
public final class ClusterClient implements AutoCloseable {
    private static final long TIMEOUT_NANOS = 30_000_000_000L;
    private static final long PAUSE_NANOS = 20_000_000L;

    private final List<Integer> seeds;
    private final String password;
    private final int database;
    private final Map<Integer, RespClient> connections = new TreeMap<>();
    private final Map<Integer, Integer> portsBySlot = new TreeMap<>();
    private int nextSeed;
    private RespClient last;

    public ClusterClient(List<Integer> seeds, String password) {
        this(seeds, password, 0);
    }

    /** @param database from 0; servers older than Valkey 9 have no other */
    public ClusterClient(List<Integer> seeds, String password, int database) {
        this.seeds = seeds;
        this.password = password;
        this.database = database;
    }

    /** Asks who has which slot, as clients of applications do before their first command; a seed that has left the cluster knows nothing. */
    public void learnSlots() throws IOException {
        portsBySlot.clear();
        for (int seed = 0; portsBySlot.size() < HashSlot.COUNT && seed < seeds.size(); seed++) {
            String view = (String) connection(seeds.get(seed)).call("CLUSTER", "NODES");
            for (ClusterNode node : ClusterNodesParser.parse(view).masters()) {
                node.slots().stream()
                        .forEach(slot -> portsBySlot.put(slot, node.address().port()));
            }
        }
    }

    /**
     * Runs a command on the node that serves the key, waiting while the cluster is down.
     *
     * @throws IOException if the connection broke: the command may or may not have been carried out
     */
    public Object call(String key, List<String> command) throws IOException {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        int slot = slot(key);
        while (true) {
            Object reply = askOwner(slot, command);
            if (!(reply instanceof ErrorReply error)) {
                return reply;
            }
            String[] words = error.text().split(" ");
            switch (words[0]) {
                case "MOVED" -> portsBySlot.put(slot, port(words[2]));
                case "ASK" -> {
                    Object answer = asking(port(words[2]), command);
                    if (!(answer instanceof ErrorReply)) {
                        return answer;
                    }
                }
                case "CLUSTERDOWN", "TRYAGAIN", "LOADING" -> {
                    portsBySlot.remove(slot);
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
                default -> throw new IllegalStateException(command.get(0) + " " + key + ": " + error.text());
            }
            if (System.nanoTime() > deadline) {
                throw new IOException("no node takes it: " + error.text());
            }
        }
    }

    /**
     * Runs a command for each key, all at once: while a machine is busy each answer that is waited for takes long.
     *
     * @param commands by key
     * @return the replies by key; null for what is not there
     */
    public Map<String, Object> callAll(Map<String, List<String>> commands) throws IOException {
        learnSlots();
        Map<String, RespClient> asked = new LinkedHashMap<>();
        for (Map.Entry<String, List<String>> one : commands.entrySet()) {
            RespClient owner = connection(portsBySlot.get(slot(one.getKey())));
            owner.send(one.getValue());
            asked.put(one.getKey(), owner);
        }
        Map<String, Object> replies = new HashMap<>();
        for (Map.Entry<String, RespClient> one : asked.entrySet()) {
            replies.put(one.getKey(), one.getValue().reply());
        }
        for (Map.Entry<String, List<String>> one : commands.entrySet()) {
            if (replies.get(one.getKey()) instanceof ErrorReply) {
                replies.put(one.getKey(), call(one.getKey(), one.getValue()));
            }
        }
        return replies;
    }

    private static int slot(String key) {
        return HashSlot.of(key.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** WAIT on the connection that the last command used: how many replicas have what it wrote. */
    public long awaitReplicas(int replicas, int millis) throws IOException {
        Object reply = last.call("WAIT", Integer.toString(replicas), Integer.toString(millis));
        return reply instanceof Long count ? count : 0;
    }

    private Object askOwner(int slot, List<String> command) throws IOException {
        int port = portsBySlot.computeIfAbsent(slot, any -> seeds.get(nextSeed++ % seeds.size()));
        try {
            last = connection(port);
            return last.call(command);
        } catch (IOException e) {
            forget(port);
            throw e;
        }
    }

    private Object asking(int port, List<String> command) throws IOException {
        try {
            last = connection(port);
            last.call("ASKING");
            return last.call(command);
        } catch (IOException e) {
            forget(port);
            throw e;
        }
    }

    private RespClient connection(int port) throws IOException {
        RespClient known = connections.get(port);
        if (known != null) {
            return known;
        }
        RespClient made = RespClient.impatient("127.0.0.1", port, password);
        made.select(database);
        connections.put(port, made);
        return made;
    }

    private void forget(int port) throws IOException {
        portsBySlot.values().removeIf(known -> known == port);
        RespClient broken = connections.remove(port);
        if (broken != null) {
            broken.close();
        }
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    @Override
    public void close() throws IOException {
        for (RespClient connection : connections.values()) {
            connection.close();
        }
    }
}

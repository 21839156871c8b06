package org.clusterarium.model.operation;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.operation.SlotMigration.Request;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;

/**
 * Three masters that know SETSLOT, GETKEYSINSLOT and MIGRATE as redis-server does ({@code cluster.c}), with a client that writes all the
 * time and follows MOVED and ASK. What a client wrote last under a key is remembered; at the end it must be found.
 */
final class MovingServers {
    static final NodeReply OK = NodeReply.Text.of("OK");
    static final NodeReply LOST = new NodeReply.Unreachable("lost", TroubleKind.LOST);
    static final NodeReply TIMEOUT = new NodeReply.Error("IOERR error or timeout reading to target instance");
    static final NodeReply BUSY =
            new NodeReply.Error("ERR Target instance replied with error: BUSYKEY Target key name already exists.");

    /** From the first server to the second one. */
    static final SlotMigration.Nodes ENDS = new SlotMigration.Nodes(
            Clusters.id(0),
            Clusters.id(1),
            List.of(Clusters.id(2)),
            new MigrateCommand(
                    NodeAddress.of("10.0.0.1", 7_001),
                    List.of("AUTH".getBytes(StandardCharsets.UTF_8), "pw".getBytes(StandardCharsets.UTF_8))),
            false);

    /** {@link #ENDS} for servers that must hear of a new owner by the bus first. */
    static final SlotMigration.Nodes ENDS_THAT_AWAIT_BUS =
            new SlotMigration.Nodes(ENDS.source(), ENDS.target(), ENDS.others(), ENDS.migrate(), true);

    private static final int DATABASES = 2;

    private static final class Server {
        final BitSet owned = new BitSet();
        final Map<Integer, NodeId> migrating = new TreeMap<>();
        final Map<Integer, NodeId> importing = new TreeMap<>();
        final List<Map<String, String>> data = List.of(new TreeMap<>(), new TreeMap<>());
    }

    private final Map<NodeId, Server> servers = new TreeMap<>();
    private final List<Map<String, String>> written = List.of(new TreeMap<>(), new TreeMap<>());
    private final int databases;
    /**
     * Keys that a MIGRATE without an answer left on both ends. If a client deletes one at the source, the other cannot be told from a key that was
     * made since: so it is with these commands, whoever sends them.
     */
    private final Set<String> doubled = new TreeSet<>();

    private int writes;
    private int selected;

    /** @param databases that clients use, 1 or 2 */
    MovingServers(int databases, SlotSet ofFirst, SlotSet ofSecond, SlotSet ofThird) {
        this.databases = databases;
        add(0, ofFirst);
        add(1, ofSecond);
        add(2, ofThird);
    }

    private void add(int number, SlotSet slots) {
        Server server = new Server();
        server.owned.or(slots.toBits());
        servers.put(Clusters.id(number), server);
    }

    private Server server(NodeId node) {
        Server server = servers.get(node);
        if (server == null) {
            throw new AssertionError("No such server: " + node);
        }
        return server;
    }

    /** Several keys share a slot, so that it needs several MIGRATE commands. */
    static String key(int number) {
        return "{k" + number / 6 + "}" + number;
    }

    /** A client sets or deletes a key of one of the slots; what it must ask for is as in getNodeByQuery. */
    void write(SplittableRandom random, int keys) {
        int database = random.nextInt(databases);
        String key = key(random.nextInt(keys));
        int slot = HashSlot.of(key.getBytes(StandardCharsets.UTF_8));
        Server owner = servers.values().stream()
                .filter(server -> server.owned.get(slot))
                .findFirst()
                .orElseThrow(() -> new AssertionError("Slot " + slot + " has no owner"));
        Map<String, String> place = owner.data.get(database);
        NodeId target = owner.migrating.get(slot);
        if (target != null && !place.containsKey(key)) {
            Server asked = server(target);
            if (!asked.importing.containsKey(slot) && !asked.owned.get(slot)) {
                throw new AssertionError("ASK led to a node that answers MOVED: slot " + slot);
            }
            place = asked.data.get(database);
        }
        if (random.nextInt(6) == 0) {
            place.remove(key);
            written.get(database).remove(key);
            return;
        }
        String value = "v" + writes++;
        place.put(key, value);
        written.get(database).put(key, value);
    }

    /** What an interrupted move of version 1.0 has left: the target imports the slots and has copies, and the source has no marks. */
    void leaveRelayCopies(SlotSet slots) {
        Server source = server(ENDS.source());
        Server target = server(ENDS.target());
        slots.stream().forEach(slot -> {
            target.importing.put(slot, ENDS.source());
            keys(source, slot, 0)
                    .forEach(key ->
                            target.data.get(0).put(key, source.data.get(0).get(key)));
        });
    }

    NodeReply execute(Request request, SplittableRandom random) {
        List<NodeReply> replies = new ArrayList<>();
        for (NodeCommand command : request.commands()) {
            replies.add(execute(request, command, random));
        }
        if (selected != 0) {
            throw new AssertionError("The connection stays in database " + selected);
        }
        return replies.get(request.decisive());
    }

    private NodeReply execute(Request request, NodeCommand command, SplittableRandom random) {
        Server server = server(request.node());
        switch (command.words()) {
            case "SELECT" -> selected = Integer.parseInt(command.text(1));
            case "DEL" -> server.data.get(selected).remove(command.text(1));
            case "ASKING", "CLUSTER COUNTKEYSINSLOT" -> {}
            case "CLUSTER SETSLOT" -> {
                return setSlot(request.node(), Integer.parseInt(command.text(2)), command);
            }
            case "CLUSTER GETKEYSINSLOT" -> {
                return new NodeReply.Array(keys(server, Integer.parseInt(command.text(2)), selected).stream()
                        .limit(Integer.parseInt(command.text(3)))
                        .<NodeReply>map(NodeReply.Text::of)
                        .toList());
            }
            case "MIGRATE" -> {
                return migrate(server, request.slot(), command, random);
            }
            default -> throw new AssertionError("Unknown command " + command);
        }
        return OK;
    }

    private NodeReply setSlot(NodeId node, int slot, NodeCommand command) {
        Server server = server(node);
        switch (command.text(3)) {
            case "IMPORTING" -> {
                if (server.owned.get(slot)) {
                    return new NodeReply.Error("ERR I'm already the owner of hash slot " + slot);
                }
                server.importing.put(slot, new NodeId(command.text(4)));
            }
            case "MIGRATING" -> {
                if (!server.owned.get(slot)) {
                    return new NodeReply.Error("ERR I'm not the owner of hash slot " + slot);
                }
                server.migrating.put(slot, new NodeId(command.text(4)));
            }
            case "STABLE" -> {
                server.importing.remove(slot);
                server.migrating.remove(slot);
            }
            default -> {
                return setOwner(node, new NodeId(command.text(4)), slot);
            }
        }
        return OK;
    }

    private static String text(byte[] key) {
        return new String(key, StandardCharsets.UTF_8);
    }

    private NodeReply migrate(Server source, int slot, NodeCommand command, SplittableRandom random) {
        Server target = server(ENDS.target());
        List<String> words =
                command.arguments().stream().map(MovingServers::text).toList();
        if (!target.importing.containsKey(slot) && !target.owned.get(slot)) {
            return new NodeReply.Error("ERR Target instance replied with error: MOVED");
        }
        boolean timesOut = random.nextInt(12) == 0;
        boolean busy = false;
        for (String key : words.subList(words.indexOf("KEYS") + 1, words.size())) {
            String value = source.data.get(selected).get(key);
            if (value == null) {
                continue;
            }
            Map<String, String> place = target.data.get(Integer.parseInt(command.text(4)));
            if (place.containsKey(key) && !words.contains("REPLACE")) {
                busy = true;
                continue;
            }
            place.put(key, value);
            if (timesOut && random.nextBoolean()) {
                doubled.add(key);
                return TIMEOUT;
            }
            source.data.get(selected).remove(key);
        }
        return timesOut ? TIMEOUT : busy ? BUSY : OK;
    }

    private NodeReply setOwner(NodeId node, NodeId owner, int slot) {
        Server server = server(node);
        if (server.owned.get(slot) && !node.equals(owner)) {
            if (!keys(server, slot, 0).isEmpty()) {
                return new NodeReply.Error("ERR Can't assign hashslot " + slot + " to a different node while I still "
                        + "hold keys for this hash slot.");
            }
            server.owned.clear(slot);
        }
        if (keys(server, slot, 0).isEmpty()) {
            server.migrating.remove(slot);
        }
        if (node.equals(owner)) {
            server.owned.set(slot);
            server.importing.remove(slot);
        }
        return OK;
    }

    /** The bus tells the others of the latest owner: who owned the slot until then deletes its keys, but keeps its mark of the migration. */
    void gossip(NodeId owner, int slot) {
        servers.forEach((node, server) -> {
            if (!node.equals(owner) && server.owned.get(slot) && !server.importing.containsKey(slot)) {
                server.owned.clear(slot);
                for (int database = 0; database < DATABASES; database++) {
                    server.data.get(database).keySet().removeAll(keys(server, slot, database));
                }
            }
        });
    }

    private static Set<String> keys(Server server, int slot, int database) {
        Set<String> keys = new TreeSet<>();
        for (String key : server.data.get(database).keySet()) {
            if (HashSlot.of(key.getBytes(StandardCharsets.UTF_8)) == slot) {
                keys.add(key);
            }
        }
        return keys;
    }

    List<NodeView> views() {
        List<ClusterNode> nodes = new ArrayList<>();
        servers.forEach((id, server) ->
                nodes.add(Clusters.node(nodes.size(), nodes.size(), Optional.empty(), SlotSet.ofBits(server.owned))
                        .withOpenSlots(open(server))));
        return servers.keySet().stream()
                .map(id -> new NodeView(id, new ClusterTopology(Shape.CLUSTER, nodes)))
                .toList();
    }

    private static List<OpenSlot> open(Server server) {
        List<OpenSlot> open = new ArrayList<>();
        server.migrating.forEach((slot, to) -> open.add(new OpenSlot(slot, OpenSlot.Direction.MIGRATING, to)));
        server.importing.forEach((slot, from) -> open.add(new OpenSlot(slot, OpenSlot.Direction.IMPORTING, from)));
        return open;
    }

    boolean hasOpenSlots() {
        return servers.values().stream().anyMatch(server -> !open(server).isEmpty());
    }

    /** Whether every key that was written is at its slot's one owner with its last value, and nothing else is anywhere. */
    Optional<String> damage() {
        for (int database = 0; database < DATABASES; database++) {
            for (Server server : servers.values()) {
                Set<String> deleted = new TreeSet<>(server.data.get(database).keySet());
                deleted.removeAll(written.get(database).keySet());
                deleted.removeAll(doubled);
                if (!deleted.isEmpty()) {
                    return Optional.of(deleted + " came back to life");
                }
            }
            for (Map.Entry<String, String> entry : written.get(database).entrySet()) {
                int slot = HashSlot.of(entry.getKey().getBytes(StandardCharsets.UTF_8));
                int owners = 0;
                for (Server server : servers.values()) {
                    String value = server.data.get(database).get(entry.getKey());
                    owners += server.owned.get(slot) ? 1 : 0;
                    if (server.owned.get(slot) ? !entry.getValue().equals(value) : value != null) {
                        return Optional.of(entry + " in database " + database + " is " + value);
                    }
                }
                if (owners != 1) {
                    return Optional.of("slot " + slot + " has " + owners + " owners");
                }
            }
        }
        return Optional.empty();
    }

    SlotSet slots(int number) {
        return SlotSet.ofBits(server(Clusters.id(number)).owned);
    }
}

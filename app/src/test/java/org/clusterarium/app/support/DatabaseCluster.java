package org.clusterarium.app.support;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/**
 * Two masters with several databases ({@code cluster-databases} of Valkey 9) that know SETSLOT, GETKEYSINSLOT and MIGRATE, for machines that have no
 * such server. The first owns all slots. Each connection has its own choice of database.
 */
public final class DatabaseCluster implements AutoCloseable {
    private final List<Master> masters = new ArrayList<>();
    private SlotSet ofFirst = SlotSet.ALL;

    /** @param first how many databases the first master has */
    public DatabaseCluster(int first, int second) {
        masters.add(new Master("a", first));
        masters.add(new Master("b", second));
    }

    private final class Master {
        private final String id;
        private final int databases;
        private final Map<Integer, String> marks = new TreeMap<>();
        private final RespServer server = new RespServer(Client::new);
        private final List<SortedSet<String>> keys;

        Master(String letter, int databases) {
            id = letter.repeat(40);
            this.databases = databases;
            keys = Stream.generate(TreeSet<String>::new)
                    .limit(databases)
                    .<SortedSet<String>>map(set -> set)
                    .toList();
        }

        private final class Client implements Function<List<String>, Object> {
            private int database;

            @Override
            public Object apply(List<String> words) {
                synchronized (DatabaseCluster.this) {
                    return switch (words.get(0).toUpperCase(Locale.ROOT)) {
                        case "SELECT" -> {
                            int chosen = Integer.parseInt(words.get(1));
                            database = chosen < databases ? chosen : database;
                            yield chosen < databases
                                    ? new RespServer.Status("OK")
                                    : new RespServer.Failure("ERR DB index is out of range");
                        }
                        case "CONFIG" ->
                            words.get(2).equals("cluster-databases")
                                    ? List.of("cluster-databases", Integer.toString(databases))
                                    : List.of();
                        case "MIGRATE" -> migrate(words);
                        case "TYPE" ->
                            new RespServer.Status(keys.get(database).contains(words.get(1)) ? "string" : "none");
                        case "PTTL" -> keys.get(database).contains(words.get(1)) ? -1 : -2;
                        case "CLUSTER" -> cluster(words);
                        case "ACL" -> words.get(1).equals("WHOAMI") ? "default" : "OK";
                        case "COMMAND" ->
                            words.contains("select")
                                    ? List.of(List.of("select", 2))
                                    : java.util.Arrays.asList(null, null);
                        case "INFO" ->
                            "role:master\r\nredis_mode:cluster\r\nused_memory:1000000\r\nmaxmemory:0\r\n" + keyspace();
                        default -> new RespServer.Failure("ERR unknown command");
                    };
                }
            }

            private String keyspace() {
                return IntStream.range(0, databases)
                        .filter(one -> !keys.get(one).isEmpty())
                        .mapToObj(one -> "db" + one + ":keys=" + keys.get(one).size() + ",expires=0\r\n")
                        .collect(Collectors.joining());
            }

            private Object cluster(List<String> words) {
                return switch (words.get(1)) {
                    case "NODES" -> view();
                    case "INFO" -> "cluster_state:ok\r\ncluster_current_epoch:2\r\n";
                    case "COUNTKEYSINSLOT" -> inSlot(words.get(2)).size();
                    case "GETKEYSINSLOT" -> inSlot(words.get(2));
                    case "SETSLOT" -> {
                        int slot = Integer.parseInt(words.get(2));
                        boolean tells = words.get(3).equals("NODE");
                        switch (words.get(3)) {
                            case "MIGRATING" -> marks.put(slot, " [" + slot + "->-" + words.get(4) + "]");
                            case "IMPORTING" -> marks.put(slot, " [" + slot + "-<-" + words.get(4) + "]");
                            default -> marks.remove(slot);
                        }
                        if (tells && words.get(4).equals(masters.get(1).id)) {
                            ofFirst = ofFirst.minus(SlotSet.ofSlots(List.of(slot)));
                        }
                        yield new RespServer.Status("OK");
                    }
                    default -> new RespServer.Failure("ERR unknown subcommand");
                };
            }

            private List<String> inSlot(String slot) {
                return keys.get(database).stream()
                        .filter(key -> HashSlot.of(key.getBytes(StandardCharsets.UTF_8)) == Integer.parseInt(slot))
                        .toList();
            }

            private Object migrate(List<String> words) {
                Optional<Master> named = masters.stream()
                        .filter(master ->
                                words.get(2).equals("" + master.server.address().port()))
                        .findFirst();
                if (named.isEmpty()) {
                    // somebody only tries whether it is permitted
                    return new RespServer.Status("NOKEY");
                }
                Master target = named.get();
                for (String key : words.subList(words.indexOf("KEYS") + 1, words.size())) {
                    if (keys.get(database).remove(key)) {
                        target.keys.get(Integer.parseInt(words.get(4))).add(key);
                    }
                }
                return new RespServer.Status("OK");
            }
        }

        private String view() {
            StringBuilder view = new StringBuilder();
            for (Master master : masters) {
                SlotSet slots = master == masters.get(0) ? ofFirst : SlotSet.ALL.minus(ofFirst);
                int port = master.server.address().port();
                view.append(master.id + " 127.0.0.1:" + port + "@" + (port % 50_000 + 10_000)
                        + (master == this ? " myself,master" : " master") + " - 0 0 " + (masters.indexOf(master) + 1)
                        + " connected");
                slots.ranges().forEach(range -> view.append(" " + range.first() + "-" + range.last()));
                view.append(master == this ? String.join("", marks.values()) : "")
                        .append("\n");
            }
            return view.toString();
        }
    }

    public List<NodeAddress> addresses() {
        return masters.stream().map(master -> master.server.address()).toList();
    }

    public String id(int master) {
        return masters.get(master).id;
    }

    public synchronized void put(int database, String key) {
        masters.get(0).keys.get(database).add(key);
    }

    /** Keys of a master by database. */
    public synchronized List<SortedSet<String>> keys(int master) {
        return masters.get(master).keys.stream()
                .<SortedSet<String>>map(TreeSet::new)
                .toList();
    }

    @Override
    public void close() {
        masters.forEach(master -> master.server.close());
    }
}

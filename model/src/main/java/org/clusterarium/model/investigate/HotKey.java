package org.clusterarium.model.investigate;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A frequently accessed key.
 *
 * @param load as {@link HotKeys.Method} measures it
 * @param percent its share of the load of all keys on the node; 0 if the server does not report it
 * @param networkBytes sent and received for it; 0 if the server does not report it
 * @param clients that request it, with their rates; empty if the server does not report them
 */
public record HotKey(NodeAddress node, String name, long load, double percent, long networkBytes, ClientList clients) {
    /** The hottest first. */
    static final Comparator<HotKey> BY_LOAD =
            Comparator.comparingLong(HotKey::load).reversed().thenComparing(HotKey::name);

    private static final ClientList NO_CLIENTS = new ClientList(List.of());
    private static final double MIN_SECONDS = 0.001;

    /** Whether a reply to HOTKEYS GET is that of Redis: nil, or a measurement. Valkey has a command of the same name, which starts no measurement. */
    public static boolean canBeMeasured(NodeReply reply) {
        return reply instanceof NodeReply.Nil
                || reply.items().stream().anyMatch(map -> map.fields().containsKey("tracking-active"));
    }

    /** Reads replies of Valkey to HOTKEYS GET. The load of a key is the mean of its rates in them, in all databases together. */
    public static List<HotKey> ofRates(NodeAddress node, List<NodeReply> replies) {
        Map<String, Long> sums = new LinkedHashMap<>();
        replies.stream()
                .flatMap(reply -> reply.items().stream())
                .map(NodeReply::fields)
                .forEach(entry -> {
                    if (entry.get("key") instanceof NodeReply.Text key
                            && entry.get("qps") instanceof NodeReply.Int rate) {
                        sums.merge(key.name().orElse(""), rate.value(), Long::sum);
                    }
                });
        return sums.entrySet().stream()
                .map(sum -> of(node, sum.getKey(), Math.round((double) sum.getValue() / replies.size())))
                .sorted(BY_LOAD)
                .limit(HotKeys.MAX)
                .toList();
    }

    /** Reads HOTKEYS GET of Redis; empty if nothing was counted. */
    public static List<HotKey> parse(NodeAddress node, NodeReply reply) {
        // flatten the reply, which is a list that holds one map
        List<NodeReply> fields =
                reply.items().stream().flatMap(map -> map.items().stream()).toList();
        Map<String, Long> micros = new LinkedHashMap<>();
        Map<String, Long> bytes = new LinkedHashMap<>();
        long totalMicros = 0;
        for (int i = 0; i + 1 < fields.size(); i += 2) {
            NodeReply value = fields.get(i + 1);
            switch (fields.get(i).name().orElse("")) {
                case "by-cpu-time-us" -> micros.putAll(numbers(value));
                case "by-net-bytes" -> bytes.putAll(numbers(value));
                case "all-commands-all-slots-us" ->
                    totalMicros = value instanceof NodeReply.Int whole ? whole.value() : 0;
                default -> {
                    // other fields are not needed
                }
            }
        }
        List<HotKey> keys = new ArrayList<>();
        for (String name : micros.keySet()) {
            long load = micros.get(name);
            keys.add(new HotKey(
                    node,
                    name,
                    load,
                    100.0 * load / Math.max(load, totalMicros),
                    bytes.getOrDefault(name, 0L),
                    NO_CLIENTS));
        }
        bytes.keySet().removeAll(micros.keySet());
        bytes.forEach((name, count) -> keys.add(new HotKey(node, name, 0, 0, count, NO_CLIENTS)));
        return keys;
    }

    private static Map<String, Long> numbers(NodeReply reply) {
        Map<String, Long> numbers = new LinkedHashMap<>();
        List<NodeReply> items = reply.items();
        for (int i = 0; i + 1 < items.size(); i += 2) {
            if (items.get(i + 1) instanceof NodeReply.Int number) {
                numbers.put(items.get(i).name().orElse(""), number.value());
            }
        }
        return numbers;
    }

    /**
     * Returns the hottest keys in a sample of MONITOR output.
     *
     * @param maxDuration the maximum sampling time
     * @param clients of the node; requests of its master and its replicas do not count
     */
    public static List<HotKey> of(
            NodeAddress node, RequestSample sample, Duration maxDuration, List<ClientConnection> clients) {
        double seconds = Math.max(MIN_SECONDS, sample.seconds((double) maxDuration.toMillis() / 1_000));
        Map<String, ClientConnection> known = new LinkedHashMap<>();
        clients.forEach(client -> known.put(client.address(), client));
        List<HotKey> keys = new ArrayList<>();
        sample.keys().forEach((name, requests) -> {
            List<ClientConnection> callers = new ArrayList<>();
            double count = 0;
            for (Map.Entry<String, Integer> request : requests.entrySet()) {
                ClientConnection client = known.getOrDefault(
                        request.getKey(), new ClientConnection(node, Map.of("addr", request.getKey()), 0));
                // a Java node gives the commands of its master no address
                if (!client.isServer() && !request.getKey().isEmpty()) {
                    callers.add(client.withRate(request.getValue() / seconds));
                    count += request.getValue();
                }
            }
            if (!callers.isEmpty()) {
                ClientList list = new ClientList(callers);
                keys.add(new HotKey(node, name, list.rate(), 100 * count / sample.commands(), 0, list));
            }
        });
        keys.sort(BY_LOAD);
        return keys.subList(0, Math.min(HotKeys.MAX, keys.size()));
    }

    /** A key of which only the load is known, such as the result of OBJECT FREQ. */
    public static HotKey of(NodeAddress node, String name, long load) {
        return new HotKey(node, name, load, 0, 0, NO_CLIENTS);
    }

    /** Returns a copy without network bytes, for a server that has counted more bytes than it has sent. */
    public HotKey withoutNetworkBytes() {
        return new HotKey(node, name, load, percent, 0, clients);
    }

    long slot() {
        return HashSlot.of(name.getBytes(StandardCharsets.UTF_8));
    }
}

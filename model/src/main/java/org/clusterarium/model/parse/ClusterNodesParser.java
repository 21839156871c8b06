package org.clusterarium.model.parse;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.AnnouncedHost;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/**
 * Reads CLUSTER NODES of redis 3 … 8 and Valkey ({@code cluster.c}, clusterGenNodeDescription). Unknown flags and auxiliary fields of
 * newer servers are skipped; other deviations are errors.
 */
public final class ClusterNodesParser {
    private static final String WHAT = "CLUSTER NODES";
    private static final int FIXED_FIELDS = 8;

    private ClusterNodesParser() {}

    /** @throws MalformedReplyException naming line and reason */
    public static ClusterTopology parse(String reply) {
        return parse(reply, ClusterNodesParser::parseLine);
    }

    /** Parses one line, like {@link #parseLine}. */
    interface LineParser {
        ClusterNode parse(String what, int number, String line);
    }

    static ClusterTopology parse(String reply, LineParser lines) {
        List<ClusterNode> nodes = new ArrayList<>();
        Set<NodeId> seen = new HashSet<>();
        int number = 0;
        for (String line : AnnouncedHost.removeSecrets(reply).split("\n", -1)) {
            number++;
            String text = line.strip();
            if (!text.isEmpty()) {
                ClusterNode node = lines.parse(WHAT, number, text);
                if (!seen.add(node.id())) {
                    throw new MalformedReplyException(WHAT, number, "node " + node.id() + " appears twice");
                }
                nodes.add(node);
            }
        }
        return new ClusterTopology(Shape.CLUSTER, nodes);
    }

    /** Parses one line of CLUSTER NODES or nodes.conf. */
    static ClusterNode parseLine(String what, int number, String line) {
        FieldReader field = new FieldReader(what, number);
        String[] words = line.split(line.contains("  ") ? " +" : " ");
        if (words.length < FIXED_FIELDS) {
            throw field.malformed("expected at least " + FIXED_FIELDS + " fields, found " + words.length);
        }
        AddressField address = AddressField.parse(field, words[1]);
        List<SlotRange> ranges = new ArrayList<>();
        List<OpenSlot> openSlots = new ArrayList<>();
        for (int i = FIXED_FIELDS; i < words.length; i++) {
            if (words[i].startsWith("[")) {
                openSlots.add(openSlot(field, words[i]));
            } else {
                ranges.add(slotRange(field, words[i]));
            }
        }
        return new ClusterNode(
                field.nodeId(words[0]),
                address.address(),
                address.hostname(),
                flags(words[2]),
                words[3].equals("-") ? Optional.empty() : Optional.of(field.nodeId(words[3])),
                field.number("ping sent", words[4]),
                field.number("pong received", words[5]),
                field.number("config epoch", words[6]),
                linkConnected(field, words[7]),
                SlotSet.ofRanges(ranges),
                openSlots);
    }

    private static Set<NodeFlag> flags(String words) {
        Set<NodeFlag> flags = EnumSet.noneOf(NodeFlag.class);
        for (String word : words.split(",")) {
            for (NodeFlag flag : NodeFlag.values()) {
                if (flag.wireText().equals(word)) {
                    flags.add(flag);
                }
            }
        }
        return flags;
    }

    private static boolean linkConnected(FieldReader field, String word) {
        if (word.equals("connected")) {
            return true;
        }
        if (word.equals("disconnected")) {
            return false;
        }
        throw field.malformed(
                "link state must be connected or disconnected, not " + MalformedReplyException.quoted(word));
    }

    private static SlotRange slotRange(FieldReader field, String word) {
        int dash = word.indexOf('-');
        int first = field.slot(dash < 0 ? word : word.substring(0, dash));
        int last = dash < 0 ? first : field.slot(word.substring(dash + 1));
        if (first > last) {
            throw field.malformed("slot range runs backwards: " + MalformedReplyException.quoted(word));
        }
        return new SlotRange(first, last);
    }

    /** {@code [93->-id]} on the node that gives the slot away, {@code [93-<-id]} on the one that receives it. */
    private static OpenSlot openSlot(FieldReader field, String word) {
        int arrow = word.indexOf('-');
        if (arrow < 0 || !word.endsWith("]") || word.length() < arrow + 4 || word.charAt(arrow + 2) != '-') {
            throw field.malformed("not an open slot: " + MalformedReplyException.quoted(word));
        }
        OpenSlot.Direction direction = switch (word.charAt(arrow + 1)) {
            case '>' -> OpenSlot.Direction.MIGRATING;
            case '<' -> OpenSlot.Direction.IMPORTING;
            default -> throw field.malformed("not an open slot: " + MalformedReplyException.quoted(word));
        };
        int slot = field.slot(word.substring(1, arrow));
        return new OpenSlot(slot, direction, field.nodeId(word.substring(arrow + 3, word.length() - 1)));
    }

    /**
     * The second word of a line: {@code ip:port@cport[,hostname[,name=value …]]}. The host may be empty or an IPv6 text; servers before 4.0
     * print no {@code @cport}, where the bus port is the client port plus 10000; an unknown address is {@code :0@0}.
     */
    private record AddressField(NodeAddress address, String hostname) {
        static AddressField parse(FieldReader field, String word) {
            String[] parts = word.split(",", -1);
            String endpoint = parts[0];
            String hostname = parts.length > 1 && !parts[1].contains("=") ? AnnouncedHost.of(parts[1]) : "";
            int colon = endpoint.lastIndexOf(':');
            if (colon < 0) {
                throw field.malformed("not an address (ip:port@cport): " + MalformedReplyException.quoted(word));
            }
            String host = AnnouncedHost.of(endpoint.substring(0, colon));
            String ports = endpoint.substring(colon + 1);
            int at = ports.indexOf('@');
            int port = field.port("port", at < 0 ? ports : ports.substring(0, at));
            if (at < 0) {
                return new AddressField(port == 0 ? new NodeAddress(host, 0, 0) : NodeAddress.of(host, port), hostname);
            }
            int clientPort = port == 0 ? tlsPort(field, parts) : port;
            return new AddressField(
                    new NodeAddress(host, clientPort, field.port("bus port", ports.substring(at + 1))), hostname);
        }

        /** From 7.2 on, nodes.conf has port 0 for a node that only speaks TLS. Returns 0 without the auxiliary field. */
        private static int tlsPort(FieldReader field, String[] parts) {
            String name = "tls-port=";
            for (String part : parts) {
                if (part.startsWith(name)) {
                    return field.port("TLS port", part.substring(name.length()));
                }
            }
            return 0;
        }
    }

    /**
     * A caching CLUSTER NODES parser for pollers. Apart from two timestamps, lines repeat across nodes and polls. Each is parsed once, and all answers share its
     * slots: those of 200 nodes would take 20 MB per poll. Thread-safe.
     */
    public static final class KnownNodeLines {
        /** Enough for a thousand nodes in several states. */
        private static final int MAX_CHARACTERS = 1_000_000;

        private static final int WORDS_BEFORE_TIMES = 4;

        private final Map<String, ClusterNode> known = new HashMap<>();
        private int characters;

        /** Parses a reply to CLUSTER NODES, as {@link ClusterNodesParser#parse(String)} does. */
        public synchronized ClusterTopology parse(String reply) {
            return ClusterNodesParser.parse(reply, this::line);
        }

        private ClusterNode line(String what, int number, String line) {
            // the cache key is the line without its PING and PONG times
            int ping = 0;
            for (int word = 0; word < WORDS_BEFORE_TIMES; word++) {
                ping = nextWord(line, ping);
            }
            int pong = nextWord(line, ping);
            int rest = nextWord(line, pong);
            if (rest == line.length() || line.contains("  ")) {
                return ClusterNodesParser.parseLine(what, number, line);
            }
            String key = line.substring(0, ping).concat(line.substring(rest));
            ClusterNode node = known.get(key);
            if (node == null) {
                return remember(key, ClusterNodesParser.parseLine(what, number, line));
            }
            FieldReader field = new FieldReader(what, number);
            return node.withTimes(
                    field.number("ping sent", line.substring(ping, pong - 1)),
                    field.number("pong received", line.substring(pong, rest - 1)));
        }

        /** Returns the index of the next word, or the length of the line if there is none. */
        private static int nextWord(String line, int from) {
            int blank = line.indexOf(' ', from);
            return blank < 0 ? line.length() : blank + 1;
        }

        private ClusterNode remember(String key, ClusterNode node) {
            characters += key.length();
            if (characters > MAX_CHARACTERS) {
                known.clear();
                characters = key.length();
            }
            known.put(key, node);
            return node;
        }
    }
}

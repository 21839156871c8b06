package org.clusterarium.embeddednode.protocol.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.embeddednode.protocol.bus.BusAddress;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Reads the line of one node. */
final class NodesConfLine {
    static final int FIXED_WORDS = 8;
    private static final Pattern ADDRESS = Pattern.compile("(?<ip>\\S*):(?<port>\\d{1,5})(@(?<bus>\\d{1,5}))?");
    private static final Pattern OPEN_SLOT = Pattern.compile("\\[(\\d{1,5})-([<>])-([0-9a-f]{40})]");
    private static final int MAX_SLOT_DIGITS = 5;

    private final String[] words;
    private final int number;

    NodesConfLine(String[] words, int number) {
        this.words = words;
        this.number = number;
    }

    NodesConf.Line parse() {
        if (words.length < FIXED_WORDS) {
            throw corrupt("fewer than " + FIXED_WORDS + " fields");
        }
        int flags = flags(words[2]);
        boolean replica = (flags & FlagText.REPLICA.bit()) != 0;
        long epoch = epoch(words[6], number);
        return new NodesConf.Line(
                id(words[0]),
                names(words[1]),
                flags,
                words[3].equals("-") ? null : id(words[3]),
                !words[4].equals("0"),
                !words[5].equals("0"),
                holdings(replica ? 0 : epoch));
    }

    private NodesConf.Names names(String word) {
        String[] parts = word.split(",", -1);
        Matcher address = ADDRESS.matcher(parts[0]);
        if (!address.matches()) {
            throw corrupt("not an address: " + parts[0]);
        }
        int port = port(address.group("port"));
        String bus = address.group("bus");
        int busPort = bus == null ? port + NodeAddress.BUS_PORT_OFFSET : port(bus);
        String hostname = parts.length > 1 ? parts[1] : "";
        String nodename = "";
        String shardId = "";
        for (int i = 2; i < parts.length; i++) {
            int equals = parts[i].indexOf('=');
            if (equals < 0) {
                throw corrupt("an auxiliary field without value: " + parts[i]);
            }
            if (parts[i].startsWith("nodename=")) {
                nodename = parts[i].substring(equals + 1);
            } else if (parts[i].startsWith("shard-id=")) {
                shardId = parts[i].substring(equals + 1);
            }
        }
        return new NodesConf.Names(new BusAddress(address.group("ip"), port, 0, busPort), hostname, nodename, shardId);
    }

    private int port(String digits) {
        int port = Integer.parseInt(digits);
        if (port > 65535) {
            throw corrupt("not a port: " + digits);
        }
        return port;
    }

    private int flags(String word) {
        int flags = 0;
        if (word.equals("noflags")) {
            return flags;
        }
        for (String text : word.split(",")) {
            FlagText flag = FlagText.byText(text.toLowerCase(Locale.ROOT));
            if (flag == null) {
                throw corrupt("unknown flag: " + text);
            }
            flags |= flag.bit();
        }
        return flags;
    }

    private NodesConf.Holdings holdings(long configEpoch) {
        BitSet slots = new BitSet();
        List<NodesConf.Open> open = new ArrayList<>();
        String rest = words.length > FIXED_WORDS ? words[FIXED_WORDS] : "";
        int from = 0;
        while (from < rest.length()) {
            int blank = rest.indexOf(' ', from);
            int end = blank < 0 ? rest.length() : blank;
            if (rest.charAt(from) == '[') {
                open.add(openSlot(rest.substring(from, end)));
            } else if (end > from) {
                addRange(rest, from, end, slots);
            }
            from = end + 1;
        }
        return new NodesConf.Holdings(configEpoch, SlotSet.ofBits(slots), open);
    }

    private NodesConf.Open openSlot(String word) {
        Matcher open = OPEN_SLOT.matcher(word);
        if (!open.matches()) {
            throw corrupt("not an open slot: " + word);
        }
        return new NodesConf.Open(slot(open.group(1)), open.group(2).equals("<"), new NodeId(open.group(3)));
    }

    private void addRange(String text, int from, int end, BitSet slots) {
        int dash = from;
        while (dash < end && text.charAt(dash) != '-') {
            dash++;
        }
        int first = slot(text, from, dash);
        int last = dash == end ? first : slot(text, dash + 1, end);
        if (last < first) {
            throw corrupt("not a slot range: " + text.substring(from, end));
        }
        slots.set(first, last + 1);
    }

    private int slot(String text) {
        return slot(text, 0, text.length());
    }

    private int slot(String text, int from, int end) {
        int slot = end > from && end - from <= MAX_SLOT_DIGITS ? 0 : HashSlot.COUNT;
        for (int i = from; i < end && slot < HashSlot.COUNT; i++) {
            int digit = text.charAt(i) - '0';
            slot = digit >= 0 && digit <= 9 ? slot * 10 + digit : HashSlot.COUNT;
        }
        if (slot >= HashSlot.COUNT) {
            throw corrupt("not a slot: " + text.substring(from, end));
        }
        return slot;
    }

    private NodeId id(String text) {
        if (!NodeId.isValid(text)) {
            throw corrupt("not a node id: " + text);
        }
        // intern the id: all nodes of a simulation compare ids constantly
        return new NodeId(text.intern());
    }

    /** An unsigned 64-bit number. */
    static long epoch(String text, int line) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException notANumber) {
            throw new CorruptNodesConfException(line, "not an epoch: " + text);
        }
    }

    private CorruptNodesConfException corrupt(String problem) {
        return new CorruptNodesConfException(number, problem);
    }
}

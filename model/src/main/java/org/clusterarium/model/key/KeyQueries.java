package org.clusterarium.model.key;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.text.KeyName;

/** Builds the commands that inspect a key, and parses their replies. No command reads so much of a value that it blocks the server. */
public final class KeyQueries {
    /** The maximum number of bytes that are read from a string. */
    public static final int MAX_STRING_BYTES = 64 << 10;

    private static final int SAMPLES = 100;
    private static final int MAX_ELEMENTS = 20;
    private static final String MAX_ARRAY_INDEX = "18446744073709551614";
    /** The largest value that a server can copy or serialise in less than 10 ms. */
    public static final long MAX_BYTES = 1 << 20;

    /** Encodings for which servers return all elements, regardless of COUNT. */
    private static final Set<String> COMPACT_ENCODINGS =
            Set.of("listpack", "listpackex", "ziplist", "intset", "template-listpack", "template-array");

    private KeyQueries() {}

    /** An element as it is stored. */
    public record Stored(byte[] name, byte[] value) {}

    /** @param arguments that follow the key: texts, numbers or bytes */
    static NodeCommand command(String name, KeyId key, Object... arguments) {
        return NodeCommand.of(Stream.of(name.split(" "), new Object[] {key.bytes()}, arguments)
                .flatMap(Arrays::stream)
                .toArray());
    }

    /** Returns MEMORY USAGE for the key, which estimates its bytes from a sample of elements. */
    public static NodeCommand memory(KeyId key) {
        return command("MEMORY USAGE", key, "SAMPLES", SAMPLES);
    }

    /** Returns the commands for the key's type, time to live, encoding and memory. */
    public static List<NodeCommand> about(KeyId key) {
        return List.of(command("TYPE", key), command("PTTL", key), command("OBJECT ENCODING", key), memory(key));
    }

    /** Returns the command for the key's length or element count; empty for module types. */
    public static Optional<NodeCommand> size(KeyId key, KeyType type) {
        String name = switch (type) {
            case STRING -> "STRLEN";
            case LIST -> "LLEN";
            case SET -> "SCARD";
            case SORTED_SET -> "ZCARD";
            case HASH -> "HLEN";
            case STREAM -> "XLEN";
            case ARRAY -> "ARCOUNT";
            case BITMAP -> "BITCOUNT";
            case PATH_HASH -> "PHPATHCOUNT";
            case MODULE -> "";
        };
        return name.isEmpty() ? Optional.empty() : Optional.of(command(name, key));
    }

    /**
     * Reads the answers to {@link #about}.
     *
     * @return empty if there is no such key
     */
    public static Optional<KeyDetails.Facts> facts(List<NodeReply> about, NodeReply size) {
        String type = about.get(0).name().orElse("none");
        if (type.equals("none")) {
            return Optional.empty();
        }
        long ttl = integerOf(about.get(1));
        return Optional.of(new KeyDetails.Facts(
                KeyType.named(type),
                type,
                integerOf(about.get(3)),
                integerOf(size),
                about.get(2).name().orElse(""),
                ttl < 0 ? OptionalLong.empty() : OptionalLong.of(ttl)));
    }

    /** Returns the value of an integer reply; -1 for any other reply. */
    public static long integerOf(NodeReply reply) {
        return reply instanceof NodeReply.Int number ? number.value() : -1;
    }

    /** Returns the command that reads the first elements; empty if even a few are too large, or the type has none. */
    public static Optional<NodeCommand> first(KeyId key, KeyDetails.Facts facts) {
        if (facts.type() == KeyType.STRING) {
            return Optional.of(command("GETRANGE", key, 0, MAX_STRING_BYTES - 1));
        }
        // offsets and paths are short, however large the key is
        long each = facts.type() == KeyType.BITMAP || facts.type() == KeyType.PATH_HASH
                ? 1
                : Math.max(1, facts.bytes() / Math.max(1, facts.size()));
        long count = Math.min(MAX_ELEMENTS, MAX_BYTES / each);
        boolean isTooMuch = COMPACT_ENCODINGS.contains(facts.encoding()) && facts.bytes() > MAX_BYTES;
        if (count == 0 || isTooMuch) {
            return Optional.empty();
        }
        return switch (facts.type()) {
            case LIST -> Optional.of(command("LRANGE", key, 0, count - 1));
            case SET -> Optional.of(command("SSCAN", key, 0, "COUNT", count));
            case SORTED_SET -> Optional.of(command("ZRANGE", key, 0, count - 1, "WITHSCORES"));
            case HASH -> Optional.of(command("HSCAN", key, 0, "COUNT", count));
            case STREAM -> Optional.of(command("XRANGE", key, "-", "+", "COUNT", count));
            case ARRAY -> Optional.of(command("ARSCAN", key, 0, MAX_ARRAY_INDEX, "LIMIT", count));
            case BITMAP -> Optional.of(command("BITRANGEINTARRAY", key, 0, -1, "BIT", "LIMIT", count));
            case PATH_HASH -> Optional.of(command("PHPATHSCAN", key, 0, "COUNT", count));
            default -> Optional.empty();
        };
    }

    /** Returns the command that reads one element; empty for types without named elements. A string is read up to the size limit. */
    public static Optional<NodeCommand> element(KeyId key, KeyType type, String name) {
        byte[] bytes = KeyName.bytes(name);
        return switch (type) {
            case STRING -> Optional.of(command("GETRANGE", key, 0, MAX_BYTES));
            case HASH -> Optional.of(command("HGET", key, bytes));
            case LIST -> Optional.of(command("LINDEX", key, bytes));
            case SET -> Optional.of(command("SISMEMBER", key, bytes));
            case SORTED_SET -> Optional.of(command("ZSCORE", key, bytes));
            default -> Optional.empty();
        };
    }

    /** Returns the command for the length in bytes of the reply to {@link #element}; empty if the type has no such command. */
    public static Optional<NodeCommand> length(KeyId key, KeyType type, String name) {
        return type == KeyType.HASH ? Optional.of(command("HSTRLEN", key, KeyName.bytes(name))) : Optional.empty();
    }

    /** Parses the reply to {@link #element}. For a set, the value is the member itself. */
    public static Optional<NodeReply.Text> value(KeyType type, String name, NodeReply reply) {
        if (type == KeyType.SET) {
            return reply.equals(new NodeReply.Int(1))
                    ? Optional.of(new NodeReply.Text(KeyName.bytes(name)))
                    : Optional.empty();
        }
        return reply instanceof NodeReply.Text text ? Optional.of(text) : Optional.empty();
    }

    /** Reads the answer to {@link #first}. */
    public static List<Stored> elements(KeyType type, NodeReply reply) {
        List<NodeReply> items = reply.items();
        boolean isScan = type == KeyType.SET || type == KeyType.HASH || type == KeyType.PATH_HASH;
        List<NodeReply> all = isScan && items.size() > 1 ? items.get(1).items() : items;
        List<Stored> elements = new ArrayList<>();
        if (type == KeyType.STRING) {
            elements.add(new Stored(new byte[0], bytes(reply)));
        }
        int step = type == KeyType.HASH || type == KeyType.SORTED_SET ? 2 : 1;
        for (int i = 0; i + step <= all.size() && elements.size() < MAX_ELEMENTS; i += step) {
            byte[] item = bytes(all.get(i));
            elements.add(
                    switch (type) {
                        case LIST -> new Stored(Integer.toString(i).getBytes(StandardCharsets.UTF_8), item);
                        case STREAM -> entry(all.get(i).items());
                        case ARRAY -> indexed(all.get(i).items());
                        case BITMAP -> new Stored(digits(all.get(i)), digits(all.get(i)));
                        default -> new Stored(item, bytes(all.get(i + step - 1)));
                    });
        }
        return elements;
    }

    private static Stored indexed(List<NodeReply> pair) {
        return new Stored(digits(pair.getFirst()), bytes(pair.getLast()));
    }

    /** An index is a number, or a text if it exceeds a signed 64-bit number. */
    private static byte[] digits(NodeReply index) {
        return index instanceof NodeReply.Int number
                ? Long.toString(number.value()).getBytes(StandardCharsets.UTF_8)
                : bytes(index);
    }

    /** Fields and values in turn, as XADD takes them. */
    private static Stored entry(List<NodeReply> entry) {
        List<String> words = new ArrayList<>();
        if (entry.size() > 1) {
            entry.get(1).texts().forEach(word -> words.add(new String(word, StandardCharsets.UTF_8)));
        }
        return new Stored(
                entry.isEmpty() ? new byte[0] : bytes(entry.getFirst()),
                String.join(" ", words).getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] bytes(NodeReply reply) {
        return reply instanceof NodeReply.Text text ? text.bytes() : new byte[0];
    }
}

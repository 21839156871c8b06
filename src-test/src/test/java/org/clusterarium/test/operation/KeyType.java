package org.clusterarium.test.operation;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.test.server.CliNode.Kind;

/** How a writer adds an element to a key of each type, and reads all elements back. Elements begin with a plus, and sort in the order in which they were written. */
enum KeyType {
    STRING("APPEND KEY ELEMENT", "GET KEY"),
    HASH("HSET KEY ELEMENT v", "HKEYS KEY"),
    LIST("RPUSH KEY ELEMENT", "LRANGE KEY 0 -1"),
    SET("SADD KEY ELEMENT", "SMEMBERS KEY"),
    ZSET("ZADD KEY 1.5 ELEMENT", "ZRANGE KEY 0 -1"),
    STREAM("XADD KEY * ELEMENT v", "XRANGE KEY - +"),
    EXPIRING_FIELDS("HSETEX KEY EX 100000 FIELDS 1 ELEMENT v", "HKEYS KEY"),
    ARRAY("ARINSERT KEY ELEMENT", "ARSCAN KEY 0 1000000");

    private final String add;
    private final String read;

    KeyType(String add, String read) {
        this.add = add;
        this.read = read;
    }

    /** Those that a server of this kind has. */
    static List<KeyType> of(Kind kind) {
        KeyType last = switch (kind) {
            case REDIS_8_8 -> ARRAY;
            case REDIS_8, REDIS_8_6, VALKEY_9 -> EXPIRING_FIELDS;
            case REDIS_SERVER, VALKEY_8, JAVA_NODE -> STREAM;
        };
        return List.of(values()).subList(0, last.ordinal() + 1);
    }

    List<String> add(String key, String element) {
        return List.of(
                add.replace("KEY ", key + " ").replace("ELEMENT", element).split(" "));
    }

    List<String> read(String key) {
        return Stream.of(read.split(" "))
                .map(word -> word.equals("KEY") ? key : word)
                .toList();
    }

    /** All elements of a reply to {@link #read} as one text; empty if there is no key. */
    String content(Object reply) {
        if (this == STRING) {
            return reply == null ? "" : (String) reply;
        }
        return texts((List<?>) reply)
                .filter(text -> text.startsWith("+"))
                .sorted()
                .collect(Collectors.joining());
    }

    private static Stream<String> texts(List<?> items) {
        return items.stream()
                .flatMap(item -> item instanceof List<?> inner ? texts(inner) : Stream.of(String.valueOf(item)));
    }
}

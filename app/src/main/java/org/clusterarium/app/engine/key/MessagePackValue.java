package org.clusterarium.app.engine.key;

import java.io.IOException;
import java.util.Optional;
import org.clusterarium.model.text.InputLimit;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePackException;
import org.msgpack.core.MessageUnpacker;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Shows MessagePack as a tree. It reads element by element and trusts no declared size, because strangers can write values into a server. */
final class MessagePackValue {
    private static final int MAX_DEPTH = InputLimit.NESTING.count();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final MessageUnpacker in;
    private final int totalBytes;

    private MessagePackValue(MessageUnpacker in, int totalBytes) {
        this.in = in;
        this.totalBytes = totalBytes;
    }

    /** Parses one whole list or map, and returns empty for other data: almost any bytes parse as a number, but few as a list or map by chance. */
    static Optional<JsonNode> read(byte[] bytes) {
        try (MessageUnpacker in = MessagePack.newDefaultUnpacker(bytes)) {
            JsonNode tree = new MessagePackValue(in, bytes.length).value(0);
            return tree.isContainer() && !in.hasNext() ? Optional.of(tree) : Optional.empty();
        } catch (IOException | MessagePackException other) {
            return Optional.empty();
        }
    }

    private JsonNode value(int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new IOException("too deep");
        }
        return switch (in.getNextFormat().getValueType()) {
            case NIL -> {
                in.unpackNil();
                yield NODES.nullNode();
            }
            case BOOLEAN -> NODES.booleanNode(in.unpackBoolean());
            case INTEGER -> NODES.numberNode(in.unpackBigInteger());
            case FLOAT -> NODES.numberNode(in.unpackDouble());
            case STRING -> NODES.stringNode(new String(payload(in.unpackRawStringHeader()), MessagePack.UTF8));
            case BINARY -> NODES.binaryNode(payload(in.unpackBinaryHeader()));
            case EXTENSION ->
                NODES.binaryNode(payload(in.unpackExtensionTypeHeader().getLength()));
            case ARRAY -> list(depth);
            case MAP -> map(depth);
        };
    }

    private byte[] payload(int length) throws IOException {
        if (length > totalBytes) {
            throw new IOException("longer than the value");
        }
        return in.readPayload(length);
    }

    private ArrayNode list(int depth) throws IOException {
        ArrayNode list = NODES.arrayNode();
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            list.add(value(depth + 1));
        }
        return list;
    }

    private ObjectNode map(int depth) throws IOException {
        ObjectNode map = NODES.objectNode();
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            JsonNode key = value(depth + 1);
            if (key.isContainer()) {
                throw new IOException("a key that JSON cannot show");
            }
            // Python packs keys of the type bytes as binary data
            String name = key.isBinary() ? new String(key.binaryValue(), MessagePack.UTF8) : key.asString("null");
            if (map.replace(name, value(depth + 1)) != null) {
                throw new IOException("two keys that JSON cannot tell apart");
            }
        }
        return map;
    }
}

package org.clusterarium.app.engine.key;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.ObjectStreamConstants;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.text.InputLimit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Shows the fields of objects that Java has serialised, as "Java Object Serialization Specification", chapter 6, describes them. Loads no class and creates no
 * object: strangers can write values into a server.
 */
final class SerializedObject implements ObjectStreamConstants {
    private static final int MAX_DEPTH = InputLimit.NESTING.count();
    /** Maximum length of a string that is repeated for each back reference. A long string with many references would fill the memory. */
    private static final int MAX_REPEATED_LENGTH = 100;

    private static final String CLASS = "@class";
    private static final String CONTENT = "@content";
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final DataInputStream in;
    /** Objects and classes in the order in which the stream refers to them. */
    private final List<Object> handles = new ArrayList<>();

    private int depth;

    private SerializedObject(byte[] bytes) {
        in = new DataInputStream(new ByteArrayInputStream(bytes));
    }

    /** A class as the stream describes it. */
    private static final class Description {
        private final String name;
        private final List<String> fields = new ArrayList<>();
        private int flags;
        private @Nullable Description parent;

        Description(String name) {
            this.name = name;
        }

        boolean has(int flag) {
            return (flags & flag) != 0;
        }
    }

    /** Parses a serialised object into a tree. Returns empty for other data, and for incomplete objects. */
    static Optional<JsonNode> read(byte[] bytes) {
        SerializedObject stream = new SerializedObject(bytes);
        try {
            if (stream.in.readShort() != STREAM_MAGIC || stream.in.readShort() != STREAM_VERSION) {
                return Optional.empty();
            }
            JsonNode first = stream.content(stream.in.readByte());
            return stream.in.read() < 0 ? Optional.of(first) : Optional.empty();
        } catch (IOException | RuntimeException notComplete) {
            return Optional.empty();
        }
    }

    private JsonNode content(byte kind) throws IOException {
        if (++depth > MAX_DEPTH) {
            throw new IOException("too deep");
        }
        JsonNode content = switch (kind) {
            case TC_NULL -> NODES.nullNode();
            case TC_REFERENCE -> reference(handles.get(handle()));
            case TC_STRING -> text(in.readUTF());
            case TC_LONGSTRING -> text(longText());
            case TC_OBJECT -> object(description());
            case TC_ARRAY -> array(description());
            case TC_ENUM -> constant(description());
            case TC_CLASS -> {
                Description type = description();
                handles.add(type);
                yield NODES.stringNode(type.name);
            }
            case TC_BLOCKDATA -> NODES.binaryNode(in.readNBytes(in.readUnsignedByte()));
            case TC_BLOCKDATALONG -> NODES.binaryNode(in.readNBytes(in.readInt()));
            default -> throw new IOException("unknown content " + kind);
        };
        depth--;
        return content;
    }

    private int handle() throws IOException {
        return in.readInt() - baseWireHandle;
    }

    private static JsonNode reference(Object known) {
        if (known instanceof StringNode text && text.stringValue().length() <= MAX_REPEATED_LENGTH) {
            return text;
        }
        String what = known instanceof ObjectNode object ? object.path(CLASS).asString("") : "…";
        return NODES.objectNode().put("@same", what);
    }

    private JsonNode text(String text) {
        StringNode node = NODES.stringNode(text);
        handles.add(node);
        return node;
    }

    private String longText() throws IOException {
        byte[] bytes = in.readNBytes((int) Math.min(in.readLong(), Integer.MAX_VALUE));
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private JsonNode constant(Description type) throws IOException {
        int handleIndex = handles.size();
        handles.add(type);
        JsonNode name = content(in.readByte());
        handles.set(handleIndex, name);
        return name;
    }

    /** @throws IOException for an object without a class */
    private Description description() throws IOException {
        Description type = descriptionOrNull();
        if (type == null) {
            throw new IOException("no class");
        }
        return type;
    }

    private @Nullable Description descriptionOrNull() throws IOException {
        byte kind = in.readByte();
        if (kind == TC_NULL) {
            return null;
        } else if (kind == TC_REFERENCE) {
            return (Description) handles.get(handle());
        }
        Description type;
        if (kind == TC_PROXYCLASSDESC) {
            type = new Description("proxy");
            handles.add(type);
            type.flags = SC_SERIALIZABLE;
            for (int i = in.readInt(); i > 0; i--) {
                in.readUTF();
            }
        } else if (kind == TC_CLASSDESC) {
            type = new Description(shortened(in.readUTF()));
            in.readLong();
            handles.add(type);
            type.flags = in.readByte();
            fields(type);
        } else {
            throw new IOException("no class");
        }
        annotation(false);
        if (++depth > MAX_DEPTH) {
            throw new IOException("too many parents");
        }
        type.parent = descriptionOrNull();
        depth--;
        return type;
    }

    private static String shortened(String name) {
        return name.length() <= MAX_REPEATED_LENGTH ? name : name.substring(0, MAX_REPEATED_LENGTH) + "…";
    }

    /** Reads the fields of a class. Each is stored as its type letter followed by its name. */
    private void fields(Description type) throws IOException {
        for (int i = in.readUnsignedShort(); i > 0; i--) {
            char kind = (char) in.readByte();
            type.fields.add(kind + shortened(in.readUTF()));
            if (kind == 'L' || kind == '[') {
                content(in.readByte());
            }
        }
    }

    /**
     * Reads the data that a class has written in addition to its fields.
     *
     * @param isAll whether this is all of its data; otherwise binary blocks are left out, because they only hold sizes
     */
    private ArrayNode annotation(boolean isAll) throws IOException {
        ArrayNode all = NODES.arrayNode();
        for (byte kind = in.readByte(); kind != TC_ENDBLOCKDATA; kind = in.readByte()) {
            JsonNode content = content(kind);
            if (isAll || !content.isBinary()) {
                all.add(content);
            }
        }
        return all;
    }

    private JsonNode object(Description type) throws IOException {
        ObjectNode object = NODES.objectNode().put(CLASS, type.name);
        int handleIndex = handles.size();
        handles.add(object);
        List<Description> hierarchy = new ArrayList<>();
        for (Description one = type; one != null && hierarchy.size() < MAX_DEPTH; one = one.parent) {
            hierarchy.addFirst(one);
        }
        ArrayNode extraData = NODES.arrayNode();
        for (Description part : hierarchy) {
            if (part.has(SC_SERIALIZABLE)) {
                for (String field : part.fields) {
                    object.set(field.substring(1), value(field.charAt(0)));
                }
            } else if (!part.has(SC_BLOCK_DATA)) {
                throw new IOException("only the class itself can read this");
            }
            if (part.has(SC_WRITE_METHOD) || part.has(SC_EXTERNALIZABLE)) {
                extraData.addAll(annotation(part.has(SC_EXTERNALIZABLE)));
            }
        }
        JsonNode simple = simplified(type, object, extraData);
        if (simple instanceof StringNode) {
            handles.set(handleIndex, simple);
        }
        return simple;
    }

    /** Shows boxed numbers as plain numbers, and map entries under their keys. */
    private static JsonNode simplified(Description type, ObjectNode object, ArrayNode extraData) {
        if (type.name.startsWith("java.lang.") && object.size() == 2 && object.has("value")) {
            return object.path("value");
        }
        boolean isMap = type.name.endsWith("Map") && extraData.size() % 2 == 0;
        for (int i = 0; isMap && i < extraData.size(); i += 2) {
            object.set(
                    extraData.path(i).isValueNode()
                            ? extraData.path(i).asString("null")
                            : extraData.path(i).toString(),
                    extraData.path(i + 1));
        }
        if (!isMap && !extraData.isEmpty()) {
            object.set(CONTENT, extraData);
        }
        return object;
    }

    private JsonNode array(Description type) throws IOException {
        int handleIndex = handles.size();
        handles.add(type);
        int size = in.readInt();
        char kind = type.name.charAt(1);
        if (kind == 'B') {
            return NODES.binaryNode(in.readNBytes(size));
        }
        ArrayNode array = NODES.arrayNode();
        for (int i = 0; i < size; i++) {
            array.add(value(kind));
        }
        handles.set(handleIndex, array);
        return array;
    }

    private JsonNode value(char kind) throws IOException {
        return switch (kind) {
            case 'B' -> NODES.numberNode(in.readByte());
            case 'C' -> NODES.stringNode(String.valueOf(in.readChar()));
            case 'D' -> NODES.numberNode(in.readDouble());
            case 'F' -> NODES.numberNode(in.readFloat());
            case 'I' -> NODES.numberNode(in.readInt());
            case 'J' -> NODES.numberNode(in.readLong());
            case 'S' -> NODES.numberNode(in.readShort());
            case 'Z' -> NODES.booleanNode(in.readBoolean());
            case 'L', '[' -> content(in.readByte());
            default -> throw new IOException("unknown type " + kind);
        };
    }
}

package org.clusterarium.app.engine.key;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.key.KeyContent.Form;
import org.clusterarium.model.key.KeyContent.Value;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.text.PlainText;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Decodes values that applications have compressed or serialised, for display. It creates none of their objects, and limits the unpacked size. */
final class ValueDecoder {
    /** Maximum unpacked size in bytes. A small compressed value can unpack to gigabytes. */
    static final int MAX_UNPACKED = Math.toIntExact(InputLimit.UNPACKED_VALUE.bytes());

    private static final int MAX_BINARY = 1 << 10;
    private static final int MAX_LAYERS = 3;
    private static final byte[] GZIP = {0x1f, (byte) 0x8b};

    private final ObjectMapper json = new ObjectMapper();

    /** @param isWhole whether these are all bytes of the value */
    Value decode(byte[] stored, boolean isWhole) {
        List<Form> forms = new ArrayList<>();
        byte[] bytes = stored;
        boolean isAll = isWhole;
        while (forms.size() < MAX_LAYERS && startsWith(bytes, GZIP)) {
            Optional<byte[]> unpacked = unpacked(bytes);
            if (unpacked.isEmpty()) {
                break;
            }
            forms.add(Form.GZIP);
            bytes = unpacked.get();
            isAll &= bytes.length < MAX_UNPACKED;
        }
        return read(bytes, isAll, forms, new NodeReply.Text(stored));
    }

    /** @param forms the compression layers found so far; this method adds the format of the content */
    private Value read(byte[] bytes, boolean isAll, List<Form> forms, NodeReply.Text stored) {
        Optional<String> text = text(bytes, isAll);
        if (text.isPresent()) {
            boolean isJson = isAll && isJson(text.get());
            forms.add(isJson ? Form.JSON : Form.TEXT);
            return new Value(forms, text.get(), stored, isAll);
        }
        Optional<JsonNode> object = SerializedObject.read(bytes);
        Optional<JsonNode> tree = object.or(() -> MessagePackValue.read(bytes));
        if (tree.isPresent()) {
            forms.add(object.isPresent() ? Form.JAVA : Form.MESSAGE_PACK);
            return new Value(forms, PlainText.lines(tree.get().toString()), stored, isAll);
        }
        forms.add(Form.BINARY);
        byte[] shown = Arrays.copyOf(bytes, Math.min(bytes.length, MAX_BINARY));
        return new Value(forms, KeyName.exact(shown), stored, isAll && shown.length == bytes.length);
    }

    private static boolean startsWith(byte[] bytes, byte[] start) {
        return bytes.length > start.length && Arrays.equals(bytes, 0, start.length, start, 0, start.length);
    }

    /** Unpacks as much gzip data as possible, even if the end is missing. */
    private static Optional<byte[]> unpacked(byte[] bytes) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            byte[] part = new byte[1 << 13];
            for (int read = in.read(part); read > 0 && all.size() < MAX_UNPACKED; read = in.read(part)) {
                all.write(part, 0, Math.min(read, MAX_UNPACKED - all.size()));
            }
        } catch (IOException damagedOrCut) {
            return all.size() == 0 ? Optional.empty() : Optional.of(all.toByteArray());
        }
        return Optional.of(all.toByteArray());
    }

    /** Returns the bytes as text, or empty if they are not readable UTF-8. In a partial value, the last character may be cut off. */
    private static Optional<String> text(byte[] bytes, boolean isWhole) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        String kept = isWhole ? text : text.replaceFirst("\ufffd+$", "");
        byte[] back = kept.getBytes(StandardCharsets.UTF_8);
        boolean isText = PlainText.lines(kept).equals(kept)
                && Arrays.equals(back, 0, back.length, bytes, 0, Math.min(back.length, bytes.length));
        return isText ? Optional.of(kept) : Optional.empty();
    }

    private boolean isJson(String text) {
        String start = text.stripLeading();
        try {
            return (start.startsWith("{") || start.startsWith("["))
                    && json.readTree(text).isContainer();
        } catch (JacksonException other) {
            return false;
        }
    }
}

package org.clusterarium.app.engine.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads text files that users write. Windows PowerShell 5 writes UTF-16, or UTF-8 with a byte order mark. */
public final class EditedText {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private EditedText() {}

    /**
     * Returns the text without a byte order mark.
     *
     * @throws IOException if the file cannot be read, or is neither UTF-8 nor UTF-16 with such a mark
     */
    public static String read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        // no UTF-8 text has these bytes, and each mark of UTF-16 begins with one of them
        boolean isUtf16 = bytes.length > 0 && (bytes[0] == (byte) 0xFF || bytes[0] == (byte) 0xFE);
        Charset charset = isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }
}

package org.clusterarium.app.engine.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.Charsets;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.BoundedInputStream;
import org.clusterarium.model.text.InputLimit;

/** Turns the bytes of users' files into text: UTF-8, or what a byte order mark names. Windows PowerShell 5 writes UTF-16 with such a mark. */
public final class TextFiles {
    private TextFiles() {}

    /** Makes something of a text. */
    @FunctionalInterface
    public interface Parser<T> {
        T parse(Reader text) throws IOException;
    }

    /**
     * The whole text of a file.
     *
     * @throws IOException if the file cannot be read, is too large, or is in another encoding; the message then says so
     */
    public static String read(Path file, InputLimit size) throws IOException {
        return read(file, size, reader -> {
            String text = reader.readAllAsString();
            // UTF-16 without its mark is valid UTF-8, with a NUL beside each letter
            if (text.indexOf(0) >= 0) {
                throw new CharacterCodingException();
            }
            return text;
        });
    }

    /** As {@link #read(Path, InputLimit)}, for a file that may be too large to hold. */
    public static <T> T read(Path file, InputLimit size, Parser<T> parser) throws IOException {
        try (InputStream bytes = open(file, size)) {
            return parser.parse(decode(bytes, CodingErrorAction.REPORT));
        } catch (CharacterCodingException e) {
            throw new IOException(
                    file + " is not text in UTF-8, or in UTF-16 with a byte order mark. Save it as UTF-8.", e);
        }
    }

    /** The bytes of a file. A file that is too large is refused at once; a pipe or a device when it passes the limit. */
    public static InputStream open(Path file, InputLimit size) throws IOException {
        if (Files.size(file) > size.bytes()) {
            throw new IOException(size.refusal(file.toString()));
        }
        return BoundedInputStream.builder()
                .setInputStream(Files.newInputStream(file))
                .setMaxCount(size.bytes() + 1)
                .setOnMaxCount((_, _) -> {
                    throw new IOException(size.refusal(file.toString()));
                })
                .get();
    }

    /** All bytes of a file, within a limit as for {@link #open}. */
    public static byte[] bytes(Path file, InputLimit size) throws IOException {
        try (InputStream in = open(file, size)) {
            return in.readAllBytes();
        }
    }

    /**
     * The text of a stream, without its byte order mark.
     *
     * @param onBadBytes what happens to bytes that are no characters
     */
    public static Reader decode(InputStream bytes, CodingErrorAction onBadBytes) throws IOException {
        BOMInputStream marked = BOMInputStream.builder()
                .setInputStream(bytes)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
        return new InputStreamReader(
                marked,
                Charsets.toCharset(marked.getBOMCharsetName(), StandardCharsets.UTF_8)
                        .newDecoder()
                        .onMalformedInput(onBadBytes));
    }
}

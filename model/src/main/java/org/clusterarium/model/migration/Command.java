package org.clusterarium.model.migration;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;

/** A command of a replication stream, or for the target. Unlike {@link NodeCommand} it never copies its words, because there are millions. */
public final class Command {
    public static final Command MULTI = of("MULTI");
    public static final Command EXEC = of("EXEC");

    /** What a command costs besides its words, in memory and on the wire. */
    private static final int BYTES_PER_WORD = 24;

    private final List<byte[]> words;

    /** @param words the name first; they belong to the command from now on */
    public Command(List<byte[]> words) {
        this.words = words;
    }

    /** @param words arrays of bytes, keys, or anything whose text is the word */
    public static Command of(Object... words) {
        List<byte[]> all = new ArrayList<>(words.length);
        for (Object word : words) {
            all.add(
                    switch (word) {
                        case byte[] bytes -> bytes;
                        case Key key -> key.bytes();
                        default -> word.toString().getBytes(StandardCharsets.UTF_8);
                    });
        }
        return new Command(all);
    }

    public static Command select(int database) {
        return of("SELECT", database);
    }

    /** The same with a key as its last word. */
    public Command with(Key key) {
        List<byte[]> all = new ArrayList<>(words.size() + 1);
        all.addAll(words);
        all.add(key.bytes());
        return new Command(all);
    }

    /** In capitals. */
    public String name() {
        return text(0).toUpperCase(Locale.ROOT);
    }

    /** Number of words, with the name. */
    public int size() {
        return words.size();
    }

    public byte[] word(int position) {
        return words.get(position);
    }

    /** One character for each byte; empty if there are fewer words. */
    public String text(int position) {
        return position < words.size() ? new String(words.get(position), StandardCharsets.ISO_8859_1) : "";
    }

    /** About how much memory it takes. */
    public long bytes() {
        long bytes = 0;
        for (byte[] word : words) {
            bytes += word.length + BYTES_PER_WORD;
        }
        return bytes;
    }

    public void writeTo(CommandBuffer buffer) {
        buffer.begin(words.size());
        words.forEach(buffer::word);
    }

    /** Only the name: the other words belong to the user. */
    @Override
    public String toString() {
        return name();
    }
}

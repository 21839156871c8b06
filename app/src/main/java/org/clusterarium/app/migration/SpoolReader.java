package org.clusterarium.app.migration;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.migration.Command;
import org.clusterarium.model.migration.Position;
import org.jspecify.annotations.Nullable;

/** Reads the commands of a spool, as far as they have arrived completely. */
final class SpoolReader {
    private static final int USUAL_BYTES = 256 << 10;
    private static final int LONGEST_NUMBER = 10;
    private static final int TEN = 10;

    private final Spool spool;
    /** The bytes from {@link #bytes} on. */
    private ByteBuffer held = ByteBuffer.allocate(USUAL_BYTES).flip();

    private long bytes;
    private int database;

    SpoolReader(Spool spool, Position from) {
        this.spool = spool;
        this.bytes = from.bytes();
        this.database = from.database();
    }

    /** After the last command that was read. */
    Position position() {
        return new Position(bytes, database);
    }

    /**
     * The next command; null if there is none yet.
     *
     * @throws IOException also if the file is damaged
     */
    @Nullable
    Command next() throws IOException {
        while (true) {
            int start = held.position();
            Command command = parse();
            if (command != null) {
                bytes += held.position() - start;
                if (command.size() == 2 && command.name().equals("SELECT")) {
                    database = Integer.parseInt(command.text(1));
                }
                return command;
            }
            held.position(start);
            if (!fill()) {
                return null;
            }
        }
    }

    private boolean fill() throws IOException {
        long next = bytes + held.remaining();
        long available = spool.end() - next;
        if (available <= 0) {
            return false;
        }
        int wanted = (int) Math.min(Integer.MAX_VALUE - Long.BYTES, Math.max(USUAL_BYTES, 2L * held.remaining()));
        held = wanted == held.capacity()
                ? held.compact()
                : ByteBuffer.allocate(wanted).put(held);
        held.limit((int) Math.min(held.capacity(), held.position() + available));
        while (held.hasRemaining()) {
            next += spool.read(next, held);
        }
        held.flip();
        return true;
    }

    private @Nullable Command parse() throws IOException {
        long count = number('*');
        List<byte[]> words = new ArrayList<>();
        while (words.size() < count) {
            long length = number('$');
            if (length < 0 || held.remaining() < length + 2) {
                return null;
            }
            byte[] word = new byte[(int) length];
            held.get(word).position(held.position() + 2);
            words.add(word);
        }
        return count < 0 ? null : new Command(words);
    }

    /** A line such as {@code *3}; -1 if it is not complete. */
    private long number(char type) throws IOException {
        if (held.hasRemaining() && held.get() != type) {
            throw damaged();
        }
        long number = 0;
        for (int digits = 0; held.remaining() >= 2; digits++) {
            byte next = held.get();
            if (next == '\r' && held.get() == '\n') {
                return number;
            } else if (next < '0' || next > '9' || digits == LONGEST_NUMBER) {
                throw damaged();
            }
            number = number * TEN + next - '0';
        }
        return -1;
    }

    private IOException damaged() {
        return new IOException("No command at position " + bytes);
    }
}

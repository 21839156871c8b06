package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeAddress;

/** Downloads an RDB snapshot from a server with SYNC, as {@code redis-cli --rdb} does. The file is either preceded by its length or ends with an EOF mark. Blocks. */
public final class RdbDownload {
    /**
     * Asks Valkey for its newest format, by the highest version that it accepts. Otherwise it streams an older format, and ends the transfer at the first value that
     * this format lacks. Redis refuses the option.
     */
    public static final NodeCommand ANNOUNCE_VERSION = NodeCommand.of("REPLCONF", "version", "255.255.255");

    /** The option without which a server writes an RDB file to its disk for each transfer. */
    public static final String DISKLESS_SYNC = "repl-diskless-sync";

    private static final List<String> SETTINGS =
            List.of("save", DISKLESS_SYNC, "repl-diskless-load", "rdb-del-sync-files", "rdbcompression");
    private static final List<NodeCommand> QUESTIONS = Stream.concat(
                    Stream.of(NodeCommand.of("INFO")),
                    SETTINGS.stream().map(name -> NodeCommand.of("CONFIG", "GET", name)))
            .toList();

    /** Maximum time between two bytes. A server that is still writing the file sends empty lines as keep-alives. */
    private static final int SILENCE_MILLIS = 60_000;

    /**
     * Used memory from which a diskless transfer is offered. The server then first waits for other replicas (5 s by default), so with less memory a file on disk is
     * faster.
     */
    static final long LARGE_BYTES = 1L << 30;

    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MARK_BYTES = 40;
    private static final String EOF_PREFIX = "$EOF:";

    private final DirectSocket socket;
    private final NodeAddress node;

    /** @param node for messages */
    public RdbDownload(DirectSocket socket, NodeAddress node) {
        this.socket = socket;
        this.node = node;
    }

    /**
     * Requests the snapshot and writes it to the sink. Returns its size in bytes.
     *
     * @param largeBytes used memory from which a diskless transfer is offered
     * @throws RefusedException if the transfer would leave a dump on a server without persistence
     */
    long downloadTo(OutputStream sink, long largeBytes) throws IOException {
        socket.timeout(SILENCE_MILLIS);
        // ask for the file only. Servers before 7.0 refuse this and also send the replication stream, which is not read
        socket.ask(NodeCommand.of("REPLCONF", "rdb-only", "1"));
        socket.write(QUESTIONS);
        InfoReply info = InfoReply.of(socket.reply());
        Map<String, String> settings = new HashMap<>();
        for (String name : SETTINGS) {
            socket.reply().items().stream()
                    .skip(1)
                    .flatMap(value -> value.text().stream())
                    .findFirst()
                    .ifPresent(value -> settings.put(name, value));
        }
        if (leavesDump(info, settings)) {
            throw new RefusedException(CopyObstacle.DUMP_WOULD_STAY, node.hostAndPort());
        }
        boolean savesSnapshots = !settings.getOrDefault("save", "").isEmpty();
        if (info.number("used_memory").orElse(0) >= largeBytes || !savesSnapshots || compressesFiles(settings)) {
            socket.ask(NodeCommand.of("REPLCONF", "capa", "eof"));
            socket.ask(ANNOUNCE_VERSION);
        }
        socket.write(List.of(NodeCommand.of("SYNC")));
        return receive(sink);
    }

    /** Whether the server would write a file for the transfer, never replace it, and load its old keys at the next start. */
    private static boolean leavesDump(InfoReply info, Map<String, String> settings) {
        // a replica has such a file from its own sync
        boolean hasDump = info.text("role").equals(Optional.of("slave"))
                && settings.getOrDefault("repl-diskless-load", "disabled").equals("disabled");
        return "".equals(settings.get("save"))
                && "no".equals(settings.get(DISKLESS_SYNC))
                && !"yes".equals(settings.get("rdb-del-sync-files"))
                && info.number("aof_enabled").orElse(0) == 0
                && !compressesFiles(settings)
                && !hasDump;
    }

    /** Whether Valkey compresses its files as a whole. It then sends us no file: it streams plain data if we offer that, and refuses otherwise. */
    private static boolean compressesFiles(Map<String, String> settings) {
        return !List.of("yes", "no", "lzf").contains(settings.getOrDefault("rdbcompression", "yes"));
    }

    /** Reads the RDB file that follows SYNC or PSYNC. Returns its size in bytes. */
    public long receive(OutputStream sink) throws IOException {
        String header = socket.line();
        while (header.isEmpty()) {
            header = socket.line();
        }
        if (header.startsWith("-")) {
            throw new IOException(node.hostAndPort() + " does not send its data: " + header.substring(1));
        }
        if (header.startsWith(EOF_PREFIX) && header.length() == EOF_PREFIX.length() + MARK_BYTES) {
            return copyUntilMark(sink, header.substring(EOF_PREFIX.length()).getBytes(StandardCharsets.ISO_8859_1));
        }
        try {
            long length = Long.parseLong(header.startsWith("$") ? header.substring(1) : "");
            return copyExactly(sink, length);
        } catch (NumberFormatException e) {
            throw new IOException(node.hostAndPort() + " does not send its data: " + header, e);
        }
    }

    private long copyExactly(OutputStream sink, long length) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long left = length;
        while (left > 0) {
            int read = socket.read(buffer, 0, (int) Math.min(buffer.length, left));
            if (read < 0) {
                throw new IOException(node.hostAndPort() + " ended the connection with " + left + " bytes missing");
            }
            sink.write(buffer, 0, read);
            left -= read;
        }
        return length;
    }

    /** Copies the data up to the EOF mark and returns their size. The last bytes are held back, because they may be the mark. */
    private long copyUntilMark(OutputStream sink, byte[] mark) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES + MARK_BYTES];
        int held = 0;
        long size = 0;
        while (held < MARK_BYTES || !Arrays.equals(Arrays.copyOfRange(buffer, held - MARK_BYTES, held), mark)) {
            if (held > MARK_BYTES) {
                int dataBytes = held - MARK_BYTES;
                sink.write(buffer, 0, dataBytes);
                size += dataBytes;
                System.arraycopy(buffer, dataBytes, buffer, 0, MARK_BYTES);
                held = MARK_BYTES;
            }
            int read = socket.read(buffer, held, buffer.length - held);
            if (read < 0) {
                throw new IOException(node.hostAndPort() + " ended the connection before all data were sent");
            }
            held += read;
        }
        sink.write(buffer, 0, held - MARK_BYTES);
        return size + held - MARK_BYTES;
    }
}

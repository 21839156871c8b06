package org.clusterarium.app.engine.migration;

import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.app.engine.connect.DirectSocket;
import org.clusterarium.app.engine.connect.RdbDownload;
import org.clusterarium.app.engine.storage.OwnerOnly;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.migration.StreamHead;
import org.clusterarium.model.text.PlainText;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/**
 * Follows one source master as a replica, and writes what it sends into a spool.
 *
 * <p>It always acknowledges offset 0. Otherwise WAIT would count it as a replica that has the write, although it can never become master.
 */
final class Receiver implements AutoCloseable {
    private static final NodeCommand ACK = NodeCommand.of("REPLCONF", "ACK", 0);
    /**
     * The ACK for Valkey, which refuses CLUSTER SETSLOT unless all replicas of version 8 or newer acknowledge it. This ACK lowers the announced version again, in
     * the only form of REPLCONF that gets no reply.
     */
    private static final NodeCommand ACK_TO_VALKEY = NodeCommand.of("REPLCONF", "version", "7.2.4", "ACK", 0);

    /** Sentinels ignore a replica with this port. With the usual 0, they would permanently list it as a dead replica. */
    private static final int NO_PORT = 65_536;

    private static final int READ_MILLIS = 100;
    private static final long SILENCE_MILLIS = 60_000;
    private static final long ACK_INTERVAL_MILLIS = 1_000;
    private static final long FAST_ACK_PERIOD_MILLIS = 2_000;
    private static final int BUFFER_BYTES = 256 << 10;

    private final Side source;
    private final NodeAddress master;
    private final String runId;
    private final Streams streams;
    private volatile Optional<DirectSocket> connection = Optional.empty();
    private volatile boolean isClosed;
    private NodeCommand acknowledgement = ACK;

    Receiver(Side source, Layout.Master master, Streams streams) {
        this.source = source;
        this.master = master.address();
        this.runId = master.runId();
        this.streams = streams;
    }

    /** Whether the process that it was made for is a master in this layout. */
    boolean followsMasterOf(Layout layout) {
        return layout.masterAt(master).filter(now -> now.runId().equals(runId)).isPresent();
    }

    boolean isClosed() {
        return isClosed;
    }

    /**
     * Blocks until the connection ends.
     *
     * @param earlier the stream that this master may be able to continue
     * @throws MigrationException with the reason
     */
    void run(Optional<Spool> earlier) {
        SlotSet stableBefore = source.lastLayout().stableAt(master);
        try (DirectSocket link = source.connect(master, "PSYNC")) {
            connection = Optional.of(link);
            String[] answer = requestSync(link, earlier).split(" ", -1);
            boolean isFullSync = answer[0].equals("+FULLRESYNC");
            Spool spool = isFullSync
                    ? streams.begin(
                            master,
                            new StreamHead(
                                    answer[1], Long.parseLong(answer[2]), stableBefore.and(awaitStableSlots()), -1))
                    : earlier.orElseThrow(
                            () -> new IOException("The server continues a stream that was not asked for"));
            spool.connected(master);
            try {
                if (!streams.all().contains(spool)) {
                    throw new IOException("The stream was discarded meanwhile");
                } else if (isFullSync) {
                    download(link, spool);
                } else if (answer.length > 1) {
                    onDisk(spool, () -> spool.continuedAs(answer[1]));
                }
                follow(link, spool);
            } finally {
                spool.disconnected();
            }
        } catch (IOException e) {
            throw Side.lost(master, e);
        }
    }

    /** Returns the stable slots of the master. Retries for up to a minute, because a large master does not answer while it forks. */
    private SlotSet awaitStableSlots() throws IOException {
        for (long deadline = Pace.millis() + SILENCE_MILLIS;
                !isClosed && Pace.millis() < deadline;
                Pace.sleep(READ_MILLIS)) {
            Layout layout = source.poll();
            if (layout.masterAt(master).isPresent()) {
                return layout.stableAt(master);
            }
        }
        throw new IOException("The server is no master any more");
    }

    /** Does the handshake of a replica, and returns the reply to PSYNC: {@code +CONTINUE} or {@code +FULLRESYNC}. */
    private String requestSync(DirectSocket link, Optional<Spool> earlier) throws IOException {
        link.timeout(SILENCE_MILLIS);

        link.ask(NodeCommand.of("REPLCONF", "capa", "eof", "capa", "psync2"));
        acknowledgement = link.ask(RdbDownload.ANNOUNCE_VERSION).isOk() ? ACK_TO_VALKEY : ACK;
        if (source.hasSentinels()) {
            link.ask(NodeCommand.of("REPLCONF", "listening-port", NO_PORT));
        }
        link.write(List.of(
                earlier.map(spool -> NodeCommand.of("PSYNC", spool.head().replicationId(), spool.endOffset() + 1))
                        .orElse(NodeCommand.of("PSYNC", "?", -1))));
        String answer = "";
        while (answer.isEmpty() && !isClosed) {
            answer = link.line();
        }
        if (answer.startsWith("-")) {
            MigrationException refusal =
                    MigrationException.answered(master, "PSYNC", new NodeReply.Error(answer.substring(1)));
            boolean isForbidden = Set.of(Kind.NOT_PERMITTED, Kind.REFUSED)
                            .contains(refusal.notice().kind())
                    && !answer.contains("BGSAVE");
            throw isForbidden
                    ? new MigrationException(Kind.NO_REPLICATION, source.name(), PlainText.line(answer.substring(1)))
                    : new MigrationException(Kind.NOT_NOW, master.hostAndPort(), PlainText.line(answer.substring(1)));
        } else if (!answer.matches("\\+CONTINUE( \\w+)?|\\+FULLRESYNC \\w+ [0-9]{1,18}")) {
            throw new IOException("No answer to PSYNC");
        }
        return answer;
    }

    private void download(DirectSocket link, Spool spool) throws IOException {
        try (FileChannel file = OwnerOnly.appendBytes(spool.snapshot())) {
            long bytes = new RdbDownload(link, master).receive(new OutputStream() {
                @Override
                public void write(int one) {
                    write(new byte[] {(byte) one}, 0, 1);
                }

                @Override
                public void write(byte[] some, int from, int length) {
                    ByteBuffer rest = ByteBuffer.wrap(some, from, length);
                    while (rest.hasRemaining()) {
                        onDisk(spool, () -> file.write(rest));
                    }
                }
            });
            onDisk(spool, () -> {
                file.force(false);
                spool.snapshotArrived(bytes);
            });
        }
    }

    private void follow(DirectSocket link, Spool spool) throws IOException {
        link.timeout(READ_MILLIS);
        byte[] buffer = new byte[BUFFER_BYTES];
        long began = Pace.millis();
        long lastReceived = began;
        long lastAckMillis = began - ACK_INTERVAL_MILLIS;
        while (!isClosed) {
            long now = Pace.millis();
            // send ACKs often at first: after a snapshot, the master waits for one that follows the end of its fork
            long ackInterval = now - began < FAST_ACK_PERIOD_MILLIS ? READ_MILLIS : ACK_INTERVAL_MILLIS;
            if (now - lastAckMillis >= ackInterval) {
                link.write(List.of(acknowledgement));
                lastAckMillis = now;
            }
            try {
                int read = link.read(buffer, 0, buffer.length);
                if (read < 0) {
                    throw new IOException("the server closed the connection");
                }
                lastReceived = now;
                onDisk(spool, () -> spool.append(buffer, read));
                streams.signalWork();
            } catch (SocketTimeoutException silent) {
                if (now - lastReceived > SILENCE_MILLIS) {
                    throw silent;
                }
            }
        }
    }

    /** Work on the disk, whose failures must not be mistaken for those of the connection. */
    private interface DiskWork {
        void run() throws IOException;
    }

    private static void onDisk(Spool spool, DiskWork work) {
        try {
            work.run();
        } catch (IOException e) {
            throw Folders.failed(spool.folder(), e);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        connection.ifPresent(DirectSocket::close);
    }
}

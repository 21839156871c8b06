package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;
import org.clusterarium.app.engine.connect.DataSource.KeyWriter;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.RespReader;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.observe.ExpectedServers;
import org.clusterarium.model.observe.ServerIdentity;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;

/** A blocking connection to a server, for one thread. Any thread may close it. Only {@link ServerGateway} hands one to other packages. */
public final class DirectSocket implements KeyWriter {
    /** Index of the MIGRATE argument that holds the timeout in milliseconds. */
    private static final int MIGRATE_TIMEOUT = 5;

    private static final int PINGS = 5;
    private static final NodeCommand PING = NodeCommand.of("PING");

    private static final Pattern TIMEOUT = Pattern.compile("[0-9]{1,9}");

    private final String name;
    private final Socket socket;
    private final InputStream in;
    private final RespReader reader = new RespReader();
    private long timeoutNanos;
    private boolean discardsUnsent;
    private long roundTripNanos;

    private ServerIdentity identity = ServerIdentity.UNKNOWN;

    private DirectSocket(NodeAddress node, Socket socket) throws IOException {
        this.name = node.hostAndPort();
        this.socket = socket;
        this.in = socket.getInputStream();
    }

    /**
     * Connects and logs in. Blocks.
     *
     * @param node the address at which the node is reachable
     */
    static DirectSocket open(GatewayOptions options, NodeAddress node) throws IOException {
        return open(options, node, ClientName.COMMANDS);
    }

    /** @param greeting the commands that name the connection */
    static DirectSocket open(GatewayOptions options, NodeAddress node, List<NodeCommand> greeting) throws IOException {
        return open(
                options,
                node,
                greeting,
                List.of(),
                options.limits().connectTimeout().toMillis());
    }

    /**
     * Connects, logs in, and returns once the connection has proven to reach the expected server.
     *
     * @param first commands that travel with the proof, which saves a round trip. They must change nothing, because another server may get them too. The caller reads their replies
     * @param timeoutMillis for the replies of the proof
     */
    static DirectSocket open(
            GatewayOptions options,
            NodeAddress node,
            List<NodeCommand> greeting,
            List<NodeCommand> first,
            long timeoutMillis)
            throws IOException {
        Endpoints.Dial dial = options.endpoints().dial(node);
        while (true) {
            try {
                return openAt(options, dial, greeting, first, timeoutMillis);
            } catch (IOException e) {
                boolean isUnexplained = !dial.wasReached()
                        && ProtocolProbe.mayExplain(e, options.tls().enabled());
                if (!dial.movesOn(
                        isUnexplained
                                ? ProtocolProbe.explain(options, dial.endpoint())
                                        .orElse(e)
                                : e)) {
                    throw (IOException) dial.failure();
                }
            }
        }
    }

    /** Asks the server at an endpoint who it is, whichever node that may be. Blocks. */
    static ServerIdentity identify(GatewayOptions options, NodeAddress endpoint) throws IOException {
        try (DirectSocket socket = loggedIn(options, endpoint, endpoint, "")) {
            return socket.greet(ClientName.COMMANDS, ServerIdentity.QUESTIONS, List.of());
        }
    }

    private static DirectSocket openAt(
            GatewayOptions options,
            Endpoints.Dial dial,
            List<NodeCommand> greeting,
            List<NodeCommand> first,
            long timeoutMillis)
            throws IOException {
        NodeAddress node = dial.node();
        while (true) {
            DirectSocket socket = loggedIn(options, node, dial.endpoint(), dial.announcedName());
            try {
                socket.timeout(timeoutMillis);
                if (dial.accepts(socket.greet(greeting, options.servers().questions(node), first))) {
                    if (socket.socket instanceof SSLSocket secured) {
                        options.tlsMaterial().notePeer(node, secured);
                    }
                    return socket;
                }
            } catch (IOException | RuntimeException e) {
                socket.close();
                throw e;
            }
            socket.close();
        }
    }

    private static DirectSocket loggedIn(
            GatewayOptions options, NodeAddress node, NodeAddress endpoint, String announcedName) throws IOException {
        int timeout = (int) options.limits().connectTimeout().toMillis();
        Socket socket = connected(options, endpoint, timeout);
        try {
            DirectSocket direct = new DirectSocket(
                    node,
                    options.tls().enabled() ? options.tlsMaterial().secured(socket, endpoint, announcedName) : socket);
            direct.timeout(timeout);
            direct.logIn(node, options.secrets());

            return direct;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static <T> T await(CompletionStage<T> stage) throws IOException {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException failed) {
            throw Failures.cause(failed) instanceof IOException why ? why : new IOException(failed);
        }
    }

    /** A TCP connection to an endpoint, with this timeout for connecting and for reading. */
    static Socket connected(GatewayOptions options, NodeAddress endpoint, int timeoutMillis) throws IOException {
        InetSocketAddress route = await(options.route(endpoint));
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.connect(
                    route.isUnresolved() ? new InetSocketAddress(route.getHostString(), route.getPort()) : route,
                    timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e instanceof SocketTimeoutException
                    ? new TroubleException(TroubleKind.TIMED_OUT, String.valueOf(e.getMessage()))
                    : e;
        }
    }

    private void logIn(NodeAddress node, SecretSupplier secrets) throws IOException {
        Optional<NodeSecret> usual = secrets.secretFor(node);
        if (usual.isPresent() && secrets.isUnconfirmed(node)) {
            usual.get().requireWanted(ask(PING));
        }
        Optional<NodeSecret> secret = await(secrets.confirmedFor(node));
        if (secret.isPresent()) {
            NodeSecret.requireAccepted(ask(secret.get().command()));
        }
    }

    private ServerIdentity greet(List<NodeCommand> greeting, List<NodeCommand> questions, List<NodeCommand> first)
            throws IOException {
        write(ClusterGateway.flat(List.of(greeting, questions, first)));
        List<NodeReply> replies = new ArrayList<>();
        while (replies.size() < greeting.size() + questions.size()) {
            replies.add(reply());
            ClientName.requireServed(replies.getLast());
        }
        identity = ServerIdentity.of(replies.subList(greeting.size(), replies.size()));
        return identity;
    }

    /** Proves the identity again if the server could not tell it at first, or another server has been accepted at this address since. No reply may be due. */
    void requireExpected(ExpectedServers servers, NodeAddress node) throws IOException {
        if (!servers.isExpected(node, identity)
                && !servers.search(node).accepts(greet(List.of(), servers.questions(node), List.of()))) {
            throw new IOException(name + " now leads to another server");
        }
    }

    /** Returns the timeout argument of a MIGRATE command, or 0 for other commands. The server may stay silent for that long. */
    static long blockingMillis(NodeCommand command) {
        if (!command.name().equals("MIGRATE")) {
            return 0;
        }
        String text = command.text(MIGRATE_TIMEOUT);
        return TIMEOUT.matcher(text).matches() ? Long.parseLong(text) : 0;
    }

    /**
     * Sets the read timeout.
     *
     * @param millis maximum time between two bytes, at least 1; a whole reply may take twice that, plus the transfer time on a slow network
     */
    public void timeout(long millis) throws IOException {
        timeoutNanos = TimeUnit.MILLISECONDS.toNanos(millis);
        socket.setSoTimeout((int) Math.min(Integer.MAX_VALUE, millis));
    }

    /** Returns the shortest round-trip time of five PINGs. It is measured at the first call. */
    long roundTripNanos() throws IOException {
        long shortest = roundTripNanos == 0 ? Long.MAX_VALUE : roundTripNanos;
        for (int i = 0; i < PINGS && roundTripNanos == 0; i++) {
            long began = System.nanoTime();
            ask(PING);
            shortest = Math.min(shortest, System.nanoTime() - began);
        }
        roundTripNanos = shortest;
        return shortest;
    }

    /** Sets SO_LINGER to 0, so that unsent data is discarded when the connection closes or this process ends. */
    void discardUnsentOnClose() throws IOException {
        if (!discardsUnsent) {
            socket.setSoLinger(true, 0);
            discardsUnsent = true;
        }
    }

    /** Writes commands in one piece. */
    public void write(List<NodeCommand> commands) throws IOException {
        CommandBuffer buffer = new CommandBuffer();
        commands.forEach(buffer::add);
        write(buffer);
    }

    @Override
    public void write(CommandBuffer commands) throws IOException {
        commands.sendTo(socket.getOutputStream());
    }

    /** Sends one command and waits for its reply. */
    public NodeReply ask(NodeCommand question) throws IOException {
        write(List.of(question));
        return reply();
    }

    /** Reads the next reply, within the size limit for replies about the server's state. */
    @Override
    public NodeReply reply() throws IOException {
        return reply(ReplyBound.QUESTION);
    }

    /**
     * Reads the next reply.
     *
     * @throws IOException also if the reply is malformed, exceeds the bound, or times out
     */
    NodeReply reply(ReplyBound bound) throws IOException {

        NodeReply reply = reader.next(bound);
        long began = reply == null ? System.nanoTime() : 0;
        for (long received = 0; reply == null; reply = reader.next(bound)) {
            received += fill();
            long usualNanos = received * TimeUnit.SECONDS.toNanos(1) / bound.bytesPerSecond();
            if (System.nanoTime() - began - usualNanos > 2 * timeoutNanos) {
                throw new SocketTimeoutException(name + " sends its answer too slowly");
            }
        }
        return reply;
    }

    /** Reads this number of replies, which may be large enough to hold keys and values. */
    public List<NodeReply> replies(int count) throws IOException {
        List<NodeReply> replies = new ArrayList<>(count);
        while (replies.size() < count) {
            replies.add(reply(ReplyBound.DATA));
        }
        return replies;
    }

    /** The next line, without its end. */
    public String line() throws IOException {
        String line;
        while ((line = reader.line()) == null) {
            fill();
        }
        return line;
    }

    /** Reads raw bytes that are not a RESP reply. Returns their number, or -1 at the end of the connection. */
    public int read(byte[] into, int from, int length) throws IOException {
        return reader.read(in, into, from, length);
    }

    /** Whether the server has ended a connection on which no reply is due. Waits for this long, and changes the timeout. */
    boolean endsWithin(long millis) {
        try {
            timeout(millis);
            fill();
            return true;
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException);
        }
    }

    private int fill() throws IOException {
        int count = reader.fill(in);
        if (count < 0) {
            throw new IOException(name + " ended the connection");
        }
        return count;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException alreadyClosed) {
            // nothing is left to close
        }
    }
}

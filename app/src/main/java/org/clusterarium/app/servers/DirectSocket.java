package org.clusterarium.app.servers;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import org.clusterarium.app.servers.DataSource.KeyWriter;
import org.clusterarium.app.servers.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;

/** A connection to a server for one thread that waits for its answers: for what needs no more, and has no time for more. */
final class DirectSocket implements KeyWriter {
    /** Where MIGRATE has its timeout in milliseconds. */
    private static final int MIGRATE_TIMEOUT = 5;

    private static final int PINGS = 5;
    private static final List<NodeCommand> PING = List.of(NodeCommand.of("PING"));

    private static final Pattern TIMEOUT = Pattern.compile("[0-9]{1,9}");

    private final Socket socket;
    private final RespReplyReader in;
    private boolean forgets;
    private long roundTripNanos;

    private DirectSocket(NodeAddress node, Socket socket, int patienceMillis) throws IOException {
        this.socket = socket;
        this.in = new RespReplyReader(socket.getInputStream(), node, patienceMillis);
    }

    /**
     * Connects and logs in. Blocks.
     *
     * @param node where it is reached
     */
    static DirectSocket open(GatewayOptions options, NodeAddress node) throws IOException {
        Optional<TroubleException> unusable = TlsMaterial.trouble(options.tls());
        if (unusable.isPresent()) {
            throw unusable.get();
        }
        InetSocketAddress way = way(options, node);
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            InetSocketAddress resolved =
                    way.isUnresolved() ? new InetSocketAddress(way.getHostString(), way.getPort()) : way;
            int patience = (int) options.limits().connectTimeout().toMillis();
            connect(socket, resolved, patience);
            socket.setSoTimeout(patience);
            DirectSocket direct = new DirectSocket(
                    node, options.tls().enabled() ? secured(socket, node, resolved, options) : socket, patience);
            direct.logIn(node, options.secrets());
            return direct;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static InetSocketAddress way(GatewayOptions options, NodeAddress node) throws IOException {
        try {
            return options.tunnel().route(node).toCompletableFuture().join();
        } catch (CompletionException none) {
            throw none.getCause() instanceof IOException why ? why : new IOException(none);
        }
    }

    private static Socket secured(Socket socket, NodeAddress node, InetSocketAddress way, GatewayOptions options)
            throws IOException {
        try {
            return TlsMaterial.secured(socket, node, options.tls());
        } catch (SocketTimeoutException e) {
            // a server without TLS takes the greeting for the beginning of a command and waits for the rest
            if (ProtocolProbe.speaksPlain(way, options.limits().connectTimeout())) {
                throw new TroubleException(TroubleKind.TLS_NOT_SPOKEN, String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }

    private static void connect(Socket socket, InetSocketAddress address, int patienceMillis) throws IOException {
        try {
            socket.connect(address, patienceMillis);
        } catch (SocketTimeoutException e) {
            throw new TroubleException(TroubleKind.TIMED_OUT, String.valueOf(e.getMessage()));
        }
    }

    private void logIn(NodeAddress node, SecretSupplier secrets) throws IOException {
        Optional<NodeSecret> usual = secrets.secretFor(node);
        if (usual.isPresent() && secrets.isDoubtful(node)) {
            write(PING);
            usual.get().requireWanted(reply());
        }
        Optional<NodeSecret> secret = whenConfirmed(node, secrets);
        if (secret.isPresent()) {
            String password = new String(secret.get().password());
            NodeCommand command = secret.get()
                    .user()
                    .map(user -> NodeCommand.of("AUTH", user, password))
                    .orElse(NodeCommand.of("AUTH", password));
            write(List.of(command));
            if (reply() instanceof NodeReply.Failure refused) {
                throw new LoginRefusedException(refused);
            }
        }
    }

    private static Optional<NodeSecret> whenConfirmed(NodeAddress node, SecretSupplier secrets) throws IOException {
        try {
            return secrets.confirmedFor(node).toCompletableFuture().join();
        } catch (CompletionException refused) {
            throw refused.getCause() instanceof IOException told ? told : new IOException(refused);
        }
    }

    /** How long the server itself may take: MIGRATE says so, and until then its silence means nothing. */
    static long ownMillis(NodeCommand command) {
        if (!command.name().equals("MIGRATE")) {
            return 0;
        }
        String text = command.text(MIGRATE_TIMEOUT);
        return TIMEOUT.matcher(text).matches() ? Long.parseLong(text) : 0;
    }

    /** @param millis between two bytes, at least 1; twice that for a whole reply, and what a slow network needs for a long one */
    void patience(long millis) throws IOException {
        in.patience(millis);
        socket.setSoTimeout((int) Math.min(Integer.MAX_VALUE, millis));
    }

    /** The way there and back, at its shortest; found out by a few questions when it is first asked for. */
    long roundTripNanos() throws IOException {
        long shortest = roundTripNanos == 0 ? Long.MAX_VALUE : roundTripNanos;
        for (int i = 0; i < PINGS && roundTripNanos == 0; i++) {
            long began = System.nanoTime();
            write(PING);
            reply();
            shortest = Math.min(shortest, System.nanoTime() - began);
        }
        roundTripNanos = shortest;
        return shortest;
    }

    /** What the server has not taken when the connection ends, be it with this process, never reaches it. */
    void forgetAtTheEnd() throws IOException {
        if (!forgets) {
            socket.setSoLinger(true, 0);
            forgets = true;
        }
    }

    /** Writes commands in one piece. */
    void write(List<NodeCommand> commands) throws IOException {
        CommandBuffer buffer = new CommandBuffer();
        commands.forEach(buffer::add);
        write(buffer);
    }

    @Override
    public void write(CommandBuffer commands) throws IOException {
        commands.sendTo(socket.getOutputStream());
    }

    InputStream in() {
        return in;
    }

    /** Without its end. */
    String line() throws IOException {
        return in.line();
    }

    /** The reply to a question about the server, as {@link RespReplyReader#reply}. */
    @Override
    public NodeReply reply() throws IOException {
        return reply(ReplyBound.QUESTION);
    }

    /** As {@link RespReplyReader#reply}. */
    NodeReply reply(ReplyBound most) throws IOException {
        return in.reply(most);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException alreadyClosed) {
            // nothing is left to close
        }
    }

    /** The server does not let this user in. */
    static final class LoginRefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        private final transient NodeReply.Failure reply;

        LoginRefusedException(NodeReply.Failure reply) {
            super(reply.message());
            this.reply = reply;
        }

        NodeReply.Failure reply() {
            return reply;
        }
    }
}

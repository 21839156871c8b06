package org.clusterarium.app.support;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.RespReader;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.topology.NodeAddress;

/** Stands in front of real servers. It answers OK to some commands and drops them, or changes replies. */
public final class LyingProxy implements AutoCloseable {
    /** The server answers it with OK, in the right place among the other replies. */
    private static final NodeCommand SAY_OK = NodeCommand.of("PING", "OK");

    private final Queue<AutoCloseable> sockets = new ConcurrentLinkedQueue<>();
    private final AtomicInteger dropped = new AtomicInteger();
    private final Pattern drops;

    private final UnaryOperator<NodeCommand> substitute;

    /** @param drops matches the beginning of commands, with blanks between their words */
    public LyingProxy(String drops) {
        this(drops, dropped -> SAY_OK);
    }

    /** @param substitute gives the command that the server gets instead of a dropped one */
    public LyingProxy(String drops, UnaryOperator<NodeCommand> substitute) {
        this.substitute = substitute;
        this.drops = Pattern.compile(drops, Pattern.CASE_INSENSITIVE);
    }

    /** How many commands it has dropped. */
    public int dropped() {
        return dropped.get();
    }

    /** Options of a command that lead all connections to these servers through the proxy. */
    public List<String> before(List<NodeAddress> servers) {
        return servers.stream()
                .map(server -> before(server, UnaryOperator.identity()))
                .toList();
    }

    /** @param replies changes what the server sends; it must keep the length */
    public String before(NodeAddress server, UnaryOperator<String> replies) {
        try {
            ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            sockets.add(listener);
            run(() -> {
                while (true) {
                    connect(listener.accept(), server, replies);
                }
            });
            return "--address-map=" + server.hostAndPort() + "=127.0.0.1:" + listener.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void connect(Socket client, NodeAddress address, UnaryOperator<String> replies) {
        sockets.add(client);
        run(() -> {
            try (client;
                    Socket server = new Socket(address.host(), address.port())) {
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                run(() -> carryReplies(server, client, replies));
                carryCommands(client.getInputStream(), server);
            }
        });
    }

    private void carryCommands(InputStream from, Socket to) throws IOException {
        RespReader reader = new RespReader();
        while (reader.fill(from) >= 0) {
            for (NodeReply read = reader.next(ReplyBound.DATA); read != null; read = reader.next(ReplyBound.DATA)) {
                String words = read.items().stream().map(NodeReply::exact).collect(Collectors.joining(" "));
                boolean isDropped = drops.matcher(words).lookingAt();
                dropped.addAndGet(isDropped ? 1 : 0);
                NodeCommand command = NodeCommand.ofBytes(read.texts());
                to.getOutputStream().write((isDropped ? substitute.apply(command) : command).encoded());
            }
        }
    }

    private static void carryReplies(Socket from, Socket to, UnaryOperator<String> change) throws IOException {
        try (to) {
            byte[] buffer = new byte[1 << 16];
            for (int count = from.getInputStream().read(buffer);
                    count >= 0;
                    count = from.getInputStream().read(buffer)) {
                String text = change.apply(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
                to.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
            }
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void run(Work work) {
        Thread.startVirtualThread(() -> {
            try {
                work.run();
            } catch (IOException closed) {
                // one side has hung up
            }
        });
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable socket : sockets) {
            socket.close();
        }
    }
}

package org.clusterarium.app.engine.monitor.truth;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.RespReader;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.topology.NodeAddress;

/** A connection of the writer or the operator. It comes from an address of their own, so that a fault of the observer's route spares it. */
final class PlainClient implements AutoCloseable {
    private final NodeAddress server;
    private final int timeoutMillis;
    private Socket socket = new Socket();
    private RespReader reader = new RespReader();

    PlainClient(NodeAddress server, Duration timeout) {
        this.server = server;
        this.timeoutMillis = (int) timeout.toMillis();
    }

    /** Sends one command over a new connection. */
    static NodeReply ask(NodeAddress server, Duration timeout, String command) {
        try (PlainClient client = new PlainClient(server, timeout)) {
            return client.send(List.of(command)).getFirst();
        }
    }

    /** Sends commands whose words are separated by single blanks. After a failure, the remaining replies are missing ones, and the next call connects again. */
    List<NodeReply> send(List<String> commands) {
        List<NodeReply> replies = new ArrayList<>();
        try {
            if (!socket.isConnected()) {
                socket.bind(new InetSocketAddress(RealNetwork.CLIENTS, 0));
                socket.connect(new InetSocketAddress(server.host(), server.port()), timeoutMillis);
                socket.setSoTimeout(timeoutMillis);
                socket.setTcpNoDelay(true);
            }
            NodeCommand.CommandBuffer buffer = new NodeCommand.CommandBuffer();
            commands.forEach(command -> buffer.add(NodeCommand.of((Object[]) command.split(" ", -1))));
            buffer.sendTo(socket.getOutputStream());
            while (replies.size() < commands.size()) {
                NodeReply reply = reader.next(ReplyBound.DATA);
                if (reply != null) {
                    replies.add(reply);
                } else if (reader.fill(socket.getInputStream()) < 0) {
                    throw new EOFException();
                }
            }
        } catch (IOException silence) {
            close();
            socket = new Socket();
            reader = new RespReader();
            replies.addAll(Collections.nCopies(commands.size() - replies.size(), NodeReply.Unreachable.CLOSED));
        }
        return replies;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package org.clusterarium.embeddednode.node;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.clusterarium.embeddednode.resp.CommandEncoder;
import org.clusterarium.testservers.RedisProcess;

/** A connection to a real server, whose replies are the reference for those of the Java node. */
final class ReferenceConnection implements AutoCloseable {
    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;

    ReferenceConnection(RedisProcess server) throws IOException {
        this.socket = new Socket(server.address().host(), server.address().port());
        this.in = new BufferedInputStream(socket.getInputStream());
        this.out = socket.getOutputStream();
    }

    /** Whether the installed redis-server is of version 7.0. */
    static boolean isRedis70Installed() {
        try {
            Process version = new ProcessBuilder("redis-server", "--version").start();
            return new String(version.getInputStream().readAllBytes(), StandardCharsets.UTF_8).contains("v=7.0.");
        } catch (IOException e) {
            return false;
        }
    }

    /** Sends a command; answers the reply as {@link Replies} writes it. */
    String ask(String... words) {
        return ask(CommandEncoder.encode(words));
    }

    String ask(byte[] command) {
        try {
            out.write(command);
            return Replies.read(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

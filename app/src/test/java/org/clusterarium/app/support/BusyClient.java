package org.clusterarium.app.support;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.clusterarium.model.topology.NodeAddress;

/** A client that sends commands as fast as it can, until it is disconnected. */
public final class BusyClient implements AutoCloseable {
    private final Socket socket;
    private final Thread thread;

    /** @param command without spaces in its arguments */
    public BusyClient(NodeAddress server, String name, String command) throws IOException {
        socket = new Socket(server.host(), server.port());
        send("CLIENT SETNAME " + name + "\r\n");
        thread = Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    send(command + "\r\n");
                }
            } catch (IOException disconnected) {
                // as it should be
            }
        });
    }

    private void send(String command) throws IOException {
        socket.getOutputStream().write(command.getBytes(StandardCharsets.US_ASCII));
        if (socket.getInputStream().read(new byte[65_536]) < 0) {
            throw new IOException("disconnected");
        }
    }

    public String address() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    public boolean isRunning() {
        return thread.isAlive();
    }

    public void await() {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

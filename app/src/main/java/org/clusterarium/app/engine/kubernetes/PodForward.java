package org.clusterarium.app.engine.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.http.WebSocket;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * One connection to a port of a pod, as a WebSocket. Each message begins with its channel: data or errors. The first one of each channel only repeats the port.
 * The library's own forward hides the errors, which tell a server that is down from a forward that is broken.
 */
public final class PodForward implements WebSocket.Listener, Closeable {
    static final String PROTOCOL = "v4.channel.k8s.io";
    static final int NORMAL_CLOSURE = 1000;

    private static final int DATA = 0;
    private static final int PORT_BYTES = 2;
    private static final int MESSAGE_BYTES = 32 * 1024;
    private static final long SEND_PAUSE_NANOS = 100_000;

    private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
    private final BitSet begunChannels = new BitSet();
    private final CompletableFuture<WebSocket> socket = new CompletableFuture<>();
    private final CompletableFuture<String> end = new CompletableFuture<>();

    PodForward() {}

    /** Completes at the end of the connection, with whether nothing has listened at the port. */
    CompletableFuture<Boolean> refusal() {
        return end.thenApply(error -> error.contains("connection refused"));
    }

    /** Copies what the pod sends, until the connection ends. The next message is taken only after this one was written. */
    public void receive(OutputStream client) throws IOException {
        try {
            for (byte[] bytes = received.take(); bytes.length > 0; bytes = received.take()) {
                client.write(bytes);
                socket.join().request();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Copies what the client sends. The protocol cannot close one direction, so the end of the input ends the connection. */
    public void send(InputStream client) throws IOException {
        WebSocket open = socket.join();
        byte[] message = new byte[1 + MESSAGE_BYTES];
        for (int length = client.read(message, 1, MESSAGE_BYTES);
                length > 0;
                length = client.read(message, 1, MESSAGE_BYTES)) {
            if (end.isDone() || !open.send(ByteBuffer.wrap(message, 0, 1 + length))) {
                break;
            }
            // the JDK sends one message at a time, and the library does not say when it has left
            while (open.queueSize() > 0 && !end.isDone()) {
                LockSupport.parkNanos(SEND_PAUSE_NANOS);
            }
        }
        close();
    }

    @Override
    public void onOpen(WebSocket open) {
        socket.complete(open);
    }

    @Override
    public void onMessage(WebSocket open, ByteBuffer message) {
        int channel = message.hasRemaining() ? Byte.toUnsignedInt(message.get()) : DATA;
        if (!begunChannels.get(channel) && message.remaining() >= PORT_BYTES) {
            begunChannels.set(channel);
            message.position(message.position() + PORT_BYTES);
        }
        byte[] bytes = new byte[message.remaining()];
        message.get(bytes);
        if (bytes.length == 0 || end.isDone()) {
            open.request();
        } else if (channel == DATA) {
            received.add(bytes);
        } else {
            end(new String(bytes, UTF_8));
        }
    }

    @Override
    public void onClose(WebSocket closed, int code, String reason) {
        close();
    }

    @Override
    public void onError(WebSocket broken, Throwable error) {
        close();
    }

    @Override
    public void close() {
        end("");
    }

    private void end(String error) {
        if (end.complete(error)) {
            received.add(new byte[0]);
            socket.thenAccept(open -> open.sendClose(NORMAL_CLOSURE, ""));
        }
    }
}

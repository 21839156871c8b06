package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Detects whether a server expects TLS or plain RESP, after a connection has failed. A TLS server answers malformed input with an alert record (RFC 8446, 6: content
 * type 21); a RESP server answers PING. The probes send no password and cannot change a server.
 */
public final class ProtocolProbe {
    private static final byte ALERT = 21;
    private static final byte HANDSHAKE = 22;
    /** An empty TLS ClientHello. It is malformed, so a TLS server replies with an alert. */
    private static final byte[] HELLO = {HANDSHAKE, 3, 1, 0, 4, 1, 0, 0, 0};

    private static final byte[] PING = "PING\r\n".getBytes(StandardCharsets.US_ASCII);

    private ProtocolProbe() {}

    /** Whether the server answers as TLS does. Blocks, at most for the timeout twice. */
    public static boolean expectsTls(InetSocketAddress address, Duration timeout) {
        int first = answer(address, HELLO, timeout);
        return first == ALERT || first == HANDSHAKE;
    }

    /** Whether the server answers as RESP does, be it with an error. Blocks, at most for the timeout twice. */
    public static boolean speaksPlain(InetSocketAddress address, Duration timeout) {
        int first = answer(address, PING, timeout);
        return first == '+' || first == '-';
    }

    private static int answer(InetSocketAddress address, byte[] question, Duration timeout) {
        InetSocketAddress resolved =
                address.isUnresolved() ? new InetSocketAddress(address.getHostString(), address.getPort()) : address;
        try (Socket socket = new Socket()) {
            socket.setSoTimeout((int) timeout.toMillis());
            socket.connect(resolved, (int) timeout.toMillis());
            socket.getOutputStream().write(question);
            socket.getOutputStream().flush();
            return socket.getInputStream().read();
        } catch (IOException e) {
            return -1;
        }
    }
}

package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Finds out why a first connection has ended without an answer. A TLS server answers malformed input with an alert record (RFC 8446, 6: content type 21); a RESP
 * server answers PING, or says why it turns clients away. The probes send no password and cannot change a server.
 */
final class ProtocolProbe {
    private static final char ALERT = 21;
    private static final char HANDSHAKE = 22;

    /** An empty TLS ClientHello. It is malformed, so a TLS server replies with an alert. */
    private static final byte[] HELLO = {HANDSHAKE, 3, 1, 0, 4, 1, 0, 0, 0};

    private static final byte[] PING = "PING\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int TIMEOUT_MILLIS = 1_000;
    private static final int MAX_ANSWER = 2_000;

    private ProtocolProbe() {}

    /** Whether {@link #explain} could tell more about a failure. */
    static boolean mayExplain(Throwable failure, boolean isEncrypted) {
        return !FailureText.reply(failure).answered()
                && switch (FailureText.kind(failure)) {
                    case LOST -> true;
                    case NOT_REDIS -> !isEncrypted;
                    // a server without TLS takes the handshake for the start of a command, and waits for the rest
                    case NO_ANSWER, TLS_FAILED -> isEncrypted;
                    default -> false;
                };
    }

    /** The cause that the server shows to a probe, if any. Blocks for at most two seconds. */
    static Optional<IOException> explain(GatewayOptions options, NodeAddress endpoint) {
        boolean isEncrypted = options.tls().enabled();
        String answer = answer(options, endpoint, isEncrypted ? PING : HELLO);
        char first = answer.isEmpty() ? ' ' : answer.charAt(0);
        if (isEncrypted) {
            return first == '+' || first == '-'
                    ? Optional.of(new TroubleException(TroubleKind.TLS_NOT_SPOKEN, ""))
                    : Optional.empty();
        } else if (first == ALERT || first == HANDSHAKE) {
            return Optional.of(new TroubleException(TroubleKind.TLS_EXPECTED, "the server answers with TLS"));
        }
        return first == '-' && ClientName.isRejection(new NodeReply.Error(answer.substring(1)))
                ? Optional.of(
                        new NodeSecret.LoginRefusedException(answer.substring(1).strip()))
                : Optional.empty();
    }

    private static String answer(GatewayOptions options, NodeAddress endpoint, byte[] question) {
        try (Socket socket = DirectSocket.connected(options, endpoint, TIMEOUT_MILLIS)) {
            socket.getOutputStream().write(question);
            byte[] answer = new byte[MAX_ANSWER];
            int length = socket.getInputStream().read(answer);
            return new String(answer, 0, Math.max(0, length), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}

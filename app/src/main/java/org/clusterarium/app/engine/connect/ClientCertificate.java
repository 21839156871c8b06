package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;

/** Explains a first connection that a TLS server has closed. Since TLS 1.3, a client learns only after its own handshake that its certificate was refused, and often not why. */
public final class ClientCertificate {
    private ClientCertificate() {}

    /** Returns the trouble as one of the client certificate, with its date of expiry if that has passed; unchanged if it has another cause. Reads the file. */
    public static Trouble explain(Trouble trouble, TlsSettings tls) {
        return explain(trouble, tls, expiryText(tls));
    }

    /** @param expiry the result of {@link #expiryText} */
    public static Trouble explain(Trouble trouble, TlsSettings tls, Optional<String> expiry) {
        if (!tls.enabled()
                || trouble.kind() != TroubleKind.LOST && trouble.kind() != TroubleKind.TLS_CLIENT_CERTIFICATE) {
            return trouble;
        }
        return new Trouble(
                trouble.node(),
                TroubleKind.TLS_CLIENT_CERTIFICATE,
                expiry.orElse(trouble.detail()),
                trouble.sinceMicros());
    }

    /** Says when the client certificate has expired; empty if it has not, or there is none. Reads the file. */
    public static Optional<String> expiryText(TlsSettings tls) {
        return expiry(tls.certificateFile())
                .filter(Instant.now()::isAfter)
                .map(end -> "the client certificate expired at " + end);
    }

    private static Optional<Instant> expiry(String file) {
        try {
            return Optional.of(PemFiles.certificates(new PemFiles.Source(file, Optional.empty()))
                    .getFirst()
                    .getNotAfter()
                    .toInstant());
        } catch (IOException noCertificate) {
            return Optional.empty();
        }
    }
}

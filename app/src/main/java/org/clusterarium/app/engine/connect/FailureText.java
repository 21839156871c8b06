package org.clusterarium.app.engine.connect;

import io.lettuce.core.RedisCommandTimeoutException;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.NotSslRecordException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.text.Failures;

/** Converts exceptions of lettuce, netty, Java's TLS and the tunnel into a reply with the kind of trouble and a message. */
public final class FailureText {
    private FailureText() {}

    /** The error of the server if it refused the login, otherwise {@link NodeReply.Unreachable}. */
    public static NodeReply reply(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof NodeSecret.LoginRefusedException) {
                return new NodeReply.Error(Failures.message(cause));
            }
        }
        TroubleKind kind = kind(failure);
        return new NodeReply.Unreachable(reason(kind, failure), kind);
    }

    /** Classifies a failure by its deepest known cause. The outer exceptions only say that connecting failed. */
    static TroubleKind kind(Throwable failure) {
        TroubleKind kind = TroubleKind.LOST;
        // stop at an unknown host: its deeper causes are about the name server
        for (Throwable cause = failure; cause != null && kind != TroubleKind.UNKNOWN_HOST; cause = cause.getCause()) {
            kind = kindOf(cause).orElse(kind);
        }
        return kind;
    }

    private static Optional<TroubleKind> kindOf(Throwable cause) {
        return switch (cause) {
            case TroubleException trouble -> Optional.of(trouble.kind());
            case Endpoints.FailedEndpointsException all -> Optional.of(all.kind());
            case SocketTimeoutException late -> Optional.of(TroubleKind.NO_ANSWER);
            case RedisCommandTimeoutException late -> Optional.of(TroubleKind.NO_ANSWER);
            case TimeoutException late -> Optional.of(TroubleKind.NO_ANSWER);
            case ConnectTimeoutException late -> Optional.of(TroubleKind.TIMED_OUT);
            case NoRouteToHostException nowhere -> Optional.of(TroubleKind.NO_ROUTE);
            case SocketException nowhere
            when Failures.message(nowhere).contains("unreachable") -> Optional.of(TroubleKind.NO_ROUTE);
            case ConnectException refused -> Optional.of(TroubleKind.REFUSED);
            case UnknownHostException unknown -> Optional.of(TroubleKind.UNKNOWN_HOST);
            case NotSslRecordException plain -> Optional.of(TroubleKind.TLS_NOT_SPOKEN);
            case CertificateExpiredException expired -> Optional.of(TroubleKind.TLS_EXPIRED);
            case CertificateNotYetValidException early -> Optional.of(TroubleKind.TLS_EXPIRED);
            case CertPathBuilderException untrusted -> Optional.of(TroubleKind.TLS_UNTRUSTED);
            case CertPathValidatorException untrusted -> Optional.of(TroubleKind.TLS_UNTRUSTED);
            case CertificateException wrong -> Optional.of(kindOfCertificateFailure(wrong));
            case SSLException tls -> Optional.of(kindOfTlsFailure(tls));

            default -> Optional.empty();
        };
    }

    private static TroubleKind kindOfCertificateFailure(CertificateException failure) {
        String text = Failures.message(failure).toLowerCase(Locale.ROOT);
        return text.contains("no name matching") || text.contains("subject alternative")
                ? TroubleKind.TLS_WRONG_NAME
                : TroubleKind.TLS_UNTRUSTED;
    }

    /** Recognises the alerts with which a server refuses a wrong or missing client certificate (RFC 8446, 6.2). */
    private static TroubleKind kindOfTlsFailure(SSLException failure) {
        String text = Failures.message(failure).toLowerCase(Locale.ROOT);
        boolean isAboutClientCertificate = text.contains("certificate")
                || text.contains("unknown_ca")
                || text.contains("decrypt_error")
                || text.contains("handshake_failure");
        return text.contains("received fatal alert") && isAboutClientCertificate
                ? TroubleKind.TLS_CLIENT_CERTIFICATE
                : TroubleKind.TLS_FAILED;
    }

    private static String reason(TroubleKind kind, Throwable failure) {
        Throwable deepest = failure;
        while (deepest.getCause() != null) {
            deepest = deepest.getCause();
        }
        if (deepest instanceof Endpoints.FailedEndpointsException) {
            return Failures.message(deepest);
        }
        return switch (kind) {
            case REFUSED -> "connection refused";
            case TIMED_OUT -> "no connection in time";
            case NO_ANSWER -> "no answer in time";
            case UNKNOWN_HOST -> "unknown host name";
            case TLS_NOT_SPOKEN -> "the server does not speak TLS";
            case PASSWORD_NOT_WANTED -> "the server has no password";
            default ->
                deepest instanceof IOException && Failures.message(deepest).equals("Connection reset by peer")
                        ? "connection reset"
                        : Failures.message(deepest);
        };
    }
}

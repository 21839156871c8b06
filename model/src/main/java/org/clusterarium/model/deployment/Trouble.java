package org.clusterarium.model.deployment;

import java.io.IOException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A problem with a node that gives no usable reply.
 *
 * @param node the address that was contacted
 * @param detail the message of the system or the server, untranslated; never a secret
 * @param sinceMicros when it began, microseconds of Unix time
 */
public record Trouble(NodeAddress node, TroubleKind kind, String detail, long sinceMicros) {

    /** Why a node cannot be reached, or replies only with an error. The window's texts have a description and a remedy for each kind. */
    public enum TroubleKind {
        /** Nothing is listening on the address. */
        REFUSED,
        /** No connection in time: the address is wrong, or a firewall drops the packets. */
        TIMED_OUT,
        /** Connected, but no answer in time. */
        NO_ANSWER,
        UNKNOWN_HOST,
        NO_ROUTE,
        /** The connection ended before the answer came. */
        LOST,
        /** The peer does not speak RESP. */
        NOT_REDIS,
        /** The reply is longer than any valid reply to the command. */
        REPLY_TOO_LONG,
        /** Too few trusted members list the address, so it was not contacted and no password was sent to it. */
        NOT_CONFIRMED,
        /** A member lists the address, but the server that answers there from this computer is not proven to be that member. */
        NOT_A_MEMBER,
        /** The address led to one server when the work began, and now leads to another. */
        SERVER_CHANGED,
        /** TLS is on here, but the server does not speak it at this port. */
        TLS_NOT_SPOKEN,
        /** TLS is off here, but the server expects it at this port. */
        TLS_EXPECTED,
        /** The server's certificate is signed by no trusted authority. */
        TLS_UNTRUSTED,
        /** The server's certificate is for another name. */
        TLS_WRONG_NAME,
        TLS_EXPIRED,
        /** The server wants a client certificate, or does not accept the one it got. */
        TLS_CLIENT_CERTIFICATE,
        /** A certificate or key file cannot be read. */
        TLS_FILE,
        TLS_FAILED,
        /** The SSH server's key is in no known_hosts file. */
        SSH_HOST_UNKNOWN,
        /** The SSH server's key is not the one in known_hosts. */
        SSH_HOST_CHANGED,
        /** A line of known_hosts says that the SSH server's key is not to be trusted any more. */
        SSH_HOST_REVOKED,
        /** The file of the private key is missing, has no private key, or has another password. */
        SSH_KEY_FILE,
        SSH_LOGIN,
        SSH_FAILED,
        /** The tunnel works, but the SSH server or SOCKS5 proxy cannot resolve the name of the node, or connect to it. */
        SSH_NO_CONNECTION,
        /** The kubeconfig is unusable, the API of Kubernetes does not answer, or a forward cannot be opened. That says nothing about the server. */
        KUBE_FAILED,
        /** Kubernetes does not accept the login of the context. */
        KUBE_LOGIN,
        /** The user lacks a right in Kubernetes, which the detail names. */
        KUBE_FORBIDDEN,
        /** Kubernetes answers, and no pod of the deployment has this address. */
        NO_POD,
        PASSWORD_NEEDED,
        WRONG_PASSWORD,
        /** A password was given, but the server has none. */
        PASSWORD_NOT_WANTED,
        /** The command that prints the password has failed. */
        PASSWORD_COMMAND,
        NO_PERMISSION,
        /** The server reports how many keys it has, but not in which slots. */
        KEYS_UNCOUNTED,
        PROTECTED_MODE,
        LOADING,
        /** A script or a function has been running for longer than busy-reply-threshold, and nothing else is answered. */
        BUSY,
        TOO_MANY_CLIENTS,
        /** A Sentinel, which is not a data node. */
        SENTINEL,
        /** Commands of lessons reach the servers of their own lab only. */
        OUTSIDE_LAB,
        OTHER;

        /** Whether no connection was made: nothing listens at the address, no way leads there, another server is there, or it was not contacted. */
        public boolean isUnreached() {
            return this == REFUSED
                    || this == TIMED_OUT
                    || this == UNKNOWN_HOST
                    || this == NO_ROUTE
                    || this == SSH_FAILED
                    || this == SSH_NO_CONNECTION
                    || this == NO_POD
                    || this == NOT_CONFIRMED
                    || this == NOT_A_MEMBER
                    || this == SERVER_CHANGED;
        }

        /** Whether the way to the server is broken, so that the server itself was not tried. */
        public boolean isOfTunnel() {
            return switch (this) {
                case SSH_HOST_UNKNOWN, SSH_HOST_CHANGED, SSH_HOST_REVOKED, SSH_KEY_FILE, SSH_LOGIN, SSH_FAILED -> true;
                case KUBE_FAILED, KUBE_LOGIN, KUBE_FORBIDDEN -> true;
                default -> false;
            };
        }

        /** Whether this is an authentication failure. */
        public boolean isLoginFailure() {
            return this == PASSWORD_NEEDED || this == WRONG_PASSWORD || this == PASSWORD_NOT_WANTED;
        }

        /** Whether a login, a certificate or the tunnel keeps this program out. The server may serve its clients as before. */
        public boolean isOfAccess() {
            return switch (this) {
                case TLS_UNTRUSTED, TLS_WRONG_NAME, TLS_EXPIRED, TLS_CLIENT_CERTIFICATE, TLS_FILE, PASSWORD_COMMAND ->
                    true;
                default -> isOfTunnel() || isLoginFailure();
            };
        }

        /** The kind of an error reply ({@code server.c}, {@code acl.c}, {@code networking.c}). */
        public static TroubleKind ofError(String message) {
            // first, because its text also says that no password is set
            if (message.startsWith("DENIED")) {
                return PROTECTED_MODE;
            }
            if (message.startsWith("NOAUTH")
                    || message.contains("HELLO must be called with the client already authenticated")) {
                return PASSWORD_NEEDED;
            }
            if (message.startsWith("WRONGPASS") || message.startsWith("ERR invalid password")) {
                return WRONG_PASSWORD;
            }
            if (message.contains("without any password configured") || message.contains("no password is set")) {
                return PASSWORD_NOT_WANTED;
            }
            if (message.startsWith("NOPERM")) {
                return NO_PERMISSION;
            }

            if (message.startsWith("LOADING")) {
                return LOADING;
            }
            // with the space, because BUSYKEY and BUSYGROUP are about keys
            if (message.startsWith("BUSY ")) {
                return BUSY;
            }
            return message.contains("max number of clients") ? TOO_MANY_CLIENTS : OTHER;
        }
    }

    /** A connection could not be made, for a reason that is known already. */
    public static final class TroubleException extends IOException {
        private static final long serialVersionUID = 1L;

        private final TroubleKind kind;

        /** @param detail the error message, without secrets */
        public TroubleException(TroubleKind kind, String detail) {
            super(detail);
            this.kind = kind;
        }

        public TroubleKind kind() {
            return kind;
        }
    }
}

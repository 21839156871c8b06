package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;

/** The user name and password for AUTH. {@code toString} hides both. */
public final class NodeSecret {
    private final Optional<String> user;
    private final char[] password;

    /** @param user empty for the default user of {@code requirepass} */
    public NodeSecret(Optional<String> user, char[] password) {
        this.user = user;
        this.password = password.clone();
    }

    /** @param user empty for the default user */
    public static NodeSecret of(String user, char[] password) {
        return new NodeSecret(user.isEmpty() ? Optional.empty() : Optional.of(user), password);
    }

    /**
     * Returns the login that the user entered, or empty if both parts are missing. A user name without a password is valid ({@code nopass}).
     *
     * @param user empty for the default user
     */
    public static Optional<NodeSecret> given(String user, Optional<char[]> password) {
        return password.isEmpty() && user.isEmpty()
                ? Optional.empty()
                : Optional.of(of(user, password.orElse(new char[0])));
    }

    public Optional<String> user() {
        return user;
    }

    public char[] password() {
        return password.clone();
    }

    /**
     * Checks the reply to a command sent without login: the server must speak RESP and, unless a user name is set, require a password.
     *
     * @throws TroubleException if the server must not receive the password
     */
    void requireWanted(NodeReply reply) throws TroubleException {
        if (reply instanceof NodeReply.Unreachable lost) {
            throw new TroubleException(lost.kind(), lost.reason());
        }
        if (!(reply instanceof NodeReply.Error) && user.isEmpty()) {
            throw new TroubleException(TroubleKind.PASSWORD_NOT_WANTED, "");
        }
    }

    NodeCommand command() {
        String text = new String(password);
        return user.isPresent() ? NodeCommand.of("AUTH", user.get(), text) : NodeCommand.of("AUTH", text);
    }

    /** @throws IOException unless the server has accepted the {@link #command} */
    static void requireAccepted(NodeReply reply) throws IOException {
        if (reply instanceof NodeReply.Unreachable lost) {
            throw new TroubleException(lost.kind(), lost.reason());
        } else if (reply instanceof NodeReply.Error refused) {
            throw new LoginRefusedException(refused.message());
        }
    }

    @Override
    public String toString() {
        return "NodeSecret[hidden]";
    }

    /** Where passwords come from: the environment, a prompt or a keyring, never an argument. Asked once per connection. */
    @FunctionalInterface
    public interface SecretSupplier {
        /** Supplies no password. */
        SecretSupplier NONE = node -> Optional.empty();

        Optional<NodeSecret> secretFor(NodeAddress node);

        /** Whether the node is only known from the lists of other nodes. It must then show that it requires a password before it receives one. */
        default boolean isUnconfirmed(NodeAddress node) {
            return false;
        }

        /** Like {@link #secretFor}, but completes only once the node is confirmed as trusted; fails with a {@link TroubleException} otherwise. */
        default CompletionStage<Optional<NodeSecret>> confirmedFor(NodeAddress node) {
            return CompletableFuture.completedStage(secretFor(node));
        }
    }

    /** The server does not let this user in. The message is its error. */
    static final class LoginRefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        LoginRefusedException(String error) {
            super(error);
        }
    }
}

package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;

/** The user name and password for AUTH. {@code toString} hides both. */
public final class NodeSecret {
    /** A login takes the password of a command that has ended so recently. */
    private static final Duration FOR_LOGIN = Duration.ofSeconds(2);
    /** Each MIGRATE carries the password, and must not wait for a run of its own. Tokens of clouds last several minutes. */
    private static final Duration FOR_SERVERS = Duration.ofSeconds(30);

    private final Optional<String> user;
    /** Gives the password, by the age that it may have. */
    private volatile Function<Duration, CompletionStage<char[]>> source;

    private volatile BiConsumer<char[], char[]> onRenewal = (old, next) -> {};

    private final boolean hasPassword;

    /** @param user empty for the default user of {@code requirepass} */
    public NodeSecret(Optional<String> user, char[] password) {
        this(user, fixed(password.clone()), password.length > 0);
    }

    private NodeSecret(Optional<String> user, Function<Duration, CompletionStage<char[]>> source, boolean hasPassword) {
        this.user = user;
        this.source = source;
        this.hasPassword = hasPassword;
    }

    private static Function<Duration, CompletionStage<char[]>> fixed(char[] password) {
        return age -> CompletableFuture.completedStage(password);
    }

    /** Returns the login of a connection at its servers. Its password command, if it has one, replaces the given password. */
    public static Optional<NodeSecret> ofServers(ConnectionSettings settings, Optional<char[]> password) {
        String command = settings.login().command();
        return command.isEmpty()
                ? unlessMissing(settings.user(), password, settings.login().needs(Secrets.Purpose.SERVERS))
                : Optional.of(new NodeSecret(named(settings.user()), new PasswordCommand(command)::password, true));
    }

    /** Returns the login of a connection at Sentinels that have one of their own. */
    public static Optional<NodeSecret> ofSentinels(ConnectionSettings settings, Optional<char[]> password) {
        return unlessMissing(settings.sentinelUser(), password, settings.login().needs(Secrets.Purpose.SENTINELS));
    }

    /** A login whose password is missing fails here, as it would at the server. Servers count failed logins, and raise alarms. */
    private static Optional<NodeSecret> unlessMissing(String user, Optional<char[]> password, boolean isNeeded) {
        return isNeeded && password.isEmpty()
                ? Optional.of(new NodeSecret(
                        named(user),
                        age -> CompletableFuture.failedStage(new LoginRefusedException(
                                "NOAUTH the password of the saved connection is missing, so no login was tried")),
                        false))
                : given(user, password);
    }

    private static Optional<String> named(String user) {
        return user.isEmpty() ? Optional.empty() : Optional.of(user);
    }

    /** @param source gives the password, by the age that it may have */
    static NodeSecret from(Optional<String> user, Function<Duration, CompletionStage<char[]>> source) {
        return new NodeSecret(user, source, true);
    }

    /** @param user empty for the default user */
    public static NodeSecret of(String user, char[] password) {
        return new NodeSecret(named(user), password);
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

    /** Names who gets the old and the new password when it changes, and returns this login. */
    public NodeSecret keptBy(BiConsumer<char[], char[]> keeper) {
        onRenewal = keeper;
        return this;
    }

    /** Changes the password for all that share this login: polls, steps and MIGRATE. */
    void renew(char[] next) {
        char[] old = password();
        source = fixed(next.clone());
        if (!Arrays.equals(old, next)) {
            onRenewal.accept(old, next.clone());
        }
    }

    public boolean hasPassword() {
        return hasPassword;
    }

    /**
     * The password with which one server logs in at another. Blocks while a password command runs.
     *
     * @throws CompletionException if there is none
     */
    public char[] password() {
        return source.apply(FOR_SERVERS).toCompletableFuture().join().clone();
    }

    /** Returns the secret for a login that begins now, whose {@link #command} does not block. */
    static CompletionStage<Optional<NodeSecret>> forLogin(Optional<NodeSecret> secret) {
        return secret.map(known -> known.source
                        .apply(FOR_LOGIN)
                        .thenApply(password -> Optional.of(new NodeSecret(known.user, password))))
                .orElseGet(() -> CompletableFuture.completedStage(secret));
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
        String text = new String(password());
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

    /** Where passwords come from: the environment, a prompt, a keyring or a command, never an argument. Asked once per connection. */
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
            return forLogin(secretFor(node));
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

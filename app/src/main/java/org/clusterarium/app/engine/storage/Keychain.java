package org.clusterarium.app.engine.storage;

import com.github.javakeyring.BackendNotSupportedException;
import com.github.javakeyring.Keyring;
import com.github.javakeyring.PasswordAccessException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.Secrets.Purpose;
import org.clusterarium.model.text.EarlierFormats;
import org.clusterarium.model.text.OperatingSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keychain of the operating system (macOS, Windows, Secret Service and KWallet on Linux). Where there is none, nothing is kept and
 * passwords are asked for each time; they are never put anywhere else. Blocks, and may ask the user to unlock it.
 */
public final class Keychain {
    private static final Logger LOG = LoggerFactory.getLogger(Keychain.class);
    private static final String SERVICE = "Clusterarium";

    private final Optional<Keyring> keyring;
    private final OperatingSystem system;

    Keychain(Optional<Keyring> keyring, OperatingSystem system) {
        this.keyring = keyring;
        this.system = system;
    }

    /** Opens the system's keychain. Never fails: if there is none, the result stores nothing. */
    public static Keychain open() {
        OperatingSystem system = OperatingSystem.of(System.getProperties());
        try {
            return new Keychain(Optional.of(Keyring.create()), system);
        } catch (BackendNotSupportedException | RuntimeException | LinkageError e) {
            LOG.debug("No keychain", e);
            return new Keychain(Optional.empty(), system);
        }
    }

    /** Whether secrets can be kept. If not, the user is asked each time. */
    public boolean available() {
        return keyring.isPresent();
    }

    public Optional<char[]> read(String connection, Purpose purpose) {
        return accounts(connection, purpose).stream()
                .flatMap(account -> read(account).stream())
                .findFirst();
    }

    private Optional<char[]> read(String account) {
        try {
            return keyring.isEmpty()
                    ? Optional.empty()
                    : Optional.ofNullable(keyring.get().getPassword(SERVICE, account))
                            .map(String::toCharArray);
        } catch (PasswordAccessException | RuntimeException notThere) {
            LOG.debug("Nothing in the keychain for {}", account);
            return Optional.empty();
        }
    }

    /** Stores a secret, and returns whether that succeeded. */
    public boolean write(String connection, Purpose purpose, char[] secret) {
        try {
            if (keyring.isEmpty()) {
                return false;
            }
            String account = accounts(connection, purpose).getFirst();
            keyring.get().setPassword(SERVICE, account, new String(secret));
            // the library ignores the result of a write to KWallet
            return read(account).filter(kept -> Arrays.equals(kept, secret)).isPresent();
        } catch (PasswordAccessException | RuntimeException e) {
            LOG.warn("The keychain did not take the password of {}: {}", connection, e.getMessage());
            return false;
        }
    }

    /** Forgets all secrets of a connection. */
    public void delete(String connection) {
        for (Purpose purpose : Purpose.values()) {
            accounts(connection, purpose).forEach(this::deleteAccount);
        }
    }

    private void deleteAccount(String account) {
        try {
            if (keyring.isPresent()) {
                keyring.get().deletePassword(SERVICE, account);
            }
        } catch (PasswordAccessException | RuntimeException notThere) {
            LOG.debug("Nothing to delete in the keychain for {}", account);
        }
    }

    /** The account names of a secret; new secrets go to the first. Windows ignores case, so there that name has a {@link CaseTag}. */
    private List<String> accounts(String connection, Purpose purpose) {
        String kind = purpose.name().toLowerCase(Locale.ROOT);
        String tag = system == OperatingSystem.WINDOWS ? CaseTag.of(connection) : "";
        return Stream.of(tag + kind + ":" + connection, EarlierFormats.keychainAccount(kind, connection))
                .distinct()
                .toList();
    }

    /** Replaces a password where it is kept. Another one stays: it belongs to another login than the one that has changed. */
    public void replace(String connection, Purpose purpose, char[] old, char[] next) {
        if (read(connection, purpose).filter(kept -> Arrays.equals(kept, old)).isPresent()
                && !write(connection, purpose, next)) {
            LOG.warn("The keychain still has the old password of {}. Enter the new one in the connection", connection);
        }
    }
}

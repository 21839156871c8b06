package org.clusterarium.model.deployment;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.kubernetes.Kubeconfig;

/** Manages the application's saved and open connections. Safe to call from any thread; nothing blocks. */
public interface Connections {
    /** The saved connections, in the order in which they were saved. */
    List<ConnectionSettings> saved();

    /** Empty if the user has no kubeconfig. Asking loads nothing of the client for Kubernetes. */
    default Optional<Kubeconfig> kubeconfig() {
        return Optional.empty();
    }

    /** Whether the system has a keychain; if not, passwords must be typed each time. */
    boolean keepsSecrets();

    /** Loads the secrets of a saved connection from the keychain. */
    CompletionStage<Secrets> secretsOf(String name);

    /** Tests a connection and closes it again. Never fails: problems are in the report. */
    CompletionStage<ConnectReport> test(ConnectionSettings settings, Secrets secrets);

    /**
     * Opens a lasting connection in mode OBSERVE and shows the deployment.
     *
     * @param save whether settings go to the settings file, and secrets to the keychain
     */
    void open(ConnectionSettings settings, Secrets secrets, boolean save);

    /** Whether an operation runs on the open connection of this name. Opening it again would interrupt that operation. */
    default boolean isBusy(String name) {
        return false;
    }

    /** Ends a connection that was opened, by its name. */
    void close(String name);

    /** Stores the accepted risks and the maintenance window of a saved connection; does nothing for an unsaved one. */
    void allow(String name, AlarmSuppression suppression);

    /**
     * Renames a saved connection and closes it if it is open. History, events and accepted risks are kept.
     * Its secrets are dropped until it is opened and saved again.
     *
     * @param newName must not be used by another saved connection
     */
    void rename(String name, String newName);

    /** Forgets a saved connection and its secrets. */
    void forget(String name);
}

package org.clusterarium.model.deployment;

import java.util.List;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.ConnectionSettings.Allowance;

/** Port to the connections that the application knows and can make. Safe to call from any thread; nothing blocks. */
public interface Connections {
    /** Saved ones, in the order in which they were saved. */
    List<ConnectionSettings> saved();

    /** Whether the system has a keychain; if not, passwords must be typed each time. */
    boolean keepsSecrets();

    /** What the keychain knows of a saved connection. */
    CompletionStage<Secrets> secretsOf(String name);

    /** Tries a connection and lets go of it again. Never fails: what goes wrong is in the report. */
    CompletionStage<ConnectReport> test(ConnectionSettings settings, Secrets secrets);

    /**
     * Connects for good, in mode OBSERVE, and shows the deployment.
     *
     * @param save whether settings go to the settings file, and secrets to the keychain
     */
    void open(ConnectionSettings settings, Secrets secrets, boolean save);

    /** Ends a connection that was opened, by its name. */
    void close(String name);

    /** Remembers for a saved connection what the user has decided about its state; does nothing for others. */
    void allow(String name, Allowance allowance);

    /**
     * Gives a saved connection another name, and ends it if it is open. It keeps its history, its events and what the user has decided about it. Its secrets
     * are forgotten until it is opened and saved again.
     *
     * @param newName of no other saved connection
     */
    void rename(String name, String newName);

    /** Forgets a saved connection and its secrets. */
    void forget(String name);
}

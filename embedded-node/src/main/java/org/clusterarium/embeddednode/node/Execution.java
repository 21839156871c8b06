package org.clusterarium.embeddednode.node;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.data.command.Command;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.data.keyspace.Databases;
import org.jspecify.annotations.Nullable;

/** The state of the running command call. The object is reused, because calls run one at a time. */
final class Execution implements CommandCall {
    private final ServerFrame server;
    private final boolean queued;
    private @Nullable Client client;
    private byte[][] args = {};
    private int changes;
    private boolean silent;
    private boolean replicasOnly;
    private boolean errorCounted;
    private boolean keepsWatchers;
    private final List<byte[][]> instead = new ArrayList<>();

    byte @Nullable [] unchangedKey;
    long sleptNanos;

    /** Whether writes are propagated to the AOF and to replicas; only a script's {@code redis.set_repl} changes that. */
    boolean toAof = true;

    boolean toReplicas = true;

    /**
     * Creates a reusable call.
     *
     * @param queued whether it runs the commands of transactions and scripts
     */
    Execution(ServerFrame server, boolean queued) {
        this.server = server;
        this.queued = queued;
    }

    /** Runs a command. If it throws a {@link CommandError}, the error replaces its partial reply. */
    void run(Client caller, Command command, byte[][] arguments) {
        client = caller;
        args = arguments;
        changes = 0;
        silent = false;
        replicasOnly = false;
        errorCounted = false;
        keepsWatchers = false;
        unchangedKey = null;
        sleptNanos = 0;
        if (!instead.isEmpty()) {
            instead.clear();
        }
        int mark = caller.reply().length();
        try {
            command.spec().handler().execute(this);
        } catch (CommandError error) {
            caller.reply().truncate(mark);
            caller.reply().error(error.text());
        }
    }

    @Override
    public Client client() {
        if (client == null) {
            throw new IllegalStateException("no command is running");
        }
        return client;
    }

    @Override
    public byte[][] args() {
        return args;
    }

    @Override
    public Databases keyspace() {
        return server.keyspace();
    }

    @Override
    public boolean inTransaction() {
        return queued;
    }

    @Override
    public void changed(int count) {
        changes += count;
    }

    @Override
    public void propagateInstead(byte[]... command) {
        instead.add(command);
    }

    @Override
    public void propagateToReplicas() {
        replicasOnly = true;
    }

    /** Whether the call is propagated only to replicas and not to the AOF, as PUBLISH is. */
    boolean isForReplicas() {
        return replicasOnly;
    }

    @Override
    public void keepWatchers() {
        keepsWatchers = true;
    }

    @Override
    public void keepWatchers(byte[] key) {
        unchangedKey = key;
    }

    @Override
    public void sleeps(long micros) {
        sleptNanos = micros * 1000;
    }

    /** Whether the call changed the dataset in a way that makes transactions that WATCH its keys fail. */
    boolean breaksWatches() {
        return hasChanges() && !keepsWatchers;
    }

    @Override
    public void propagateNothing() {
        silent = true;
    }

    /** Whether the dataset changed, propagated or not. */
    boolean hasChanges() {
        return changes > 0 || !instead.isEmpty();
    }

    /** Whether the dataset changed or the call asked for propagation of other commands. */
    boolean propagates() {
        return !silent && hasChanges();
    }

    /** Commands to propagate in place of the call, empty for the call itself. */
    List<byte[][]> instead() {
        return instead;
    }

    @Override
    public void errorIsCounted() {
        errorCounted = true;
    }

    boolean countsError() {
        return !errorCounted;
    }
}

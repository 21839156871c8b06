package org.clusterarium.embeddednode.protocol.replication;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.jspecify.annotations.Nullable;

/**
 * Runs the FAILOVER command ({@code failoverCommand}): the master pauses writes until a replica has caught up, then swaps roles with it.
 * For example, a master at offset 100 whose replica has confirmed 90 waits for ten more bytes, so that no acknowledged write is lost.
 */
final class CoordinatedFailover {
    private final NodeEnvironment node;
    private final ReplicationHistory history;
    private final AttachedReplicas replicas;
    private State state = State.NONE;
    private @Nullable Target target;
    private boolean forced;
    private long endsAtMillis;

    /** The state of a FAILOVER, as INFO names it. */
    private enum State {
        NONE("no-failover"),
        WAITING("waiting-for-sync"),
        HANDING_OVER("failover-in-progress");

        final String text;

        State(String text) {
            this.text = text;
        }
    }

    private record Target(String host, int port) {
        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    CoordinatedFailover(NodeEnvironment node, ReplicationHistory history, AttachedReplicas replicas) {
        this.node = node;
        this.history = history;
        this.replicas = replicas;
    }

    String stateText() {
        return state.text;
    }

    boolean isUnderWay() {
        return state != State.NONE;
    }

    /** {@code FAILOVER [TO host port [FORCE]] [ABORT] [TIMEOUT milliseconds]}. */
    void command(CommandCall call) {
        if (node.cluster() != null) {
            throw new CommandError("ERR FAILOVER not allowed in cluster mode.");
        }
        if (call.args().length == 2 && word(call, 1).equalsIgnoreCase("abort")) {
            if (state == State.NONE) {
                throw new CommandError("ERR No failover in progress.");
            }
            abort("Failover manually aborted");
        } else {
            begin(call);
        }
        call.reply().ok();
    }

    private void begin(CommandCall call) {
        Target wanted = null;
        long timeout = 0;
        boolean force = false;
        for (int i = 1; i < call.args().length; i++) {
            String option = word(call, i).toLowerCase(java.util.Locale.ROOT);
            int left = call.args().length - i - 1;
            if (option.equals("timeout") && left >= 1 && timeout == 0) {
                timeout = number(call, ++i);
                require(timeout > 0, "FAILOVER timeout must be greater than 0");
            } else if (option.equals("to") && left >= 2 && wanted == null) {
                wanted = new Target(word(call, i + 1), (int) number(call, i + 2));
                i += 2;
            } else if (option.equals("force")) {
                force = true;
            } else {
                throw new CommandError("ERR syntax error");
            }
        }
        require(state == State.NONE, "FAILOVER already in progress.");
        require(!node.replication().isReplica(), "FAILOVER is not valid when server is a replica.");
        require(!replicas.online().isEmpty(), "FAILOVER requires connected replicas.");
        require(
                !force || timeout > 0 && wanted != null,
                "FAILOVER with force option requires both a timeout and target HOST and IP.");
        require(wanted == null || find(wanted) != null, "FAILOVER target HOST and PORT is not a replica.");
        target = wanted;
        forced = force;
        endsAtMillis = timeout == 0 ? Long.MAX_VALUE : node.nowMillis() + timeout;
        state = State.WAITING;
        node.clients().pauseUntil(Long.MAX_VALUE, false);
        node.log(LogLevel.NOTICE, "FAILOVER requested to " + (wanted == null ? "any replica" : wanted) + ".");
    }

    private static void require(boolean condition, String complaint) {
        if (!condition) {
            throw new CommandError("ERR " + complaint);
        }
    }

    private static String word(CommandCall call, int index) {
        return new String(call.args()[index], UTF_8);
    }

    private static long number(CommandCall call, int index) {
        try {
            return Long.parseLong(word(call, index));
        } catch (NumberFormatException e) {
            throw new CommandError("ERR value is not an integer or out of range");
        }
    }

    private @Nullable AttachedReplica find(Target wanted) {
        for (AttachedReplica replica : replicas.online()) {
            if (replica.listeningPort == wanted.port() && replica.ip().equals(wanted.host())) {
                return replica;
            }
        }
        return null;
    }

    /** Hands over if the target replica has caught up, or handles the timeout. Called on every replica ACK and timer tick. */
    void check() {
        if (state != State.WAITING) {
            return;
        }
        Target requested = target;
        if (node.nowMillis() >= endsAtMillis) {
            if (forced && requested != null) {
                node.log(LogLevel.NOTICE, "Failover to " + requested + " time out exceeded, failing over.");
                handOver(requested);
            } else {
                abort("Replica never caught up before timeout");
            }
            return;
        }
        for (AttachedReplica replica : replicas.online()) {
            boolean isTarget = requested == null || replica.equals(find(requested));
            if (isTarget && replica.acknowledgedOffset == history.offset()) {
                handOver(new Target(replica.ip(), replica.listeningPort));
                return;
            }
        }
    }

    private void handOver(Target successor) {
        node.log(LogLevel.NOTICE, "Failover target " + successor + " is synced, failing over.");
        target = successor;
        state = State.HANDING_OVER;
        node.replication().replicateFrom(successor.host(), successor.port());
    }

    /** Whether the next PSYNC carries FAILOVER, which asks its receiver to become master. */
    boolean asksForPromotion() {
        return state == State.HANDING_OVER;
    }

    /** Handles the target's reply to PSYNC FAILOVER: completes the failover or aborts it. */
    void answered(boolean accepted) {
        if (state == State.HANDING_OVER) {
            if (accepted) {
                end();
            } else {
                abort("Failover target rejected psync request");
            }
        }
    }

    private void abort(String reason) {
        node.log(LogLevel.NOTICE, "FAILOVER to " + (target == null ? "any replica" : target) + " aborted: " + reason);
        boolean isAlreadyReplica = state == State.HANDING_OVER;
        end();
        if (isAlreadyReplica) {
            node.replication().becomeMaster();
        }
    }

    private void end() {
        state = State.NONE;
        target = null;
        node.clients().unpause();
    }
}

package org.clusterarium.embeddednode.protocol.cluster;

import java.util.Arrays;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandFlag;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.model.topology.HashSlot;
import org.jspecify.annotations.Nullable;

/** Decides whether this node serves a command or redirects it ({@code getNodeByQuery}). The order of the checks is part of the protocol. */
final class Redirection {
    private static final String TRY_AGAIN = "TRYAGAIN Multiple keys request during rehashing of slot";

    private final ClusterState state;

    Redirection(ClusterState state) {
        this.state = state;
    }

    /** Returns the redirect or error for a command, without the leading dash; null if this node serves it. */
    @Nullable
    String redirect(Client client, CommandSpec command, List<byte[]> keys) {
        if (keys.isEmpty() || client.isMasterLink) {
            return null;
        }
        int slot = HashSlot.of(keys.get(0));
        KnownNode owner = state.owner(slot);
        if (owner == null) {
            return "CLUSTERDOWN Hash slot not served";
        }
        for (byte[] key : keys) {
            if (HashSlot.of(key) != slot) {
                return "CROSSSLOT Keys in request don't hash to the same slot";
            }
        }
        boolean pubsub = command.is(CommandFlag.PUBSUB);
        String down = state.ok || pubsub ? null : refusalWhileDown(command);
        if (down != null) {
            return down;
        }
        KnownNode target = owner.equals(state.myself) ? state.migrating.get(slot) : null;
        boolean importing = state.importing.containsKey(slot);
        boolean isSlotOpen = target != null || importing;
        if (isSlotOpen && command.name().equals("migrate")) {
            return null;
        }
        int missing = isSlotOpen && !pubsub ? countMissingKeys(keys) : 0;
        if (target != null && missing > 0 && missing < keys.size()) {
            return TRY_AGAIN;
        }
        if (target != null && missing > 0 && !target.equals(state.myself)) {
            return "ASK " + slot + " " + endpoint(target, client);
        }
        if (importing && (client.asking || command.is(CommandFlag.ASKING))) {
            return missing > 0 && hasSeveralKeys(keys) ? TRY_AGAIN : null;
        }
        return owner.equals(state.myself) || mayServeAsReplica(client, command, owner)
                ? null
                : "MOVED " + slot + " " + endpoint(owner, client);
    }

    private @Nullable String refusalWhileDown(CommandSpec command) {
        if (!state.config(Directives.CLUSTER_ALLOW_READS_WHEN_DOWN)) {
            return "CLUSTERDOWN The cluster is down";
        }
        return command.is(CommandFlag.WRITE) ? "CLUSTERDOWN The cluster is down and only accepts read commands" : null;
    }

    private boolean mayServeAsReplica(Client client, CommandSpec command, KnownNode owner) {
        boolean pubsub = command.is(CommandFlag.PUBSUB);
        boolean harmless = pubsub || (client.readOnly && !command.is(CommandFlag.WRITE));
        return harmless && state.myself.isReplica() && owner.equals(state.myself.master);
    }

    private int countMissingKeys(List<byte[]> keys) {
        int missing = 0;
        for (byte[] key : keys) {
            missing += state.env.keyspace().exists(key) ? 0 : 1;
        }
        return missing;
    }

    private static boolean hasSeveralKeys(List<byte[]> keys) {
        for (byte[] key : keys) {
            if (!Arrays.equals(key, keys.get(0))) {
                return true;
            }
        }
        return false;
    }

    private String endpoint(KnownNode node, Client client) {
        return Endpoints.preferred(state, node) + ":" + Endpoints.port(node, Endpoints.isPlaintext(state, client));
    }
}

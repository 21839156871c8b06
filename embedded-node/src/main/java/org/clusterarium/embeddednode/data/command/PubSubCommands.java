package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.core.ClusterService;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.command.PubSub.Kind;

/** Subscribing, publishing and PUBSUB (pubsub.c). */
public final class PubSubCommands {
    private final NodeEnvironment node;
    private final PubSub pubsub;

    public PubSubCommands(NodeEnvironment node, PubSub pubsub) {
        this.node = node;
        this.pubsub = pubsub;
    }

    public List<CommandSpec> specs() {
        List<CommandSpec> rows = subscriptions(pubsub);
        rows.add(command("publish", call -> publish(call, false)));
        rows.add(command("spublish", call -> publish(call, true)));
        rows.addAll(HelpCommand.withHelp(
                "pubsub",
                command("pubsub|channels", call -> channels(call, Kind.CHANNEL)),
                command("pubsub|numsub", call -> counts(call, Kind.CHANNEL)),
                command("pubsub|numpat", call -> call.reply().integer(pubsub.patternCount())),
                command("pubsub|shardchannels", call -> channels(call, Kind.SHARDED)),
                command("pubsub|shardnumsub", call -> counts(call, Kind.SHARDED))));
        return rows;
    }

    private void publish(CommandCall call, boolean sharded) {
        byte[] channel = call.args()[1];
        byte[] message = call.args()[2];
        int receivers = pubsub.deliver(channel, message, sharded);
        ClusterService cluster = node.cluster();
        if (cluster == null) {
            call.propagateToReplicas();
        } else {
            cluster.publish(channel, message, sharded);
        }
        call.reply().integer(receivers);
    }

    private void channels(CommandCall call, Kind kind) {
        byte[][] args = call.args();
        if (args.length > 3) {
            throw CommandError.subcommandSyntax("pubsub", args[1]);
        }
        Glob pattern = new Glob(args.length == 3 ? args[2] : new byte[] {'*'});
        List<byte[]> chosen = new ArrayList<>();
        for (byte[] name : pubsub.of(kind).names()) {
            if (pattern.matches(name)) {
                chosen.add(name);
            }
        }
        call.reply().array(chosen, call.reply()::bulk);
    }

    private void counts(CommandCall call, Kind kind) {
        byte[][] args = call.args();
        call.reply().array(2 * (args.length - 2));
        for (int at = 2; at < args.length; at++) {
            call.reply().bulk(args[at]);
            call.reply().integer(pubsub.of(kind).subscribers(args[at]).size());
        }
    }

    /** SUBSCRIBE, UNSUBSCRIBE and their forms for patterns and sharded channels. A Sentinel has only these. */
    public static List<CommandSpec> subscriptions(PubSub pubsub) {
        List<CommandSpec> rows = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            rows.add(command(kind.subscribe, call -> subscribe(call, pubsub, kind)));
            rows.add(command(kind.unsubscribe, call -> unsubscribe(call, pubsub, kind)));
        }
        return rows;
    }

    private static void subscribe(CommandCall call, PubSub pubsub, Kind kind) {
        for (int at = 1; at < call.args().length; at++) {
            pubsub.subscribe(call.client(), kind, call.args()[at]);
        }
    }

    private static void unsubscribe(CommandCall call, PubSub pubsub, Kind kind) {
        if (call.args().length == 1) {
            pubsub.unsubscribeAll(call.client(), kind);
        }
        for (int at = 1; at < call.args().length; at++) {
            pubsub.unsubscribe(call.client(), kind, call.args()[at]);
        }
    }
}

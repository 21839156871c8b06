package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandError.refuseIf;
import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.clusterarium.embeddednode.core.TrackingMode;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** CLIENT TRACKING, CACHING, GETREDIR and TRACKINGINFO (clientCommand, networking.c). */
final class TrackingCommands {
    private static final String DISABLE_FIRST =
            " before disabling tracking for this client, and then re-enabling it with a different mode.";

    private final ServerEnvironment node;
    private final Tracking tracking;

    TrackingCommands(ServerEnvironment node, Tracking tracking) {
        this.node = node;
        this.tracking = tracking;
    }

    List<CommandSpec> specs() {
        return List.of(
                command("client|getredir", call -> call.reply().integer(redirect(call.client()))),
                command("client|trackinginfo", TrackingCommands::info),
                command("client|caching", TrackingCommands::caching),
                command("client|tracking", this::tracking));
    }

    /** The id of the client that receives the invalidations; 0 without REDIRECT, -1 if tracking is off. */
    static long redirect(Client client) {
        return client.tracking == null ? -1 : client.tracking.redirect;
    }

    private void tracking(CommandCall call) {
        List<byte[]> prefixes = new ArrayList<>();
        TrackingMode mode = options(call.args(), prefixes);
        if (Arguments.is(call.args()[2], "off")) {
            tracking.forget(call.client());
        } else if (Arguments.is(call.args()[2], "on")) {
            TrackingMode old = call.client().tracking;
            refuseIf(!mode.broadcast && !prefixes.isEmpty(), "ERR PREFIX option requires BCAST mode to be enabled");
            refuseIf(
                    old != null && old.broadcast != mode.broadcast,
                    "ERR You can't switch BCAST mode on/off" + DISABLE_FIRST);
            refuseIf(
                    mode.broadcast && (mode.optIn || mode.optOut),
                    "ERR OPTIN and OPTOUT are not compatible with BCAST");
            refuseIf(mode.optIn && mode.optOut, "ERR You can't specify both OPTIN mode and OPTOUT mode");
            refuseIf(
                    old != null && ((mode.optIn && old.optOut) || (mode.optOut && old.optIn)),
                    "ERR You can't switch OPTIN/OPTOUT mode" + DISABLE_FIRST);
            mode.prefixes.putAll(old == null ? Map.of() : old.prefixes);
            addPrefixes(mode, prefixes);
            tracking.begin(call.client(), mode);
        } else {
            throw CommandError.syntax();
        }
        call.reply().ok();
    }

    private TrackingMode options(byte[][] args, List<byte[]> prefixes) {
        TrackingMode mode = new TrackingMode();
        int at = 3;
        while (at < args.length) {
            String option = Arguments.lowerCase(args[at++]);
            if (option.equals("redirect") && at < args.length) {
                refuseIf(mode.redirect != 0, "ERR A client can only redirect to a single other client");
                mode.redirect = Arguments.integer(args[at++]);
                refuseIf(
                        node.clients().byId(-mode.redirect) == null,
                        "ERR The client ID you want redirect to does not exist");
            } else if (option.equals("prefix") && at < args.length) {
                prefixes.add(args[at++]);
            } else {
                switch (option) {
                    case "bcast" -> mode.broadcast = true;
                    case "optin" -> mode.optIn = true;
                    case "optout" -> mode.optOut = true;
                    case "noloop" -> mode.noLoop = true;
                    default -> throw CommandError.syntax();
                }
            }
        }
        return mode;
    }

    private static void addPrefixes(TrackingMode mode, List<byte[]> given) {
        for (int i = 0; i < given.size(); i++) {
            refuseOverlap(given.get(i), mode.prefixes.keySet(), "an existing");
            refuseOverlap(given.get(i), given.subList(i + 1, given.size()), "another provided");
        }
        for (byte[] prefix : mode.broadcast && given.isEmpty() ? List.of(new byte[0]) : given) {
            mode.prefixes.putIfAbsent(prefix, new TreeSet<>(Arrays::compareUnsigned));
        }
    }

    private static void refuseOverlap(byte[] prefix, Collection<byte[]> others, String which) {
        for (byte[] other : others) {
            refuseIf(
                    Tracking.startsWith(prefix, other) || Tracking.startsWith(other, prefix),
                    "ERR Prefix '" + Arguments.text(prefix) + "' overlaps with " + which + " prefix '"
                            + Arguments.text(other) + "'. Prefixes for a single client must not overlap.");
        }
    }

    private static void caching(CommandCall call) {
        TrackingMode mode = call.client().tracking;
        if (mode == null) {
            throw new CommandError(
                    "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or OPTOUT mode enabled");
        }
        boolean yes = Arguments.is(call.args()[2], "yes");
        refuseIf(!yes && !Arguments.is(call.args()[2], "no"), "ERR syntax error");
        refuseIf(yes && !mode.optIn, "ERR CLIENT CACHING YES is only valid when tracking is enabled in OPTIN mode.");
        refuseIf(!yes && !mode.optOut, "ERR CLIENT CACHING NO is only valid when tracking is enabled in OPTOUT mode.");
        mode.exception = true;
        call.reply().ok();
    }

    private static void info(CommandCall call) {
        TrackingMode mode = call.client().tracking;
        ReplyWriter reply = call.reply();
        reply.map(3);
        reply.bulk("flags");
        reply.set(mode == null ? List.of("off") : flags(mode), reply::bulk);
        reply.field("redirect", redirect(call.client()));
        reply.bulk("prefixes");
        Set<byte[]> prefixes = mode == null ? Set.of() : mode.prefixes.keySet();
        reply.array(prefixes, reply::bulk);
    }

    private static List<String> flags(TrackingMode mode) {
        return Stream.of(
                        "on",
                        mode.broadcast ? "bcast" : "",
                        mode.optIn ? "optin" : mode.optOut ? "optout" : "",
                        !mode.exception ? "" : mode.optIn ? "caching-yes" : "caching-no",
                        mode.noLoop ? "noloop" : "",
                        mode.brokenRedirect ? "broken_redirect" : "")
                .filter(flag -> !flag.isEmpty())
                .toList();
    }
}

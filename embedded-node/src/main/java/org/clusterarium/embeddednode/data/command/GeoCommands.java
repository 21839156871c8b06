package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.ScoredMember;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;
import org.clusterarium.embeddednode.resp.DoubleText;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;

/** The GEO commands, which store coordinates in sorted sets (geo.c). */
final class GeoCommands {
    private static final int DISTANCE_DECIMALS = 4;

    private GeoCommands() {}

    static List<CommandSpec> specs() {
        List<CommandSpec> rows = new ArrayList<>(List.of(
                command("geoadd", GeoCommands::add),
                command("geodist", GeoCommands::distance),
                command("geohash", GeoCommands::hashes),
                command("geopos", GeoCommands::positions)));
        for (String name : List.of("georadius_ro", "georadiusbymember_ro", "geosearch", "geosearchstore")) {
            rows.add(command(name, call -> search(call, name)));
        }
        for (String name : List.of("georadius", "georadiusbymember")) {
            rows.add(command(name, GeoCommands::keys, call -> search(call, name)));
        }
        return rows;
    }

    /** The source, and the key after the last STORE or STOREDIST (georadiusGetKeys, db.c). */
    private static List<byte[]> keys(byte[][] args) {
        byte[] destination = null;
        int at = 5;
        while (at < args.length - 1) {
            byte[] option = args[at++];
            if (Arguments.is(option, "store") || Arguments.is(option, "storedist")) {
                destination = args[at++];
            }
        }
        return destination == null ? List.of(args[1]) : List.of(args[1], destination);
    }

    private static @Nullable GeoPoint find(@Nullable SortedSetValue set, byte[] name) {
        ScoredMember member = set == null ? null : set.find(name);
        return member == null ? null : GeoPoint.of(member.score());
    }

    private static void add(CommandCall call) {
        byte[][] args = call.args();
        List<byte[]> zadd = new ArrayList<>(List.of(Arguments.bytes("ZADD"), args[1]));
        Set<String> options = new HashSet<>();
        int at = 2;
        for (; at < args.length && Arguments.text(args[at]).matches("(?i)nx|xx|ch"); at++) {
            options.add(Arguments.lowerCase(args[at]));
            zadd.add(args[at]);
        }
        if ((args.length - at) % 3 != 0 || (options.contains("nx") && options.contains("xx"))) {
            throw CommandError.syntax();
        }
        for (; at < args.length; at += 3) {
            zadd.add(Arguments.bytes(GeoPoint.parse(args, at).score()));
            zadd.add(args[at + 2]);
        }
        SortedSetCommands.add(call, zadd.toArray(byte[][]::new), 0);
    }

    private static void distance(CommandCall call) {
        byte[][] args = call.args();
        if (args.length > 5) {
            throw CommandError.syntax();
        }
        double unit = args.length == 5 ? GeoSearch.metersPer(args[4]) : 1;
        SortedSetValue set = TypedValues.read(call, SortedSetValue.class);
        GeoPoint from = find(set, args[2]);
        GeoPoint to = find(set, args[3]);
        if (from == null || to == null) {
            call.reply().nullBulk();
        } else {
            call.reply().bulk(DoubleText.fixed(from.metersTo(to) / unit, DISTANCE_DECIMALS));
        }
    }

    private static void hashes(CommandCall call) {
        each(call, point -> call.reply().bulk(point.geohash()), call.reply()::nullBulk);
    }

    private static void positions(CommandCall call) {
        each(call, point -> point.write(call.reply()), call.reply()::nullArray);
    }

    private static void each(CommandCall call, Consumer<GeoPoint> known, Runnable unknown) {
        SortedSetValue set = TypedValues.read(call, SortedSetValue.class);
        call.reply().array(call.args().length - 2);
        for (int at = 2; at < call.args().length; at++) {
            GeoPoint point = find(set, call.args()[at]);
            if (point == null) {
                unknown.run();
            } else {
                known.accept(point);
            }
        }
    }

    private static void search(CommandCall call, String name) {
        byte[] source = call.args()[GeoSearch.source(name)];
        GeoSearch search = new GeoSearch(name, call.args(), TypedValues.read(call, source, SortedSetValue.class));
        List<GeoArea.Match> found = search.run();
        byte[] destination = search.destination;
        if (destination == null) {
            call.reply().array(found, one -> write(call.reply(), search, one));
            return;
        }

        SortedSetValue stored = call.keyspace().values().sortedSet();
        found.forEach(one -> stored.add(
                one.member().key(),
                search.storesDistance
                        ? one.meters() / search.metersPerUnit
                        : one.member().score()));
        TypedValues.store(call, destination, stored);
    }

    private static void write(ReplyWriter reply, GeoSearch search, GeoArea.Match found) {
        int details = (search.withDistance ? 1 : 0) + (search.withHash ? 1 : 0) + (search.withCoordinates ? 1 : 0);
        if (details > 0) {
            reply.array(1 + details);
        }
        reply.bulk(found.member().key());
        if (search.withDistance) {
            reply.bulk(DoubleText.fixed(found.meters() / search.metersPerUnit, DISTANCE_DECIMALS));
        }
        if (search.withHash) {
            reply.integer((long) found.member().score());
        }
        if (search.withCoordinates) {
            found.point().write(reply);
        }
    }
}

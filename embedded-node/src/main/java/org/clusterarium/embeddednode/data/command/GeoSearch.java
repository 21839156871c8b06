package org.clusterarium.embeddednode.data.command;

import java.util.Comparator;
import java.util.List;
import org.clusterarium.embeddednode.data.keyspace.ScoredMember;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;
import org.jspecify.annotations.Nullable;

/** Parses and runs GEOSEARCH, GEORADIUS and their variants. Arguments are checked in redis-server's order (georadiusGeneric, geo.c). */
final class GeoSearch {
    private final byte[][] args;
    private final String name;
    private final @Nullable SortedSetValue set;
    /** The index of the next argument to parse. */
    private int at;

    /** FROMMEMBER or FROMLONLAT, in lower case; empty until one is parsed. */
    private String centerOption = "";

    /** BYRADIUS or BYBOX, in lower case; empty until one is parsed. */
    private String shapeOption = "";

    private GeoPoint center = new GeoPoint(0, 0);
    private double halfWidth;
    private double halfHeight;
    /** 1 for ASC, -1 for DESC, 0 if neither is given. */
    private int order;

    private long count;
    private boolean any;

    double metersPerUnit = 1;
    boolean withDistance;
    boolean withHash;
    boolean withCoordinates;
    byte @Nullable [] destination;
    boolean storesDistance;

    /** @param set null if the key does not exist */
    GeoSearch(String name, byte[][] args, @Nullable SortedSetValue set) {
        this.name = name;
        this.args = args;
        this.set = set;
        at = source(name) + 1;
        if (name.equals("geosearchstore")) {
            destination = args[1];
        } else if (name.startsWith("georadiusbymember") && set == null) {
            at += 3; // skips member, radius and unit: a missing key has no member to look up
        } else if (name.startsWith("georadius")) {
            parseCenter(name.startsWith("georadiusbymember") ? "frommember" : "fromlonlat");
            parseShape("byradius");
        }
        while (at < args.length) {
            parseOption(Arguments.lowerCase(args[at++]));
        }
        check();
    }

    /** The argument index of the key to search. */
    static int source(String name) {
        return name.equals("geosearchstore") ? 2 : 1;
    }

    static double metersPer(byte[] unit) {
        return switch (Arguments.lowerCase(unit)) {
            case "m" -> 1;
            case "km" -> 1000;
            case "ft" -> 0.3048;
            case "mi" -> 1609.34;
            default -> throw new CommandError("ERR unsupported unit provided. please use M, KM, FT, MI");
        };
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new CommandError("ERR " + problem);
        }
    }

    /** Fails with a syntax error unless the option is allowed and enough arguments follow. */
    private void expect(boolean allowed, int arguments) {
        require(allowed && at + arguments <= args.length, "syntax error");
    }

    private void parseOption(String option) {
        boolean isGeosearch = name.startsWith("geosearch");
        switch (option) {
            case "withdist" -> withDistance = true;
            case "withhash" -> withHash = true;
            case "withcoord" -> withCoordinates = true;
            case "any" -> any = true;
            case "asc" -> order = 1;
            case "desc" -> order = -1;
            case "count" -> {
                expect(true, 1);
                count = Arguments.integer(args[at++]);
                require(count > 0, "COUNT must be > 0");
            }
            case "store", "storedist" -> {
                storesDistance = option.equals("storedist");
                // GEOSEARCHSTORE takes only STOREDIST, as a flag. GEORADIUS takes both options, with a key.
                boolean allowed = isGeosearch ? storesDistance && destination != null : !name.endsWith("_ro");
                expect(allowed, isGeosearch ? 0 : 1);
                destination = isGeosearch ? destination : args[at++];
            }
            case "frommember", "fromlonlat" -> {
                expect(
                        isGeosearch && (centerOption.isEmpty() || centerOption.equals(option)),
                        option.equals("frommember") ? 1 : 2);
                parseCenter(option);
            }
            case "byradius", "bybox" -> {
                expect(
                        isGeosearch && (shapeOption.isEmpty() || shapeOption.equals(option)),
                        option.equals("byradius") ? 2 : 3);
                parseShape(option);
            }
            default -> throw CommandError.syntax();
        }
    }

    private void parseCenter(String option) {
        centerOption = option;
        if (option.equals("fromlonlat")) {
            center = GeoPoint.parse(args, at++);
        } else if (set != null) {
            ScoredMember member = set.find(args[at]);
            if (member == null) {
                throw new CommandError("ERR could not decode requested zset member");
            }
            center = GeoPoint.of(member.score());
        }
        at++;
    }

    private void parseShape(String option) {
        shapeOption = option;
        if (option.equals("bybox")) {
            halfWidth = Arguments.parseDouble(args[at++], "ERR need numeric width") / 2;
            halfHeight = Arguments.parseDouble(args[at++], "ERR need numeric height") / 2;
            require(halfWidth >= 0 && halfHeight >= 0, "height or width cannot be negative");
        } else {
            halfWidth = Arguments.parseDouble(args[at++], "ERR need numeric radius");
            halfHeight = halfWidth;
            require(halfWidth >= 0, "radius cannot be negative");
        }
        metersPerUnit = metersPer(args[at++]);
    }

    private void check() {
        boolean isGeosearch = name.startsWith("geosearch");
        require(
                destination == null || !(withDistance || withHash || withCoordinates),
                (isGeosearch ? "GEOSEARCHSTORE" : "STORE option in GEORADIUS")
                        + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
        require(
                !isGeosearch || !centerOption.isEmpty(),
                "exactly one of FROMMEMBER or FROMLONLAT can be specified for " + Arguments.text(args[0]));
        require(
                !isGeosearch || !shapeOption.isEmpty(),
                "exactly one of BYRADIUS and BYBOX can be specified for " + Arguments.text(args[0]));
        require(!any || count > 0, "the ANY argument requires COUNT argument");
    }

    List<GeoArea.Match> run() {
        if (set == null) {
            return List.of();
        }
        GeoArea area =
                new GeoArea(center, halfWidth * metersPerUnit, halfHeight * metersPerUnit, shapeOption.equals("bybox"));
        List<GeoArea.Match> found = area.search(set, any ? count : Long.MAX_VALUE);
        if (order != 0 || (count > 0 && !any)) {
            Comparator<GeoArea.Match> nearest = Comparator.comparingDouble(GeoArea.Match::meters);
            found.sort(order < 0 ? nearest.reversed() : nearest);
        }
        return count > 0 && count < found.size() ? found.subList(0, (int) count) : found;
    }
}

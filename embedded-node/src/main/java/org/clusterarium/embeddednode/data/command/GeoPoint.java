package org.clusterarium.embeddednode.data.command;

import java.math.BigDecimal;
import org.clusterarium.embeddednode.resp.DoubleText;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** A place on the earth, in degrees. A sorted set keeps it as a geohash of 52 bits (geohash.c). */
record GeoPoint(double longitude, double latitude) {
    static final double MAX_LONGITUDE = 180;

    /** The Mercator projection ends here. */
    static final double MAX_LATITUDE = 85.05112878;

    static final double EARTH_RADIUS_METERS = 6372797.560856;
    static final double RADIANS_PER_DEGREE = Math.PI / 180;

    /** Bits of each coordinate in a score. */
    static final int BITS = 26;

    private static final String ALPHABET = "0123456789bcdefghjkmnpqrstuvwxyz";

    /** Reads longitude and latitude from two arguments. */
    static GeoPoint parse(byte[][] args, int at) {
        GeoPoint point = new GeoPoint(
                Arguments.parseDouble(args[at], "ERR value is not a valid float"),
                Arguments.parseDouble(args[at + 1], "ERR value is not a valid float"));
        if (Math.abs(point.longitude) > MAX_LONGITUDE || Math.abs(point.latitude) > MAX_LATITUDE) {
            throw new CommandError("ERR invalid longitude,latitude pair " + DoubleText.fixed(point.longitude, 6) + ","
                    + DoubleText.fixed(point.latitude, 6));
        }
        return point;
    }

    /** The middle of the cell of a score. */
    static GeoPoint of(double score) {
        long hash = (long) score;
        long column = 0;
        long row = 0;
        for (int bit = 0; bit < Integer.SIZE; bit++) {
            row |= (hash >> 2 * bit & 1) << bit;
            column |= (hash >> 2 * bit + 1 & 1) << bit;
        }
        return new GeoPoint(middle(column, MAX_LONGITUDE), middle(row, MAX_LATITUDE));
    }

    private static double middle(long cell, double max) {
        return Math.min(max, (edge(cell, BITS, max) + edge(cell + 1, BITS, max)) / 2);
    }

    /** The lower edge of a row or column, on an axis from {@code -max} to {@code max} that is halved {@code bits} times. */
    static double edge(long cell, int bits, double max) {
        return -max + (double) cell / (1L << bits) * (2 * max);
    }

    static long cell(double degrees, int bits, double max) {
        return (long) ((degrees + max) / (2 * max) * (1L << bits));
    }

    static long interleave(long column, long row) {
        long hash = 0;
        for (int bit = 0; bit <= BITS; bit++) {
            hash |= (row >> bit & 1) << 2 * bit | (column >> bit & 1) << 2 * bit + 1;
        }
        return hash;
    }

    long score() {
        return hash(MAX_LATITUDE);
    }

    private long hash(double maxLatitude) {
        return interleave(cell(longitude, BITS, MAX_LONGITUDE), cell(latitude, BITS, maxLatitude));
    }

    /** The standard geohash string (latitude up to 90 degrees). Its last character is always 0, because 52 bits do not fill it. */
    String geohash() {
        long hash = hash(90);
        StringBuilder text = new StringBuilder();
        for (int shift = 2 * BITS - 5; shift > 0; shift -= 5) {
            text.append(ALPHABET.charAt((int) (hash >> shift & 31)));
        }
        return text.append('0').toString();
    }

    /** The distance in meters, by the haversine formula. */
    double metersTo(GeoPoint other) {
        double from = latitude * RADIANS_PER_DEGREE;
        double to = other.latitude * RADIANS_PER_DEGREE;
        double across = Math.sin((other.longitude * RADIANS_PER_DEGREE - longitude * RADIANS_PER_DEGREE) / 2);
        if (across == 0) {
            return EARTH_RADIUS_METERS * Math.abs(to - from);
        }
        double along = Math.sin((to - from) / 2);
        return 2
                * EARTH_RADIUS_METERS
                * Math.asin(Math.sqrt(along * along + Math.cos(from) * Math.cos(to) * across * across));
    }

    void write(ReplyWriter reply) {
        reply.array(2);
        for (double degrees : new double[] {longitude, latitude}) {
            reply.floating(new BigDecimal(DoubleText.fixed(degrees, 17))
                    .stripTrailingZeros()
                    .toPlainString());
        }
    }
}

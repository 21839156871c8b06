package org.clusterarium.embeddednode.data.command;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.clusterarium.embeddednode.data.keyspace.ScoredMember;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;

/**
 * A circle or a box around a point (geohash_helper.c).
 *
 * @param halfWidth in meters; the radius of a circle
 * @param halfHeight in meters; the radius of a circle
 */
record GeoArea(GeoPoint center, double halfWidth, double halfHeight, boolean isBox) {
    private static final double HALF_EQUATOR_METERS = 20037726.37;

    /** The cell of the center and its neighbours, as steps east and north. Unsorted replies have this order. */
    private static final int[][] CELLS = {{0, 0}, {0, 1}, {0, -1}, {1, 0}, {-1, 0}, {1, 1}, {-1, 1}, {1, -1}, {-1, -1}};

    /** A member in the area. */
    record Match(ScoredMember member, GeoPoint point, double meters) {}

    /** The members inside the area, at most {@code max}. */
    List<Match> search(SortedSetValue set, long max) {
        int bits = bits();
        long mask = (1L << bits) - 1;
        long column = GeoPoint.cell(center.longitude(), bits, GeoPoint.MAX_LONGITUDE);
        long row = GeoPoint.cell(center.latitude(), bits, GeoPoint.MAX_LATITUDE);
        int shift = 2 * (GeoPoint.BITS - bits);
        Set<Long> seen = new HashSet<>();
        List<Match> found = new ArrayList<>();
        for (int[] step : CELLS) {
            long cell = GeoPoint.interleave(
                    step[0] == 0 ? column : (column + step[0]) & mask, step[1] == 0 ? row : (row + step[1]) & mask);
            if (seen.add(cell)) {
                int from = set.countBefore((score, member) -> score < (double) (cell << shift));
                int to = set.countBefore((score, member) -> score < (double) ((cell + 1) << shift));
                set.walk(from, to - from, false, member -> {
                    if (found.size() < max) {
                        addIfInside(member, found);
                    }
                });
            }
        }
        return found;
    }

    private void addIfInside(ScoredMember member, List<Match> found) {
        GeoPoint point = GeoPoint.of(member.score());
        double meters = center.metersTo(point);
        GeoPoint corner = new GeoPoint(center.longitude(), point.latitude());
        if (isBox
                ? corner.metersTo(center) <= halfHeight && point.metersTo(corner) <= halfWidth
                : meters <= halfWidth) {
            found.add(new Match(member, point, meters));
        }
    }

    /** The geohash precision, in bits per axis, at which nine cells cover the area. */
    private int bits() {
        double radius = isBox ? Math.sqrt(halfWidth * halfWidth + halfHeight * halfHeight) : halfWidth;
        double latitude = Math.abs(center.latitude());
        int bits = -1 - (latitude > 80 ? 2 : latitude > 66 ? 1 : 0);
        for (double reach = radius; reach < HALF_EQUATOR_METERS && bits < GeoPoint.BITS; reach *= 2) {
            bits++;
        }
        double north = halfHeight / GeoPoint.EARTH_RADIUS_METERS / GeoPoint.RADIANS_PER_DEGREE;
        double east = halfWidth
                / GeoPoint.EARTH_RADIUS_METERS
                / Math.cos((latitude + north) * GeoPoint.RADIANS_PER_DEGREE)
                / GeoPoint.RADIANS_PER_DEGREE;
        boolean enough = bits <= 1
                || (covers(center.latitude(), north, bits, GeoPoint.MAX_LATITUDE)
                        && covers(center.longitude(), east, bits, GeoPoint.MAX_LONGITUDE));
        return Math.max(1, enough ? bits : bits - 1);
    }

    /** Whether the neighbouring cells on one axis extend at least {@code reach} degrees to both sides. */
    private static boolean covers(double degrees, double reach, int bits, double max) {
        long mask = (1L << bits) - 1;
        long cell = GeoPoint.cell(degrees, bits, max);
        return GeoPoint.edge(((cell + 1) & mask) + 1, bits, max) >= degrees + reach
                && GeoPoint.edge((cell - 1) & mask, bits, max) <= degrees - reach;
    }
}

package org.clusterarium.model.history;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * A {@link Metric} of a server in a minute or an hour.
 *
 * @param timeMicros beginning of the minute or hour, in microseconds of Unix time
 * @param average of the minutes of an hour; of a minute only one value is known
 * @param maximum the same as the average for a minute
 */
public record Point(long timeMicros, long average, long maximum) {
    /**
     * Divides a period into equal parts and sums the servers' averages in each.
     *
     * @param servers the points of each server, in order of time
     * @param count number of parts
     * @return the sum for each part; {@link Double#NaN} where nothing was recorded
     */
    public static double[] sum(Collection<List<Point>> servers, long fromMicros, long toMicros, int count) {
        double[] sums = new double[count];
        Arrays.fill(sums, Double.NaN);
        for (List<Point> points : servers) {
            double[] totals = new double[count];
            int[] numbers = new int[count];
            for (Point point : points) {
                if (point.timeMicros >= fromMicros && point.timeMicros < toMicros) {
                    int part = (int) ((double) (point.timeMicros - fromMicros) / (toMicros - fromMicros) * count);
                    totals[part] += point.average;
                    numbers[part]++;
                }
            }
            for (int part = 0; part < count; part++) {
                if (numbers[part] > 0) {
                    sums[part] = (Double.isNaN(sums[part]) ? 0 : sums[part]) + totals[part] / numbers[part];
                }
            }
        }
        return sums;
    }
}

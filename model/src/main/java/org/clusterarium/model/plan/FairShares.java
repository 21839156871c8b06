package org.clusterarium.model.plan;

/** Divides a total by weights into whole numbers. */
final class FairShares {
    private FairShares() {}

    /**
     * Shares that sum to the total, each the exact share rounded down or up. Entries that already have more than their rounded-down share are rounded up first,
     * which saves moves. Then come larger remainders, then earlier entries.
     *
     * @param weights at least one above 0
     * @param have what each has now
     */
    static long[] of(long total, double[] weights, long[] have) {
        double sum = 0;
        for (double weight : weights) {
            sum += weight;
        }
        long[] shares = new long[weights.length];
        double[] remainders = new double[weights.length];
        long left = total;
        for (int i = 0; i < weights.length; i++) {
            double exact = total / sum * weights[i];
            shares[i] = Math.min(left, (long) Math.floor(exact + ROUNDING));
            remainders[i] = Math.max(0, exact - shares[i]);
            left -= shares[i];
        }
        while (left > 0) {
            int next = nextToRoundUp(weights, shares, remainders, have);
            long extra = left > weights.length ? left / weights.length : 1;
            shares[next] += extra;
            remainders[next] = ROUNDED_UP;
            left -= extra;
            if (areAllRoundedUp(weights, remainders)) {
                java.util.Arrays.fill(remainders, 0);
            }
        }
        return shares;
    }

    /** Tolerance for floating-point errors: a value this close to a whole number counts as that number. */
    private static final double ROUNDING = 1e-7;

    /** Replaces the remainder of an entry that has been rounded up. Real remainders are never negative. */
    private static final double ROUNDED_UP = -1;

    private static int nextToRoundUp(double[] weights, long[] shares, double[] remainders, long[] have) {
        int best = -1;
        for (int i = 0; i < weights.length; i++) {
            boolean isCandidate = weights[i] > 0 && remainders[i] >= 0;
            if (isCandidate && (best < 0 || goesBefore(i, best, shares, remainders, have))) {
                best = i;
            }
        }
        return best;
    }

    private static boolean goesBefore(int one, int other, long[] shares, double[] remainders, long[] have) {
        boolean oneHasMore = remainders[one] > ROUNDING && have[one] > shares[one];
        boolean otherHasMore = remainders[other] > ROUNDING && have[other] > shares[other];
        if (oneHasMore != otherHasMore) {
            return oneHasMore;
        }
        return remainders[one] > remainders[other] + ROUNDING;
    }

    private static boolean areAllRoundedUp(double[] weights, double[] remainders) {
        for (int i = 0; i < weights.length; i++) {
            if (weights[i] > 0 && remainders[i] >= 0) {
                return false;
            }
        }
        return true;
    }
}

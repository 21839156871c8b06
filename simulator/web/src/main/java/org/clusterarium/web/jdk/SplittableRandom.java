package org.clusterarium.web.jdk;

/** Stand-in that produces the same numbers as the JDK's class. */
public final class SplittableRandom {
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    private long seed;

    public SplittableRandom(long seed) {
        this.seed = seed;
    }

    public int nextInt() {
        seed += GOLDEN_GAMMA;
        long mixed = (seed ^ seed >>> 33) * 0x62a9d9ed799705f5L;
        return (int) ((mixed ^ mixed >>> 28) * 0xcb24d0a5c88c35b3L >>> 32);
    }

    public int nextInt(int bound) {
        int drawn = nextInt();
        int most = bound - 1;
        if ((bound & most) == 0) {
            return drawn & most;
        }
        int positive = drawn >>> 1;
        int result = positive % bound;
        // numbers of the last, incomplete round would be more likely than others
        while (positive + most - result < 0) {
            positive = nextInt() >>> 1;
            result = positive % bound;
        }
        return result;
    }
}

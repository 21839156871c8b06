package org.clusterarium.app.cli.base;

/** Formats a number with an English noun in singular or plural. */
public final class Counted {
    private Counted() {}

    /** {@code 1 slot}, {@code 2 slots}. */
    public static String of(long number, String thing) {
        return number + " " + thing + (number == 1 ? "" : "s");
    }
}

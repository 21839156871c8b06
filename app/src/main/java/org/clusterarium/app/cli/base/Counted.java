package org.clusterarium.app.cli.base;

/** Numbers of things in the English of the command line. */
public final class Counted {
    private Counted() {}

    /** {@code 1 slot}, {@code 2 slots}. */
    public static String of(long number, String thing) {
        return number + " " + thing + (number == 1 ? "" : "s");
    }
}

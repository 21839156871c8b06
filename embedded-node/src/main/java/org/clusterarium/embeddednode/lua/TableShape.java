package org.clusterarium.embeddednode.lua;

/**
 * What the encoders need to decide between an array and a map.
 *
 * @param highest the highest key, or -1 if a key is not a whole number from 1 on
 */
record TableShape(int entries, int highest) {
    static TableShape of(Table table) {
        int[] found = new int[2];
        table.forEach((key, value) -> {
            found[0]++;
            boolean isIndex = key.isinttype() && key.toint() > 0;
            found[1] = isIndex && found[1] >= 0 ? Math.max(found[1], key.toint()) : -1;
        });
        return new TableShape(found[0], found[1]);
    }
}

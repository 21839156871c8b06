package org.clusterarium.model.migration;

/**
 * A position in the replication stream of one source master: its snapshot, followed by its commands.
 *
 * @param bytes from the beginning of the snapshot; a key or command has the position of its end
 * @param database that the commands have selected there
 */
public record Position(long bytes, int database) {
    public static final Position START = new Position(0, 0);

    static Position parse(String text) {
        int space = text.indexOf(' ');
        return new Position(Long.parseLong(text.substring(0, space)), Integer.parseInt(text.substring(space + 1)));
    }

    String text() {
        return bytes + " " + database;
    }
}

package org.clusterarium.app.logs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a test has done to a deployment and seen of it, as lines of text.
 *
 * @param all in order of time
 */
record Deeds(List<Deed> all) {
    enum Kind {
        KILLED,
        CRASHED,
        SHUT_DOWN,
        PAUSED,
        /** The process has exited. A crash report, or a shutdown that waits for replicas, can delay that by seconds. */
        EXITED,
        CAME_BACK,
        EMPTIED,
        REQUESTED,
        FORCED,
        TAKEN_OVER,
        SENTINEL_REQUESTED,
        DISK_FILLED,
        MAJORITY_KILLED,
        /** The server was seen as a master. */
        LEADS,
        /** The server was seen as a replica of the port in the detail. */
        FOLLOWS,
        /** The detail is the id of the server. */
        NAMED
    }

    record Deed(Kind kind, int port, long micros, String detail) {}

    static Deeds read(Path file) throws IOException {
        return new Deeds(Files.readAllLines(file).stream()
                .map(line -> line.split(" ", 4))
                .map(parts -> new Deed(
                        Kind.valueOf(parts[0]), Integer.parseInt(parts[1]), Long.parseLong(parts[2]), parts[3]))
                .toList());
    }

    void write(Path file) throws IOException {
        Files.write(
                file,
                all.stream()
                        .map(one -> one.kind() + " " + one.port() + " " + one.micros() + " " + one.detail())
                        .toList());
    }

    Stream<Deed> of(int port, Kind... kinds) {
        return all.stream().filter(deed -> deed.port() == port && List.of(kinds).contains(deed.kind()));
    }

    boolean has(int port, Kind... kinds) {
        return of(port, kinds).findAny().isPresent();
    }

    /** The port of the server that a story calls by its address, its log file or its id; 0 if there is no such server. */
    int portOf(String name) {
        return all.stream()
                .filter(deed -> deed.kind() == Kind.NAMED)
                .filter(deed -> name.equals("127.0.0.1:" + deed.port())
                        || name.equals(deed.port() + ".log")
                        || name.startsWith("node ") && deed.detail().startsWith(name.substring("node ".length())))
                .mapToInt(Deed::port)
                .findFirst()
                .orElse(0);
    }
}

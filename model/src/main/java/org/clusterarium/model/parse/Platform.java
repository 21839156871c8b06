package org.clusterarium.model.parse;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What INFO tells of who runs a server, and of what replaces it when it fails.
 *
 * @param withoutElection the name of a product whose cluster nodes elect no master; empty for all others
 * @param isProvided whether it names a managed service as its operating system
 * @param onlineReplicas the replicas that get its writes now, also those whose address it hides
 * @param memoryBytes of the machine; 0 if unknown
 */
public record Platform(String withoutElection, boolean isProvided, int onlineReplicas, long memoryBytes) {
    public static final Platform UNKNOWN = new Platform("", false, 0, 0);

    private static final Pattern REPLICA = Pattern.compile("slave\\d+");

    static Platform of(InfoReply info) {
        return new Platform(
                Stream.of("Dragonfly", "Kvrocks", "Garnet")
                        .filter(name -> info.text(name.toLowerCase(Locale.ROOT) + "_version")
                                .isPresent())
                        .findFirst()
                        .orElse(""),
                info.text("os")
                        .filter(name -> name.startsWith("Amazon ElastiCache") || name.startsWith("Amazon MemoryDB"))
                        .isPresent(),
                (int) info.fields().entrySet().stream()
                        .filter(field -> field.getKey().startsWith("slave"))
                        .filter(field -> REPLICA.matcher(field.getKey()).matches() && isReplica(field.getValue()))
                        .count(),
                info.number("total_system_memory").orElse(0));
    }

    /** Whether the server only answers as Redis does. This program watches such servers, but does not change their roles or slots. */
    public boolean isOtherProduct() {
        return !withoutElection.isEmpty();
    }

    /** Whether INFO has the present number of keys. Kvrocks reports the result of its last {@code DBSIZE SCAN}, and 0 before the first. */
    public boolean countsKeys() {
        return !withoutElection.equals("Kvrocks");
    }

    /** A program that only reads the stream, as a migration does, acknowledges offset 0. */
    private static boolean isReplica(String description) {
        boolean isReader =
                description.matches(".*,port=(?:0|65536),.*,offset=0,.*") && !description.startsWith("ip=0.0.0.0,");
        // a replica acknowledges every second, and one that hangs stays online for a minute
        return description.contains("state=online") && !isReader && !description.matches(".*,lag=\\d{2,}.*");
    }
}

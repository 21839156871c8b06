package org.clusterarium.simulator.virtual;

import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.node.Inspection;
import org.clusterarium.model.deployment.WriteObstacle;

/** Looks into a simulated server for the refusals that only a probe shows on a real one. */
final class HiddenRefusals {
    private static final String NO_PERMISSION = "NOPERM";
    private static final byte[][] WRITE = command("SET key value");
    private static final byte[][] READ = command("GET key");

    /** No redirection comes before the pause of a write without keys. */
    private static final byte[][] KEYLESS_WRITE = command("FLUSHDB");

    private HiddenRefusals() {}

    /** @param clockMicros of the server's host */
    static Set<WriteObstacle> of(Inspection server, long clockMicros) {
        Set<WriteObstacle> all = EnumSet.noneOf(WriteObstacle.class);
        if (server.master().isPresent()) {
            return all;
        }
        if (Inspection.PAUSED.equals(server.refusal(KEYLESS_WRITE, clockMicros))) {
            all.add(WriteObstacle.PAUSED);
        }
        if (NO_PERMISSION.equals(server.refusal(WRITE, clockMicros))) {
            all.add(WriteObstacle.ACL);
        }
        if (NO_PERMISSION.equals(server.refusal(READ, clockMicros))) {
            all.add(WriteObstacle.ACL_READS);
        }
        return all;
    }

    private static byte[][] command(String line) {
        return Stream.of(line.split(" "))
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
    }
}

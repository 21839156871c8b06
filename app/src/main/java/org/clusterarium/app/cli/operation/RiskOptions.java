package org.clusterarium.app.cli.operation;

import java.util.EnumSet;
import java.util.Set;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import picocli.CommandLine.Option;

/** The options with which a script accepts a risk that {@code --yes} alone does not. */
final class RiskOptions {
    @Option(
            names = "--big-keys",
            description = "With --yes, also move keys that stop their servers for longer than the node timeout.")
    private boolean bigKeys;

    @Option(
            names = "--evict",
            description =
                    "With --yes, go on although a master will have too little memory: it deletes keys, or refuses writes.")
    boolean evict;

    @Option(
            names = "--stop-writes",
            description =
                    "With --yes, go on although clients cannot write to a master afterwards, for example because of min-replicas-to-write.")
    boolean stopWrites;

    @Option(
            names = "--lose-writes",
            description =
                    "With --yes, go on although acknowledged writes can be lost, as when the new master lacks keys of another server.")
    boolean loseWrites;

    Set<PlanObstacle> accepted() {
        Set<PlanObstacle> accepted = EnumSet.noneOf(PlanObstacle.class);

        if (bigKeys) {
            accepted.add(PlanObstacle.KEY_STALLS);
        }
        if (evict) {
            accepted.add(PlanObstacle.TARGET_EVICTS);
            accepted.add(PlanObstacle.IMPORT_EVICTS);
            accepted.add(PlanObstacle.TARGET_EVICTED);
        }
        if (stopWrites) {
            accepted.add(PlanObstacle.WRITES_STOP);
        }
        return accepted;
    }

    /** Names the option that accepts the risk behind a refusal; empty if there is none. */
    static String hint(RefusedException refused) {
        return switch (refused.reason().what()) {
            case PlanObstacle.KEY_STALLS -> " Nothing was changed; --big-keys moves it all the same.";
            case PlanObstacle.TARGET_EVICTS, PlanObstacle.TARGET_FILLS, PlanObstacle.IMPORT_EVICTS ->
                " Nothing was changed; --evict moves them all the same.";
            case PlanObstacle.SERVER_FORGOTTEN ->
                " Nothing was changed; if it is gone for good, run sentinel reset --forget-servers.";
            default -> "";
        };
    }
}

package org.clusterarium.app.cli.operation;

import java.util.EnumSet;
import java.util.Set;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.preview.Harm;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which the user accepts a harm. Neither {@code --yes} nor a typed "yes" does that. */
final class RiskOptions {
    @Mixin
    private final OfMoves ofMoves = new OfMoves();

    @Option(
            names = "--stop-writes",
            description =
                    "Go on although clients cannot write to a master afterwards, for example because of min-replicas-to-write.")
    private boolean stopWrites;

    @Option(
            names = "--lose-writes",
            description =
                    "Go on although acknowledged writes can be lost, as when the new master lacks keys of another server.")
    private boolean loseWrites;

    /** The harms that are also checked while keys move, so that a resumed operation can meet them. */
    static final class OfMoves {
        @Option(
                names = "--big-keys",
                description = "Also move keys that stop their servers for longer than the node timeout.")
        private boolean bigKeys;

        @Option(
                names = "--evict",
                description =
                        "Go on although a master will have too little memory: it deletes keys, or refuses writes.")
        private boolean evict;

        Set<Harm> accepted() {
            Set<Harm> accepted = EnumSet.noneOf(Harm.class);
            if (bigKeys) {
                accepted.add(Harm.BIG_KEYS);
            }
            if (evict) {
                accepted.add(Harm.EVICT);
            }
            return accepted;
        }
    }

    Set<Harm> accepted() {
        Set<Harm> accepted = ofMoves.accepted();
        if (stopWrites) {
            accepted.add(Harm.STOP_WRITES);
        }
        if (loseWrites) {
            accepted.add(Harm.LOSE_WRITES);
        }
        return accepted;
    }

    /** Names the option that accepts the risk behind a refusal; empty if there is none. */
    static String hint(RefusedException refused) {
        return Harm.behind(refused.reason()).map(RiskOptions::hint).orElse("");
    }

    static String hint(Harm harm) {
        return " Nothing was changed; "
                + switch (harm) {
                    case STOP_WRITES -> "--stop-writes does it all the same.";
                    case LOSE_WRITES -> "--lose-writes does it all the same.";
                    case EVICT -> "--evict does it all the same.";
                    case BIG_KEYS -> "--big-keys moves it all the same.";
                    case FORGET_SERVERS ->
                        "if it is gone for good, run sentinel reset --forget-servers. replace-host has that option too.";
                };
    }
}

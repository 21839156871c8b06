package org.clusterarium.views.scene;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.theme.Token;

/**
 * A server or a Sentinel as the topology picture shows it.
 *
 * @param shard number from 0, or -1 for none
 * @param isDown whether it is known to be off, or to give no answer
 * @param slots that it claims, also if another master does
 * @param role the first line beside it
 * @param note the second line: the one thing that matters now
 * @param timer a running timeout whose expiry will change something
 */
public record Actor(
        NodeId id,
        String name,
        NodeAddress address,
        Kind kind,
        int shard,
        boolean isDown,
        SlotSet slots,
        Phrase role,
        Phrase note,
        Optional<Timer> timer) {

    /** Decides the shape: a disc, a ring, a square or a faint outline. */
    public enum Kind {
        MASTER,
        REPLICA,
        SENTINEL,
        /** The node whose view is shown has never heard of it. */
        UNKNOWN
    }

    /** One statement in a colour, in several wordings from the longest to the shortest. */
    public record Phrase(Token ink, List<String> wordings) {
        static final Phrase NONE = of(Token.MUTED, "");

        static Phrase of(Token ink, String... longestFirst) {
            return new Phrase(ink, List.of(longestFirst));
        }

        /** The longest wording. */
        public String text() {
            return wordings.getFirst();
        }

        /** Returns a phrase whose longest wordings end in an addition. */
        Phrase and(Phrase addition) {
            return new Phrase(
                    ink,
                    Stream.concat(addition.wordings.stream().map(more -> text() + more), wordings.stream())
                            .toList());
        }

        boolean isTrouble() {
            return ink == Token.DANGER || ink == Token.WARN;
        }
    }

    /** A wait on the deployment's clock, in microseconds. */
    public record Timer(long fromMicros, long lengthMicros) {
        /** How much of it has passed, 0 … 1. */
        double fraction(long nowMicros) {
            return Math.clamp((nowMicros - fromMicros) / (double) Math.max(1, lengthMicros), 0.0, 1.0);
        }
    }

    Actor with(Timer running, Phrase otherNote) {
        return new Actor(id, name, address, kind, shard, isDown, slots, role, otherNote, Optional.of(running));
    }

    Actor with(Phrase otherNote) {
        return new Actor(id, name, address, kind, shard, isDown, slots, role, otherNote, timer);
    }

    Token colour() {
        return shard < 0 ? Token.MUTED : Token.shard(shard);
    }

    boolean isTroubled() {
        return role.isTrouble() || note.isTrouble();
    }

    /** Whether its name is one that labs give, such as A2 or n3. */
    boolean hasLabName() {
        return name.matches("[A-Z]+[0-9]*|n[0-9]+");
    }
}

package org.clusterarium.views.doctor;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.Finding.Severity;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.Pill.Tone;

/**
 * A diagnosis in words.
 *
 * @param state of the deployment
 * @param title when and how it was made
 * @param areas every area, with or without findings, in order
 * @param cards one for each finding, the worst first
 * @param accepted risks that the user has accepted
 * @param silent nodes that did not reply, with reason and remedy
 * @param left what the repair plan would not fix, with the reason
 * @param isRepairable whether there is a plan that repairs something
 */
public record DoctorReport(
        HealthState state,
        String title,
        List<AreaLine> areas,
        List<Card> cards,
        List<Accepted> accepted,
        List<String> silent,
        List<String> left,
        boolean isRepairable) {
    public DoctorReport {
        areas = List.copyOf(areas);
        cards = List.copyOf(cards);
        accepted = List.copyOf(accepted);
        silent = List.copyOf(silent);
        left = List.copyOf(left);
    }

    /** Returns a copy with another title. */
    DoctorReport withTitle(String other) {
        return new DoctorReport(state, other, areas, cards, accepted, silent, left, isRepairable);
    }

    /** The condition of an area or a finding. Each has an icon and a tone, so that colour is never the only sign. */
    public enum Condition {
        FINE("mdi2c-check-circle-outline", Tone.OK),
        NOTE("mdi2i-information-outline", Tone.INFO),
        WARNING("mdi2a-alert-outline", Tone.WARN),
        ERROR("mdi2a-alert-octagon-outline", Tone.DANGER),
        /** The area was not examined. */
        UNSEEN("mdi2h-help-circle-outline", Tone.MUTED);

        final String icon;
        final Tone tone;

        Condition(String icon, Tone tone) {
            this.icon = icon;
            this.tone = tone;
        }

        static Condition of(Severity severity) {
            return valueOf(severity.name());
        }
    }

    /** An area and its condition, in a word and in a sentence. */
    public record AreaLine(Area area, Condition condition, String name, String text) {}

    /** A risk that the user has accepted, so it does not affect the health state. */
    public record Accepted(String kind, String what, String reason) {}

    /** A link to a node. */
    public record NodeLink(NodeId id, String name) {}

    /**
     * A finding.
     *
     * @param evidence one fact each, where there is more than {@code what} says
     * @param nodes that it is about
     * @param slot the first one that it is about
     * @param isRepairable whether a plan can repair it
     * @param action what its button does
     * @param risk name of its kind if the user can accept it; an outage cannot be accepted
     */
    public record Card(
            Severity severity,
            String word,
            String what,
            String why,
            String help,
            List<String> evidence,
            List<NodeLink> nodes,
            Optional<Integer> slot,
            boolean isRepairable,
            Optional<FindingAction> action,
            Optional<String> risk) {
        public Card {
            evidence = List.copyOf(evidence);
            nodes = List.copyOf(nodes);
        }

        /** Returns a copy with this advice, and without a button. */
        Card withAdviceOnly(String advice) {
            return new Card(severity, word, what, why, advice, evidence, nodes, slot, false, Optional.empty(), risk);
        }
    }
}

package org.clusterarium.views.sentinel;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.ReplicaFitness;
import org.clusterarium.views.words.Messages;

/** Describes in words whether the Sentinels could fail over a master, for the window and the command line. Needs no UI toolkit. */
public final class OutlookWords {
    private final Messages texts;

    public OutlookWords(Locale language) {
        this.texts = Messages.of(OutlookWords.class, "Sentinel", language);
    }

    /** A sentence that says whether a failover would succeed, and why. */
    public String verdict(FailoverOutlook outlook) {
        return verdict(outlook, NodeAddress::hostAndPort);
    }

    /** The same sentence, with other names for the servers than their addresses. */
    public String verdict(FailoverOutlook outlook, Function<NodeAddress, String> names) {
        if (outlook.hindrance() == FailoverOutlook.Obstacle.NO_QUORUM && outlook.voters() == 1) {
            // as after SENTINEL RESET: the others may well run
            return texts.get("outlook.alone", outlook.quorum());
        }
        List<String> successors = outlook.successors().stream().map(names).toList();
        boolean isUnproven = outlook.hindrance() == FailoverOutlook.Obstacle.NONE && outlook.areRightsHidden();
        return texts.get(
                isUnproven
                        ? "outlook.unproven"
                        : "outlook." + outlook.hindrance().name(),
                successors(successors),
                outlook.spare(),
                outlook.usable(),
                outlook.quorum(),
                outlook.needed(),
                outlook.voters(),
                String.join(", ", successors));
    }

    /** The verdict without its leading "no": only the reason, for places with little room. */
    public String hindrance(FailoverOutlook outlook) {
        String verdict = verdict(outlook);
        String no = texts.get("outlook.no");
        return verdict.startsWith(no) ? verdict.substring(no.length()) : verdict;
    }

    private String successors(List<String> successors) {
        String names = String.join(texts.get("heirs.or"), successors);
        return texts.get(successors.size() > 1 ? "heirs" : "heir", names);
    }

    /** Why a replica could not take over, without a full stop. */
    public String unfit(ReplicaFitness fitness) {
        return texts.get("fitness." + fitness.name());
    }
}

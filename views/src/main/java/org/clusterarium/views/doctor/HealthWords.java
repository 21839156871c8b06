package org.clusterarium.views.doctor;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.NodeNaming;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.words.FindingSubjects;
import org.clusterarium.views.words.FindingWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;
import org.clusterarium.views.words.TroubleWords;

/** The state of a deployment in a word, and its reason in one line. */
public final class HealthWords {
    private static final int MAX_REASONS = 2;

    /** A capitalized word that is no name. It cannot follow "and". */
    private static final Pattern SENTENCE_START = Pattern.compile("(?!Sentinel)[A-Z][a-z]");

    private static final int MAX_LISTED = 2;

    private final Messages texts;
    private final DateTimeFormatter clock;
    private final DateTimeFormatter minute;

    /** @param zone the time zone for times of day */
    public HealthWords(Locale language, ZoneId zone) {
        texts = Messages.of(HealthWords.class, "Doctor", language);
        clock = Quantities.timeOfDay(zone);
        minute = DateTimeFormatter.ofPattern("HH:mm", language).withZone(zone);
    }

    /** The name of its state, or "Keys lost". */
    public String name(Health health) {
        return health.hasLostKeys() ? texts.get("health.keysLost") : name(health.state());
    }

    /** The name of a state, such as "At risk". */
    public String name(HealthState state) {
        return findings(NodeId::shortForm).name(state);
    }

    /** The reason for a verdict in one line; empty if there is nothing to report. */
    public String reason(HealthVerdict verdict, NodeNames names) {
        boolean answersWithError =
                verdict.health().findings().stream().anyMatch(ServiceFinding.RefusesCommands.class::isInstance);
        if (verdict.silentSince().orElse(0) > 0 && !answersWithError) {
            return texts.get("health.silent", time(verdict.silentSince().getAsLong()));
        }
        String found = verdict.health().findings().stream()
                .filter(finding -> isUrgent(finding) && verdict.health().state() == HealthState.AT_RISK
                        || finding instanceof ReplicationFinding.LastCopy
                                && verdict.health().state() == HealthState.UNKNOWN)
                .findFirst()
                .map(urgent -> describeUrgent(urgent, verdict, names))
                .orElseGet(() -> describeWorstFindings(verdict, names));
        boolean isWork = verdict.isOperating() || verdict.suppression().workUntilMicros() > 0;
        if (verdict.health().state() == HealthState.MAINTENANCE && isWork) {
            String work = verdict.isOperating() ? texts.get("health.operating") : announced(verdict);
            return found.isEmpty() ? work : texts.get("health.work", work, found);
        }
        if (found.isEmpty() && verdict.suppression().workUntilMicros() > 0) {
            return announced(verdict);
        }
        return found.isEmpty() && verdict.health().isFailoverUnproven()
                ? findings(names).meaning(verdict.health())
                : found;
    }

    /** Also counts the other masters that have lost keys, because each shard needs a rescue of its own. */
    private String describeUrgent(Finding urgent, HealthVerdict verdict, NodeNames names) {
        String what = findings(names).what(urgent);
        long losses = verdict.health().findings().stream()
                .filter(ReplicationFinding.MasterLostKeys.class::isInstance)
                .count();
        return urgent instanceof ReplicationFinding.MasterLostKeys && losses > 1
                ? texts.get("health.more", what, losses - 1)
                : what;
    }

    /** Whether keys are missing or about to be lost, clients cannot log in or write, or no failover is possible, which matters more than any other risk. */
    static boolean isUrgent(Finding finding) {
        return finding instanceof ReplicationFinding.LastCopy
                || finding instanceof ReplicationFinding.MasterLostKeys
                || finding instanceof ReplicationFinding.MayRetakeSlots
                || finding instanceof ReplicationFinding.MasterLacksUsers
                || finding instanceof SlotFinding.StrayKeys
                || finding instanceof ServiceFinding.ReadOnly
                || finding instanceof SentinelFinding.NamesOldMaster
                || finding instanceof SentinelFinding.QuorumLost
                || finding instanceof SentinelFinding.MajorityLost;
    }

    /** The reason for the deployment's current state. A refused login or certificate, or a failed tunnel, is reported as such, not as servers that do not reply. */
    public String reason(HealthVerdict verdict, NodeNames names, Optional<Deployment> present) {
        return present.filter(any -> verdict.health().state() == HealthState.UNKNOWN)
                .flatMap(Deployment::remote)
                .flatMap(remote -> remote.troubles().stream()
                        .filter(trouble -> trouble.kind().isOfAccess())
                        .findFirst())
                .map(new TroubleWords(texts.locale())::what)
                .orElseGet(() -> reason(verdict, names));
    }

    /** What a state means for clients. */
    public String meaning(HealthState state) {
        return findings(NodeId::shortForm).meaning(state);
    }

    private FindingWords findings(NodeNaming names) {
        return new FindingWords(texts.locale(), names, MAX_LISTED);
    }

    private String announced(HealthVerdict verdict) {
        return texts.get("health.announced", minute(verdict.suppression().workUntilMicros()));
    }

    /** A time of day to the second. */
    String time(long micros) {
        return clock.format(instant(micros));
    }

    /** A time of day to the minute. */
    public String minute(long micros) {
        return minute.format(instant(micros));
    }

    private static Instant instant(long micros) {
        return Instant.ofEpochMilli(TimeUnit.MICROSECONDS.toMillis(micros));
    }

    private String describeWorstFindings(HealthVerdict verdict, NodeNames names) {
        FindingWords words = findings(names);
        // hide service findings while a master is silent: it also blocks the masters that migrate keys to it
        boolean hasSilentMaster =
                verdict.health().findings().stream().anyMatch(MembershipFinding.MasterSilent.class::isInstance);
        Map<Class<?>, List<Finding>> kinds = verdict.health().findings().stream()
                .filter(finding -> !hasSilentMaster || finding.area() != Area.SERVICE)
                .filter(finding -> finding.state() != HealthState.HEALTHY)
                .filter(finding -> finding.state()
                        == verdict.health().findings().getFirst().state())
                .collect(Collectors.groupingBy(Finding::getClass, LinkedHashMap::new, Collectors.toList()));
        if (kinds.containsKey(SlotFinding.SlotsOfFailedOwner.class)) {
            // a master that is known to be down has both findings
            kinds.remove(MembershipFinding.MasterSilent.class);
        }
        if (kinds.containsKey(SentinelFinding.Disagree.class)
                || kinds.containsKey(SentinelFinding.NameUsedTwice.class)) {
            // it is about the master of only some Sentinels
            kinds.remove(SentinelFinding.MasterDown.class);
        }
        List<String> reasons = kinds.values().stream()
                .map(alike -> words.brief(alike, verdict.health().findings())
                        .map(brief -> withShare(brief, alike, verdict, names.topology())))
                .flatMap(Optional::stream)
                .limit(MAX_REASONS)
                .toList();
        return reasons.isEmpty()
                ? kinds.values().stream()
                        .findFirst()
                        .map(alike -> withShare(describeFirst(alike, words), alike, verdict, names.topology()))
                        .orElse("")
                : String.join(
                        texts.get(SENTENCE_START.matcher(reasons.getLast()).lookingAt() ? "health.stop" : "health.and"),
                        reasons);
    }

    /** Describes the first finding, and counts further outages so that it does not look like the only one. */
    private String describeFirst(List<Finding> alike, FindingWords words) {
        List<String> all = List.copyOf(words.describeGrouped(alike).values());
        return all.size() > 1 && alike.getFirst().state() == HealthState.OUTAGE
                ? texts.get("health.more", all.getFirst(), all.size() - 1)
                : all.getFirst();
    }

    /** Appends the share of affected slots: clients may still write to the slots of the other masters. */
    private String withShare(String brief, List<Finding> alike, HealthVerdict verdict, ClusterTopology topology) {
        Finding first = alike.getFirst();
        boolean affectsSlotOwners = first.area() == Area.SERVICE && first.state() == HealthState.OUTAGE
                || first instanceof SlotFinding.SlotsOfFailedOwner
                || first instanceof MembershipFinding.MasterSilent;
        boolean isClusterDown =
                verdict.health().findings().stream().anyMatch(SlotFinding.ClusterDown.class::isInstance);
        int slots = FindingSubjects.nodes(alike).stream()
                .mapToInt(master -> topology.slotsOf(master).size())
                .sum();
        return affectsSlotOwners && !isClusterDown && slots > 0
                ? texts.get("health.share", brief, slots / HashSlot.COUNT, slots, HashSlot.COUNT)
                : brief;
    }
}

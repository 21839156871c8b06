package org.clusterarium.views.words;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.availability.Tolerances;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.NodeNaming;
import org.clusterarium.model.topology.ShortNames;

/** The report of an incident in one language. Servers get the names that they had then, because they may be gone when it is read. */
public final class IncidentWords {
    /** A cluster is down for at most this long between the FAIL of a master and the takeover. */
    private static final long ELECTION_MICROS = 5_000_000;

    private static final long MICROS_PER_MILLI = 1_000;
    private static final long MICROS_PER_SECOND = 1_000_000;

    /** A story says how long ago an older change was, so that it does not read as the cause. */
    private static final long RECENT_MICROS = 30_000_000;

    private static final int MAX_LISTED = 3;
    /** The maximum number of sentences in a summary. */
    private static final int MAX_SUMMARY_SENTENCES = 3;

    private final Messages texts;

    private final Quantities quantities;
    private final ChangeSentences changes;
    private final ZoneId zone;
    private final Map<String, DateTimeFormatter> formats = new ConcurrentHashMap<>();

    /**
     * A sentence of a report.
     *
     * @param timeMicros when it happened or began, in microseconds of Unix time
     * @param text with its full stop
     */
    public record Line(long timeMicros, String text) {}

    /** @param zone the time zone for dates and times */
    public IncidentWords(Locale language, ZoneId zone) {
        texts = Messages.of(IncidentWords.class, "Incident", language);

        quantities = new Quantities(language);
        changes = new ChangeSentences(texts);
        this.zone = zone;
    }

    /** A sentence for each fact, in order of time. */
    public List<Line> lines(Incident incident) {
        NodeNaming names = names(incident);
        return incident.facts().stream()
                .map(fact -> new Line(fact.timeMicros(), sentence(incident, fact, names)))
                .toList();
    }

    /** The first sentences, such as "Master X failed. 5,461 slots refused writes for 7.9 s. Y took over." They end with the answer about lost writes, and always tell of lost keys, of a silence of all servers, and of further outages, hangs and split brains. */
    public String summary(Incident incident) {
        long refusals = incident.facts().stream()
                .filter(IncidentFact.WritesRefused.class::isInstance)
                .count();
        // each further master that has failed needs a sentence for itself and one for its slots
        long sentences = Math.max(MAX_SUMMARY_SENTENCES, 2 * Math.min(refusals, MAX_LISTED));
        long from = summaryStartMicros(incident);
        Optional<IncidentFact> change = incident.facts().reversed().stream()
                .filter(fact -> isOwnChange(fact) && fact.timeMicros() <= incident.headlineMicros())
                .findFirst();
        List<IncidentFact> first = incident.facts().stream()
                .filter(fact -> !(fact instanceof IncidentFact.KeysLost || fact instanceof IncidentFact.LossAnswer))
                .filter(fact -> !(fact instanceof IncidentFact.OfHost || fact instanceof IncidentFact.Imprecise))
                .filter(fact -> !(fact instanceof IncidentFact.OfKubernetes) && !isPartOfHostCause(fact, incident))
                // a return just before the outage belongs to an earlier failure
                .filter(fact -> !(fact instanceof IncidentFact.Returned && isJustBeforeOutage(fact, incident)))
                // skip the facts from before the outage, and keep only the user's last change before it
                .filter(fact -> isOwnChange(fact)
                        ? change.equals(Optional.of(fact)) && !isLongBefore(fact, incident)
                        : fact.timeMicros() >= from)
                // refused writes come first, and only a long "cluster down" follows them
                .filter(fact -> !(refusals > 0 && fact instanceof IncidentFact.ClusterDown))
                .filter(fact -> refusals < 2 || !isMinorBesideFailedMasters(fact))
                .limit(sentences
                        + change.filter(fact -> !isLongBefore(fact, incident)).stream()
                                .count()
                        + incident.facts().stream()
                                .filter(fact -> fact instanceof IncidentFact.Gap
                                        || isJustBeforeOutage(fact, incident)
                                                && !(fact instanceof IncidentFact.Returned
                                                        || fact instanceof IncidentFact.OfKubernetes))
                                .count())
                .toList();
        Stream<IncidentFact> always =
                incident.facts().stream().filter(fact -> isAlwaysTold(fact, incident, from, refusals));
        Stream<IncidentFact> further =
                incident.facts().stream().filter(incident::isHangOrSplitBrain).limit(MAX_LISTED);
        Stream<IncidentFact> takeover = incident.facts().stream()
                .filter(fact -> fact instanceof IncidentFact.TookOver && fact.timeMicros() >= from)
                .limit(Math.clamp(refusals, 1, MAX_LISTED));
        Stream<IncidentFact> rest = Stream.of(takeover, always, further)
                .flatMap(Function.identity())
                .distinct()
                .filter(fact -> !first.contains(fact));
        return Stream.of(
                        Stream.of(causes(incident, from), first.stream(), rest)
                                .flatMap(Function.identity())
                                .map(fact -> sentence(incident, fact, names(incident))),
                        outages(incident).stream(),
                        change
                                .filter(fact -> isLongBefore(fact, incident))
                                .map(fact -> sentence(incident, fact, names(incident)))
                                .stream(),
                        lossAnswers(incident))
                .flatMap(Function.identity())
                .collect(Collectors.joining(texts.get("between")));
    }

    private static boolean isPartOfHostCause(IncidentFact fact, Incident incident) {
        return fact instanceof IncidentFact.CutOff cut
                && incident.facts().stream()
                        .anyMatch(cause -> cause instanceof IncidentFact.OfHost host
                                && host.servers().contains(cut.node()));
    }

    /** Whether a change of the user was over, or had run for a while, when the incident began. It must not read as the cause. */
    private static boolean isLongBefore(IncidentFact fact, Incident incident) {
        return fact instanceof IncidentFact.OwnChangeDone
                || fact instanceof IncidentFact.OwnChange && incident.startMicros() - fact.timeMicros() > RECENT_MICROS;
    }

    private static boolean isOwnChange(IncidentFact fact) {
        return fact instanceof IncidentFact.OwnChange || fact instanceof IncidentFact.OwnChangeDone;
    }

    private Stream<String> lossAnswers(Incident incident) {
        return incident.facts().stream()
                .filter(IncidentFact.LossAnswer.class::isInstance)
                .map(fact -> sentence(incident, fact, names(incident)));
    }

    private static boolean isAlwaysTold(IncidentFact fact, Incident incident, long fromMicros, long refusals) {
        return fact instanceof IncidentFact.KeysLost
                || fact instanceof IncidentFact.NoAnswer
                || isUnseenTakeover(fact, incident)
                || isLongClusterDown(fact, incident)
                || hindersFailover(fact, incident) && fromMicros < incident.headlineMicros()
                || refusals == 0 && incident.ongoingOutageFinding().equals(Optional.of(fact));
    }

    /** Whether a fact is a takeover in a gap of the polls, or that gap. */
    private static boolean isUnseenTakeover(IncidentFact fact, Incident incident) {
        return (fact instanceof IncidentFact.TookOver || fact instanceof IncidentFact.Gap)
                && incident.hasUnseenTakeover()
                && incident.endsGapAt(fact.timeMicros());
    }

    /** The summary leaves out the facts before this moment, which precede its main event. */
    private static long summaryStartMicros(Incident incident) {
        return incident.silence()
                .filter(any -> !incident.isRefusing())
                // a split brain after a failover is what matters now
                .or(() -> incident.ongoingOutageFinding()
                        .filter(any -> incident.refusalMicros().isPresent()))
                .map(IncidentFact::timeMicros)
                .or(() -> incident.outage().map(any -> incident.headlineMicros()))
                .map(start -> start - Tolerances.EXACT_MICROS)
                .orElse(Long.MIN_VALUE);
    }

    /** A cause that was over before the latest outage did not cause it. */
    private static Stream<IncidentFact> causes(Incident incident, long fromMicros) {
        return incident.facts().stream()
                .filter(fact -> fact instanceof IncidentFact.OfHost cause
                                && cause.untilMicros().orElse(Long.MAX_VALUE) >= fromMicros
                        || fact instanceof IncidentFact.OfKubernetes report && report.lastEffectMicros() >= fromMicros)
                .limit(MAX_LISTED);
    }

    /** Such facts would crowd out a second failed master. The return of only one master would read as if the other had stayed away. */
    private static boolean isMinorBesideFailedMasters(IncidentFact fact) {
        return fact instanceof IncidentFact.ReplicaFailed
                || fact instanceof IncidentFact.WithoutReplica
                || fact instanceof IncidentFact.Returned
                || fact instanceof IncidentFact.Restarted;
    }

    /** Whether the cluster was down for longer than in an ordinary failover, or is still down although the failed masters were replaced. */
    private static boolean isLongClusterDown(IncidentFact fact, Incident incident) {
        if (!(fact instanceof IncidentFact.ClusterDown down)) {
            return false;
        }
        return down.untilMicros().isPresent()
                ? down.untilMicros().getAsLong() - down.timeMicros() > ELECTION_MICROS
                : incident.facts().stream()
                        .noneMatch(other -> other instanceof IncidentFact.WritesRefused refused
                                && refused.untilMicros().isEmpty());
    }

    /** A refusal from the start of a finding that it continues, as when Sentinels replace a paused master. Its own length would read as the whole. */
    private static IncidentFact.WritesRefused whole(IncidentFact.WritesRefused part, Incident incident) {
        return incident.outages().stream()
                .filter(outage -> part.slots() == 0 && outage.first() instanceof IncidentFact.NewFinding)
                .filter(outage ->
                        outage.first().timeMicros() < part.timeMicros() && part.timeMicros() <= outage.untilMicros())
                .map(outage -> new IncidentFact.WritesRefused(outage.first().timeMicros(), 0, part.untilMicros()))
                .findFirst()
                .orElse(part);
    }

    /** The sentence that gives the start and length of each outage, if there are several. Of many, it names the longest. */
    private Optional<String> outages(Incident incident) {
        List<Incident.Outage> all = incident.outages();
        boolean isSilentAfterwards =
                incident.silence().isPresent() && incident.refusalMicros().isPresent();
        if (all.size() + (isSilentAfterwards ? 1 : 0) < 2) {
            return Optional.empty();
        }
        Stream<String> longest = all.stream()
                .map(incident::withSilenceBefore)
                .sorted(Comparator.comparingLong(Incident.Outage::micros).reversed())
                .limit(MAX_LISTED)
                .sorted(Comparator.comparingLong(outage -> outage.first().timeMicros()))
                .map(outage -> outage.isOver()
                        ? texts.get(
                                "outage.over",
                                time(outage.first().timeMicros()),
                                length(incident, outage.first().timeMicros(), outage.micros()))
                        : texts.get("outage.open", time(outage.first().timeMicros())));
        Stream<String> silence = incident.silence().filter(any -> isSilentAfterwards).stream()
                .map(fact -> texts.get("outage.open", time(fact.timeMicros())));
        return Optional.of(texts.get(
                all.size() > MAX_LISTED ? "outages.many" : "outages",
                all.size() + (isSilentAfterwards ? 1 : 0),
                Stream.concat(longest, silence).collect(Collectors.joining(texts.get("outages.between")))));
    }

    private String length(Incident incident, long startMicros, long micros) {

        boolean isFoundLate = incident.facts().stream()
                .anyMatch(fact -> fact.timeMicros() == startMicros
                        && fact instanceof IncidentFact.NewFinding found
                        && Incident.isFoundLate(found.finding()));
        return isFoundLate || incident.endsGapAt(startMicros)
                ? texts.get("atLeast", duration(micros))
                : range(incident.spanOf(startMicros), incident.spanOf(startMicros + micros));
    }

    private String range(Span start, Span end) {
        long longestMicros = Math.max(0, end.latestMicros() - start.earliestMicros());
        return start.micros() == 0 && end.micros() == 0
                ? duration(longestMicros)
                : texts.get(
                        "range",
                        duration(Math.max(0, end.earliestMicros() - start.latestMicros())),
                        duration(longestMicros));
    }

    /** Whether a fact tells that Sentinels were missing when the outage began. That can be why it lasted so long. */
    private static boolean hindersFailover(IncidentFact fact, Incident incident) {
        boolean isOfSentinels = fact instanceof IncidentFact.SentinelSilent
                || fact instanceof IncidentFact.NewFinding found
                        && (found.finding() instanceof SentinelFinding.QuorumLost
                                || found.finding() instanceof SentinelFinding.MajorityLost);
        return isOfSentinels
                && fact.timeMicros() <= incident.headlineMicros()
                && ((IncidentFact.Lasting) fact).untilMicros().orElse(Long.MAX_VALUE) > incident.headlineMicros();
    }

    /** Whether a fact leads up to the outage. It must not take the place of the outage in a summary. */
    private static boolean isJustBeforeOutage(IncidentFact fact, Incident incident) {
        long before = incident.headlineMicros() - fact.timeMicros();
        return before > 0
                && before <= Tolerances.EXACT_MICROS
                && !(isOwnChange(fact) || fact instanceof IncidentFact.LossAnswer);
    }

    /** A change as a sentence. It names the period in which the change happened, unless that is only seconds long. */
    public String change(Change change, NodeNaming names) {
        String what = changes.sentence(change, names);
        boolean isExact =
                change instanceof Change.Operated || change.toMicros() - change.fromMicros() <= Tolerances.EXACT_MICROS;
        return isExact
                ? what
                : texts.get("change.between", what, dateAndTime(change.fromMicros()), dateAndTime(change.toMicros()));
    }

    /** The title of a notification, such as "orders has an outage." */
    public String title(Notification notification) {
        String key = switch (notification.kind()) {
            case TEST -> "TEST";
            case RECOVERED -> recoveryKey(notification.incident(), notification.state());
            case WORSE ->
                notification.state() == HealthState.OUTAGE && !isOutageOver(notification.incident())
                        ? "OUTAGE.now"
                        : notification.state().name();
        };
        String risk = notification
                .risk()
                .map(new FindingWords(texts.locale(), names(notification.incident()), MAX_LISTED)::what)
                .orElseGet(() -> state(notification.state()));
        return texts.get("title." + key, notification.deployment(), state(notification.state()), risk);
    }

    private static String recoveryKey(Incident incident, HealthState state) {
        if (incident.endMicros().isEmpty()) {
            return incident.worst() == HealthState.OUTAGE ? "RECOVERED.outage" : "RECOVERED.unsure";
        } else if (incident.hasLostKeys()) {
            return "RECOVERED.keysLost";
        } else if (incident.lostWrites() > 0) {
            return "RECOVERED.writesLost";
        } else if (state == HealthState.HEALTHY) {
            return "RECOVERED";
        }
        // the risk after a gap may be the same one
        return !incident.isResolved() && incident.worst() == HealthState.AT_RISK
                ? "RECOVERED.unsure"
                : "RECOVERED.partly";
    }

    private static boolean isOutageOver(Incident incident) {
        return (incident.refusalMicros().isPresent()
                        || incident.hadUnseenOutage()
                        || incident.hasLostKeys()
                        || incident.lostWrites() > 0)
                && incident.silence().isEmpty()
                && !incident.hasOngoingOutage();
    }

    /**
     * Says that a notification did not arrive.
     *
     * @param channel {@code desktop}, {@code webhook} or {@code command}
     */
    public String undelivered(String channel, String reason) {
        return texts.get("undelivered." + channel, reason);
    }

    /** The name of a health state, such as "Outage". */
    public String state(HealthState state) {
        return new FindingWords(texts.locale(), NodeId::shortForm, MAX_LISTED).name(state);
    }

    /** Formats a time of day, such as "01:54:16". */
    public String time(long micros) {
        return format("time", micros);
    }

    /** Formats a date and time, such as "2026-12-25 01:54:16". */
    public String dateAndTime(long micros) {
        return format("dateAndTime", micros);
    }

    /** Formats the length of an incident's outage, such as "7.9 s", or "at least 7.9 s" if its start was not seen. */
    public String lengthOf(Incident incident, long micros) {
        return length(incident, incident.headlineMicros(), micros);
    }

    /** Formats the length of a whole incident that has ended, such as "at least 19 s" if its start was not seen. */
    public String wholeLength(Incident incident) {
        long start = incident.startMicros();
        return length(incident, start, incident.endMicros().orElse(start) - start);
    }

    /** Formats a duration, such as "7.9 s". */
    public String duration(long micros) {
        return quantities.duration(micros / MICROS_PER_MILLI);
    }

    private static NodeNaming names(Incident incident) {
        return ShortNames.of(incident.addresses());
    }

    private String sentence(Incident incident, IncidentFact fact, NodeNaming name) {
        return switch (fact) {
            case IncidentFact.MasterFailed f
            when incident.hangMicros(f).isPresent() ->
                texts.get(
                        "masterHung",
                        name.of(f.master()),
                        duration(incident.hangMicros(f).orElseThrow()),
                        time(f.timeMicros()));
            case IncidentFact.MasterFailed f ->
                texts.get(incident.provesFailure(f) ? "masterFailed" : "masterSilent", name.of(f.master()));
            case IncidentFact.ReplicaFailed f -> texts.get("replicaFailed", name.of(f.replica()));
            case IncidentFact.CutOff f -> texts.get("cutOff", name.of(f.node()));
            case IncidentFact.HostDown f -> texts.get("hostDown" + tense(incident, f), f.host());
            case IncidentFact.HostCutOff f ->
                texts.get((f.isInCluster() ? "cutOffCluster" : "cutOffHosts") + tense(incident, f), f.host());
            case IncidentFact.Imprecise f ->
                texts.get("imprecise", timeNear(f, f.earliestMicros()), timeNear(f, f.latestMicros()));
            case IncidentFact.OomKilled f -> texts.get("oomKilled", f.pod());
            case IncidentFact.PodEvicted f ->
                texts.get(texts.has("evicted." + f.reason()) ? "evicted." + f.reason() : "evicted", f.pod());
            case IncidentFact.NodeNotReady f -> texts.get("nodeNotReady", f.host());
            case IncidentFact.TookOver f -> texts.get("tookOver", name.of(f.replica()));
            case IncidentFact.KeysLost f -> texts.get("keysLost", name.of(f.master()), f.keys(), f.formerKeys());
            case IncidentFact.LossAnswer f -> lossAnswer(f, name);
            case IncidentFact.Restarted f -> texts.get("restarted", name.of(f.master()));
            case IncidentFact.Returned f -> texts.get("returned", name.of(f.node()));
            case IncidentFact.OwnChange f ->
                texts.get(
                        isLongBefore(f, incident) ? "own.earlier" : "own.began",
                        changes.operation(f.kind(), f.setting(), f.slots()),
                        timeBefore(f, incident));
            case IncidentFact.OwnChangeDone f ->
                texts.get("own.over", changes.operation(f.kind(), f.setting(), f.slots()), timeBefore(f, incident));
            case IncidentFact.Gap f when f.hasUnknownStart() -> texts.get("gap.first");
            case IncidentFact.Gap f -> texts.get("gap", dateAndTime(f.fromMicros()), dateAndTime(f.timeMicros()));
            case IncidentFact.NotWatched f -> texts.get("notWatched");
            case IncidentFact.WritesRefused f ->
                span(f.slots() == 0 ? "writes" : "slots", incident, whole(f, incident), quantities.count(f.slots()));
            case IncidentFact.WithoutReplica f -> span("alone", incident, f, name.of(f.master()));
            case IncidentFact.SentinelSilent f -> span("sentinel", incident, f, name.of(f.sentinel()));
            case IncidentFact.LoginRefused f -> span("login", incident, f, name.of(f.node()));
            case IncidentFact.ClusterDown f -> span("clusterDown", incident, f, "");
            case IncidentFact.NoAnswer f -> span("noAnswer", incident, f, "");
            case IncidentFact.NewFinding f ->
                span("found", incident, f, new FindingWords(texts.locale(), name, MAX_LISTED).what(f.finding()));
        };
    }

    private String timeBefore(IncidentFact fact, Incident incident) {
        return duration(Math.max(0, incident.startMicros() - fact.timeMicros()));
    }

    private String lossAnswer(IncidentFact.LossAnswer answer, NodeNaming name) {
        return switch (answer) {
            case IncidentFact.NoWritesLost f ->
                f.master()
                        .map(master -> texts.get("loss.none.of", name.of(master)))
                        .orElseGet(() -> texts.get("loss.none"));
            // the end is rounded up, so that the period has all lost writes
            case IncidentFact.WritesLost f ->
                texts.get(
                        f.afterMicros().isPresent() ? "loss.certain" : "loss.certain.before",
                        f.writes(),
                        name.of(f.master()),
                        timeNear(f, f.afterMicros().orElse(f.timeMicros())),
                        timeNear(f, f.beforeMicros() + MICROS_PER_SECOND - 1));
            case IncidentFact.WritesMayBeLost f ->
                texts.get(
                        "loss.possible" + (f.master().isPresent() ? ".of" : "")
                                + (f.afterMicros().isPresent() ? ".after" : ""),
                        f.master().map(name::of).orElse(""),
                        timeNear(f, f.afterMicros().orElse(f.timeMicros())));
        };
    }

    /** A time of day, with its date unless that is the date of the fact. */
    private String timeNear(IncidentFact fact, long micros) {
        return at(micros).toLocalDate().equals(at(fact.timeMicros()).toLocalDate())
                ? time(micros)
                : dateAndTime(micros);
    }

    private static String tense(Incident incident, IncidentFact.OfHost cause) {
        return incident.endMicros().isEmpty() && cause.untilMicros().isEmpty() ? ".now" : ".over";
    }

    /** The sentence for a lasting fact, with its duration and end if it is over. The end is unknown if the incident was not watched to its end. */
    private String span(String key, Incident incident, IncidentFact.Lasting fact, String subject) {
        if (fact.untilMicros().isEmpty()) {
            return texts.get(key + (incident.endMicros().isEmpty() ? ".now" : ".open"), subject);
        }
        long until = fact.untilMicros().getAsLong();

        return texts.get(
                key + ".over",
                subject,
                length(incident, fact.timeMicros(), until - fact.timeMicros()),
                timeNear(fact, until));
    }

    private String format(String pattern, long micros) {
        return formats.computeIfAbsent(pattern, key -> DateTimeFormatter.ofPattern(texts.get(key), texts.locale()))
                .format(at(micros));
    }

    private ZonedDateTime at(long micros) {
        return Instant.ofEpochMilli(micros / MICROS_PER_MILLI).atZone(zone);
    }
}

package org.clusterarium.views.history;

import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.history.Chart;
import org.clusterarium.model.history.MemoryForecast;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.NodeNaming;
import org.clusterarium.model.topology.ShortNames;
import org.clusterarium.views.doctor.HealthWords;
import org.clusterarium.views.words.IncidentWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** The history in words, for the page and for reports. */
public final class HistoryWords {
    /** If less than this share of a period was recorded, the text mentions the gaps. */
    private static final double MIN_COVERAGE = 0.97;

    private static final double SOON_DAYS = 1.5;
    private static final int MAX_SENTENCES = 12;

    private final Messages texts;
    private final Quantities quantities;
    private final HealthWords health;
    private final IncidentWords incidents;
    private final ZoneId zone;
    private final Supplier<NodeNaming> names;
    private final Map<String, DateTimeFormatter> formats = new HashMap<>();

    /** @param zone the time zone for displayed times */
    public HistoryWords(Locale language, ZoneId zone) {
        this(language, zone, () -> NodeId::shortForm);
    }

    /** @param names of the nodes today, for the changes of the past */
    public HistoryWords(Locale language, ZoneId zone, Supplier<NodeNaming> names) {
        this.names = names;
        texts = Messages.of(HistoryWords.class, "History", language);
        quantities = new Quantities(language);
        health = new HealthWords(language, zone);
        incidents = new IncidentWords(language, zone);
        this.zone = zone;
    }

    /** A text of the bundle {@code History}. */
    public String text(String key, Object... arguments) {
        return texts.get(key, arguments);
    }

    ZoneId zone() {
        return zone;
    }

    /** What happened in the period, in one sentence. */
    public String answer(Review review) {
        String when = when(review);
        return review.worst()
                .map(worst -> text(
                        review.incidents().size() == 1 ? "answer.one" : "answer.many",
                        when,
                        headline(worst, moment(headlineMicros(worst), review)),
                        review.incidents().size()))
                .orElseGet(() -> text(
                        review.chart().lines().isEmpty()
                                ? "answer.nothing"
                                : hasGaps(review) ? "answer.noneSeen" : "answer.none",
                        when));
    }

    /** Whether incidents are over, and how much of the period is unknown. */
    public String detail(Review review) {
        List<String> sentences = new ArrayList<>();
        long lasting = review.incidents().stream()
                .filter(one -> one.endMicros().isEmpty())
                .count();
        String which = review.incidents().size() == 1 ? "detail.one." : "detail.last.";
        if (lasting > 0) {
            sentences.add(text(which + "lasts", lasting));
        } else {
            review.incidents().stream()
                    .max(Comparator.comparingLong(one -> one.endMicros().orElseThrow()))
                    .ifPresent(last -> sentences.add(
                            text(which + outcome(last), moment(last.endMicros().orElseThrow(), review))));
        }
        if (review.chart().lines().isEmpty() && review.incidents().isEmpty()) {
            sentences.add(text("detail.nothing"));
        } else if (!review.chart().lines().isEmpty() && hasGaps(review)) {
            sentences.add(
                    text("detail.gaps", duration(review.chart().recordedMicros()), duration(passedMicros(review))));
        }
        return String.join(text("space"), sentences);
    }

    private static long passedMicros(Review review) {
        return Math.min(review.nowMicros(), review.period().toMicros())
                - review.period().fromMicros();
    }

    private static boolean hasGaps(Review review) {
        return review.chart().recordedMicros() + 2 * Period.MINUTE < MIN_COVERAGE * passedMicros(review);
    }

    private String when(Review review) {
        Period period = review.period();
        return review.span()
                .map(span -> text("when." + span))
                .or(() -> Times.wholeDay(period, zone).map(day -> text("when.day", format("day", period.fromMicros()))))
                .orElseGet(() -> text("when.period", minute(period.fromMicros()), minute(period.toMicros())));
    }

    /** The main fact of an incident as a clause, such as "writes stopped for 7.9 s at 01:54". */
    public String headline(Incident incident, long nowMicros) {
        return headline(
                incident,
                moment(headlineMicros(incident), Times.at(nowMicros, zone).toLocalDate()));
    }

    private static long headlineMicros(Incident incident) {
        return incident.facts().stream()
                .filter(IncidentFact.KeysLost.class::isInstance)
                .findFirst()
                .or(() -> silence(incident))
                .or(incident::splitBrain)
                .map(IncidentFact::timeMicros)
                .orElse(incident.headlineMicros());
    }

    /** The period without any answer, if it still lasts. It matters more than an outage that is over. */
    private static Optional<IncidentFact> silence(Incident incident) {
        return incident.silence().filter(any -> incident.endMicros().isEmpty() && !incident.isRefusing());
    }

    private String headline(Incident incident, String when) {
        if (incident.hasLostKeys()) {
            return text("headline.keys", when);
        }
        if (silence(incident).isPresent()) {
            boolean wasSilentBefore = incident.facts().stream()
                    .anyMatch(fact -> fact instanceof IncidentFact.Gap gap && gap.hasUnknownStart());
            return text(wasSilentBefore ? "headline.silent.first" : "headline.silent", when);
        }
        if (incident.lostWrites() > 0 && !incident.isRefusing()) {
            return text("headline.writes", when, incident.lostWrites());
        }
        if (incident.splitBrain().isPresent()) {
            return text("headline.split", when);
        }
        if (incident.longerSilenceMicros().isPresent()) {
            return text(
                    "headline.wasSilent",
                    when,
                    incidents.lengthOf(incident, incident.longerSilenceMicros().getAsLong()));
        }
        if (incident.refusalMicros().isPresent()) {
            return text(
                    incident.outages().size() > 1 ? "headline.several" : "headline.refused",
                    when,
                    incidents.lengthOf(incident, incident.refusalMicros().getAsLong()),
                    incident.outages().size());
        }
        if (incident.isRefusing()) {
            return text(incident.endMicros().isEmpty() ? "headline.refusing" : "headline.stopped", when);
        }
        if (incident.facts().stream().anyMatch(IncidentFact.MasterFailed.class::isInstance)) {
            return text(incident.worst() == HealthState.OUTAGE ? "headline.master" : "headline.masterSilent", when);
        }
        return incident.facts().stream().anyMatch(IncidentFact.ReplicaFailed.class::isInstance)
                ? text("headline.replica", when)
                : text("headline.state", when, health.name(incident.worst()));
    }

    /** "at 01:54", with the day unless it is clear. */
    private String moment(long micros, Review review) {
        return moment(
                micros,
                Times.wholeDay(review.period(), zone)
                        .orElse(Times.at(review.nowMicros(), zone).toLocalDate()));
    }

    private String moment(long micros, LocalDate impliedDay) {
        return Times.at(micros, zone).toLocalDate().equals(impliedDay)
                ? text("moment.today", format("clock", micros))
                : text("moment.day", format("clock", micros), format("day", micros));
    }

    /** An incident's title: its start, its worst state and its duration. An outage that is over has its own start and duration. */
    public String title(Incident incident) {
        String end = text("incident." + outcome(incident), incidents.wholeLength(incident));
        if (incident.headlineMicros() - incident.startMicros() >= 1_000_000) {
            // the title begins with the time of the outage, but this length counts from the start of the incident
            end = text("incident.since", incidents.time(incident.startMicros()), end);
        }
        OptionalLong refused = incident.refusalMicros();
        if (incident.longerSilenceMicros().isPresent()) {
            end = text(
                    "incident.silent",
                    incidents.lengthOf(incident, incident.longerSilenceMicros().getAsLong()),
                    end);
        } else if (refused.isPresent() && incident.outages().size() > 1) {
            boolean endsWithOutage = incident.isResolved()
                    && incident.endMicros().orElseThrow()
                                    - incident.servedAgainMicros().orElse(0)
                            < Period.MINUTE;
            end = text(
                    "incident.several",
                    incident.outages().size(),
                    incidents.lengthOf(incident, refused.getAsLong()),
                    endsWithOutage || incident.hasOngoingOutage() ? end : text("incident.risk", end));
        } else if (refused.isPresent() && incident.hasLongerOutage()) {
            end = text("incident.refused", incidents.lengthOf(incident, refused.getAsLong()), end);
        } else if (refused.isPresent()) {
            boolean isOutageWholeIncident = incident.isResolved()
                    && incident.endMicros().orElseThrow() - incident.startMicros()
                            < refused.getAsLong() + Period.MINUTE;
            end = text(
                    isOutageWholeIncident ? "incident.over" : "incident.inside",
                    incidents.lengthOf(incident, refused.getAsLong()),
                    end);
        } else if (incident.hadUnseenOutage()) {
            end = text("incident.unseen", end);
        }
        if (incident.hasUnseenTakeover() && !incident.hadUnseenOutage()) {
            end = text("incident.alsoUnseen", end);
        }
        // a loss has no length of its own
        boolean isInstant = incident.endMicros().equals(OptionalLong.of(incident.startMicros()));
        if (incident.hasLostKeys()) {
            end = isInstant ? text("incident.keys.only") : text("incident.keys", end);
        } else if (incident.lostWrites() > 0) {
            end = text(isInstant ? "incident.writes.only" : "incident.writes", incident.lostWrites(), end);
        }
        return text("incident.title", second(incident.headlineMicros()), health.name(incident.worst()), end);
    }

    /** A change, with its time. */
    public String title(Change change) {
        return text("change.title", second(change.timeMicros()), incidents.change(change, names.get()));
    }

    private static String outcome(Incident incident) {
        return incident.isResolved() ? "over" : incident.endMicros().isEmpty() ? "lasts" : "unknown";
    }

    /** @param time empty if the text has none of its own */
    record Step(String time, String text) {}

    /** What happened in an incident: step by step, or as a summary. */
    List<Step> story(Incident incident, boolean isWhole) {
        List<IncidentWords.Line> lines = incidents.lines(incident);
        if (!isWhole) {
            return List.of(new Step("", incidents.summary(incident)));
        }
        // a long story must reach the outage that its title names
        long outageMicros = headlineMicros(incident);
        long earlier =
                lines.stream().filter(line -> line.timeMicros() < outageMicros).count();
        long skipped = Math.clamp(earlier - MAX_SENTENCES / 2, 0, Math.max(0, lines.size() - MAX_SENTENCES));
        Stream<Step> rest = lines.size() > MAX_SENTENCES
                ? Stream.of(new Step("", text("incident.more", lines.size() - MAX_SENTENCES)))
                : Stream.empty();
        return Stream.concat(
                        lines.stream()
                                .skip(skipped)
                                .limit(MAX_SENTENCES)
                                .map(line -> new Step(incidents.time(line.timeMicros()), line.text())),
                        rest)
                .toList();
    }

    /** The memory forecast as two texts: the prediction and its basis. */
    public List<String> forecast(MemoryForecast forecast, ClusterTopology topology, long nowMicros) {
        Function<NodeId, String> name = ShortNames.of(topology)::of;
        return switch (forecast) {
            case MemoryForecast.TooEarly early ->
                List.of(text("forecast.early"), text("forecast.early.why", MemoryForecast.MIN_DAYS, early.days()));
            case MemoryForecast.Steady steady ->
                List.of(text("forecast.steady"), text("forecast.steady.why", steady.days()));
            case MemoryForecast.Full full ->
                List.of(
                        text(
                                "forecast.full",
                                name.apply(full.master()),
                                quantities.bytes(full.limitBytes()),
                                moment(
                                        full.timeMicros(),
                                        Times.at(nowMicros, zone).toLocalDate())),
                        text("forecast.full.why"));
            case MemoryForecast.Unlimited free ->
                List.of(
                        text("forecast.unlimited", name.apply(free.master()), quantities.bytes(free.bytesPerDay())),
                        text("forecast.unlimited.why", free.days()));
            case MemoryForecast.Filling filling -> filling(filling, name.apply(filling.master()), nowMicros);
        };
    }

    private List<String> filling(MemoryForecast.Filling filling, String name, long nowMicros) {
        int horizon = filling.horizonDays();
        MemoryForecast.DaysLeft left = filling.left();
        String growth = text(
                "forecast.growth",
                name,
                quantities.bytes(filling.bytesPerDay()),
                quantities.bytes(filling.limitBytes()),
                filling.days());
        if (left.likely() > horizon) {
            return List.of(text("forecast.far", horizon), growth);
        }
        List<String> why = new ArrayList<>(List.of(growth));
        if (Math.round(left.earliest()) < Math.round(left.latest())) {
            why.add(text(
                    left.latest() > horizon ? "forecast.range.open" : "forecast.range",
                    Math.round(left.earliest()),
                    Math.round(left.latest())));
        }
        filling.withAnotherMaster()
                .ifPresent(more -> why.add(
                        more.likely() > horizon
                                ? text("forecast.another.far", horizon)
                                : text(
                                        more.likely() < SOON_DAYS ? "forecast.another.soon" : "forecast.another",
                                        Math.round(more.likely()))));
        String day = format("day", nowMicros + Math.round(left.likely() * Period.DAY));
        return List.of(
                left.likely() < SOON_DAYS
                        ? text("forecast.soon", name)
                        : text("forecast.filling", name, Math.round(left.likely()), day),
                String.join(text("space"), why));
    }

    /** The name of a figure. */
    public String name(Metric metric) {
        return text("metric." + metric);
    }

    /** A figure with its unit; the name of the figure says whether it is per second. */
    public String value(Metric metric, long value) {
        return switch (metric.unit()) {
            case COUNT, PER_SECOND -> quantities.count(value);
            case BYTES, BYTES_PER_SECOND -> quantities.bytes(value);
            case SECONDS -> quantities.count(value) + " s";
            case MICROS_PER_SECOND -> quantities.rate(value / 10_000.0) + " %";
        };
    }

    /** Day and time to the minute. */
    public String minute(long micros) {
        return format("minute", micros);
    }

    /** Day and time to the second. */
    public String second(long micros) {
        return format("second", micros);
    }

    /** Day and time with the year and the time zone. */
    public String exact(long micros) {
        return format("exact", micros);
    }

    String tick(long micros, boolean isMonth) {
        boolean isMidnight = Times.at(micros, zone).toLocalTime().equals(LocalTime.MIDNIGHT);
        return format(isMonth ? "month" : isMidnight ? "day" : "clock", micros);
    }

    private String duration(long micros) {
        return micros >= 3 * Period.DAY
                ? text("days", Math.round((double) micros / Period.DAY))
                : quantities.duration(micros / 1_000);
    }

    private String format(String name, long micros) {
        return formats.computeIfAbsent(name, key -> DateTimeFormatter.ofPattern(text("format." + key), texts.locale()))
                .format(Times.at(micros, zone));
    }

    /** The name that the server of a line has today; its address if it is gone. */
    String server(Chart.Line line) {
        return line.address().map(names.get()::ofAddress).orElseGet(line::name);
    }
}

package org.clusterarium.views.fleet;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Figures;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.chaos.MomentWriter;
import org.clusterarium.views.doctor.HealthWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;
import org.clusterarium.views.words.TroubleWords;

/** The sentences about all deployments, in one language. */
final class FleetWords {
    /** The most deployments that the headline names; more would make it too long. */
    private static final int MAX_NAMED = 2;

    private static final long MICROS_PER_MILLI = 1_000;
    private static final int DAYS_OF_WEEK = 6;

    private final Messages texts;
    private final ZoneId zone;
    private final HealthWords health;
    private final MomentWriter moments;
    private final Quantities quantities;
    private final TroubleWords troubles;

    /** @param zone the time zone for displayed times */
    FleetWords(Locale language, ZoneId zone) {
        this.zone = zone;
        texts = Messages.of(FleetWords.class, "Fleet", language);
        health = new HealthWords(language, zone);
        moments = new MomentWriter(language);
        quantities = new Quantities(language);
        troubles = new TroubleWords(language);
    }

    String text(String key, Object... arguments) {
        return texts.get(key, arguments);
    }

    /** The page's headline: the state of the worst deployments. */
    String headline(List<FleetRow> rows) {
        List<FleetRow> seen =
                rows.stream().filter(row -> row.state().isPresent()).toList();
        boolean isConnecting = rows.stream()
                .anyMatch(row ->
                        row.isWatched() && !row.isRecording() && row.state().isEmpty());
        if (isConnecting && seen.stream().allMatch(row -> row.state().equals(Optional.of(HealthState.HEALTHY)))) {
            // it is too early to say that all are healthy
            return texts.get("connecting");
        }
        if (seen.isEmpty()) {
            return texts.get(rows.isEmpty() ? "answer.none" : "answer.closed");
        }
        FleetRow worst = seen.getFirst();
        List<FleetRow> alike =
                seen.stream().filter(row -> key(row).equals(key(worst))).toList();
        boolean isNamed = alike.size() <= MAX_NAMED && worst.state().orElseThrow() != HealthState.HEALTHY;
        String who = alike.stream().map(FleetRow::name).collect(Collectors.joining(texts.get("and")));
        return texts.get(
                "answer." + key(worst) + (isNamed ? alike.size() == 1 ? ".one" : ".named" : ".many"),
                isNamed ? who : quantities.count(alike.size()));
    }

    /** The line below the headline: how many deployments are in the other states, and whether simulations were left out. */
    String otherStates(List<FleetRow> shown) {
        List<FleetRow> rows = FleetRow.summarized(shown);
        Map<String, Long> states = rows.stream()
                .filter(row -> row.state().isPresent())
                .collect(Collectors.groupingBy(FleetWords::key, LinkedHashMap::new, Collectors.counting()));
        Stream<String> others =
                states.entrySet().stream().skip(1).flatMap(state -> counted(state.getKey(), state.getValue()));
        Stream<String> closed = states.isEmpty()
                ? Stream.empty()
                : counted(
                        "closed", rows.stream().filter(row -> !row.isWatched()).count());
        Stream<String> simulations =
                rows.size() < shown.size() ? Stream.of(texts.get("rest.simulations")) : Stream.empty();
        return Stream.of(others, closed, simulations)
                .flatMap(part -> part)
                .collect(Collectors.joining(texts.get("between")));
    }

    /** Says whether the last 24 hours were calm, and for how long no deployment was watched: an unrecorded night must not look calm. Empty until the history is read. */
    String lastDaySummary(List<FleetRow> rows, boolean isCalm) {
        List<FleetRow> kept = rows.stream()
                .filter(row -> row.isWatched() && row.settings().isPresent())
                .toList();
        if (kept.isEmpty() || kept.stream().anyMatch(row -> row.recorded().isEmpty())) {
            return "";
        }
        long watched = kept.stream().mapToLong(FleetRow::watchedMicros).max().orElseThrow();
        long missedHours = (Period.DAY - watched) / Period.HOUR;
        String summary = missedHours == 0
                ? isCalm ? texts.get("night.calm") : ""
                : texts.get(isCalm ? "night.calmGap" : "night.gap", missedHours);
        return rows.stream().allMatch(FleetRow::isWatched)
                ? summary
                : texts.get("night.closed", summary).strip();
    }

    private Stream<String> counted(String state, long count) {
        return count == 0
                ? Stream.empty()
                : Stream.of(texts.get("rest." + state + (count == 1 ? ".one" : ".many"), quantities.count(count)));
    }

    /** The key of the texts of a row whose state is known. */
    private static String key(FleetRow row) {
        HealthState state = row.state().orElseThrow();
        if (state == HealthState.UNKNOWN && row.needsPassword()) {
            return "password";
        }
        if (row.hasLostKeys()) {
            return "lost";
        }
        // one silent node can make the state unknown, although the deployment answers
        boolean answers = figures(row).filter(figures -> figures.nodesUp() > 0).isPresent();
        return state == HealthState.UNKNOWN && answers
                ? "unclear"
                : state.name().toLowerCase(Locale.ROOT);
    }

    /** The name of the row's state, such as "At risk". */
    String state(FleetRow row) {
        if (row.isRecording()) {
            return texts.get("recording");
        }
        return row.status()
                .map(status -> health.name(status.verdict().health()))
                .orElseGet(() -> texts.get(row.isWatched() ? "connecting" : "closed"));
    }

    /** Returns since when the deployment has been in its state, as far as observed. */
    String since(FleetRow row) {
        return since(row, Long.MIN_VALUE);
    }

    /** Like {@link #since(FleetRow)}, but not before this time on the clock of the deployment. */
    String since(FleetRow row, long earliestMicros) {
        return since(row, "sinceOrEarlier", earliestMicros);
    }

    /** Like {@link #since(FleetRow)}, but short enough for a cell. */
    String sinceInBrief(FleetRow row) {
        return since(row, "sinceOrEarlier.brief", Long.MIN_VALUE);
    }

    private String since(FleetRow row, String unsureKey, long earliestMicros) {
        return row.status()
                // the risk may have begun long before the loss
                .filter(any -> !row.hasLostKeys())
                .map(status -> texts.get(
                        status.mayBeOlder() && status.state() != HealthState.HEALTHY ? unsureKey : "since",
                        time(
                                Math.max(earliestMicros, status.sinceMicros()),
                                status.snapshot().timeMicros())))
                .orElse("");
    }

    /** Label and group. */
    String tags(FleetRow row) {
        return String.join(" · ", nonEmpty(label(row), row.group()));
    }

    private String label(FleetRow row) {
        if (row.isSimulation()) {
            return texts.get("simulation");
        }
        return row.label() == ConnectionLabel.NONE ? "" : row.label().name();
    }

    /** Label, product, kind and group. */
    String kind(FleetRow row) {
        String version = capitalized(
                row.status().map(status -> status.figures().version()).orElse(""));
        String kind = figures(row).isPresent() ? row.status().map(this::shape).orElse("") : "";
        return Stream.of(label(row), String.join(texts.get("comma"), nonEmpty(version, kind)), row.group())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    private static List<String> nonEmpty(String... parts) {
        return Arrays.stream(parts).filter(part -> !part.isEmpty()).toList();
    }

    private String shape(DeploymentStatus status) {
        var topology = status.snapshot().topology();
        if (topology.has(Capability.BUS)) {
            return texts.get("shape.cluster");
        }
        if (!status.snapshot().sentinels().isEmpty()) {
            return texts.get("shape.sentinel");
        }
        return texts.get(topology.nodes().size() > 1 ? "shape.replication" : "shape.single");
    }

    /** The reason of the state; empty for a deployment that is fine. */
    String problem(FleetRow row) {
        String reason = row.status()
                .map(status -> health.reason(status.verdict(), NodeNames.of(status.snapshot()), row.deployment()))
                .orElse("");
        return capitalized(
                reason.isEmpty() && row.state().equals(Optional.of(HealthState.UNKNOWN)) ? trouble(row) : reason);
    }

    /** Why no server answers. */
    private String trouble(FleetRow row) {
        return row.deployment().flatMap(Deployment::remote).stream()
                .flatMap(remote -> remote.troubles().stream())
                .findFirst()
                .map(troubles::what)
                .orElse("");
    }

    /** Capitalizes the first letter. */
    private static String capitalized(String text) {
        return text.isEmpty() ? "" : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    /** What happens now in an outage, and what it waits for. */
    String next(FleetRow row) {
        return row.state()
                // skip a row that shows only part of a deployment: the sentence may be about another master
                .filter(state -> state == HealthState.OUTAGE && !row.isPart())
                .flatMap(outage -> row.deployment())
                .map(shown -> moments.write(shown.timeline(), shown.nowMicros()).whole())
                .map(sentence -> sentence.replaceFirst("^" + Pattern.quote(problem(row)) + "($|\\.$|\\. |。)", ""))
                .orElse("");
    }

    /** The row's metrics; empty if no server was ever seen. */
    private static Optional<Figures> figures(FleetRow row) {
        return row.status().map(DeploymentStatus::figures).filter(figures -> figures.nodes() > 0);
    }

    /** How many of the nodes are up. Shows "?" if none replies to this program, because they may all be up. */
    String nodes(FleetRow row) {
        boolean isSilent =
                figures(row).filter(figures -> figures.nodesUp() == 0).isPresent();
        return figures(row)
                .map(figures -> texts.get(
                        "nodes",
                        isSilent ? "?" : quantities.count(figures.nodesUp()),
                        quantities.count(figures.nodes())))
                .orElse("");
    }

    String free(FleetRow row) {
        return figures(row)
                .map(figures -> figures.freeBytes().isEmpty() && figures.nodesUp() < figures.nodes()
                        ? "–"
                        : figures.freeBytes().isPresent()
                                ? quantities.bytes(figures.freeBytes().getAsLong())
                                : texts.get("noLimit"))
                .orElse("");
    }

    String commands(FleetRow row) {
        return figures(row)
                .map(figures -> figures.commandsPerSecond().isPresent()
                        ? quantities.count(figures.commandsPerSecond().getAsDouble())
                        : "–")
                .orElse("");
    }

    String lastIncident(FleetRow row) {
        return row.lastIncident()
                .map(incident -> incident(incident, row))
                .orElseGet(() -> row.status().isPresent() ? texts.get("incident.none") : "");
    }

    /** When an incident began, and how long writes were refused. */
    private String incident(Incident incident, FleetRow row) {
        OptionalLong refused = incident.refusalMicros();
        String start = time(incident.headlineMicros(), row.nowMicros());
        if (refused.isPresent() && !incident.hasLongerOutage()) {
            return start + texts.get("comma") + quantities.duration(refused.getAsLong() / MICROS_PER_MILLI);
        }
        return incident.endMicros().isEmpty() && row.state().equals(Optional.of(HealthState.OUTAGE))
                ? texts.get("incident.now")
                : start;
    }

    /** The time of day within a day, the day of the week within a week, otherwise the date. */
    private String time(long micros, long nowMicros) {
        ZonedDateTime then = at(micros);
        long days = ChronoUnit.DAYS.between(then.toLocalDate(), at(nowMicros).toLocalDate());
        String pattern = days == 0 ? "time.today" : days <= DAYS_OF_WEEK ? "time.week" : "time.date";
        return DateTimeFormatter.ofPattern(texts.get(pattern), texts.locale()).format(then);
    }

    private ZonedDateTime at(long micros) {
        return Instant.ofEpochMilli(TimeUnit.MICROSECONDS.toMillis(micros)).atZone(zone);
    }
}

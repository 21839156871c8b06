package org.clusterarium.app.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.clusterarium.app.page.InventedNames;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.health.HealthJudge;
import org.clusterarium.model.health.SurveyResult;
import org.clusterarium.model.history.Chart;
import org.clusterarium.model.history.Chronicle;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.MemoryForecast;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.investigate.ConfigurationComparison;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.RecordedDeployment;
import org.clusterarium.views.history.Review;
import org.clusterarium.views.report.ReportAuthor;
import org.clusterarium.views.report.ReportFacts;
import org.clusterarium.views.report.ReportFormat;

/** The report about a period of a deployment: gathered once, then written with real or with invented names. Everything here blocks. */
public final class Report {
    private static final long TIMEOUT_SECONDS = 15;
    private static final List<Metric> FURTHER_CHARTS = List.of(Metric.MEMORY, Metric.CLIENTS, Metric.ERRORS);
    /** Option values that need no masking: numbers and single words. Any other value may name a host that this program does not know. */
    private static final Pattern HARMLESS = Pattern.compile("[0-9 ]*|[A-Za-z$]*|(allkeys|volatile)-[a-z]+");

    /**
     * What a report is about.
     *
     * @param name the deployment's name in the history
     * @param live empty if it is not connected; the report then shows the last recorded state, and no configuration
     * @param incident start time of the incident to replay; empty for the worst one
     */
    public record Subject(
            History history, String name, Optional<Deployment> live, Period period, Optional<Long> incident) {}

    /** Public for {@link InventedNames}, which makes a copy. */
    public record Content(ReportFacts facts, Optional<IncidentScenario> replayed) {}

    private final Content content;

    private Report(Content content) {
        this.content = content;
    }

    /**
     * Reads the history, and asks the servers if they are connected. Servers that do not answer leave gaps that the report names.
     *
     * @throws IOException if the history cannot be read
     */
    public static Report gather(Subject about, long nowMicros) throws IOException {
        History history = about.history();
        Period period = about.period();
        Optional<Inspection> servers = about.live().flatMap(Deployment::inspection);
        Optional<ClusterSurvey> survey = servers.flatMap(work -> awaitOrEmpty(work.survey(Set.of())));
        DeploymentSnapshot state = about.live().isPresent()
                ? about.live().get().timeline().snapshotAt(nowMicros)
                : history.snapshotAt(about.name(), nowMicros).orElse(DeploymentSnapshot.EMPTY);
        Review review = new Review(
                Optional.empty(),
                Chart.read(history, about.name(), Metric.COMMANDS, period, state.topology()),
                Chronicle.read(history, about.name(), period.fromMicros(), period.toMicros()),
                Optional.empty(),
                nowMicros);
        List<Chart> charts = new ArrayList<>();
        for (Metric metric : FURTHER_CHARTS) {
            charts.add(Chart.read(history, about.name(), metric, period, state.topology()));
        }
        ReportFacts facts = new ReportFacts(
                about.name(),
                review,
                charts,
                MemoryForecast.read(history, about.name(), state.topology(), nowMicros),
                state,
                health(about, state, survey),
                survey.isPresent(),
                servers.flatMap(work -> awaitOrEmpty(work.investigate(Investigator::configuration)))
                        .flatMap(Report::differences));
        Optional<Incident> incident = review.chosenOrWorst(about.incident()).filter(IncidentScenario::hasFailure);
        Optional<DeploymentSnapshot> before = incident.isEmpty()
                ? Optional.empty()
                : history.snapshotAt(about.name(), incident.get().startMicros() - 1);
        Map<NodeId, Map<String, String>> settings =
                survey.map(known -> known.observation().configuration()).orElse(Map.of());
        return new Report(new Content(
                facts,
                incident.map(one -> new IncidentScenario(one, before.orElse(DeploymentSnapshot.EMPTY), settings))));
    }

    private static <T> Optional<T> awaitOrEmpty(CompletionStage<T> question) {
        return question.thenApply(Optional::of)
                .exceptionally(silence -> Optional.empty())
                .toCompletableFuture()
                .completeOnTimeout(Optional.empty(), TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private static Health health(Subject about, DeploymentSnapshot state, Optional<ClusterSurvey> survey) {
        Deployment judged = about.live()
                .orElseGet(() -> new RecordedDeployment(new Recording(
                        about.name(), state.timeMicros(), state.timeMicros(), List.of(state), List.of(), List.of())));
        HealthJudge judge = new HealthJudge();
        survey.ifPresent(known -> judge.acceptSurvey(state, SurveyResult.brief(known)));
        AlarmSuppression suppression =
                judged.remote().map(remote -> remote.settings().suppression()).orElse(AlarmSuppression.NONE);
        return HealthJudge.verdict(
                        judge.diagnose(state, judged, about.live().isPresent(), Map.of()),
                        state,
                        Optional.empty(),
                        suppression)
                .health();
    }

    private static Optional<ReportFacts.Differences> differences(ConfigurationComparison all) {
        int asked = (int) all.options().stream()
                .flatMap(option -> option.nodes().values().stream())
                .flatMap(List::stream)
                .distinct()
                .count();
        return Optional.of(new ReportFacts.Differences(asked, all.differences()))
                .filter(any -> asked > 0);
    }

    /** Names and addresses of hosts that readers could recognise. */
    public List<String> realNames() {
        return InventedNames.of(content).realNames();
    }

    /** Returns a copy with invented names for the deployment, its hosts and the masters of Sentinels, and without values of options that could name any. */
    public Report withInventedNames() {
        Content replaced = InventedNames.of(content).in(content);
        ReportFacts facts = replaced.facts();
        return new Report(new Content(
                new ReportFacts(
                        "cluster",
                        facts.review(),
                        facts.charts(),
                        facts.forecast(),
                        facts.state(),
                        facts.health(),
                        facts.isSurveyed(),
                        facts.configuration()
                                .map(known -> new ReportFacts.Differences(
                                        known.asked(),
                                        known.options().stream()
                                                .map(Report::masked)
                                                .toList()))),
                replaced.replayed()));
    }

    private static ConfigurationComparison.Option masked(ConfigurationComparison.Option option) {
        Map<String, List<NodeAddress>> values = new LinkedHashMap<>();
        option.nodes()
                .forEach((value, nodes) ->
                        values.put(HARMLESS.matcher(value).matches() ? value : "(" + (values.size() + 1) + ")", nodes));
        return new ConfigurationComparison.Option(option.name(), values);
    }

    /**
     * The content of the report file, in UTF-8.
     *
     * @param zone the time zone in which times are shown
     */
    public byte[] write(ReportFormat format, Locale language, ZoneId zone) {
        ReportFacts.Replay replay = content.replayed()
                .filter(any -> format == ReportFormat.HTML)
                .map(IncidentScenario::replay)
                .orElse(new ReportFacts.Replay.None());
        return ReportAuthor.write(content.facts(), replay, format, language, zone)
                .getBytes(StandardCharsets.UTF_8);
    }
}

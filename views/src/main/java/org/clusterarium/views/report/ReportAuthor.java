package org.clusterarium.views.report;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.history.Chart;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.ShardNumbering;
import org.clusterarium.views.history.ChronicleEntry;
import org.clusterarium.views.history.HistoryWords;
import org.clusterarium.views.history.Review;
import org.clusterarium.views.words.Advice;
import org.clusterarium.views.words.FindingWords;
import org.clusterarium.views.words.IncidentWords;
import org.clusterarium.views.words.Messages;

/** Writes the report about a period of a deployment, for the window and the command line. Needs no toolkit. */
public final class ReportAuthor {
    private final ReportFacts facts;
    private final Messages texts;
    private final HistoryWords words;
    private final IncidentWords incidents;
    private final FindingWords findings;
    private final List<Block> blocks = new ArrayList<>();

    private ReportAuthor(ReportFacts facts, Locale language, ZoneId zone) {
        this.facts = facts;
        texts = Messages.of(ReportAuthor.class, "Report", language);
        words = new HistoryWords(language, zone);
        incidents = new IncidentWords(language, zone);
        findings = FindingWords.forTerminal(
                facts.state().topology(), facts.state().sentinels().addresses(), language);
    }

    /**
     * Returns the content of the report file.
     *
     * @param zone the time zone for displayed times
     */
    public static String write(
            ReportFacts facts, ReportFacts.Replay replay, ReportFormat format, Locale language, ZoneId zone) {
        ReportAuthor author = new ReportAuthor(facts, language, zone);
        author.head();
        author.incidents();
        author.replay(replay);
        author.state();
        author.configuration();
        author.charts();
        return format.write(author.blocks, language);
    }

    private void head() {
        Review review = facts.review();
        blocks.add(new Block.Heading(1, texts.get("title", facts.name())));
        blocks.add(new Block.Answer(words.answer(review)));
        addParagraph(words.detail(review));
        addParagraph(texts.get(
                "period",
                words.exact(review.period().fromMicros()),
                words.exact(review.period().toMicros()),
                words.exact(review.nowMicros())));
    }

    private void incidents() {
        List<ChronicleEntry> entries = ChronicleEntry.of(facts.review().chronicle());
        if (!entries.isEmpty()) {
            section("incidents");
        }
        for (ChronicleEntry entry : entries) {
            switch (entry) {
                case ChronicleEntry.OfChange(Change change) -> addParagraph(words.title(change));
                case ChronicleEntry.OfIncident(Incident incident) -> {
                    blocks.add(new Block.Heading(3, words.title(incident)));
                    blocks.add(grid(
                            "incident",
                            incidents.lines(incident).stream()
                                    .map(line -> List.of(incidents.dateAndTime(line.timeMicros()), line.text()))));
                }
            }
        }
    }

    private void replay(ReportFacts.Replay replay) {
        switch (replay) {
            case ReportFacts.Replay.None none -> {}
            case ReportFacts.Replay.Impossible impossible -> {
                section("replay");
                addParagraph(texts.get("replay.impossible", impossible.reason()));
            }
            case ReportFacts.Replay.Simulated simulated -> {
                section("replay");
                addParagraph(texts.get(
                        "replay.what", words.second(simulated.incident().startMicros())));
                simulated.assumedMillis().ifPresent(millis -> addParagraph(texts.get("replay.assumed", millis)));
                blocks.add(new Block.Page(texts.get("section.replay"), simulated.html()));
            }
        }
    }

    private void state() {
        DeploymentSnapshot state = facts.state();
        section("state");
        if (state.topology().nodes().isEmpty()) {
            addParagraph(texts.get("state.unknown"));
            return;
        }
        HealthState health = facts.health().state();
        addParagraph(
                health == HealthState.HEALTHY && !facts.isSurveyed()
                        ? texts.get("state.recorded", words.exact(state.timeMicros()))
                        : texts.get(
                                "state",
                                words.exact(state.timeMicros()),
                                findings.name(health),
                                findings.meaning(facts.health())));
        ShardNumbering shards = ShardNumbering.EMPTY.next(state.topology());
        blocks.add(grid(
                "node",
                state.topology().nodes().stream()
                        .sorted(Comparator.<ClusterNode>comparingInt(node -> shards.of(node.id()))
                                .thenComparing(ClusterNode::isReplica))
                        .map(this::row)));
        section("findings");
        Map<List<Finding>, String> found =
                findings.describeGrouped(facts.health().findings());
        if (found.isEmpty()) {
            addParagraph(texts.get("findings.none"));
        }
        found.forEach((alike, what) -> {
            blocks.add(new Block.Heading(
                    3, texts.get("finding", findings.severity(alike.getFirst().severity()), what)));
            addParagraph(findings.why(alike.getFirst()));
            addParagraph(Advice.of(findings, facts.health(), facts.state()).on(alike));
        });
        findings.describeGrouped(facts.health().accepted())
                .values()
                .forEach(what -> addParagraph(texts.get("finding.accepted", what)));
    }

    private List<String> row(ClusterNode node) {
        Optional<NodeStatus> status =
                Optional.ofNullable(facts.state().nodes().get(node.id())).filter(NodeStatus::reachable);
        String role = node.masterId()
                .map(master -> texts.get("role.replica", findings.nodes(List.of(master))))
                .orElse(texts.get("role.master"));
        String name = findings.nodes(List.of(node.id()));
        String address = node.address().hostAndPort();
        return List.of(
                address.startsWith(name) ? address : name + " (" + address + ")",
                status.isPresent() ? role : texts.get("role.silent", role),
                node.slots().isEmpty()
                        ? ""
                        : words.value(Metric.KEYS, node.slots().size()),
                status.map(known -> words.value(Metric.KEYS, known.keys())).orElse(""),
                status.map(known -> words.value(Metric.MEMORY, known.usedMemoryBytes()))
                        .orElse(""),
                status.map(NodeStatus::version).orElse(""));
    }

    private void configuration() {
        section("configuration");
        addParagraph(facts.configuration()
                .map(known -> texts.get(
                        known.options().isEmpty() ? "configuration.same" : "configuration.differs", known.asked()))
                .orElse(texts.get("configuration.unknown")));
        facts.configuration()
                .filter(known -> !known.options().isEmpty())
                .ifPresent(known -> blocks.add(grid(
                        "option",
                        known.options().stream()
                                .flatMap(option -> option.nodes().entrySet().stream()
                                        .map(value -> List.of(
                                                option.name(),
                                                value.getKey(),
                                                value.getValue().stream()
                                                        .map(NodeAddress::hostAndPort)
                                                        .collect(Collectors.joining(", "))))))));
    }

    private void charts() {
        section("charts");
        for (Chart chart : Stream.concat(Stream.of(facts.review().chart()), facts.charts().stream())
                .toList()) {
            blocks.add(new Block.Heading(3, words.name(chart.metric())));
            blocks.add(
                    chart.lines().isEmpty()
                            ? new Block.Paragraph(words.text("chart.empty"))
                            : new Block.Figure(
                                    SvgChart.of(chart, facts.review().chronicle(), words),
                                    grid(
                                            "figure",
                                            chart.lines().stream()
                                                    .map(line -> List.of(
                                                            line.name(),
                                                            line.series()
                                                                    .last()
                                                                    .map(last ->
                                                                            words.value(chart.metric(), last.average()))
                                                                    .orElse(""),
                                                            words.value(
                                                                    chart.metric(),
                                                                    line.series()
                                                                            .maximum()))))));
        }
        blocks.add(new Block.Heading(2, words.text("forecast")));
        words.forecast(
                        facts.forecast(),
                        facts.state().topology(),
                        facts.review().nowMicros())
                .forEach(this::addParagraph);
    }

    private Block.Grid grid(String key, Stream<List<String>> rows) {
        return new Block.Grid(List.of(texts.get("head." + key).split(";")), rows.toList());
    }

    private void section(String key) {
        blocks.add(new Block.Heading(2, texts.get("section." + key)));
    }

    private void addParagraph(String text) {
        if (!text.isEmpty()) {
            blocks.add(new Block.Paragraph(text));
        }
    }
}

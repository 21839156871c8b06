package org.clusterarium.app.cli.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.clusterarium.simulator.labtest.LabTestOptions;
import org.clusterarium.simulator.survival.Explanation;
import org.clusterarium.simulator.survival.Outcome;
import org.clusterarium.views.report.Block;
import org.clusterarium.views.report.ReportFormat;

/** The result of {@code lab test} as one HTML page. */
final class LabTestPage {
    private static final int LISTED_WRITES = 5;
    private static final int LABEL_WIDTH = 170;
    private static final int BARS_WIDTH = 800;
    private static final int ROW_HEIGHT = 28;

    private LabTestPage() {}

    static String html(LabTestReport report) {
        LabTestOptions options = report.options();
        Block.Grid overview = new Block.Grid(
                List.of("Fault", "Result", "Application failed", "Servers needed", "Lost writes", "Errors"),
                report.outcomes().stream().map(outcome -> row(outcome, report)).toList());
        List<Block> blocks = new ArrayList<>(List.of(
                new Block.Heading(1, "Does my application survive?"),
                new Block.Answer(report.answer()),
                new Block.Paragraph(report.servers() + (options.hasSentinels() ? " with Sentinels" : " as a cluster")
                        + ", node timeout "
                        + Explanation.seconds(options.nodeTimeoutMillis()) + ". The application had "
                        + Explanation.seconds(options.timeout().toMillis()) + " to recover after the servers."),
                overview,
                new Block.Heading(
                        3, "When the application failed (wide bars), and how long the servers needed (thin bars)"),
                new Block.Figure(chart(report), overview)));
        report.problem().ifPresent(text -> blocks.add(2, new Block.Paragraph(text)));
        report.outcomes().forEach(outcome -> describe(outcome, report, blocks));
        return ReportFormat.HTML.write(blocks, Locale.ENGLISH);
    }

    private static List<String> row(Outcome outcome, LabTestReport report) {
        return List.of(
                outcome.play().fault().title(),
                (report.violations(outcome).isEmpty() ? "✓ " : "✗ ")
                        + outcome.verdict().words(),
                outcome.outageText(),
                Explanation.seconds(outcome.serversMillis()),
                String.valueOf(outcome.lost().size()),
                String.valueOf(outcome.errors().stream()
                        .mapToLong(Outcome.Tally::count)
                        .sum()));
    }

    private static void describe(Outcome outcome, LabTestReport report, List<Block> blocks) {
        blocks.add(new Block.Heading(2, outcome.summary()));
        blocks.add(new Block.Paragraph(outcome.play().fault().description()));
        blocks.add(new Block.Paragraph(String.join(" ", outcome.why())));
        if (!report.violations(outcome).isEmpty()) {
            blocks.add(new Block.Paragraph("Not passed: " + String.join(" ", report.violations(outcome))));
        }
        tallies("The application received", outcome.errors(), blocks);
        tallies("The application printed", outcome.output(), blocks);
        if (!outcome.lost().isEmpty()) {
            String more = outcome.lost().size() > LISTED_WRITES ? " (more are in report.json)" : "";
            blocks.add(new Block.Grid(
                    List.of("Acknowledged at", "Lost write" + more),
                    outcome.lost().stream()
                            .limit(LISTED_WRITES)
                            .map(write ->
                                    List.of(Explanation.seconds(write.atMillis()), write.command() + " " + write.key()))
                            .toList()));
        }
    }

    private static void tallies(String what, List<Outcome.Tally> tallies, List<Block> blocks) {
        if (!tallies.isEmpty()) {
            blocks.add(new Block.Grid(
                    List.of("Times", what),
                    tallies.stream()
                            .map(tally -> List.of(String.valueOf(tally.count()), tally.text()))
                            .toList()));
        }
    }

    private static String chart(LabTestReport report) {
        List<Outcome> outcomes = report.outcomes();
        long longestMillis =
                outcomes.stream().mapToLong(LabTestPage::lastBarEndMillis).max().orElse(0);
        long seconds = 1 + longestMillis / 1_000;
        double pixelsPerMilli = BARS_WIDTH / (seconds * 1e3);
        int bottom = ROW_HEIGHT * outcomes.size() + ROW_HEIGHT / 2;
        StringBuilder svg = new StringBuilder(
                "<svg viewBox=\"0 0 1000 " + (bottom + ROW_HEIGHT) + "\" role=\"img\" aria-label=\"Outages\">");
        for (long second = 0; second <= seconds; second += Math.ceilDiv(seconds, 12)) {
            double x = LABEL_WIDTH + second * 1e3 * pixelsPerMilli;
            svg.append(box(x, ROW_HEIGHT / 3, 1, bottom - ROW_HEIGHT / 3, "line"))
                    .append(text(x, bottom + 16, "middle", second + " s"));
        }
        for (int i = 0; i < outcomes.size(); i++) {
            Outcome outcome = outcomes.get(i);
            int y = ROW_HEIGHT / 2 + i * ROW_HEIGHT;
            String colour = report.violations(outcome).isEmpty() ? "warn" : "danger";
            svg.append(
                    text(LABEL_WIDTH - 10, y + 13, "end", outcome.play().fault().title()));
            outcome.outages()
                    .forEach(span -> svg.append(box(
                            LABEL_WIDTH + span.from() * pixelsPerMilli,
                            y,
                            span.millis() * pixelsPerMilli,
                            12,
                            colour)));
            svg.append(box(LABEL_WIDTH, y + 14, outcome.serversMillis() * pixelsPerMilli, 4, "muted"));
        }
        return svg + "</svg>";
    }

    private static long lastBarEndMillis(Outcome outcome) {
        return Math.max(
                outcome.serversMillis(),
                outcome.outages().isEmpty() ? 0 : outcome.outages().getLast().to());
    }

    private static String box(double x, int y, double width, int height, String colour) {
        return String.format(
                Locale.ROOT,
                "<rect x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"%d\" style=\"fill:var(--cl-%s)\"/>",
                x,
                y,
                width,
                height,
                colour);
    }

    private static String text(double x, int y, String anchor, String text) {
        return String.format(Locale.ROOT, "<text x=\"%.1f\" y=\"%d\" text-anchor=\"%s\">%s</text>", x, y, anchor, text);
    }
}

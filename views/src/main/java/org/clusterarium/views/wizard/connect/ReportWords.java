package org.clusterarium.views.wizard.connect;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.AddressMap.NodeRoute;
import org.clusterarium.model.deployment.ConnectReport;
import org.clusterarium.model.deployment.ConnectReport.SeedAnswer;
import org.clusterarium.model.deployment.NodeTestResult;
import org.clusterarium.model.deployment.NodeTestResult.Outcome;
import org.clusterarium.model.deployment.NodeTestResult.Stage;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.TroubleWords;
import org.clusterarium.views.words.TruncatedList;

/** Formats the report of a connection test as lines of text. */
final class ReportWords {
    private final Messages texts;
    private final TroubleWords troubles;

    ReportWords(Messages texts) {
        this.texts = texts;
        this.troubles = new TroubleWords(texts.locale());
    }

    List<ConnectViewModel.Line> lines(ConnectReport report, boolean isEncrypted) {
        List<ConnectViewModel.Line> lines = new ArrayList<>();
        Map<Boolean, List<NodeTestResult>> bySeed = report.results().stream()
                .collect(Collectors.partitioningBy(
                        result -> seedOf(result, report).isPresent()));
        bySeed.getOrDefault(true, List.of())
                .forEach(result ->
                        lines.add(node(result, seed(seedOf(result, report).orElseThrow()), isEncrypted)));
        if (report.usable() && !report.uncreated()) {
            int reached = report.nodes().size() - report.unreached().size();
            lines.add(new ConnectViewModel.Line(
                    report.unreached().isEmpty(),
                    texts.get(
                            "report.nodes",
                            texts.get("shape." + report.shape().name()),
                            Integer.toString(report.nodes().size()),
                            Integer.toString(reached))));
        }
        if (report.usable() && report.uncreated()) {
            lines.add(new ConnectViewModel.Line(true, texts.get("report.uncreated")));
        }
        List<NodeRoute> mapped =
                report.nodes().stream().filter(NodeRoute::isMapped).toList();
        if (!mapped.isEmpty()) {
            lines.add(new ConnectViewModel.Line(true, texts.get("report.mapped", Integer.toString(mapped.size()))));
        }
        List<String> unreached = report.unreached().stream()
                .filter(route -> !isReached(route.announced(), report))
                .map(route -> texts.get(
                        "report.unreached",
                        route.node().shortForm(),
                        route.announced().hostAndPort()))
                .toList();
        TruncatedList.of(unreached, number -> texts.get("report.others", number))
                .forEach(line -> lines.add(new ConnectViewModel.Line(false, line)));
        if (!report.denied().isEmpty()) {
            String rules = report.denied().stream()
                    .map(permission -> "+" + permission.command())
                    .collect(Collectors.joining(" "));
            lines.add(new ConnectViewModel.Line(false, texts.get("report.denied", rules)));
        }
        report.unproven()
                .forEach(server -> lines.add(
                        new ConnectViewModel.Line(false, texts.get("report.unproven", server.hostAndPort()))));
        lines.addAll(otherNodes(bySeed.getOrDefault(false, List.of()), isEncrypted));
        return lines;
    }

    /** Failures come first. The remedy for a kind of failure is told once. */
    private List<ConnectViewModel.Line> otherNodes(List<NodeTestResult> results, boolean isEncrypted) {
        Set<TroubleKind> explained = EnumSet.noneOf(TroubleKind.class);
        List<ConnectViewModel.Line> lines = new ArrayList<>();
        for (NodeTestResult result : results.stream()
                .sorted(Comparator.comparing(NodeTestResult::isFine))
                .toList()) {
            String text = result.trouble()
                    .map(trouble -> explained.add(trouble.kind()) ? troubles.full(trouble) : troubles.what(trouble))
                    .orElse(result.address().hostAndPort());
            lines.add(node(result, text, isEncrypted));
        }
        return lines;
    }

    /** The stage TLS is left out if neither side wants TLS. */
    private ConnectViewModel.Line node(NodeTestResult result, String text, boolean isEncrypted) {
        return new ConnectViewModel.Line(
                result.isFine(),
                text,
                Stream.of(Stage.values())
                        .filter(stage -> stage != Stage.TLS || isEncrypted || result.outcome(stage) == Outcome.FAILED)
                        .map(stage -> {
                            String name = texts.get("stage." + stage.name());
                            Outcome outcome = result.outcome(stage);
                            return new ConnectViewModel.StageMark(
                                    name, outcome, texts.get("outcome." + outcome.name(), name));
                        })
                        .toList());
    }

    /** Whether something listens at the address, so that another address is not the remedy. */
    private static boolean isReached(NodeAddress address, ConnectReport report) {
        return report.results().stream()
                .filter(result -> result.address().equals(address))
                .anyMatch(result -> result.trouble().isPresent() && result.outcome(Stage.PORT) == Outcome.PASSED);
    }

    private static Optional<SeedAnswer> seedOf(NodeTestResult result, ConnectReport report) {
        return report.seeds().stream()
                .filter(seed -> seed.seed().withoutBus().equals(result.address()))
                .findFirst();
    }

    private String seed(SeedAnswer seed) {
        return seed.trouble()
                .map(troubles::full)
                .orElseGet(() -> texts.get(
                        "report.seed",
                        seed.seed().hostAndPort(),
                        seed.version(),
                        texts.get("shape." + seed.shape().name())));
    }
}

package org.clusterarium.views.wizard.connect;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.AddressMap.NodeRoute;
import org.clusterarium.model.deployment.ConnectReport;
import org.clusterarium.model.deployment.ConnectReport.SeedAnswer;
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

    List<ConnectViewModel.Line> lines(ConnectReport report) {
        List<ConnectViewModel.Line> lines = new ArrayList<>();
        report.seeds().forEach(seed -> lines.add(seed(seed)));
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
        return lines;
    }

    private ConnectViewModel.Line seed(SeedAnswer seed) {
        return seed.trouble()
                .map(trouble -> new ConnectViewModel.Line(false, troubles.full(trouble)))
                .orElseGet(() -> new ConnectViewModel.Line(
                        true,
                        texts.get(
                                "report.seed",
                                seed.seed().hostAndPort(),
                                seed.version(),
                                texts.get("shape." + seed.shape().name()))));
    }
}

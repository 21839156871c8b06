package org.clusterarium.app.cli.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.clusterarium.app.cli.operation.OperationCommand;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.engine.operation.run.ConfigurationChange;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.NodeId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cluster set-config}. */
@Command(
        name = "set-config",
        description = {
            "Sets configuration options on all nodes, or on some, in the order that you give.",
            "Nodes that have a configuration file also save them there."
        })
public final class SetConfigCommand extends OperationCommand {
    @Parameters(
            paramLabel = "[HOST:PORT] OPTION=VALUE",
            arity = "1..*",
            description = "A node of the deployment, then the options, such as: maxmemory=4gb")
    private List<String> words = List.of();

    @Option(
            names = "--on",
            paramLabel = "NODE",
            split = ",",
            description = "Only on these nodes, by id or address (default: all).")
    private List<String> nodes = List.of();

    @Override
    protected ConnectionRequest servers() {
        return request(words.subList(0, words.size() - settings().size()));
    }

    /** The options with their values, in the order of the command line. */
    private Map<String, String> settings() {
        Predicate<String> isSetting = word -> word.matches("(?s)[\\w.-]+=.*");
        if (!isSetting.test(words.getLast())) {
            throw usageError("The options come last, as OPTION=VALUE. Put a value with spaces in quotes.");
        }
        Map<String, String> settings = new LinkedHashMap<>();
        for (String word : words.stream().dropWhile(isSetting.negate()).toList()) {
            String[] setting = word.split("=", 2);
            if (!isSetting.test(word)) {
                throw usageError("Only OPTION=VALUE can follow an option. Put a value with spaces in quotes.");
            } else if (settings.put(setting[0].toLowerCase(Locale.ROOT), setting[1]) != null) {
                throw usageError("The option " + setting[0] + " is given twice.");
            }
        }
        return settings;
    }

    @Override
    protected PreviewedPlan plan(Surveyed cluster) {
        Set<NodeId> chosen = nodes.stream().map(cluster::node).collect(Collectors.toSet());
        Predicate<NodeId> isChosen = node -> chosen.isEmpty() || chosen.contains(node);
        List<NodeObservation> answers = cluster.session().answers().stream()
                .filter(answer -> isChosen.test(answer.id().orElseThrow()))
                .toList();
        return cluster.with(Plan.inOrder(settings().entrySet().stream()
                .map(setting -> ConfigurationChange.plan(
                        cluster.session().gateway().forPolling(),
                        cluster.picture(),
                        answers,
                        isChosen,
                        setting.getKey(),
                        setting.getValue()))
                .toList()));
    }
}

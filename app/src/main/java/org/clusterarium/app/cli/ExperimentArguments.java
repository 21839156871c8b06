package org.clusterarium.app.cli;

import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Allow-list of the commands and options that experiments may use, because experiment files are untrusted. New commands and options are refused until they are
 * listed here. None of them names a file, folder, certificate, password, other route to a server, or saved connection.
 */
public final class ExperimentArguments {
    private static final Set<String> COMMANDS = Set.of(
            "clusterarium",
            "cluster",
            "cluster check",
            "cluster info",
            "cluster call",
            "cluster create",
            "cluster fix",
            "cluster reshard",
            "cluster rebalance",
            "cluster add-node",
            "cluster remove-node",
            "cluster replicate",
            "cluster failover",
            "cluster set-timeout",
            "cluster import",
            "cluster resume",
            "sentinel",
            "sentinel check",
            "sentinel info",
            "sentinel failover",
            "sentinel reset",
            "sentinel monitor",
            "sentinel remove",
            "sentinel set");

    private static final Set<String> OPTIONS = Set.of(
            "-h",
            "-p",
            "--user",
            "--json",
            "--help",
            "--yes",
            "--deep",
            "--cluster-only-masters",
            "--cluster-only-replicas",
            "--big-keys",
            "--evict",
            "--dry-run",
            "--pipeline",
            "--timeout",
            "--throttle",
            "--atomic",
            "--replicas",
            "--seed",
            "--with-unreachable-masters",
            "--forget-failed",
            "--takeover",
            "--bring-back-keys",
            "--delete-differing-copies",
            "--cluster-search-multiple-owners",
            "--to",
            "--from",
            "--from-db",
            "--slots",
            "--slot-ranges",
            "--weight",
            "--threshold",
            "--use-empty-masters",
            "--by",
            "--replica",
            "--master-id",
            "--rebalance",
            "--hard-reset",
            "--shutdown",
            "--copy",
            "--replace",
            "--keep-target",
            "--roll-back",
            "--leave");

    private ExperimentArguments() {}

    /** Makes the command line refuse everything outside the allow-list, and turns off argument files. */
    public static CommandLine restrict(CommandLine line) {
        return line.setExpandAtFiles(false).setExecutionStrategy(parsed -> {
            requirePermitted(parsed, "");
            return new CommandLine.RunLast().execute(parsed);
        });
    }

    private static void requirePermitted(ParseResult parsed, String group) {
        String command = (group + " " + parsed.commandSpec().name()).strip();
        if (!COMMANDS.contains(command)) {
            throw refused(parsed, "clusterarium " + command);
        }
        for (OptionSpec option : parsed.matchedOptions()) {
            if (Set.of(option.names()).stream().noneMatch(OPTIONS::contains)) {
                throw refused(parsed, option.longestName());
            }
        }
        if (parsed.hasSubcommand()) {
            requirePermitted(parsed.subcommand(), group.isEmpty() && command.equals("clusterarium") ? "" : command);
        }
    }

    private static ParameterException refused(ParseResult parsed, String what) {
        return new ParameterException(
                parsed.commandSpec().commandLine(), "Commands of lessons and experiments cannot use " + what + ".");
    }
}

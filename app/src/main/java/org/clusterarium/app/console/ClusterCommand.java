package org.clusterarium.app.console;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code clusterarium cluster}: each method is a command, here and in {@link ClusterWork}. */
@Command(
        name = "cluster",
        mixinStandardHelpOptions = true,
        versionProvider = ProductVersion.class,
        addMethodSubcommands = false,
        description = {
            "Checks, creates, changes and repairs clusters.",
            "Options have the same names as in redis-cli. The password comes from REDISCLI_AUTH."
        },
        synopsisSubcommandLabel = "COMMAND")
final class ClusterCommand {
    /** With less, a cluster fails over whenever one of its machines is busy. */
    private static final int LEAST_TIMEOUT_MILLIS = 100;

    @Command(
            name = "check",
            description = {
                "Checks whether clients can read and write every key, now and after the next failure.",
                "Exit codes: 0 healthy, 1 outage, 3 a server did not answer, 4 at risk."
            })
    static int check(
            @Mixin ConnectionArguments on,
            @Mixin SeedArguments seeds,
            @Option(names = "--deep", description = "Also check settings, and look for keys on the wrong nodes.")
                    boolean deep,
            @Mixin AcceptedRisks accepted) {
        return on.jobs().checkCluster(on.connection(seeds.all()), deep, accepted.kinds(), on.console());
    }

    @Command(name = "info", description = "Lists masters and replicas with their slots and keys.")
    static int info(@Mixin ConnectionArguments on, @Mixin SeedArguments seeds) {
        return on.jobs().infoCluster(on.connection(seeds.all()), on.console());
    }

    @Command(
            name = "call",
            description = {
                "Sends a command to every node, or to the master that owns its keys.",
                "Only reading commands are allowed without --operate.",
                "Invisible characters are printed as codes such as \\x1b. --json keeps them.",
                "Write options of this program before the command."
            })
    static int call(
            @Mixin ConnectionArguments on,
            @Parameters(
                            paramLabel = "[HOST:PORT] COMMAND ARG",
                            arity = "1..*",
                            preprocessor = WholeCommand.class,
                            description =
                                    "A node of the cluster, then the command. The node can also be given by -h and -p, or --connection.")
                    List<String> words,
            @Option(names = "--cluster-only-masters", description = "Only masters.") boolean onlyMasters,
            @Option(names = "--cluster-only-replicas", description = "Only replicas.") boolean onlyReplicas,
            @Option(
                            names = "--operate",
                            description =
                                    "Allow commands that change something. Every change is written to the audit log.")
                    boolean operate,
            @Mixin ConfirmationArgument confirmation) {
        int seeds = isNode(words.get(0)) ? 1 : 0;
        if (words.size() == seeds) {
            throw on.bad("Which command shall be sent? It comes last, such as: " + words.get(0) + " DBSIZE");
        }
        CallRequest.Nodes nodes = onlyReplicas
                ? CallRequest.Nodes.REPLICAS
                : onlyMasters ? CallRequest.Nodes.MASTERS : CallRequest.Nodes.ALL;
        CallRequest call = new CallRequest(words.subList(seeds, words.size()), nodes, operate, confirmation.name());
        return on.jobs().callCluster(on.connection(words.subList(0, seeds)), call, on.console());
    }

    /** After its first word everything belongs to the command, also words that look like options. */
    static final class WholeCommand implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> arguments, CommandSpec call, ArgSpec words, Map<String, Object> info) {
            List<String> all = new ArrayList<>();
            if (words.getValue() instanceof List<?> node) {
                node.forEach(word -> all.add(String.valueOf(word)));
            }
            boolean isNode = all.isEmpty() && isNode(arguments.peek());
            all.add(arguments.pop());
            // options of this program may stand between the node and the command
            while (!arguments.isEmpty() && !(isNode && arguments.peek().startsWith("-"))) {
                isNode = false;
                all.add(arguments.pop());
            }
            words.setValue(all);
            return true;
        }
    }

    /** No command has a colon in its name. */
    private static boolean isNode(String word) {
        return word.indexOf(':') >= 0;
    }

    @Command(
            name = "set-timeout",
            description = {
                "Sets cluster-node-timeout on every node, or on none if one does not answer.",
                "The nodes also save it in their configuration files."
            })
    static int setTimeout(
            @Mixin ConnectionArguments on,
            @Parameters(
                            paramLabel = "[HOST:PORT] MILLIS",
                            arity = "1..*",
                            description = "A node of the cluster, then the timeout in milliseconds (at least 100).")
                    List<String> words,
            // it never asks, but scripts say so to every command that changes something
            @Option(
                            names = {"--yes", "--cluster-yes"},
                            hidden = true)
                    boolean yes,
            @Mixin ConfirmationArgument confirmation) {
        String millis = words.getLast();
        if (!millis.matches("[0-9]{1,9}") || Integer.parseInt(millis) < LEAST_TIMEOUT_MILLIS) {
            throw on.bad(
                    "The node timeout comes last, as milliseconds from " + LEAST_TIMEOUT_MILLIS + " on: " + millis);
        }
        ConnectionRequest request = on.connection(ConnectionArguments.beforeLast(words));
        return on.jobs().setTimeout(request, Integer.parseInt(millis), confirmation.name(), on.console());
    }

    @Command(
            name = "plan",
            description = "Shows a saved plan. If you name a cluster, it also shows what the plan would do there now.")
    static int plan(
            @Mixin ConnectionArguments on,
            @Parameters(index = "0", paramLabel = "FILE", description = "The plan.") Path plan,
            @Parameters(
                            index = "1..*",
                            paramLabel = "HOST:PORT",
                            arity = "0..*",
                            description = "Nodes of the cluster, or redis:// URIs. One is enough.")
                    @Nullable
                    List<String> seeds) {
        return on.jobs().showPlan(on.connectionIfNamed(seeds), plan, on.console());
    }

    @Command(
            name = "resume",
            description = "Continues an interrupted operation. First it compares the journal with the cluster.")
    static int resume(
            @Mixin ConnectionArguments on,
            @Mixin SeedArguments seeds,
            @ArgGroup(exclusive = true) @Nullable Ways routes,
            @Option(
                            names = "--dry-run",
                            description = "Only show what is left to do, or with --roll-back what would be undone.")
                    boolean dryRun,
            @Option(
                            names = {"--replace", "--cluster-replace"},
                            description = {
                                "Overwrite keys that the target already has. Needed after BUSYKEY.",
                                "Keys that only the target has become visible again."
                            })
                    boolean replace,
            @Option(
                            names = {"--yes", "--cluster-yes"},
                            description = "Accepted for scripts. This command never asks.")
                    boolean yes,
            @Mixin PaceArgument pace,
            @Mixin SourceLogin login,
            @Mixin ConfirmationArgument confirmation) {
        ResumeRequest.Way wanted = routes == null ? ResumeRequest.Way.RESUME : routes.chosen();
        ResumeRequest.Way way = !dryRun
                ? wanted
                : wanted == ResumeRequest.Way.ROLL_BACK ? ResumeRequest.Way.TELL_WAY_BACK : ResumeRequest.Way.TELL;
        return on.jobs()
                .resumeCluster(
                        on.connection(seeds.all()).with(login.at(Optional.empty(), on)),
                        new ResumeRequest(way, replace, pace.pace(), confirmation.name()),
                        on.console());
    }

    /** At most one of them. */
    static final class Ways {
        @Option(names = "--roll-back", description = "Undo the operation instead.")
        private boolean rollBack;

        @Option(
                names = "--leave",
                description = "Mark the operation as cancelled. Only copies of keys that did not move are deleted.")
        private boolean leave;

        private ResumeRequest.Way chosen() {
            return rollBack ? ResumeRequest.Way.ROLL_BACK : leave ? ResumeRequest.Way.LEAVE : ResumeRequest.Way.RESUME;
        }
    }
}

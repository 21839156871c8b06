package org.clusterarium.app.cli;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.application.ColorScheme;
import org.clusterarium.app.cli.base.BaseCommand;
import org.clusterarium.app.cli.base.ServerCommand;
import org.clusterarium.app.cli.base.Terminal;
import org.clusterarium.app.cli.cluster.AddNodeCommand;
import org.clusterarium.app.cli.cluster.BackupCommands;
import org.clusterarium.app.cli.cluster.CallCommand;
import org.clusterarium.app.cli.cluster.CheckCommand;
import org.clusterarium.app.cli.cluster.CreateCommand;
import org.clusterarium.app.cli.cluster.CredentialCommands;
import org.clusterarium.app.cli.cluster.FailoverCommand;
import org.clusterarium.app.cli.cluster.FixCommand;
import org.clusterarium.app.cli.cluster.ImportCommand;
import org.clusterarium.app.cli.cluster.InvestigationCommand;
import org.clusterarium.app.cli.cluster.LayoutCommands;
import org.clusterarium.app.cli.cluster.MaintenanceCommand;
import org.clusterarium.app.cli.cluster.RebalanceCommand;
import org.clusterarium.app.cli.cluster.RemoveNodeCommand;
import org.clusterarium.app.cli.cluster.ReplicateCommand;
import org.clusterarium.app.cli.cluster.ReshardCommand;
import org.clusterarium.app.cli.cluster.SetConfigCommand;
import org.clusterarium.app.cli.cluster.SetTimeoutCommand;
import org.clusterarium.app.cli.cluster.SetupCommand;
import org.clusterarium.app.cli.incident.IncidentCommand;
import org.clusterarium.app.cli.incident.ReadLogsCommand;
import org.clusterarium.app.cli.keys.EditKeyCommand;
import org.clusterarium.app.cli.keys.KeyCommand;
import org.clusterarium.app.cli.keys.KeysReportCommand;
import org.clusterarium.app.cli.lab.LabRunCommand;
import org.clusterarium.app.cli.lab.LabTestCommand;
import org.clusterarium.app.cli.migrate.MigrateCommand;
import org.clusterarium.app.cli.operation.OperationCommand;
import org.clusterarium.app.cli.operation.PlanCommands;
import org.clusterarium.app.cli.operation.ResumeCommand;
import org.clusterarium.app.cli.sentinel.SentinelCheckCommand;
import org.clusterarium.app.cli.sentinel.SentinelCommand;
import org.clusterarium.app.cli.sim.ForecastCommand;
import org.clusterarium.app.cli.sim.PageCommand;
import org.clusterarium.app.cli.sim.SimRunCommand;
import org.clusterarium.app.cli.sim.SimulationCommand;
import org.clusterarium.app.cli.watch.WatchCommand;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.launch.Console;
import org.clusterarium.app.launch.ProductVersion;
import org.clusterarium.app.launch.WindowLauncher;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The command line. {@code docs/commands.md} lists its exit codes. Passwords are never arguments, because a process
 * list shows them.
 */
@Command(
        name = "clusterarium",
        mixinStandardHelpOptions = true,
        description = {"See, operate and break Redis® and Valkey clusters.", "Without a command, it opens the window."})
public final class ClusterariumCommand extends BaseCommand implements BaseCommand.Root {
    /** Names of the top-level commands and command groups. */
    private static final List<String> GROUPS =
            List.of("cluster", "sentinel", "keys", "migrate", "watch", "incident", "lab", "sim");

    /** Commands that need the whole command tree, because they describe all other commands. */
    private static final Set<String> NEED_ALL = Set.of("help", "completion", "shell-files");

    private final Environment sharedEnvironment;

    @Parameters(
            arity = "0..1",
            paramLabel = "HOST:PORT|FILE",
            description = {
                "What the window shows first: a server of your deployment, read-only,",
                "or a lesson, recording, simulation or plan."
            })
    private @Nullable String shown;

    private ClusterariumCommand(Environment sharedEnvironment) {
        this.sharedEnvironment = sharedEnvironment;
    }

    @Override
    public Environment processEnvironment() {
        return sharedEnvironment;
    }

    /**
     * Builds the command line.
     *
     * @param arguments only the command that they name is built, because building all takes a third of a second; none for all commands
     */
    public static CommandLine commandLine(Environment environment, String... arguments) {
        List<String> words = arguments.length > 0 && NEED_ALL.contains(arguments[0]) ? List.of() : List.of(arguments);
        CommandLine line = withVersion(new ClusterariumCommand(environment));
        boolean isOne = !words.isEmpty() && GROUPS.contains(words.get(0));
        (isOne ? List.of(words.get(0)) : GROUPS).forEach(name -> line.addSubcommand(withVersion(group(name, words))));
        if (!isOne) {
            ProgramCommands.addTo(line);
        }
        // picocli would replace @name by the content of a file, but keys may begin with @
        return line.setExpandAtFiles(false)
                .setHelpFactory(GroupedHelp::new)
                .setColorScheme(Help.defaultColorScheme(Terminal.showsColours() ? Help.Ansi.ON : Help.Ansi.OFF))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler((mistake, typed) -> new ShortUsage().handleParseException(mistake, typed))
                .setExecutionExceptionHandler((failure, failed, parsed) ->
                        new Console(failed.getOut(), failed.getErr(), false).failed(Console.explain(failure)));
    }

    private static CommandLine withVersion(Object command) {
        CommandLine line = new CommandLine(command);
        line.getCommandSpec().versionProvider(() -> ProductVersion.lines().toArray(String[]::new));
        return line;
    }

    private static Object group(String name, List<String> words) {
        return switch (name) {
            case "cluster" ->
                group(
                        name,
                        "check info call slowlog clients config latency key keys hotkeys setup create fix reshard rebalance add-node remove-node replicate failover"
                                + " add-shard remove-shard replace-host spread maintenance set-timeout set-config"
                                + " change-password reload-certificates edit-key import backup restore plan apply resume",
                        words,
                        "Checks, creates, changes and repairs clusters.",
                        "Options have the same names as in redis-cli. The password comes from REDISCLI_AUTH.");
            case "sentinel" ->
                group(
                        name,
                        "check info failover reset monitor remove set",
                        words,
                        "Checks and changes Sentinels. Changes are made on all Sentinels.",
                        "The address of one Sentinel or of one server is enough.");
            case "keys" -> group(name, "report", words, "Says what takes the memory of your servers.");
            case "incident" -> group(name, "list show read", words, "Tells what happened to your servers.");
            case "lab" -> group(name, "run test demo", words, "Starts test clusters on this computer.");
            case "sim" ->
                group(
                        name,
                        "show page lessons forecast replay run",
                        words,
                        "Simulates clusters. The same seed gives the same run.");
            default -> command(name);
        };
    }

    /**
     * Builds a command group. If the arguments name one subcommand, only that one is built.
     *
     * @param commands names of the subcommands, separated by spaces, in the order of the help
     */
    private static CommandSpec group(String group, String commands, List<String> words, String... description) {
        CommandSpec spec = CommandSpec.create().name(group).mixinStandardHelpOptions(true);
        spec.usageMessage().description(description).synopsisSubcommandLabel("COMMAND");
        List<String> names = List.of(commands.split(" "));
        if (words.isEmpty() || words.contains(group)) {
            boolean isOne = words.size() > 1 && names.contains(words.get(1));
            for (String name : isOne ? List.of(words.get(1)) : names) {
                spec.addSubcommand(name, OperationCommand.hideUnusedOptions(withVersion(command(group + " " + name))));
            }
        }
        return spec;
    }

    /** Creates the command with this name. It is no switch expression, because Java would load the classes of all commands to verify their type. */
    private static Object command(String name) {
        return name.startsWith("cluster ") ? clusterCommand(name) : otherCommand(name);
    }

    private static Object clusterCommand(String name) {
        Object command;
        switch (name) {
            case "cluster check" -> command = new CheckCommand();
            case "cluster info" -> command = new CheckCommand.Info();
            case "cluster call" -> command = new CallCommand();
            case "cluster slowlog" -> command = new InvestigationCommand.Slowlog();
            case "cluster clients" -> command = new InvestigationCommand.Clients();
            case "cluster config" -> command = new InvestigationCommand.Config();
            case "cluster latency" -> command = new InvestigationCommand.Latency();
            case "cluster key" -> command = new KeyCommand.Show();
            case "cluster keys" -> command = new KeyCommand.Find();
            case "cluster hotkeys" -> command = new InvestigationCommand.Hotkeys();
            case "cluster setup" -> command = new SetupCommand();
            case "cluster create" -> command = new CreateCommand();
            case "cluster fix" -> command = new FixCommand();
            case "cluster reshard" -> command = new ReshardCommand();
            case "cluster rebalance" -> command = new RebalanceCommand();
            case "cluster add-node" -> command = new AddNodeCommand();
            case "cluster remove-node" -> command = new RemoveNodeCommand();
            case "cluster add-shard" -> command = new LayoutCommands.AddShard();
            case "cluster remove-shard" -> command = new LayoutCommands.RemoveShard();
            case "cluster replace-host" -> command = new LayoutCommands.ReplaceHost();
            case "cluster spread" -> command = new LayoutCommands.Spread();
            case "cluster replicate" -> command = new ReplicateCommand();
            case "cluster failover" -> command = new FailoverCommand();
            case "cluster maintenance" -> command = new MaintenanceCommand();
            case "cluster set-timeout" -> command = new SetTimeoutCommand();
            case "cluster change-password" -> command = new CredentialCommands.ChangePassword();
            case "cluster reload-certificates" -> command = new CredentialCommands.ReloadCertificates();
            case "cluster set-config" -> command = new SetConfigCommand();
            case "cluster edit-key" -> command = new EditKeyCommand();
            case "cluster import" -> command = new ImportCommand();
            case "cluster backup" -> command = new BackupCommands.Backup();
            case "cluster restore" -> command = new BackupCommands.Restore();
            case "cluster plan" -> command = new PlanCommands.Show();
            case "cluster apply" -> command = new PlanCommands.Apply();
            case "cluster resume" -> command = new ResumeCommand();
            default -> throw new IllegalArgumentException(name);
        }
        return command;
    }

    private static Object otherCommand(String name) {
        Object command;
        switch (name) {
            case "sentinel check" -> command = new SentinelCheckCommand();
            case "sentinel info" -> command = new SentinelCheckCommand.Info();
            case "sentinel failover" -> command = new SentinelCommand.Failover();
            case "sentinel reset" -> command = new SentinelCommand.Reset();
            case "sentinel monitor" -> command = new SentinelCommand.Monitor();
            case "sentinel remove" -> command = new SentinelCommand.Remove();
            case "sentinel set" -> command = new SentinelCommand.SetOption();
            case "keys report" -> command = new KeysReportCommand();
            case "incident list" -> command = new IncidentCommand.ListAll();
            case "incident show" -> command = new IncidentCommand.Show();
            case "incident read" -> command = new ReadLogsCommand();
            case "lab run" -> command = new LabRunCommand();
            case "lab test" -> command = new LabTestCommand();
            case "lab demo" -> command = new LabRunCommand.Demo();
            case "sim show" -> command = new SimulationCommand.Show();
            case "sim page" -> command = new PageCommand();
            case "sim lessons" -> command = new PageCommand.Lessons();
            case "sim forecast" -> command = new ForecastCommand();
            case "sim replay" -> command = new SimulationCommand.Replay();
            case "sim run" -> command = new SimRunCommand();
            case "migrate" -> command = new MigrateCommand();
            case "watch" -> command = new WatchCommand();
            default -> throw new IllegalArgumentException(name);
        }
        return command;
    }

    @Override
    protected int run() {
        // Path.of refuses HOST:PORT on Windows
        Optional<Path> file =
                Optional.ofNullable(shown).map(File::new).filter(File::canRead).map(File::toPath);
        if (shown != null && file.isEmpty()) {
            return WindowLauncher.load().open(environment, console, server(shown));
        }
        return WindowLauncher.load().open(environment, console, file);
    }

    private NodeAddress server(String text) {
        if (SeedText.hasPassword(text)) {
            throw usageError(
                    "Do not pass passwords as arguments, because process lists show them. The window asks for the password.");
        }
        // any text could be a host name, so only HOST:PORT counts as a server
        if (SeedText.plain(text).matches(".*[^/:]:[0-9]+")) {
            return checked(() -> SeedText.parse(text).seeds()).getFirst();
        }
        throw new UnmatchedArgumentException(spec.commandLine(), List.of(text));
    }

    /** Lists the many connection options after those of the command. */
    private static final class GroupedHelp extends Help {
        GroupedHelp(CommandSpec command, ColorScheme colours) {
            super(command, colours);
        }

        /** Returns the short synopsis: with all options it would fill the first screen. */
        @Override
        public String synopsis(int headingLength) {
            return abbreviatedSynopsis();
        }

        @Override
        public String optionList() {
            Map<Boolean, List<OptionSpec>> options = commandSpec().options().stream()
                    .filter(option -> !option.hidden())
                    .collect(Collectors.partitioningBy(ServerCommand::isConnectionOption));
            String own = optionListExcludingGroups(options.get(false));
            String connection = optionListExcludingGroups(options.get(true));
            return connection.isEmpty() ? own : own + "%nConnection:%n".formatted() + connection;
        }
    }
}

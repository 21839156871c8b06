package org.clusterarium.app.console;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.application.ColorScheme;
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
 * The command line. Exit codes: 0 ok, 1 the check or operation failed, 2 bad usage. Passwords are never arguments, because a process
 * list shows them.
 */
@Command(
        name = "clusterarium",
        mixinStandardHelpOptions = true,
        description = {"See, operate and break Redis® and Valkey clusters.", "Without a command, it opens the window."})
public final class ClusterariumCommand extends BaseCommand {
    /** What a command line begins with, unless it opens the window. */
    private static final List<String> GROUPS =
            List.of("cluster", "sentinel", "keys", "migrate", "watch", "incident", "lab", "sim");

    /** Commands that describe all others. */
    private static final Set<String> NEED_ALL = Set.of("help", "completion", "shell-files");

    final Environment given;

    @Parameters(
            arity = "0..1",
            paramLabel = "HOST:PORT|FILE",
            description = {
                "What the window shows first: a server of your deployment, read-only,",
                "or a lesson, recording, simulation or plan."
            })
    private @Nullable String shown;

    private ClusterariumCommand(Environment given) {
        this.given = given;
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
        return line.setHelpFactory(GroupedHelp::new)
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
                        "check info call slowlog clients config latency key keys hotkeys create fix reshard rebalance add-node remove-node replicate failover"
                                + " maintenance set-timeout set-config edit-key import backup restore plan apply resume",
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

    /** @param commands of the group, in the order of its help */
    private static CommandSpec group(String group, String commands, List<String> words, String... description) {
        CommandSpec spec = CommandSpec.create().name(group).mixinStandardHelpOptions(true);
        spec.usageMessage().description(description).synopsisSubcommandLabel("COMMAND");
        List<String> names = List.of(commands.split(" "));
        if (words.isEmpty() || words.contains(group)) {
            boolean isOne = words.size() > 1 && names.contains(words.get(1));
            for (String name : isOne ? List.of(words.get(1)) : names) {
                spec.addSubcommand(name, withVersion(command(group + " " + name)));
            }
        }
        return spec;
    }

    /** Each case returns an Object by itself. With a common type, Java would load the classes of all commands to verify this method. */
    private static Object command(String name) {
        switch (name) {
            case "cluster check":
                return new CheckCommand();
            case "cluster info":
                return new CheckCommand.Info();
            case "cluster call":
                return new CallCommand();
            case "cluster slowlog":
                return new InvestigationCommand.Slowlog();
            case "cluster clients":
                return new InvestigationCommand.Clients();
            case "cluster config":
                return new InvestigationCommand.Config();
            case "cluster latency":
                return new InvestigationCommand.Latency();
            case "cluster key":
                return new KeyCommand.Show();
            case "cluster keys":
                return new KeyCommand.Find();
            case "cluster hotkeys":
                return new InvestigationCommand.Hotkeys();
            case "cluster create":
                return new CreateCommand();
            case "cluster fix":
                return new FixCommand();
            case "cluster reshard":
                return new ReshardCommand();
            case "cluster rebalance":
                return new RebalanceCommand();
            case "cluster add-node":
                return new NodeCommands.Add();
            case "cluster remove-node":
                return new NodeCommands.Remove();
            case "cluster replicate":
                return new NodeCommands.Replicate();
            case "cluster failover":
                return new NodeCommands.Failover();
            case "cluster maintenance":
                return new NodeCommands.Maintenance();
            case "cluster set-timeout":
                return new SetTimeoutCommand();
            case "cluster set-config":
                return new NodeCommands.SetConfig();
            case "cluster edit-key":
                return new EditKeyCommand();
            case "cluster import":
                return new ImportCommand();
            case "cluster backup":
                return new BackupCommands.Backup();
            case "cluster restore":
                return new BackupCommands.Restore();
            case "cluster plan":
                return new PlanCommands.Show();
            case "cluster apply":
                return new PlanCommands.Apply();
            case "cluster resume":
                return new ResumeCommand();
            case "sentinel check":
                return new SentinelCheckCommand();
            case "sentinel info":
                return new SentinelCheckCommand.Info();
            case "sentinel failover":
                return new SentinelCommand.Failover();
            case "sentinel reset":
                return new SentinelCommand.Reset();
            case "sentinel monitor":
                return new SentinelCommand.Monitor();
            case "sentinel remove":
                return new SentinelCommand.Remove();
            case "sentinel set":
                return new SentinelCommand.SetOption();
            case "keys report":
                return new KeysReportCommand();
            case "incident list":
                return new IncidentCommand.ListAll();
            case "incident show":
                return new IncidentCommand.Show();
            case "incident read":
                return new ReadLogsCommand();
            case "lab run":
                return new LabRunCommand();
            case "lab test":
                return new LabTestCommand();
            case "lab demo":
                return new LabRunCommand.Demo();
            case "sim show":
                return new SimulationCommand.Show();
            case "sim page":
                return new PageCommand();
            case "sim lessons":
                return new PageCommand.Lessons();
            case "sim forecast":
                return new ForecastCommand();
            case "sim replay":
                return new SimulationCommand.Replay();
            case "sim run":
                return new SimRunCommand();
            case "migrate":
                return new MigrateCommand();
            case "watch":
                return new WatchCommand();
            default:
                throw new IllegalArgumentException(name);
        }
    }

    @Override
    int run() {
        Optional<Path> file = Optional.ofNullable(shown).map(Path::of).filter(Files::isReadable);
        if (shown != null && file.isEmpty()) {
            return WindowLauncher.load().open(environment, console, server(shown));
        }
        return WindowLauncher.load().open(environment, console, file);
    }

    private NodeAddress server(String text) {
        // anything could be the name of a host: only with its port it is meant as one
        if (text.matches(".*[^/:]:[0-9]+")) {
            return checked(() -> SeedText.parse(text).seeds()).getFirst();
        }
        throw new UnmatchedArgumentException(spec.commandLine(), List.of(text));
    }

    /** Lists the many connection options after those of the command. */
    private static final class GroupedHelp extends Help {
        GroupedHelp(CommandSpec command, ColorScheme colours) {
            super(command, colours);
        }

        /** With all options it would fill the first screen. */
        @Override
        public String synopsis(int headingLength) {
            return abbreviatedSynopsis();
        }

        @Override
        public String optionList() {
            Map<Boolean, List<OptionSpec>> options = commandSpec().options().stream()
                    .filter(option -> !option.hidden())
                    .collect(Collectors.partitioningBy(ServerCommand::isOneOf));
            String own = optionListExcludingGroups(options.get(false));
            String connection = optionListExcludingGroups(options.get(true));
            return connection.isEmpty() ? own : own + "%nConnection:%n".formatted() + connection;
        }
    }
}

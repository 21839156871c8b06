package org.clusterarium.app.console;

import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.application.ColorScheme;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The command line. Exit codes: 0 ok, 1 the check or operation failed, 2 bad usage. Passwords are never arguments, because a process
 * list shows them.
 */
@Command(
        name = "clusterarium",
        mixinStandardHelpOptions = true,
        versionProvider = ProductVersion.class,
        description = {"See, operate and break Redis® and Valkey clusters.", "Without a command, it opens the window."})
public final class ClusterariumCommand implements Callable<Integer> {
    /** What a command line begins with, unless it opens the window. */
    private static final List<String> GROUPS =
            List.of("cluster", "sentinel", "keys", "migrate", "watch", "incident", "lab", "sim");

    /** The commands of {@code cluster}, as its help lists them. */
    private static final List<String> OF_CLUSTER = List.of(
            "check",
            "info",
            "call",
            "slowlog",
            "clients",
            "config",
            "latency",
            "key",
            "keys",
            "hotkeys",
            "create",
            "fix",
            "reshard",
            "rebalance",
            "add-node",
            "remove-node",
            "replicate",
            "failover",
            "maintenance",
            "set-timeout",
            "set-config",
            "edit-key",
            "import",
            "backup",
            "restore",
            "plan",
            "apply",
            "resume");

    /** Those of {@link InvestigationCommand}. */
    private static final Set<String> OF_ALL_NODES =
            Set.of("slowlog", "clients", "config", "latency", "hotkeys", "set-config");

    /** Those of {@link KeyCommand}. */
    private static final Set<String> OF_KEYS = Set.of("key", "keys", "edit-key");

    /** The same of {@code sentinel}. */
    private static final List<String> OF_SENTINEL =
            List.of("check", "info", "failover", "reset", "monitor", "remove", "set");

    private final Jobs jobs;

    @Parameters(
            arity = "0..1",
            paramLabel = "HOST:PORT|FILE",
            description = {
                "What the window shows first: a server of your deployment, read-only,",
                "or a lesson, recording, simulation or plan."
            })
    private @Nullable String shown;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    private ClusterariumCommand(Jobs jobs) {
        this.jobs = jobs;
    }

    Jobs jobs() {
        return jobs;
    }

    /**
     * The command line whose commands start these jobs.
     *
     * @param arguments commands that these do not name are not made, for to make all takes a third of a second; none for all commands
     */
    public static CommandLine commandLine(Jobs jobs, String... arguments) {
        List<String> words = ProgramCommands.needAll(arguments) ? List.of() : List.of(arguments);
        CommandLine line = new CommandLine(new ClusterariumCommand(jobs));
        boolean isOne = !words.isEmpty() && GROUPS.contains(words.get(0));
        (isOne ? List.of(words.get(0)) : GROUPS).forEach(name -> line.addSubcommand(group(words, name)));
        if (!isOne) {
            ProgramCommands.addTo(line);
        }
        return line.setHelpFactory(GroupedHelp::new)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler(new ShortUsage())
                .setExecutionExceptionHandler(new FailureHandler());
    }

    private static CommandLine group(List<String> words, String name) {
        return switch (name) {
            case "cluster" -> group(words, new ClusterCommand(), OF_CLUSTER, furtherOfCluster(words));
            case "sentinel" -> group(words, new SentinelCommand(), OF_SENTINEL);
            case "keys" -> group(words, new KeysCommand(), List.of("report"));
            case "migrate" -> new CommandLine(new MigrateCommand());
            case "watch" -> new CommandLine(new WatchCommand());
            case "incident" -> group(words, new IncidentCommand(), IncidentCommand.NAMES);
            case "lab" -> group(words, new LabCommand(), List.of("run", "test", "demo"));
            default -> group(words, new SimCommand(), List.of("show", "page", "lessons", "forecast", "replay", "run"));
        };
    }

    /** Those of a command that is known are enough: each takes time to load. */
    private static Class<?>[] furtherOfCluster(List<String> words) {
        String command = words.size() > 1 ? words.get(1) : "";
        if (OF_ALL_NODES.contains(command)) {
            return new Class<?>[] {InvestigationCommand.class};
        } else if (OF_KEYS.contains(command)) {
            return new Class<?>[] {KeyCommand.class};
        }
        return OF_CLUSTER.contains(command)
                ? new Class<?>[] {ClusterWork.class}
                : new Class<?>[] {ClusterWork.class, InvestigationCommand.class, KeyCommand.class};
    }

    /** @param further classes that have commands of the group besides its own */
    private static CommandLine group(List<String> words, Object group, List<String> names, Class<?>... further) {
        CommandLine made = new CommandLine(group);
        if (!words.isEmpty() && !words.contains(made.getCommandName())) {
            return made;
        }
        List<Method> methods = Stream.concat(Stream.of(group.getClass()), Stream.of(further))
                .flatMap(home -> Stream.of(home.getDeclaredMethods()))
                .toList();
        boolean isOne = words.size() > 1 && names.contains(words.get(1));
        (isOne ? List.of(words.get(1)) : names).forEach(name -> made.addSubcommand(command(methods, name)));
        return made;
    }

    /** Each method's name begins as that of its command: to read the annotations of all takes longer than to make the one that is wanted. */
    private static Method command(List<Method> methods, String name) {
        String start = name.split("-", 2)[0];
        return methods.stream()
                .filter(method -> method.getName().startsWith(start))
                .filter(method -> {
                    Command command = method.getAnnotation(Command.class);
                    return command != null && command.name().equals(name);
                })
                .findFirst()
                .orElseThrow();
    }

    @Override
    public Integer call() {
        Optional<Path> file = Optional.ofNullable(shown).map(Path::of).filter(Files::isReadable);
        if (shown != null && file.isEmpty()) {
            return jobs.openWindowOn(server(shown), output.console());
        }
        return jobs.openWindow(file, output.console());
    }

    private NodeAddress server(String text) {
        // anything could be the name of a host: only with its port it is meant as one
        if (text.matches(".*[^/:]:[0-9]+")) {
            return output.checked(() -> SeedText.parse(text).seeds()).getFirst();
        }
        throw new UnmatchedArgumentException(spec.commandLine(), List.of(text));
    }

    /** Shows how to reach the servers behind the options of the command itself: there are more of the former. */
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
                    .collect(Collectors.partitioningBy(ConnectionArguments::isOneOf));
            String own = optionListExcludingGroups(options.get(false));
            String connection = optionListExcludingGroups(options.get(true));
            return connection.isEmpty() ? own : own + "%nConnection:%n".formatted() + connection;
        }
    }

    /** {@code clusterarium lab}: each method is a command. */
    @Command(
            name = "lab",
            mixinStandardHelpOptions = true,
            versionProvider = ProductVersion.class,
            addMethodSubcommands = false,
            description = "Starts test clusters on this computer.",
            synopsisSubcommandLabel = "COMMAND")
    static final class LabCommand {
        @Command(
                name = "run",
                mixinStandardHelpOptions = true,
                versionProvider = ProductVersion.class,
                description = "Starts a test cluster, prints its addresses, and stops it at Ctrl-C.")
        static int run(@Mixin OutputOptions on, @Mixin LabArguments lab, @Mixin LabTlsArguments tls) {
            return on.jobs().runLab(on.checked(lab::options), tls.transport(), on.console());
        }

        @Command(
                name = "test",
                mixinStandardHelpOptions = true,
                versionProvider = ProductVersion.class,
                description = {
                    "Plays faults while your application uses a test cluster, and says how it copes.",
                    "The application must keep reading or writing keys, best ten times per second.",
                    "It finds the servers in REDIS_NODES, REDIS_HOST, REDIS_PORT and REDIS_URL, and",
                    "the name of a master in REDIS_MASTER. Spring Boot needs nothing. Examples:",
                    "  clusterarium lab test -- java -jar shop.jar",
                    "  clusterarium lab test -- redis-cli -c -u {url} -r -1 -i 0.05 incr visits"
                })
        static int test(@Mixin OutputOptions on, @Mixin LabTestArguments test) {
            return on.jobs().testApplication(on.checked(test::request), on.console());
        }

        @Command(
                name = "demo",
                mixinStandardHelpOptions = true,
                versionProvider = ProductVersion.class,
                description =
                        "Kills a host of a test cluster without a window. Prints what happens and saves pictures.")
        static int demo(
                @Mixin OutputOptions on,
                @Mixin LabArguments lab,
                @Option(
                                names = "--out",
                                paramLabel = "DIR",
                                description = "Folder for pictures and the recording (default clusterarium-demo).")
                        Optional<Path> folder) {
            return on.jobs().runDemo(on.checked(lab::options), folder, on.console());
        }
    }
}

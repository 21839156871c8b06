package org.clusterarium.app.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.console.MigrateRequest.Flag;
import org.clusterarium.model.migration.Notice.Kind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code clusterarium migrate}. */
@Command(
        name = "migrate",
        description = {
            "Copies all data to another deployment while clients write, and follows until you stop it.",
            "Each side is a cluster, a master with Sentinels, or a single server.",
            "After a switch, the old deployment follows the new one. To switch back, name them in the other order.",
            "  clusterarium migrate old:6379 new:7000",
            "  clusterarium migrate old:6379 new:7000 --resume --switch --redirect ./use-new.sh",
            "  clusterarium migrate new:7000 old:6379 --resume --switch --redirect ./use-old.sh",
            "  clusterarium migrate old:6379 new:7000 --finish"
        })
final class MigrateCommand implements Callable<Integer> {
    /** The option that accepts each risk. */
    static final Map<Kind, String> OPTIONS = Map.of(
            Kind.TARGET_NOT_EMPTY, "--replace-target",
            Kind.LOW_MEMORY, "--allow-low-memory",
            Kind.DATABASES, "--skip-databases",
            Kind.MODULES, "--skip-modules",
            Kind.FIELD_EXPIRY, "--drop-field-expiry",
            Kind.SOURCE_EMPTY, "--allow-source-loss",
            Kind.WRITES_NOT_STOPPED, "--writes-stopped");

    @Mixin
    private final Arguments on = new Arguments();

    @Mixin
    private final SourceLogin login = new SourceLogin();

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        Set<Kind> accepted = OPTIONS.keySet().stream()
                .filter(risk -> isGiven(OPTIONS.get(risk)))
                .collect(Collectors.toSet());
        Set<Flag> wishes = Stream.of(Flag.values())
                .filter(wish ->
                        isGiven("--" + wish.name().toLowerCase(Locale.ROOT).replace('_', '-')))
                .collect(Collectors.toSet());
        if (on.isNamed() || on.rate < 0 || on.confirmations.size() > 2) {
            throw on.bad(
                    "Name the sides by SOURCE and TARGET only, with at most one --confirm for each. --rate cannot be negative.");
        } else if (wishes.contains(Flag.FINISH) ? wishes.contains(Flag.SWITCH) : wishes.contains(Flag.REOPEN)) {
            throw on.bad("--reopen needs --finish, and --finish cannot be combined with --switch.");
        } else if (on.target.isEmpty() && !wishes.contains(Flag.REOPEN)) {
            throw on.bad("Name the TARGET too.");
        } else if (!wishes.contains(Flag.SWITCH) && (wishes.contains(Flag.KEEP_FOLLOWING) || !on.redirect.isEmpty())) {
            throw on.bad("--redirect and --keep-following need --switch.");
        }
        List<String> names = on.confirmations.isEmpty() ? List.of("") : on.confirmations;
        MigrateRequest request = new MigrateRequest(
                end(on.source, on.sourceMaster, names.getFirst()),
                end(on.target, on.targetMaster, names.getLast()),
                login.at(Optional.empty(), on),
                wishes,
                accepted,
                on.redirect,
                on.rate);
        return on.jobs().migrate(request, on.console());
    }

    private boolean isGiven(@Nullable String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    private MigrateRequest.End end(String word, String master, String confirmation) {
        return new MigrateRequest.End(word, () -> on.connection(List.of(word.split(","))), master, confirmation);
    }

    /** The sides, and what to do. */
    @SuppressWarnings("UnusedVariable") // the options without a value are looked up by name
    static final class Arguments extends ConnectionArguments {
        @Parameters(
                index = "0",
                paramLabel = "SOURCE",
                description = "HOST:PORT of a server or Sentinel, a redis:// URI, or the name of a saved connection.")
        private String source = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "TARGET",
                description = "The same for the deployment that gets the data. It must be empty.")
        private String target = "";

        @Option(
                names = "--yes",
                description = "Start and switch without a question. This does not accept any risk of losing data.")
        private boolean yes;

        @Option(names = "--dry-run", description = "Only show what would be migrated, and what cannot be.")
        private boolean dryRun;

        @Option(names = "--resume", description = "Continue a migration that was stopped or interrupted.")
        private boolean resume;

        @Option(
                names = "--switch",
                description =
                        "When everything is copied and compared, switch to TARGET and end. SOURCE becomes read-only.")
        private boolean switches;

        @Option(
                names = "--redirect",
                paramLabel = "COMMAND",
                description = "Shell command that sends your applications to TARGET. The switch runs it.")
        private String redirect = "";

        @Option(
                names = "--keep-following",
                description = "Do not end after the switch: the old deployment follows the new one.")
        private boolean keepFollowing;

        @Option(
                names = "--finish",
                description =
                        "End the migration for good, and delete its keys and files. Your data stay on both sides.")
        private boolean finish;

        @Option(
                names = "--reopen",
                description =
                        "With --finish: make the old deployment writable again. If the new one is gone, name only the old one.")
        private boolean reopen;

        @Option(
                names = "--rate",
                paramLabel = "KEYS",
                description = "Copy and compare at most so many keys per second.")
        private long rate;

        @Option(
                names = "--source-master",
                paramLabel = "NAME",
                description = "Name of the master, if the Sentinels of SOURCE watch several.")
        private String sourceMaster = "";

        @Option(names = "--target-master", paramLabel = "NAME", description = "The same for TARGET.")
        private String targetMaster = "";

        @Option(
                names = "--confirm",
                paramLabel = "NAME",
                description = "Name of a saved connection that is labelled PROD. If both are, give SOURCE first.")
        private List<String> confirmations = new ArrayList<>();

        @Option(names = "--replace-target", description = "Risk: delete the keys that TARGET has.")
        private boolean replaces;

        @Option(
                names = "--allow-low-memory",
                description = "Risk: start although TARGET seems to have too little memory.")
        private boolean lowMemory;

        @Option(names = "--skip-databases", description = "Risk: leave out the databases that TARGET does not have.")
        private boolean skipsDatabases;

        @Option(names = "--skip-modules", description = "Risk: leave out values of modules that TARGET cannot store.")
        private boolean skipsModules;

        @Option(
                names = "--drop-field-expiry",
                description = "Risk: copy fields of hashes without their expiry, if TARGET cannot store it.")
        private boolean dropsFieldExpiry;

        @Option(
                names = "--allow-source-loss",
                description = "Risk: follow a master of SOURCE that has lost most of its keys.")
        private boolean allowsLoss;

        @Option(
                names = "--writes-stopped",
                description = "Risk: you have stopped all writes, so switch although the program cannot stop them.")
        private boolean writesStopped;
    }
}

package org.clusterarium.app.cli.migrate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.app.cli.base.ServerCommand;
import org.clusterarium.app.cli.base.SourceLogin;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.connect.GatewayOptions;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.migration.Side;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.session.MigrationSide;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Migrations;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.migration.UnusableSideException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
@SuppressWarnings("UnusedVariable") // the options for risks are looked up by name
public final class MigrateCommand extends ServerCommand {
    /** The option that accepts each risk. */
    static final Map<Kind, String> OPTIONS = Map.of(
            Kind.TARGET_NOT_EMPTY,
            "--replace-target",
            Kind.LOW_MEMORY,
            "--allow-low-memory",
            Kind.DATABASES,
            "--skip-databases",
            Kind.MODULES,
            "--skip-modules",
            Kind.FIELD_EXPIRY,
            "--drop-field-expiry",
            Kind.SOURCE_EMPTY,
            "--allow-source-loss",
            Kind.SCRIPT_KEYS,
            "--scripts-name-keys",
            Kind.WRITES_NOT_STOPPED,
            "--writes-stopped",
            Kind.SOURCE_SILENT,
            "--skip-silent-servers",
            Kind.REPLICA_LACKS_KEYS,
            "--allow-incomplete-replicas");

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
    boolean yes;

    @Option(names = "--dry-run", description = "Only show what would be migrated, and what cannot be.")
    boolean dryRun;

    @Option(names = "--resume", description = "Continue a migration that was stopped or interrupted.")
    boolean resume;

    @Option(
            names = "--switch",
            description = "When everything is copied and compared, switch to TARGET and end. SOURCE becomes read-only.")
    boolean switchAsked;

    @Option(
            names = "--redirect",
            paramLabel = "COMMAND",
            description = "Shell command that sends your applications to TARGET. The switch runs it.")
    String redirect = "";

    @Option(
            names = "--keep-following",
            description = "Do not end after the switch: the old deployment follows the new one.")
    boolean keepFollowing;

    @Option(
            names = "--finish",
            description = "End the migration for good, and delete its keys and files. Your data stay on both sides.")
    boolean finish;

    @Option(
            names = "--reopen",
            description =
                    "With --finish: make the old deployment writable again. If the new one is gone, name only the old one.")
    boolean reopen;

    @Option(names = "--rate", paramLabel = "KEYS", description = "Copy and compare at most so many keys per second.")
    long rate;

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

    @Option(names = "--allow-low-memory", description = "Risk: start although TARGET seems to have too little memory.")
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
            names = "--scripts-name-keys",
            description = "Risk: SOURCE sends scripts as text, and yours change only the keys that their calls name.")
    private boolean scriptsNameKeys;

    @Option(
            names = "--writes-stopped",
            description = "Risk: you have stopped all writes, so switch although the program cannot stop them.")
    private boolean writesStopped;

    @Option(
            names = "--skip-silent-servers",
            description = "Risk: switch although servers of SOURCE do not answer, and stay writable.")
    private boolean skipsSilentServers;

    @Option(
            names = "--allow-incomplete-replicas",
            description = "Risk: switch although a replica of TARGET may lack keys.")
    private boolean allowsIncompleteReplicas;

    @Mixin
    private final SourceLogin login = new SourceLogin();

    @Override
    protected int run() throws IOException {
        if (isServerNamed() || rate < 0 || confirmations.size() > 2) {
            throw usageError(
                    "Name the sides by SOURCE and TARGET only, with at most one --confirm for each. --rate cannot be negative.");
        } else if (finish ? switchAsked : reopen) {
            throw usageError("--reopen needs --finish, and --finish cannot be combined with --switch.");
        } else if (target.isEmpty() && !reopen) {
            throw usageError("Name the TARGET too.");
        } else if (!switchAsked && (keepFollowing || !redirect.isEmpty())) {
            throw usageError("--redirect and --keep-following need --switch.");
        }
        List<String> names = confirmations.isEmpty() ? List.of("") : confirmations;
        ConnectionRequest.OtherServer sourceLogin = login.withoutAddress(this);
        MigrateJob job = new MigrateJob(this);
        if (target.isEmpty()) {
            return job.reopen(side(environment, requestFor(source), source, sourceMaster, names.getFirst()));
        }
        ConnectionRequest to = requestFor(target);
        ConnectionRequest namedSource = requestFor(source);
        boolean hasOwnLogin = !sourceLogin.user().isEmpty()
                || sourceLogin.passwordFile().isPresent()
                || sourceLogin.ask()
                || environment.hasOtherPassword();
        boolean usesTargetLogin = !hasOwnLogin && !environment.hasKeptPassword(namedSource) && needsLogin(namedSource);
        ConnectionRequest from = usesTargetLogin
                ? namedSource
                : namedSource.as(
                        sourceLogin.user().isEmpty() ? userOfAddress(source, namedSource) : sourceLogin.user(),
                        sourceLogin.passwordFile(),
                        sourceLogin.ask());
        Side sourceSide = side(
                usesTargetLogin ? environment : environment.forSource(), from, source, sourceMaster, names.getFirst());
        Side targetSide;
        try {
            targetSide = side(environment, to, target, targetMaster, names.getLast());
        } catch (IOException | RuntimeException e) {
            if (finish || resume) {
                console.progress("[NOTE] If " + target + " is gone, \"clusterarium migrate " + source
                        + " --finish --reopen\" gives back the rights that a switch has taken.");
            }
            throw e;
        }
        return job.run(sourceSide, targetSide);
    }

    /** The user of a {@code redis://} address; empty if it has none. The option {@code --user} belongs to the target. */
    private static String userOfAddress(String text, ConnectionRequest request) {
        return request.saved().isPresent() ? "" : SeedText.parse(text).user();
    }

    /** The risks that the user has accepted with options. */
    Set<Kind> accepted() {
        return OPTIONS.keySet().stream()
                .filter(risk -> spec.commandLine().getParseResult().hasMatchedOption(OPTIONS.get(risk)))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the connection request for one side of the migration.
     *
     * @param word the name of a saved connection, or addresses separated by commas
     */
    private ConnectionRequest requestFor(String word) {
        return environment.saved().stream()
                .filter(saved -> saved.name().equals(word))
                .findFirst()
                .map(saved -> withPasswordOptions(ConnectionRequest.of(saved)))
                .orElseGet(() -> request(List.of(word.split(","))));
    }

    /** Whether the source needs a login. A server without a password refuses AUTH, and must not receive the password of the target. */
    private boolean needsLogin(ConnectionRequest source) {
        ConnectionSettings settings = environment.settings(source);
        GatewayOptions options = new GatewayOptions(
                ConnectionMode.OBSERVE,
                SecretSupplier.NONE,
                GatewayLimits.REMOTE,
                settings.tls(),
                settings.addressMap(),
                environment.tunnel(settings),
                ExchangeListener.NONE);
        try (ServerGateway gateway = ServerGateway.forCommandLine(options)) {
            return !settings.user().isEmpty()
                    || settings.seeds().stream()
                            .noneMatch(seed -> gateway.forPolling()
                                    .ask(seed, NodeCommand.of("DBSIZE"))
                                    .isOk());
        }
    }

    /**
     * Connects to one side of the migration.
     *
     * @param logins the environment that has the password of this side
     */
    private Side side(Environment logins, ConnectionRequest request, String word, String master, String confirmation)
            throws IOException {
        Migrations.End end = new Migrations.End(logins.settings(request), master, confirmation);
        try {
            return MigrationSide.of(keep(MigrationSide.open(sessions(logins), request, end)), end);
        } catch (UnusableSideException unnamed) {
            throw new IllegalArgumentException(
                    "The Sentinels of " + word + " watch " + String.join(", ", unnamed.masters())
                            + ". Name one of these with --source-master or --target-master.",
                    unnamed);
        }
    }

    @Override
    protected int fail(Throwable failure) {
        return failure instanceof MigrationException known
                ? console.failed(MigrateJob.sentence(known.notice()))
                : super.fail(failure);
    }
}

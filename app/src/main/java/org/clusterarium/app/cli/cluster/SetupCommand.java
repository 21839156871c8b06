package org.clusterarium.app.cli.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.app.cli.base.BaseCommand;
import org.clusterarium.app.engine.storage.SetupFolder;
import org.clusterarium.model.setup.Setup;
import org.clusterarium.model.setup.SetupException;
import org.clusterarium.model.setup.SetupFiles;
import org.clusterarium.model.setup.SetupReadme;
import org.clusterarium.model.text.OperatingSystem;
import org.clusterarium.model.text.ShellText;
import org.clusterarium.views.words.SetupWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cluster setup}. */
@Command(
        name = "setup",
        mixinStandardHelpOptions = true,
        description = {
            "Writes the files for new servers: configurations with a password, and systemd units or Compose files.",
            "It installs nothing and connects to no host."
        })
public final class SetupCommand extends BaseCommand {
    @Parameters(paramLabel = "HOST", arity = "1..*", description = "Names or IP addresses of the hosts.")
    private List<String> hosts = List.of();

    @Option(
            names = "--server",
            required = true,
            paramLabel = "VERSION",
            description = "Product and version, such as redis-8.12 or valkey-9.2.")
    private String server = "";

    @Option(
            names = "--out",
            required = true,
            paramLabel = "FOLDER",
            description = "A new or empty folder for the files.")
    private Path folder = Path.of("");

    @Option(
            names = "--masters",
            paramLabel = "NUMBER",
            description = "Default 3, or 1 with Sentinels. One master without Sentinels is plain replication.")
    private Optional<Integer> masters = Optional.empty();

    @Option(
            names = "--replicas",
            paramLabel = "NUMBER",
            description = "Replicas per master (default 1, or 2 with Sentinels).")
    private Optional<Integer> replicas = Optional.empty();

    @Option(names = "--sentinels", paramLabel = "NUMBER", description = "Use this many Sentinels instead of a cluster.")
    private int sentinels;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "First port of each host (default 7000 in a cluster, otherwise 6379).")
    private Optional<Integer> port = Optional.empty();

    @Option(
            names = "--sentinel-port",
            paramLabel = "PORT",
            description = "First port of the Sentinels (default ${DEFAULT-VALUE}).")
    private int sentinelPort = Setup.SENTINEL_PORT;

    @Option(
            names = "--maxmemory",
            paramLabel = "SIZE",
            description = "Memory limit of each server (default ${DEFAULT-VALUE}).")
    private String maxMemory = Setup.DEFAULT_MEMORY;

    @Option(names = "--compose", description = "Write a Compose file for each host instead of systemd units.")
    private boolean compose;

    @Override
    protected int run() throws IOException {
        try {
            Setup.Layout usual = sentinels > 0 ? Setup.Layout.SENTINELS : Setup.Layout.CLUSTER;
            Setup.Layout layout =
                    new Setup.Layout(masters.orElse(usual.masters()), replicas.orElse(usual.replicas()), sentinels);
            Setup setup = new Setup(
                    server,
                    hosts,
                    layout,
                    port.orElse(layout.usualPort()),
                    sentinelPort,
                    maxMemory,
                    compose ? Setup.Runner.COMPOSE : Setup.Runner.SYSTEMD);
            SetupFolder.write(setup, folder);
            print(setup);
            return 0;
        } catch (SetupException wrong) {
            throw usageError(SetupWords.mistake(wrong, Locale.ENGLISH));
        }
    }

    private void print(Setup setup) {
        String next = SetupReadme.nextCommand(
                setup,
                ShellText.quoted(
                        folder.resolve(SetupFiles.PASSWORD).toString(), OperatingSystem.of(System.getProperties())));
        console.printResult(
                () -> new Document(
                        true,
                        setup.usedHosts().stream()
                                .map(host -> new Ports(host, setup.clientPorts(host), setup.busPorts(host)))
                                .toList(),
                        next),
                () -> {
                    console.println("Wrote the files for " + setup.server() + ". Each server has maxmemory "
                            + setup.maxMemory() + ". Ports to open:");
                    setup.usedHosts().forEach(host -> console.println("  " + SetupReadme.ports(setup, host)));
                    console.println("Start the servers as " + folder.resolve(SetupFiles.README) + " says, and run:");
                    console.println("  " + next);
                });
    }

    record Document(boolean ok, List<Ports> hosts, String next) {}

    record Ports(String host, List<Integer> ports, List<Integer> busPorts) {}
}

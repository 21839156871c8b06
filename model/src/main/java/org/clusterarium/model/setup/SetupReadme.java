package org.clusterarium.model.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.NewLab;

/** The instructions that come with the files of a {@link Setup}. */
public final class SetupReadme {
    private SetupReadme() {}

    static String of(Setup setup) {
        List<String> lines = new ArrayList<>();
        lines.add("Servers for " + setup.server() + ", each with maxmemory " + setup.maxMemory());
        lines.add("\nThe file \"password\" and the .conf files contain the password. Keep them private.");
        if (setup.usedHosts().size() < NewLab.MIN_CLUSTER_MASTERS) {
            lines.add("With fewer than three hosts, the loss of one host can stop all writes.");
        }
        lines.add("\n1. Open these TCP ports to your applications and to the other hosts.");
        if (setup.layout().isCluster()) {
            lines.add("   The cluster bus has no password. Open its ports only to the other hosts.");
        }
        setup.usedHosts().forEach(host -> lines.add("     " + ports(setup, host)));
        lines.add("\n2. Copy each folder of \"hosts\" to its host with scp -rp, and run these commands in it.");
        lines.add(
                setup.runner() == Setup.Runner.SYSTEMD
                        ? "   The host needs the program " + setup.product() + "-server and the user " + setup.product()
                                + ". No other server may use the ports."
                        : "   The host needs Linux and Docker Compose. The folder then holds the data.");
        for (String host : setup.usedHosts()) {
            lines.add("   On " + host + ":");
            start(setup, host).forEach(command -> lines.add("     " + command));
        }
        lines.add("\n3. Run this command in the folder of this file:");
        lines.add("     " + nextCommand(setup, SetupFiles.PASSWORD));
        return String.join("\n", lines) + "\n";
    }

    /** The ports to open on a host, as a line. */
    public static String ports(Setup setup, String host) {
        return host + ": " + joined(setup.clientPorts(host).stream())
                + (setup.layout().isCluster() ? "; bus " + joined(setup.busPorts(host).stream()) : "");
    }

    private static List<String> start(Setup setup, String host) {
        if (setup.runner() == Setup.Runner.COMPOSE) {
            return List.of("docker compose up -d");
        }
        String names = joined(Service.on(host, setup).stream().map(Service::name));
        return List.of(
                "sudo cp -Rn " + names + " /var/lib/",
                "sudo install -m 644 *.service /etc/systemd/system/",
                "sudo systemctl daemon-reload",
                "sudo systemctl enable --now " + names);
    }

    /**
     * The command that waits for the servers and creates the cluster. Other servers need only a check.
     *
     * @param passwordFile quoted for a shell
     */
    public static String nextCommand(Setup setup, String passwordFile) {
        String login = " --pass-file " + passwordFile;
        if (setup.layout().isCluster()) {
            return "clusterarium cluster create --wait 3600 --replicas "
                    + setup.layout().replicas() + login + " "
                    + joined(setup.servers().stream().map(SetupReadme::word));
        }
        return setup.sentinels().isEmpty()
                ? "clusterarium cluster check --deep" + login + " "
                        + word(setup.servers().get(0))
                : "clusterarium sentinel check" + login + " --sentinel-pass-file " + passwordFile + " "
                        + word(setup.sentinels().get(0));
    }

    private static String word(NodeAddress address) {
        return address.host().contains(":")
                ? "\"[" + address.host() + "]:" + address.port() + "\""
                : address.hostAndPort();
    }

    private static String joined(Stream<?> words) {
        return words.map(Object::toString).collect(Collectors.joining(" "));
    }
}

package org.clusterarium.model.setup;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.topology.MasterReport.MonitorSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.IpText;
import org.clusterarium.model.watch.NewLab;

/** The files of a {@link Setup}. Each server has a folder for its data and its configuration, because it rewrites that file. */
public final class SetupFiles {
    public static final String PASSWORD = "password";
    public static final String README = "README.txt";

    private static final long TIMEOUT_MILLIS = 5_000;
    private static final long FAILOVER_TIMEOUT_MILLIS = 60_000;

    private final Setup setup;
    private final String password;
    private final ReportedVersion version;

    private SetupFiles(Setup setup, String password) {
        this.setup = setup;
        this.password = password;
        version = setup.version();
    }

    /** Returns the text of each file by its relative path. */
    public static Map<String, String> of(Setup setup, String password) {
        return new SetupFiles(setup, password).all();
    }

    private Map<String, String> all() {
        Map<String, String> files = new LinkedHashMap<>();
        files.put(PASSWORD, password + "\n");
        files.put(README, SetupReadme.of(setup));
        for (String host : setup.usedHosts()) {
            // Windows allows no colon in a name
            String folder = "hosts/" + host.replace(':', '_') + "/";
            List<Service> services = Service.on(host, setup);
            for (Service service : services) {
                ServerConfig config = service.isSentinel() ? sentinel(service.address()) : server(service.address());
                files.put(folder + service.name() + "/" + service.configFile(), config.text());
            }
            if (setup.runner() == Setup.Runner.SYSTEMD) {
                services.forEach(service -> files.put(folder + service.name() + ".service", service.unit()));
            } else {
                files.put(
                        folder + "compose.yaml",
                        "services:\n"
                                + services.stream().map(Service::container).collect(Collectors.joining()));
            }
        }
        return files;
    }

    private ServerConfig common(NodeAddress address) {
        // on its own machine a name often stands for 127.0.1.1, so a named host listens on all addresses
        boolean binds = IpText.isAddress(address.host()) || NodeAddress.isLoopback(address.host());
        return new ServerConfig()
                .set("port", address.port())
                .setIf(binds, "bind", address.host())
                .setIf(IpText.isAddress(address.host()) && version.isAtLeast(7, 0), "bind-source-addr", address.host())
                .set("dir", "./")
                .set("requirepass", password);
    }

    private ServerConfig server(NodeAddress address) {
        // a master needs masterauth too: it becomes a replica after a failover
        ServerConfig config = common(address)
                .set("masterauth", password)
                .set("appendonly", "yes")
                .set("maxmemory", setup.maxMemory())
                .set("maxmemory-policy", "noeviction");
        if (setup.layout().isCluster()) {
            config.cluster(TIMEOUT_MILLIS, version.protectsBusByDefault());
        }
        setup.shards().stream()
                .filter(shard -> shard.indexOf(address) > 0)
                .forEach(shard -> config.replicaOf(shard.get(0)));
        return config;
    }

    /** Sentinels log in to each other with their own {@code requirepass}. */
    private ServerConfig sentinel(NodeAddress address) {
        boolean hasNames = !setup.hosts().stream().allMatch(IpText::isAddress);
        // before 6.2, a Sentinel resolves names without being told
        ServerConfig config =
                common(address).setIf(hasNames && version.isAtLeast(6, 2), "sentinel resolve-hostnames", "yes");
        MonitorSettings settings = new MonitorSettings(
                NewLab.majority(setup.layout().sentinels()), TIMEOUT_MILLIS, FAILOVER_TIMEOUT_MILLIS, 1);
        List<List<NodeAddress>> shards = setup.shards();
        for (int i = 0; i < shards.size(); i++) {
            String name = masterName(i);
            config.monitor(name, shards.get(i).get(0), settings).set("sentinel auth-pass", name, password);
        }
        return config;
    }

    /** The name by which Sentinels know the master with this number, from 0. */
    public static String masterName(int master) {
        return SentinelPlanner.FIRST_NAME + (master == 0 ? "" : Integer.toString(master + 1));
    }
}

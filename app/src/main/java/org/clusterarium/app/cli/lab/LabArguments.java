package org.clusterarium.app.cli.lab;

import org.clusterarium.simulator.lab.LabOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options that describe a lab: hosts, replicas, Sentinels, ports and node timeout. */
public final class LabArguments {
    @Option(
            names = "--hosts",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of hosts. Each has one master (default ${DEFAULT-VALUE}).")
    private int hosts;

    @Option(
            names = "--zones",
            paramLabel = "N",
            description = "Put the hosts into this many zones, in turn (default: none).")
    private int zones;

    @Option(names = "--replicas", paramLabel = "N", description = "Replicas per master (default 1; with --sentinel 2).")
    private @Nullable Integer replicas;

    @Option(
            names = "--base-port",
            paramLabel = "PORT",
            description =
                    "First port, or 0 for free ports (default 7000; with --sentinel 6379; free ports if those are in use).")
    private @Nullable Integer basePort;

    @Option(
            names = "--node-timeout",
            paramLabel = "MS",
            defaultValue = "5000",
            description =
                    "Node timeout in milliseconds; with --sentinel down-after-milliseconds (default ${DEFAULT-VALUE}).")
    private long nodeTimeoutMillis;

    @Option(
            names = "--answer-as",
            paramLabel = "SERVER",
            defaultValue = "redis-7.0",
            description = "Behave like this server: redis-7.0, redis-8.0 or valkey-9.1 (default ${DEFAULT-VALUE}).")
    private String answerAs = "";

    @Option(
            names = "--sentinel",
            description = "Start a master with two replicas and three Sentinels instead of a cluster.")
    private boolean useSentinels;

    @Option(names = "--sentinels", paramLabel = "N", description = "Number of Sentinels (default: one per host).")
    private @Nullable Integer sentinels;

    @Option(
            names = "--masters",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of masters, with --sentinel (default ${DEFAULT-VALUE}).")
    private int masters;

    /** Whether the user has chosen the ports. A script relies on them, so the lab must not take others. */
    boolean hasFixedPorts() {
        return basePort != null;
    }

    /** @throws IllegalArgumentException if a value is out of its range */
    public LabOptions options() {
        if (sentinels != null && sentinels == 0 && masters == 1) {
            throw new IllegalArgumentException("Sentinels must be 1 to 50, not 0");
        }
        boolean hasSentinels = useSentinels || sentinels != null;
        LabOptions usual = hasSentinels ? LabOptions.SENTINELS : LabOptions.DEFAULT;
        return new LabOptions(
                        hosts,
                        hasSentinels ? masters : Math.max(3, hosts),
                        replicas == null ? usual.replicas() : replicas,
                        basePort == null ? usual.basePort() : basePort,
                        nodeTimeoutMillis,
                        answerAs,
                        sentinels != null ? sentinels : hasSentinels ? hosts : 0)
                .inZones(zones);
    }
}

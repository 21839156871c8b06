package org.clusterarium.test.bench;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.clusterarium.test.Repository;
import org.clusterarium.test.bench.BreadthSite.Layout;
import org.clusterarium.test.bench.BreadthSite.Server;
import org.clusterarium.test.server.Tools;

/** The rows of {@link BreadthBenchmark}. Their work gets a scale: 1 for the usual size, or 10. */
final class BreadthRows {
    private static final int NODES = 6;
    private static final int KEYS = 300_000;
    private static final int LINES = 100_000;
    private static final int FORECAST_RUNS = 200;
    private static final String EARLIER = "6f1bef2b";
    private static final String CLI = "`redis-cli`";
    private static final int HEALTHY = 0;
    private static final int AT_RISK = 4;

    private static final IntFunction<String> OF_NODES = scale -> count(NODES * scale, "nodes");
    private static final IntFunction<String> OF_KEYS = scale -> count(KEYS * scale, "keys");
    private static final IntFunction<String> OF_BOTH = scale -> OF_NODES.apply(scale) + ", " + OF_KEYS.apply(scale);
    private static final IntFunction<String> OF_LINES = scale -> count(LINES * scale, "lines");
    private static final IntFunction<String> OF_RUNS =
            scale -> OF_NODES.apply(scale) + ", " + count(FORECAST_RUNS / scale, "runs");

    /** Prepares an empty site, and measures one run on it. */
    interface Work {
        Measured on(BreadthSite site, int scale) throws IOException, InterruptedException;
    }

    record Peer(String name, Work work) {}

    /** @param hasServers whether a delay makes a difference */
    record Row(String id, String title, IntFunction<String> size, boolean hasServers, Work work, Optional<Peer> peer) {
        Row beside(String name, Work peerWork) {
            return new Row(id, title, size, hasServers, work, Optional.of(new Peer(name, peerWork)));
        }
    }

    static final List<Row> ALL = List.of(
            onServers(
                            "check",
                            "`cluster check`",
                            OF_NODES,
                            (site, scale) -> site.program("cluster check " + seed(site, scale, Layout.USUAL, 0))
                                    .endingWith(HEALTHY, AT_RISK))
                    .beside(CLI, (site, scale) -> site.redisCli("check " + seed(site, scale, Layout.USUAL, 0))),
            onServers(
                            "info",
                            "`cluster info`, 16,384 ranges",
                            OF_NODES,
                            (site, scale) -> site.program("cluster info " + seed(site, scale, Layout.SCATTERED, 0))
                                    .endingWith(HEALTHY, AT_RISK))
                    .beside(CLI, (site, scale) -> site.redisCli("info " + seed(site, scale, Layout.SCATTERED, 0))),
            onServers(
                            "create",
                            "`cluster create`, until every node agrees",
                            OF_NODES,
                            (site, scale) -> create(site, scale, false))
                    .beside(CLI, (site, scale) -> create(site, scale, true)),
            onServers(
                    "add-shard",
                    "`cluster add-shard`",
                    OF_BOTH,
                    (site, scale) -> change(
                            site, "add-shard " + seed(site, scale, Layout.USUAL, KEYS) + withNewHost(site, scale))),
            onServers("remove-shard", "`cluster remove-shard`, of one shard more", OF_BOTH, BreadthRows::removeShard),
            onServers(
                    "replace-host",
                    "`cluster replace-host`",
                    OF_BOTH,
                    (site, scale) -> change(
                            site,
                            "replace-host " + seed(site, scale, Layout.USUAL, KEYS) + " --host " + BreadthSite.host(1)
                                    + withNewHost(site, scale))),
            onServers(
                    "spread",
                    "`cluster spread`, each replica beside its master",
                    OF_BOTH,
                    (site, scale) -> change(site, "spread " + seed(site, scale, Layout.CROWDED, KEYS))),
            onServers("change-password", "`cluster change-password`", OF_NODES, BreadthRows::changePassword),
            onServers(
                            "backup",
                            "`cluster backup`",
                            OF_KEYS,
                            (site, scale) -> change(site, "backup " + withKeys(site, scale) + " backup"))
                    .beside(CLI, (site, scale) -> site.redisCli("backup " + withKeys(site, scale) + " .")),
            onServers("restore", "`cluster restore`", OF_KEYS, BreadthRows::restore),
            onServers(
                            "migrate",
                            "`migrate`, until *Ready to switch*",
                            scale -> count(KEYS / 3 * scale, "keys"),
                            BreadthRows::migrate)
                    .beside("a full sync", BreadthRows::fullSync),
            onServers(
                            "forecast",
                            "`sim forecast`",
                            OF_RUNS,
                            (site, scale) -> site.program(forecast(site, scale, Layout.USUAL))
                                    .endingWith(0))
                    .beside("commit " + EARLIER, BreadthRows::earlierForecast),
            onServers(
                    "forecast-scattered",
                    "`sim forecast`, 16,384 ranges",
                    OF_RUNS,
                    (site, scale) -> site.program(forecast(site, scale, Layout.SCATTERED))
                            .endingWith(0)),
            onFiles(
                    "setup",
                    "`cluster setup`",
                    OF_NODES,
                    (site, scale) -> site.program("cluster setup --server redis-8.8 --maxmemory 4gb --out files "
                                    + IntStream.range(0, NODES / 2 * scale)
                                            .mapToObj(BreadthSite::host)
                                            .collect(joining(" ")))
                            .endingWith(0)),
            onFiles(
                            "keys-report",
                            "`keys report`",
                            scale -> count(2 * KEYS * scale, "keys"),
                            (site, scale) -> site.program("keys report " + dump(site, scale))
                                    .endingWith(0))
                    .beside(
                            "`redis-check-rdb`",
                            (site, scale) -> site.run("redis-check-rdb", dump(site, scale))
                                    .endingWith(0)),
            onFiles(
                    "log-routine",
                    "`incident read`, routine lines",
                    OF_LINES,
                    (site, scale) -> read(site, LargeInputs.routineLog(log(site), LINES * scale))
                            .endingWith(0)),
            onFiles(
                    "log-outage",
                    "`incident read`, lines of an outage",
                    OF_LINES,
                    (site, scale) -> read(site, LargeInputs.outageLog(log(site), LINES * scale))
                            .endingWith(0)),
            onFiles(
                    "log-restarts",
                    "`incident read`, restarts",
                    scale -> count(2_000 * scale, "restarts"),
                    (site, scale) -> read(
                                    site, LargeInputs.restartsLog(log(site), 2_000 * scale, Duration.ofMinutes(5)))
                            .endingWith(0)),
            onFiles(
                    "log-huge-line",
                    "`incident read`, one huge line, which it may refuse",
                    scale -> count(100 * scale, "MB"),
                    (site, scale) -> read(site, LargeInputs.logWithHugeLine(log(site), 100_000_000L * scale))
                            .saying("redis.log")),
            onFiles(
                    "incident-list",
                    "`incident list --days 365`",
                    scale -> count(10_000 * scale, "incidents"),
                    BreadthRows::listIncidents),
            onFiles(
                    "lesson",
                    "`sim lessons`",
                    scale -> count(20 * scale, "pages"),
                    (site, scale) -> site.program("sim lessons --out pages "
                                    + LargeInputs.lesson(site.folder.resolve("lesson.md"), 20 * scale)
                                            .getFileName())
                            .endingWith(0)),
            onFiles(
                    "simulation",
                    "`sim run`",
                    scale -> count(20 * scale, "nodes"),
                    (site, scale) -> site.program("sim run --seed 42 --nodes " + 20 * scale)
                            .endingWith(0)),
            onFiles(
                    "window",
                    "a simulation in the window, p95 between two frames",
                    scale -> count(20 * scale, "nodes"),
                    (site, scale) -> inWindow("frames", site, scale)),
            onFiles(
                    "click",
                    "a simulation in the window, p95 from a click until it is drawn",
                    scale -> count(20 * scale, "nodes"),
                    (site, scale) -> inWindow("click", site, scale)));

    private BreadthRows() {}

    private static Row onServers(String id, String title, IntFunction<String> size, Work work) {
        return new Row(id, title, size, true, work, Optional.empty());
    }

    private static Row onFiles(String id, String title, IntFunction<String> size, Work work) {
        return new Row(id, title, size, false, work, Optional.empty());
    }

    private static String count(int number, String things) {
        return String.format(Locale.ROOT, "%,d %s", number, things);
    }

    private static Measured change(BreadthSite site, String words) throws IOException {
        return site.program("cluster " + words + " --yes").endingWith(0);
    }

    /** Starts a cluster whose nodes and keys both grow with the scale. */
    private static String seed(BreadthSite site, int scale, Layout layout, int usualKeys) throws IOException {
        return site.cluster(NODES * scale, layout, usualKeys * scale).getFirst().address();
    }

    /** Starts a cluster in which only the keys grow with the scale. */
    private static String withKeys(BreadthSite site, int scale) throws IOException {
        return site.cluster(NODES, Layout.USUAL, KEYS * scale).getFirst().address();
    }

    private static String withNewHost(BreadthSite site, int scale) throws IOException {
        int host = NODES / 2 * scale;
        return " --with "
                + site.emptyNodes(IntStream.of(host, host)).stream()
                        .map(Server::address)
                        .collect(joining(","));
    }

    private static Measured create(BreadthSite site, int scale, boolean isPeer) throws IOException {
        int masters = NODES / 2 * scale;
        List<Server> all = site.emptyNodes(IntStream.range(0, 2 * masters).map(i -> i % masters));
        String words = "create --cluster-replicas 1 "
                + all.stream().map(Server::address).collect(joining(" "));
        Measured command = isPeer ? site.redisCli(words + " --cluster-yes") : change(site, words);
        return command.lasting(command.seconds()
                + Measured.ofServers(() -> BreadthSite.awaitAgreement(all, masters))
                        .seconds());
    }

    private static Measured removeShard(BreadthSite site, int scale) throws IOException {
        List<Server> all = site.cluster(NODES * scale + 2, Layout.USUAL, KEYS * scale);
        return change(
                site,
                "remove-shard " + all.getFirst().address() + " " + all.get(1).address());
    }

    private static Measured changePassword(BreadthSite site, int scale) throws IOException {
        Files.writeString(site.folder.resolve("new.txt"), "the-new-password");
        return change(site, "change-password " + seed(site, scale, Layout.USUAL, 0) + " --new-pass-file new.txt");
    }

    private static Measured restore(BreadthSite site, int scale) throws IOException {
        change(site, "backup " + withKeys(site, scale) + " backup");
        return change(site, "restore backup " + withKeys(site, 0));
    }

    private static Measured migrate(BreadthSite site, int scale) throws IOException {
        return site.programUntil(
                "Ready to switch",
                "migrate " + site.standalone(KEYS / 3 * scale).address() + " " + withKeys(site, 0) + " --yes");
    }

    private static Measured fullSync(BreadthSite site, int scale) throws IOException {
        Server master = site.standalone(KEYS / 3 * scale);
        Server replica = site.standalone(0);
        return Measured.ofServers(() -> {
            BreadthSite.ask(
                    replica.node(),
                    "REPLICAOF",
                    master.announced().host(),
                    Integer.toString(master.announced().port()));
            BreadthSite.awaitSync(replica);
        });
    }

    private static String forecast(BreadthSite site, int scale, Layout layout) throws IOException {
        return "sim forecast --from " + seed(site, scale, layout, 0) + " --kill " + BreadthSite.host(0) + " --runs "
                + FORECAST_RUNS / scale;
    }

    private static Measured earlierForecast(BreadthSite site, int scale) throws IOException, InterruptedException {
        return site.run(
                        EarlierBuild.of(EARLIER).resolve("bin/clusterarium").toString(),
                        forecast(site, scale, Layout.USUAL))
                .endingWith(0);
    }

    private static String dump(BreadthSite site, int scale) throws IOException {
        KeysReportBenchmark.write(
                site.folder.resolve("dump.rdb"), KeysReportBenchmark.Format.REDIS_7, 2 * KEYS * scale);
        return "dump.rdb";
    }

    private static Path log(BreadthSite site) {
        return site.folder.resolve("redis.log");
    }

    private static Measured read(BreadthSite site, Path log) throws IOException {
        return site.program("incident read " + log.getFileName());
    }

    private static Measured listIncidents(BreadthSite site, int scale) throws IOException {
        LargeInputs.history(
                Files.createDirectory(site.folder.resolve("history")).resolve("history.sqlite"), 10_000 * scale);
        return site.program("incident list --days 365").endingWith(0).saying("shop");
    }

    private static Measured inWindow(String work, BreadthSite site, int scale) throws IOException {
        Tools.need("xvfb-run");
        String result = work + ", ms: ";
        Measured run = Measured.of(
                        List.of(
                                "xvfb-run",
                                "-a",
                                Repository.root()
                                        .resolve("src-test/classroom-speed")
                                        .toString(),
                                work,
                                Integer.toString(20 * scale)),
                        site.folder,
                        Map.of("DIST", BuiltProgram.built().toString()))
                .saying(result);
        return run.lasting(Double.parseDouble(
                        run.output().split(result, -1)[1].lines().findFirst().orElseThrow())
                / 1_000);
    }
}

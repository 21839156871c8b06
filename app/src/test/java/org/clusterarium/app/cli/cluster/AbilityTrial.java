package org.clusterarium.app.cli.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;

/** Tries the commands of the program on real servers of one version, and reads the effect from the servers. */
final class AbilityTrial {
    /** The columns of the table in the documents. */
    static final List<String> ABILITIES = List.of(
            "create",
            "check",
            "slow log",
            "clients",
            "config",
            "hot keys",
            "add node",
            "reshard",
            "failover",
            "remove node",
            "backup",
            "restore",
            "pair failover",
            "Sentinel failover",
            "migrate from",
            "upgrade");

    private static final int KEYS = 40;

    private final TestServer version;
    private final TrialSite site;
    private final Path folder;
    private final Map<String, String> failures = new LinkedHashMap<>();
    private final Commands commands;

    AbilityTrial(TestServer version, Path folder) {
        this(version, folder, new TrialSite.Loopback(version));
    }

    AbilityTrial(TestServer version, Path folder, TrialSite site) {
        this.site = site;
        this.version = version;
        this.folder = folder;
        commands = new Commands(folder);
    }

    /** Returns the output of each ability that did not work, by its name. */
    Map<String, String> failures() {
        try (site) {
            List<RedisProcess> nodes =
                    Stream.generate(site::clusterNode).limit(4).toList();
            onCluster(nodes);
            nodes.forEach(RedisProcess::kill);
            onPair();
            withSentinels();
            upgrade();
        }
        return failures;
    }

    private void onCluster(List<RedisProcess> nodes) {
        String first = at(nodes.get(0));
        RedisProcess spare = nodes.get(3);
        // the first node leaves later
        String seed = site.seed(nodes.subList(1, 3)).hostAndPort();
        attempt(
                "create",
                "cluster create " + first + " " + at(nodes.get(1)) + " " + at(nodes.get(2)) + " --yes",
                () -> nodes.get(0).ask("CLUSTER", "INFO").contains("cluster_state:ok"));
        for (int i = 0; i < KEYS; i++) {
            for (RedisProcess node : nodes.subList(0, 3)) {
                node.send("HSET", "hash:" + i, "field", "value");
                node.send("EXPIRE", "hash:" + i, "9000");
            }
        }
        attempt(
                "check",
                "cluster check " + seed + " --accept MasterWithoutReplica",
                () -> commands.out().contains(KEYS + " keys"));
        look(nodes.get(0));
        attempt(
                "add node",
                "cluster add-node " + at(spare) + " " + seed + " --replica --master-id " + first + " --yes",
                () -> spare.ask("INFO", "replication").contains("master_link_status:up"));
        attempt(
                "config",
                "cluster config " + seed,
                () -> commands.out().startsWith("All nodes that answered have the same configuration"));
        long before = keys(nodes.subList(1, 2));
        attempt(
                "reshard",
                "cluster reshard " + seed + " --from " + at(nodes.get(2)) + " --to " + at(nodes.get(1))
                        + " --slots 2000 --yes",
                () -> keys(nodes.subList(0, 3)) == KEYS && keys(nodes.subList(1, 2)) > before);
        attempt(
                "failover",
                "cluster failover " + seed + " " + at(spare) + " --yes",
                () -> spare.ask("INFO", "replication").contains("role:master"));
        attempt(
                "remove node",
                "cluster remove-node " + seed + " " + first + " --yes",
                () -> spare.ask("CLUSTER", "NODES").lines().count() == 3);
        Path backup = folder.resolve("backup");
        List<RedisProcess> masters = nodes.subList(1, 4);
        attempt("backup", "cluster backup " + seed + " " + backup + " --yes", () -> Files.isDirectory(backup));
        masters.forEach(master -> master.send("FLUSHALL"));
        attempt(
                "restore",
                "cluster restore " + backup + " " + seed + " --yes",
                () -> keys(masters) == KEYS
                        && masters.stream()
                                .anyMatch(master -> master.send("TTL", "hash:1") instanceof NodeReply.Int left
                                        && left.value() > 8000
                                        && left.value() <= 9000));
    }

    private void look(RedisProcess node) {
        node.send("CONFIG", "SET", "slowlog-log-slower-than", "0");
        node.send("HGETALL", "{b}slow");
        node.send("CONFIG", "SET", "slowlog-log-slower-than", "10000");
        attempt("slow log", "cluster slowlog " + at(node), () -> commands.out().contains("HGETALL"));
        attempt("clients", "cluster clients " + at(node), () -> !commands.said().contains("ERR"));
        AtomicBoolean isDone = new AtomicBoolean();
        Thread client = Thread.ofPlatform().start(() -> {
            while (!isDone.get()) {
                node.send("GET", "{b}hot");
            }
        });
        try {
            attempt(
                    "hot keys",
                    "cluster hotkeys " + at(node) + " --seconds 1 --yes",
                    () -> commands.out().contains("{b}hot"));
        } finally {
            isDone.set(true);
            Await.until("the client has stopped", () -> !client.isAlive());
        }
    }

    private void onPair() {
        List<RedisProcess> pair = site.pair();
        RedisProcess target = site.target();
        RedisProcess old = pair.get(0);
        RedisProcess young = pair.get(1);
        AtomicLong acknowledged = new AtomicLong();
        AtomicBoolean isDone = new AtomicBoolean();
        Thread writer = Thread.ofPlatform().start(() -> write(old, acknowledged, isDone));
        try {
            Await.until("the client writes", () -> acknowledged.get() > 0);
            attempt(
                    "pair failover",
                    "cluster failover " + at(old) + " " + at(young) + " --yes",
                    () -> young.ask("INFO", "replication").contains("role:master"));
        } finally {
            isDone.set(true);
            Await.until("the client has stopped", () -> !writer.isAlive());
        }
        String count = young.ask("GET", "count");
        if (Long.parseLong(count) < acknowledged.get()) {
            failures.put("pair failover", count + " of " + acknowledged + " writes");
        }
        attempt(
                "migrate from",
                "migrate " + at(young) + " " + at(target) + " --switch --yes --scripts-name-keys",
                () -> target.ask("GET", "count").equals(count));
    }

    private void withSentinels() {
        List<RedisProcess> pair = site.pair();
        String sentinel = at(site.sentinels(pair.getFirst()).getFirst());
        attempt(
                "Sentinel failover",
                "sentinel failover " + sentinel + " --yes",
                () -> pair.getLast().ask("INFO", "replication").contains("role:master"));
    }

    /** Upgrades to the newest version with a package. A version that was built by hand is newer, so it is the target instead. */
    private void upgrade() {
        TestServer packaged = version.name().startsWith("VALKEY") ? TestServer.VALKEY_9 : TestServer.REDIS_8_8;
        if (version.isBuiltByHand()) {
            try (TrialSite older = new TrialSite.Loopback(packaged)) {
                upgradePair(older.pair(), version);
            }
        } else {
            upgradePair(site.pair(), packaged);
        }
    }

    /** Upgrades the replica and then the master. */
    private void upgradePair(List<RedisProcess> pair, TestServer newest) {
        String number = newest == TestServer.VALKEY_9
                ? "9.1"
                : newest.name().split("_", 2)[1].replace('_', '.');
        List<RedisProcess> both = pair.reversed();
        RedisProcess master = both.getLast();
        master.send("SET", "cart", "lamp");
        master.send("WAIT", "1", "10000");
        Iterator<RedisProcess> waiting = both.iterator();
        Operator operator = new Operator(commands::err, question -> {
            RedisProcess server = waiting.next();
            NodeAddress other = site.address(both.get(1 - both.indexOf(server)));
            server.send("SAVE");
            server.stop();
            server.startAgain(newest, "--replicaof", other.host(), "" + other.port());
            return "";
        });
        int status = commands.execute(
                operator,
                words("cluster maintenance " + at(master) + " --node-by-node --to-version " + number + " --yes"));
        if (status != 0
                || !both.stream()
                        .allMatch(server -> server.ask("INFO", "server").contains("_version:" + number)
                                && server.ask("GET", "cart").equals("lamp"))) {
            failures.put("upgrade", commands.said());
        }
    }

    /** Writes by a script, which is the hardest to stop. */
    static void write(RedisProcess server, AtomicLong acknowledged, AtomicBoolean isDone) {
        while (!isDone.get()) {
            if (server.send("EVAL", "redis.replicate_commands() return redis.call('incr', KEYS[1])", "1", "count")
                    instanceof NodeReply.Int count) {
                acknowledged.set(count.value());
            }
        }
    }

    private void attempt(String ability, String line, BooleanSupplier hasEffect) {
        if (commands.execute(words(line)) != 0 || !hasEffect.getAsBoolean()) {
            failures.put(ability, commands.said());
        }
    }

    private static long keys(List<RedisProcess> masters) {
        return masters.stream()
                .mapToLong(master -> ((NodeReply.Int) master.send("DBSIZE")).value())
                .sum();
    }

    private String[] words(String line) {
        return Stream.concat(Stream.of(line.split(" ")), site.options().stream())
                .toArray(String[]::new);
    }

    private String at(RedisProcess server) {
        return site.address(server).hostAndPort();
    }
}

package org.clusterarium.app.engine.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.survey.KeyFormat;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.DataFeature;
import org.clusterarium.model.migration.Inventory;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationUsers;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Transaction;
import org.clusterarium.model.migration.ValueFormats;
import org.clusterarium.model.migration.WriteCommands;
import org.clusterarium.model.migration.WriteStop;
import org.clusterarium.model.parse.Abilities;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.AclRules;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.parse.Platform;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/** Collects the inventory of one side of a migration: versions, memory, keys, users and permitted commands. Read-only. */
final class InventoryReader {
    private static final int DEFAULT_DATABASES = 16;

    private final Side side;
    private final Links links;
    private final Layout layout;
    private final NodeAddress first;

    private InventoryReader(Side side, Links links) {
        this.side = side;
        this.links = links;
        this.layout = side.completeLayout();
        this.first = layout.addresses().getFirst();
    }

    /** @throws MigrationException if a master does not answer */
    static Inventory of(Side side) {
        try (Links links = new Links(side, "INFO")) {
            return new InventoryReader(side, links).inventory();
        }
    }

    /** Asks the usual questions at once. One after the other, they take seconds from a distance. */
    private void askAhead() {
        List<NodeCommand> ofAll = new ArrayList<>(Abilities.QUESTIONS);
        ofAll.add(KeyFormat.QUESTION);
        Stream.of(DataFeature.values()).forEach(feature -> ofAll.add(NodeCommand.of(feature.command())));
        ofAll.addAll(commands("INFO default", "INFO server", "HPEXPIREAT", "ACL USERS", "ACL GETUSER default"));
        links.askAhead(layout.addresses(), ofAll);
        links.askAhead(
                List.of(first),
                commands(
                        "MODULE LIST",
                        "ROLE",
                        "COMMAND INFO set",
                        "ACL WHOAMI",
                        "CONFIG GET repl-backlog-size",
                        "CONFIG GET min-slaves-to-write"));
    }

    private static List<NodeCommand> commands(String... lines) {
        return Stream.of(lines)
                .map(line -> NodeCommand.of((Object[]) line.split(" ")))
                .toList();
    }

    private Inventory inventory() {
        askAhead();
        List<ReportedVersion> versions = new ArrayList<>();
        List<Inventory.Memory> memory = new ArrayList<>();
        SortedMap<Integer, Long> keys = new TreeMap<>();
        long expiringHashes = 0;
        for (Layout.Master master : layout.masters()) {
            InfoReply info = links.info(master.address(), "default");
            Platform platform = NodeInfo.of(info).platform();
            if (!platform.countsKeys()) {
                throw new MigrationException(Notice.Kind.KEYS_UNCOUNTED, side.name(), platform.withoutElection());
            }
            ReportedVersion.of(info).ifPresent(versions::add);
            memory.add(memory(master, info));
            info.keysByDatabase().forEach((database, count) -> keys.merge(database, count, Long::sum));
            expiringHashes += expiringHashes(info);
        }
        Abilities abilities = Abilities.sharedBy(layout.addresses().stream()
                .map(master -> Abilities.of(links.send(master, Abilities.QUESTIONS)))
                .toList());
        WriteStop writeStop = WriteStop.of(
                abilities,
                !abilities.has(Ability.ACL) && hasRunScripts(links, layout),
                layout.isCluster(),
                side.hasSentinels());
        ValueFormats formats = FormatInspection.of(links, layout.addresses(), features());
        List<AclUser> acl = usersAndRoles();
        return new Inventory(
                side.name(),
                layout,
                versions,
                abilities,
                formats,
                memory,
                keys,
                databases(),
                names(
                        links.tryAsk(first, NodeCommand.of("MODULE", "LIST")).items().stream()
                                .map(module -> module.fields().get("name")),
                        "lua"),
                users(acl),
                Libraries.at(links, first).keySet(),
                layout.addresses().stream().allMatch(master -> knows(master, "HPEXPIREAT")),
                expiringHashes,
                refusedReplication(),
                refusedSwitch(
                        writeStop, abilities, acl.stream().map(AclUser::name).anyMatch(AclUser::isRole)),
                writeStop,
                links.parameter(first, "repl-backlog-size").orElse(0),
                links.parameter(first, "min-slaves-to-write").orElse(0) > 0,
                layout.addresses().stream()
                        .flatMap(master -> clock(master).stream())
                        .toList(),
                side.unnamedMaster(),
                side.movedMaster());
    }

    private Set<DataFeature> features() {
        return Stream.of(DataFeature.values())
                .filter(feature -> layout.addresses().stream().allMatch(master -> knows(master, feature.command())))
                .collect(Collectors.toSet());
    }

    /** Whether a master has run a script since it started. CONFIG RESETSTAT clears the counters, but not the cache. A master that reports neither may have. */
    static boolean hasRunScripts(Links links, Layout layout) {
        return layout.addresses().stream()
                .map(master -> InfoReply.of(links.tryAsk(master, NodeCommand.of("INFO", "all"))))
                .anyMatch(info -> info.text("cmdstat_info").isEmpty()
                        || info.number("number_of_cached_scripts").orElse(0) > 0
                        || Stream.of("cmdstat_eval", "cmdstat_evalsha")
                                .anyMatch(field -> info.text(field).isPresent()));
    }

    static long expiringHashes(InfoReply info) {
        return info.keysByDatabase().keySet().stream()
                .mapToLong(database -> info.part("db" + database, "subexpiry").orElse(0)
                        + info.part("db" + database, "keys_with_volatile_items").orElse(0))
                .sum();
    }

    private Optional<Inventory.Clock> clock(NodeAddress server) {
        long asked = System.currentTimeMillis();
        OptionalLong time = KeyValue.millis(links.tryAsk(server, NodeCommand.of("TIME")));
        if (time.isEmpty()) {
            return Optional.empty();
        }
        long millis = time.getAsLong();
        return Optional.of(
                new Inventory.Clock(server.hostAndPort(), millis - System.currentTimeMillis(), millis - asked));
    }

    /** Collects the ACL users of all masters, because each server has its own. */
    private List<AclUser> usersAndRoles() {
        return layout.addresses().stream()
                .filter(master ->
                        links.tryAsk(master, NodeCommand.of("ACL", "USERS")).isOk()
                                && links.tryAsk(master, NodeCommand.of("ACL", "GETUSER", "default"))
                                        .isOk())
                .flatMap(master -> AclUser.all(links, master).stream())
                .toList();
    }

    private Inventory.Users users(List<AclUser> all) {
        List<AclUser> users =
                all.stream().filter(user -> !AclUser.isRole(user.name())).toList();
        // a switch cannot take the right to write from users without this table, so a refusal must then end the preview
        WriteCommands writes = new WriteCommands(
                users.isEmpty() ? links.commandTable(first) : links.ask(first, NodeCommand.of("COMMAND")));
        return new Inventory.Users(
                users.stream()
                        .map(AclUser::name)
                        .filter(name -> !MigrationUsers.contains(name))
                        .collect(Collectors.toSet()),
                users.stream()
                        .filter(user ->
                                user.selectorsWith(all).map(AclRules::of).anyMatch(writes::mayBePermittedBy))
                        .map(AclUser::name)
                        .collect(Collectors.toSet()),
                users.stream()
                        .anyMatch(user -> user.name().equals("default")
                                && user.isOn()
                                && user.flags().contains("nopass")),
                users.stream()
                        .anyMatch(user -> MigrationUsers.originalOf(user.name()).isPresent()));
    }

    private static Inventory.Memory memory(Layout.Master master, InfoReply info) {
        long used = info.number("used_memory").orElse(0);
        long others = Stream.of(
                        "used_memory_startup",
                        "mem_clients_normal",
                        "mem_clients_slaves",
                        "mem_replication_backlog",
                        "mem_cluster_links")
                .mapToLong(field -> info.number(field).orElse(0))
                .sum();
        return new Inventory.Memory(
                master.address().hostAndPort(),
                master.slots().size(),
                Math.max(0, used - others),
                used,
                info.number("maxmemory").orElse(0),
                !info.text("maxmemory_policy").orElse("noeviction").equals("noeviction"));
    }

    /**
     * Returns the names in the replies, sorted.
     *
     * @param builtIn a name to leave out
     */
    private static Set<String> names(Stream<@Nullable NodeReply> replies, String builtIn) {
        return replies.filter(Objects::nonNull)
                .flatMap(reply -> reply.name().stream())
                .filter(name -> !name.equals(builtIn))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private int databases() {
        OptionalLong configured = links.parameter(first, layout.isCluster() ? "cluster-databases" : "databases");
        if (configured.isPresent()) {
            return (int) configured.getAsLong();
        }
        int count = 1;
        while (count < DEFAULT_DATABASES
                && links.send(first, List.of(Transaction.select(count), Transaction.select(0)))
                        .getFirst()
                        .isOk()) {
            count++;
        }
        return count;
    }

    /** Whether the server knows the command. It is sent without arguments, so the server rejects it instead of running it. */
    private boolean knows(NodeAddress server, String name) {
        return !links.tryAsk(server, NodeCommand.of(name)).isUnknownCommand();
    }

    private Optional<String> refusedReplication() {
        if (!knows(first, "PSYNC")) {
            return Optional.of("unknown command PSYNC");
        }
        for (NodeCommand needed :
                List.of(NodeCommand.of("REPLCONF"), KeyValue.ROLE, NodeCommand.of("COMMAND", "INFO", "set"))) {
            if (links.tryAsk(first, needed) instanceof NodeReply.Error error) {
                return Optional.of(error.message());
            }
        }
        return links.tryAsk(first, NodeCommand.of("ACL", "WHOAMI"))
                .name()
                .flatMap(user -> links.tryAsk(first, NodeCommand.of("ACL", "DRYRUN", user, "PSYNC", "?", -1))
                        .name())
                .filter(answer -> !answer.equals("OK"));
    }

    /** Returns the first command of a switch that the server refuses. The commands are only queued in a transaction, which checks the permissions, and never run. */
    private Optional<String> refusedSwitch(WriteStop stop, Abilities abilities, boolean hasRoles) {
        Stream<String> rights = Stream.concat(
                Stream.of(
                        "CLIENT KILL ID 1",
                        "ACL USERS",
                        "ACL GETUSER default",
                        "ACL DELUSER default",
                        "ACL SETUSER default"),
                Stream.of("ACL SETROLE any", "ACL DELROLE any").filter(any -> hasRoles));
        Stream<String> needed = switch (stop) {
            case PAUSE -> Stream.concat(Stream.of("CLIENT PAUSE 0 WRITE", "CLIENT UNPAUSE"), rights);
            case ACL -> rights;
            case MIN_REPLICAS, MIN_REPLICAS_DESPITE_SCRIPTS ->
                Stream.of("CLIENT KILL ID 1", "CONFIG SET min-slaves-to-write 0");
            case DETACH -> Stream.of("CLIENT KILL ID 1", "CONFIG SET min-slaves-to-write 0", "SLAVEOF NO ONE");
            case UNASSIGN -> Stream.of("CONFIG SET cluster-require-full-coverage no", "CLUSTER ADDSLOTS 0");
        };
        boolean hasDryRun = abilities.has(Ability.ACL_DRYRUN);
        links.ask(first, Transaction.MULTI);
        List<String> lines = Stream.concat(
                        needed, Stream.of("ACL DRYRUN default PING").filter(any -> hasDryRun))
                .toList();
        List<NodeCommand> queued = new ArrayList<>(commands(lines.toArray(String[]::new)));
        queued.add(NodeCommand.of("DISCARD"));
        List<NodeReply> replies = links.send(first, queued);
        return IntStream.range(0, lines.size())
                .filter(i -> !replies.get(i).isOk())
                .mapToObj(i -> lines.get(i).split(" "))
                .map(words -> words[0] + " " + words[1])
                .findFirst();
    }
}

package org.clusterarium.app.console;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.FixPlanner.FixOption;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The commands of {@code clusterarium cluster} that plan work, show the plan, and carry it out. */
final class ClusterWork {
    private ClusterWork() {}

    @Command(
            name = "create",
            description = "Creates a cluster of empty servers. Replicas are placed on other hosts than their masters.")
    static int create(
            @Mixin OperationArguments on,
            @Parameters(paramLabel = "HOST:PORT", arity = "1..*", description = "The empty servers.")
                    List<String> nodes,
            @Option(
                            names = {"--replicas", "--cluster-replicas"},
                            paramLabel = "NUMBER",
                            defaultValue = "0",
                            description = "Replicas per master (default ${DEFAULT-VALUE}).")
                    int replicas,
            @Option(
                            names = "--seed",
                            paramLabel = "NUMBER",
                            defaultValue = "1",
                            description = "Another number can place the replicas differently.")
                    long seed) {
        if (Set.copyOf(nodes).size() < nodes.size()) {
            throw on.bad("A node is named twice.");
        }
        ConnectionRequest connection = on.connection(nodes);
        return on.operate(connection, new OperationRequest.Create(connection.seeds(), replicas, seed));
    }

    @Command(name = "fix", description = "Repairs what 'cluster check' finds. It shows the plan first.")
    static int fix(
            @Mixin MovingArguments on,
            @Mixin SeedArguments seeds,
            @Option(
                            names = {"--with-unreachable-masters", "--cluster-fix-with-unreachable-masters"},
                            description =
                                    "Give slots of masters that do not answer to other masters, without their keys.")
                    boolean giveUpSlots,
            @Option(
                            names = "--forget-failed",
                            description =
                                    "Remove failed nodes without slots, such as a replica that will not come back.")
                    boolean forgetFailed,
            @Option(
                            names = "--takeover",
                            description =
                                    "Promote replicas of lost masters, without a vote if there is no majority. Dangerous if the other masters run behind a network split.")
                    boolean takeOver,
            @Option(
                            names = "--bring-back-keys",
                            description =
                                    "Move keys from wrong nodes to the owner of their slot if it lacks them. A client may have deleted them there.")
                    boolean bringBackKeys,
            @Option(
                            names = "--delete-differing-copies",
                            description =
                                    "Delete keys on wrong nodes, even if the owner of their slot has another value.")
                    boolean deleteDifferingCopies,
            // redis-cli's; here always done
            @Option(names = "--cluster-search-multiple-owners", hidden = true) boolean searchMultipleOwners) {
        Map<FixOption, Boolean> options = Map.of(
                FixOption.GIVE_UP_SLOTS, giveUpSlots,
                FixOption.FORGET_FAILED, forgetFailed,
                FixOption.TAKE_OVER, takeOver,
                FixOption.BRING_BACK_KEYS, bringBackKeys,
                FixOption.DELETE_DIFFERING_COPIES, deleteDifferingCopies);
        Set<FixOption> chosen = EnumSet.allOf(FixOption.class);
        chosen.removeIf(option -> !options.getOrDefault(option, false));
        return on.operate(seeds.all(), new OperationRequest.Fix(chosen));
    }

    @Command(
            name = "reshard",
            description = {
                "Moves slots with their keys to a master.",
                "Ctrl-C stops at a safe point. 'cluster resume' then continues or goes back."
            })
    static int reshard(
            @Mixin MovingArguments on,
            @Mixin SeedArguments seeds,
            @Option(
                            names = {"--to", "--cluster-to"},
                            paramLabel = "NODE",
                            required = true,
                            description = "The master that gets the slots.")
                    String to,
            @ArgGroup(exclusive = true, multiplicity = "1") Which which) {
        Amount amount = which.amount;
        if (amount == null) {
            return on.operate(seeds.all(), new OperationRequest.ReshardChosen(to, which.chosen));
        }
        if (amount.slots < 1 || amount.slots > HashSlot.COUNT) {
            throw on.bad("--slots must be 1 to " + HashSlot.COUNT + ", not " + amount.slots);
        }
        List<String> sources = amount.from.contains("all") ? List.of() : amount.from;
        return on.operate(seeds.all(), new OperationRequest.ReshardNumber(sources, to, amount.slots));
    }

    /** Either so many slots, or these. */
    static final class Which {
        @ArgGroup(exclusive = false)
        private @Nullable Amount amount;

        @Option(
                names = "--slot-ranges",
                paramLabel = "SLOTS",
                converter = Slots.class,
                description = "These slots, such as 0-99,5000.")
        private SlotSet chosen = SlotSet.EMPTY;
    }

    /** So many slots. */
    static final class Amount {
        @Option(
                names = {"--slots", "--cluster-slots"},
                paramLabel = "NUMBER",
                required = true,
                description = "The number of slots.")
        private int slots;

        @Option(
                names = {"--from", "--cluster-from"},
                paramLabel = "NODE",
                split = ",",
                description = "Masters that give the slots, by id or address (default: all others).")
        private List<String> from = new ArrayList<>();
    }

    /** Reads slots as they are typed. */
    static final class Slots implements ITypeConverter<SlotSet> {
        @Override
        public SlotSet convert(String text) {
            SlotSet slots;
            try {
                slots = SlotSet.parse(text);
            } catch (IllegalArgumentException unreadable) {
                throw new TypeConversionException(
                        "'" + unreadable.getMessage() + "' is no slot from 0 to 16383, nor a range such as 0-99");
            }
            if (slots.isEmpty()) {
                throw new TypeConversionException("no slots are named");
            }
            return slots;
        }
    }

    @Command(
            name = "rebalance",
            description = "Gives every master its share of the slots, with as few moves as possible.")
    static int rebalance(
            @Mixin MovingArguments on,
            @Mixin SeedArguments seeds,
            @Option(
                            names = {"--weight", "--cluster-weight"},
                            paramLabel = "NODE=WEIGHT",
                            description = "Weight of a master (default 1). 0 removes all its slots. Can be repeated.")
                    @Nullable
                    Map<String, Double> weights,
            @Option(
                            names = {"--threshold", "--cluster-threshold"},
                            paramLabel = "PERCENT",
                            defaultValue = "2",
                            description =
                                    "Do nothing if every master is this close to its share (default ${DEFAULT-VALUE}).")
                    double threshold,
            @Option(
                            names = {"--use-empty-masters", "--cluster-use-empty-masters"},
                            description = "Also use masters without slots.")
                    boolean useEmptyMasters,
            @Option(
                            names = "--by",
                            paramLabel = "MEASURE",
                            defaultValue = "SLOTS",
                            description = {
                                "What to balance: ${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).",
                                "Traffic is measured for three seconds."
                            })
                    Measure measure) {
        Map<String, Double> given = Objects.requireNonNullElse(weights, Map.of());
        given.forEach((node, weight) -> {
            if (!(weight >= 0)) {
                throw on.bad("A weight must be 0 or more, not " + weight + " for " + node);
            }
        });
        if (!(threshold >= 0)) {
            throw on.bad("A threshold must be 0 or more percent, not " + threshold);
        }
        return on.operate(seeds.all(), new OperationRequest.Rebalance(measure, given, threshold, useEmptyMasters));
    }

    @Command(name = "add-node", description = "Adds an empty server as a master or a replica.")
    static int addNode(
            @Mixin MovingArguments on,
            @Parameters(index = "0", paramLabel = "NEW", description = "The empty server, as HOST:PORT.")
                    String newcomer,
            @Parameters(
                            index = "1..*",
                            paramLabel = "HOST:PORT",
                            arity = "0..*",
                            description = "Nodes of the cluster, or redis:// URIs. One is enough.")
                    @Nullable
                    List<String> seeds,
            @Option(
                            names = {"--replica", "--cluster-replica", "--cluster-slave"},
                            description =
                                    "Add it as a replica. Without --master-id, the master with the fewest replicas gets it.")
                    boolean replica,
            @Option(
                            names = {"--master-id", "--cluster-master-id"},
                            paramLabel = "NODE",
                            description = "The master to follow, by id or address.")
                    Optional<String> master,
            @Option(names = "--rebalance", description = "Give a new master its share of the slots.") boolean rebalance,
            @Option(
                            names = "--discard-keys",
                            description =
                                    "With --replica, delete the keys of a server that lost its nodes.conf, even if the cluster lacks some of them.")
                    boolean discard) {
        return on.operate(
                seeds,
                new OperationRequest.AddNode(
                        on.address(newcomer), replica || master.isPresent(), master, rebalance, discard));
    }

    @Command(
            name = "remove-node",
            aliases = "del-node",
            description = "Removes a server. First, other masters take its slots and replicas.")
    static int removeNode(
            @Mixin MovingArguments on,
            @Parameters(
                            paramLabel = "[HOST:PORT] NODE",
                            arity = "1..*",
                            description = "A node of the cluster, then the server to remove, by id or address.")
                    List<String> words,
            @Option(
                            names = "--by",
                            paramLabel = "MEASURE",
                            defaultValue = "SLOTS",
                            description =
                                    "How to share its slots: ${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).")
                    Measure measure,
            @Option(names = "--hard-reset", description = "Give the removed server a new id.") boolean hard,
            @Option(names = "--shutdown", description = "Stop its process at the end.") boolean shutdown) {
        return on.operate(
                on.besidesNode(words), new OperationRequest.RemoveNode(words.getLast(), measure, hard, shutdown));
    }

    @Command(
            name = "replicate",
            description = "Makes a server a replica of another master. It must be a replica or an empty master.")
    static int replicate(
            @Mixin OperationArguments on,
            @Parameters(
                            paramLabel = "[HOST:PORT] NODE",
                            arity = "1..*",
                            description = "A node of the cluster, then the server, by id or address.")
                    List<String> words,
            @Option(
                            names = {"--master-id", "--cluster-master-id"},
                            paramLabel = "NODE",
                            description =
                                    "The new master, by id or address (default: the one with the fewest replicas).")
                    Optional<String> master) {
        return on.operate(on.besidesNode(words), new OperationRequest.Replicate(words.getLast(), master));
    }

    @Command(
            name = "failover",
            description = {
                "Promotes a replica, and waits until every node knows it.",
                "Outside a cluster: if the master is dead, name all its replicas first."
            })
    static int failover(
            @Mixin OperationArguments on,
            @Parameters(
                            paramLabel = "[HOST:PORT] NODE",
                            arity = "1..*",
                            description =
                                    "A node of the cluster, then the replica to promote, or a master whose best replica is promoted.")
                    List<String> words,
            @Option(
                            names = "--takeover",
                            description =
                                    "Promote without a vote if there is no majority. Dangerous if the other masters run behind a network split.")
                    boolean takeover) {
        return on.operate(on.besidesNode(words), new OperationRequest.Failover(words.getLast(), takeover));
    }

    @Command(
            name = "maintenance",
            description = "Moves the masters away from one host after the other, and waits while you work on the host.")
    static int maintenance(
            @Mixin OperationArguments on,
            @Mixin SeedArguments seeds,
            @Option(
                            names = "--host",
                            paramLabel = "HOST",
                            split = ",",
                            description = "Hosts in this order (default: all). Can be repeated.")
                    @Nullable
                    List<String> hosts,
            @Option(names = "--fail-back", description = "Restore the current masters at the end.") boolean failBack,
            @Option(
                            names = "--node-by-node",
                            description = "Work on one server after the other, replicas first. Use this for upgrades.")
                    boolean nodeByNode,
            @Option(
                            names = "--to-version",
                            paramLabel = "VERSION",
                            defaultValue = "",
                            description = {
                                "Version that each server must have after its restart, such as 8.6.",
                                "Default: the version of the first server that comes back with another one."
                            })
                    String version) {
        List<String> named = Objects.requireNonNullElse(hosts, List.of());
        return on.operate(seeds.all(), new OperationRequest.Maintenance(named, failBack, nodeByNode, version));
    }

    @Command(name = "import", description = "Copies or moves all keys of another server into the cluster.")
    static int importKeys(
            @Mixin MovingArguments on,
            @Mixin SeedArguments seeds,
            @Option(
                            names = {"--from", "--cluster-from"},
                            paramLabel = "HOST:PORT",
                            required = true,
                            description = "The server with the keys. It must reach the nodes of the cluster.")
                    String from,
            @Option(
                            names = "--from-db",
                            paramLabel = "NUMBER",
                            description =
                                    "Only import this database. Without it, a cluster with one database gets database 0.")
                    @Nullable
                    Integer database,
            @Option(
                            names = {"--copy", "--cluster-copy"},
                            description = "Keep the keys on the other server.")
                    boolean copy,
            @Option(
                            names = {"--replace", "--cluster-replace"},
                            description = "Overwrite existing keys. Without it, the import stops at the first one.")
                    boolean replace,
            @Mixin SourceLogin login) {
        NodeAddress source = on.address(from);
        if (database != null && database < 0) {
            throw on.bad("--from-db needs a number from 0.");
        }
        OptionalInt chosen = database == null ? OptionalInt.empty() : OptionalInt.of(database);
        return on.operate(
                on.connection(seeds.all()).with(login.at(Optional.of(source), on)),
                new OperationRequest.Import(source, chosen, copy, replace));
    }

    @Command(
            name = "backup",
            description = "Saves the data of every shard as an RDB file, and a description of the nodes.")
    static int backup(
            @Mixin OperationArguments on,
            @Parameters(
                            paramLabel = "[HOST:PORT] FOLDER",
                            arity = "1..*",
                            description = "A node of the cluster, then the folder for the files.")
                    List<String> words,
            @Option(
                            names = "--from-replicas",
                            description = "Read from replicas that are in sync, so that masters need not fork.")
                    boolean fromReplicas) {
        OperationRequest.Wish wish = new OperationRequest.Backup(Path.of(words.getLast()), fromReplicas);
        return on.operate(ConnectionArguments.beforeLast(words), wish);
    }

    @Command(
            name = "restore",
            description = {
                "Restores a backup into an empty cluster of any size. It shows the plan first.",
                "Ctrl-C stops it. 'cluster resume' then continues."
            })
    static int restore(
            @Mixin OperationArguments on,
            @Parameters(
                            paramLabel = "FOLDER [HOST:PORT]",
                            arity = "1..*",
                            description = "The folder that 'cluster backup' has written, then a node of the cluster.")
                    List<String> words,
            @Option(names = "--skip-modules", description = "Leave out keys of modules, which cannot be restored.")
                    boolean skipModules) {
        OperationRequest.Wish wish = new OperationRequest.Restore(Path.of(words.getFirst()), skipModules);
        return on.operate(words.subList(1, words.size()), wish);
    }

    @Command(name = "apply", description = "Runs a saved plan, if it still fits the cluster.")
    static int apply(
            @Mixin MovingArguments on,
            @Parameters(
                            paramLabel = "FILE [HOST:PORT]",
                            arity = "1..*",
                            description = "The plan, and a node of the cluster.")
                    List<String> words,
            @Mixin SourceLogin login) {
        // the other commands take the node first
        String plan = words.stream()
                .filter(word -> Files.isRegularFile(Path.of(word)))
                .findFirst()
                .orElse(words.getFirst());
        List<String> seeds = new ArrayList<>(words);
        seeds.remove(plan);
        return on.operate(
                on.connection(seeds).with(login.at(Optional.empty(), on)), new OperationRequest.Apply(Path.of(plan)));
    }
}

package org.clusterarium.app.cli.sentinel;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.app.cli.operation.OperationCommand;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelObstacle;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.topology.NodeAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base of the commands that change all Sentinels. Their arguments are addresses to ask, then what the command itself needs. */
public abstract class SentinelCommand extends OperationCommand {
    private static final String MASTER_BEHIND_ADDRESS =
            "The address of a Sentinel or server, then the name of the master";

    abstract List<String> words();

    abstract Plan steps(Surveyed cluster);

    /** Returns the leading words that are addresses (they contain a colon). Empty if an option names the server. */
    private List<String> seeds() {
        return words().stream()
                .takeWhile(word -> !isServerNamed() && namesServers(word))
                .toList();
    }

    /** The words after the addresses. */
    final List<String> rest() {
        return words().subList(seeds().size(), words().size());
    }

    @Override
    protected ConnectionRequest servers() {
        ConnectionRequest request = request(seeds());
        requireArguments();
        return request;
    }

    /** Checks the words after the addresses. Most commands take at most the name of a master. */
    void requireArguments() {
        if (rest().size() > 1) {
            throw usageError("Too many arguments: this command works on one master.");
        }
    }

    @Override
    protected Session open(ConnectionRequest request) throws IOException {
        Session session = connect(request, false);
        session.watching().ofSeeds();
        session.requireOneCluster();
        return session;
    }

    @Override
    protected final PreviewedPlan plan(Surveyed cluster) {
        Plan plan = steps(cluster);
        // the other Sentinels tell it of a new master, but of no other change
        boolean isFailover = plan.steps().stream().anyMatch(SentinelStep.FailOver.class::isInstance);
        return cluster.with(
                plan,
                silentSentinels(
                        cluster,
                        isFailover
                                ? "; the others tell it of the new master when it is back"
                                : " and is not changed; repeat this when it is back"));
    }

    private static List<String> silentSentinels(Surveyed cluster, String consequence) {
        return cluster.picture().watching().reports().all().stream()
                .filter(sentinel -> !sentinel.answers())
                .map(sentinel -> "Sentinel " + sentinel.address().hostAndPort() + " does not answer" + consequence)
                .toList();
    }

    /** Returns the name of the master. The user may omit it if the Sentinels monitor only one. */
    final String master(Surveyed cluster) {
        List<String> all = cluster.picture().watching().reports().masterNames();
        return rest().stream().findFirst().orElseGet(() -> {
            if (all.size() != 1) {
                throw new RefusedException(
                        SentinelObstacle.MASTER_UNNAMED, all.isEmpty() ? "none" : String.join(", ", all));
            }
            return all.get(0);
        });
    }

    /** The arguments of a command for one master: addresses, then the master's name, which is optional if there is only one. */
    static final class WatchedMaster {
        @Parameters(
                paramLabel = "[HOST:PORT] [MASTER]",
                arity = "0..*",
                description = MASTER_BEHIND_ADDRESS + ", unless it is the only one.")
        private List<String> words = List.of();
    }

    /** {@code sentinel failover}. */
    @Command(
            name = "failover",
            description =
                    "Lets the Sentinels promote a replica. If the master is running Redis 6.2 or newer, no write is lost.")
    public static final class Failover extends SentinelCommand {
        @Mixin
        private final WatchedMaster watched = new WatchedMaster();

        @Option(
                names = "--to",
                paramLabel = "HOST:PORT",
                description = "The replica to promote (default: the choice of the Sentinels).")
        private Optional<String> replica = Optional.empty();

        @Override
        List<String> words() {
            return watched.words;
        }

        @Override
        Plan steps(Surveyed cluster) {
            if (!cluster.session().troubles().isEmpty()) {
                requireSameRoles(cluster.session());
            }
            return SentinelPlanner.failOver(cluster.picture(), master(cluster), replica.map(cluster::node));
        }

        /** The wait for a master that hangs can outlast its failover. The first answers then contradict the Sentinels, and a new plan would fail over again. */
        private static void requireSameRoles(Session session) {
            for (NodeObservation first : session.answers()) {
                Optional<NodeInfo> now = session.ask(first.address(), "INFO", "replication")
                        .text()
                        .map(NodeInfo::parse);
                if (now.filter(info -> info.master() != first.info().master()
                                || !info.masterAddress().equals(first.info().masterAddress()))
                        .isPresent()) {
                    throw new IllegalStateException(first.address().hostAndPort()
                            + " has just changed its role, so the Sentinels have probably failed over already."
                            + " Nothing was changed. See sentinel check.");
                }
            }
        }
    }

    /** {@code sentinel reset}. */
    @Command(
            name = "reset",
            description = {
                "Removes dead replicas and Sentinels from the lists of all Sentinels.",
                "Dead Sentinels count when a leader is elected."
            })
    public static final class Reset extends SentinelCommand {
        @Mixin
        private final WatchedMaster watched = new WatchedMaster();

        @Option(
                names = "--forget-servers",
                description =
                        "Also forget servers that are down and would start again as masters. Use it if they are gone for good.")
        private boolean forgetsServers;

        @Override
        List<String> words() {
            return watched.words;
        }

        @Override
        protected Set<Harm> accepted() {
            Set<Harm> accepted = super.accepted();
            if (forgetsServers) {
                accepted.add(Harm.FORGET_SERVERS);
            }
            return accepted;
        }

        @Override
        Plan steps(Surveyed cluster) {
            return SentinelPlanner.forgetDead(cluster.picture(), master(cluster));
        }
    }

    /** {@code sentinel remove}. */
    @Command(name = "remove", description = "Removes a master from all Sentinels.")
    public static final class Remove extends SentinelCommand {
        @Mixin
        private final WatchedMaster watched = new WatchedMaster();

        @Override
        List<String> words() {
            return watched.words;
        }

        @Override
        Plan steps(Surveyed cluster) {
            return SentinelPlanner.remove(cluster.picture(), master(cluster));
        }
    }

    /** {@code sentinel monitor}. */
    @Command(name = "monitor", description = "Adds a master to all Sentinels.")
    public static final class Monitor extends SentinelCommand {
        @Parameters(
                paramLabel = "[HOST:PORT] MASTER HOST:PORT QUORUM",
                arity = "0..*",
                description = "The address of a Sentinel. Then the name of the master, its address, and the quorum.")
        private List<String> words = List.of();

        @Override
        List<String> words() {
            return words;
        }

        @Override
        void requireArguments() {
            if (rest().size() != 3 || !rest().get(2).matches("[0-9]{1,9}")) {
                throw usageError("A name, an address and a quorum are needed, such as mymaster 10.0.0.1:6379 2.");
            }
            // reject a malformed address before connecting
            server();
        }

        private NodeAddress server() {
            return address(rest().get(1));
        }

        @Override
        protected Session open(ConnectionRequest request) throws IOException {
            Session session = super.open(request);
            // the preview needs the facts of the new master, which the Sentinels do not list yet
            Session atMaster = session.at(server());
            if (atMaster.views().isEmpty()) {
                throw new RefusedException(
                        StepObstacle.GIVES_NO_ANSWER,
                        server().hostAndPort(),
                        session.ask(server(), "PING").complaint());
            }
            return atMaster;
        }

        @Override
        Plan steps(Surveyed cluster) {
            return SentinelPlanner.monitor(
                    cluster.picture(),
                    rest().get(0),
                    livingMaster(cluster.session(), server()),
                    Integer.parseInt(rest().get(2)));
        }

        /** Checks that the server answers and is neither a replica nor a cluster node, because Sentinels would accept any address. */
        private NodeAddress livingMaster(Session session, NodeAddress server) {
            NodeReply role = session.ask(server, "INFO");
            if (role instanceof NodeReply.Unreachable silent) {
                throw new RefusedException(StepObstacle.GIVES_NO_ANSWER, server.hostAndPort(), silent.reason());
            }
            if (role instanceof NodeReply.Error refusal) {
                console.warn(server.hostAndPort() + " answers: " + refusal.complaint()
                        + " If it has a password, each Sentinel needs it as auth-pass.");
            }
            InfoReply info = InfoReply.of(role);
            if (info.number("cluster_enabled").orElse(0) == 1) {
                throw usageError(server.hostAndPort() + " is a cluster node. A cluster fails over without Sentinels.");
            }
            info.text("master_host").ifPresent(host -> {
                String master = host + ":" + info.text("master_port").orElse("");
                throw new RefusedException(SentinelObstacle.IS_A_REPLICA, server.hostAndPort(), master);
            });
            return server;
        }
    }

    /** {@code sentinel set}. */
    @Command(name = "set", description = "Sets an option on all Sentinels, such as quorum or down-after-milliseconds.")
    public static final class SetOption extends SentinelCommand {
        @Parameters(
                paramLabel = "[HOST:PORT] MASTER OPTION VALUE",
                arity = "0..*",
                description = MASTER_BEHIND_ADDRESS + ", the option and its value.")
        private List<String> words = List.of();

        @Override
        List<String> words() {
            return words;
        }

        @Override
        void requireArguments() {
            if (rest().size() != 3) {
                throw usageError("A name, an option and a value are needed, such as mymaster quorum 2.");
            }
        }

        @Override
        Plan steps(Surveyed cluster) {
            return SentinelPlanner.set(cluster.picture(), rest().get(0), rest().get(1), rest().get(2));
        }
    }
}

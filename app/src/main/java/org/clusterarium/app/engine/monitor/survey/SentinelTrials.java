package org.clusterarium.app.engine.monitor.survey;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SentinelChannels;
import org.clusterarium.model.parse.AclRules;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.PromotionCheck;

/**
 * Checks whether servers would accept the commands of the Sentinels that are connected to them. It uses ACL DRYRUN, ACL GETUSER and COMMAND INFO;
 * none changes anything.
 */
public final class SentinelTrials {
    /** The commands that a Sentinel sends to a monitored server, and in the transaction that promotes or reconfigures a server. */
    public static final List<String> FAILOVER = List.of(
            "ping", "info", "publish", "subscribe", "multi", "slaveof", "config|rewrite", "client|kill", "exec");

    /** What SENTINEL FAILOVER … COORDINATED sends to the old master besides (Valkey 9.1). */
    public static final List<String> COORDINATION = List.of("client|pause", "client|unpause", "failover");

    /** Commands that must exist on the server. Without PUBLISH and SUBSCRIBE, Sentinels do not find each other. A lack of any unlisted command shows at once. */
    private static final List<String> REQUIRED_COMMANDS =
            List.of("CLIENT", "CONFIG", "EXEC", "MULTI", "PUBLISH", "SLAVEOF", "SUBSCRIBE");

    static final NodeCommand SUBSCRIBERS = NodeCommand.of("CLIENT", "LIST", "TYPE", "pubsub");
    private static final NodeCommand NORMAL_CLIENTS = NodeCommand.of("CLIENT", "LIST", "TYPE", "normal");
    private static final List<NodeCommand> QUESTIONS = List.of(
            SUBSCRIBERS,
            NodeCommand.of(Stream.concat(Stream.of("COMMAND", "INFO"), REQUIRED_COMMANDS.stream())
                    .toArray()));
    /** Finds a Sentinel's connection in CLIENT LIST, and captures its ACL user. */
    private static final Pattern SENTINEL_USER =
            Pattern.compile("(?m)^.* name=sentinel-[0-9a-f]{8}-\\S+ .*\\buser=(\\S+)");

    private SentinelTrials() {}

    /** Checks all servers in parallel, and leaves out those that do not answer. Blocks. */
    public static Map<NodeAddress, PromotionCheck> ask(ClusterGateway gateway, Time time, List<NodeAddress> servers) {
        Map<NodeAddress, PromotionCheck> answered = new LinkedHashMap<>();
        NodeQueries.each(time, servers, server -> ask(gateway, server, FAILOVER))
                .forEach((server, check) -> check.ifPresent(known -> answered.put(server, known)));
        return answered;
    }

    /**
     * Checks one server. The stage never fails.
     *
     * @param rights command names as in ACL rules
     * @return empty if the server does not answer
     */
    public static CompletionStage<Optional<PromotionCheck>> ask(
            ClusterGateway gateway, NodeAddress server, List<String> rights) {
        return answers(gateway, server, QUESTIONS)
                .thenCompose(replies -> sentinelUser(gateway, server, replies.get(0))
                        .thenCompose(user -> {
                            Set<String> missing = missing(replies.get(1));
                            if (user.isEmpty()) {
                                boolean isForbidden =
                                        replies.get(0) instanceof NodeReply.Error && !missing.contains("CLIENT");
                                return CompletableFuture.completedStage(
                                        new PromotionCheck("", Set.of(), missing, false, isForbidden));
                            }
                            return denied(gateway, server, user.get(), rights)
                                    .thenApply(denied -> new PromotionCheck(
                                            user.get(), denied.orElse(Set.of()), missing, false, denied.isEmpty()));
                        }))
                .thenApply(Optional::of)
                .exceptionally(silent -> Optional.empty());
    }

    /** A Sentinel whose user may not subscribe is only among the normal clients. That list can be long, so it is read only if no Sentinel subscribes. */
    private static CompletionStage<Optional<String>> sentinelUser(
            ClusterGateway gateway, NodeAddress server, NodeReply subscribers) {
        Optional<String> user = sentinelUser(subscribers);
        return user.isPresent() || subscribers instanceof NodeReply.Error
                ? CompletableFuture.completedStage(user)
                : answers(gateway, server, List.of(NORMAL_CLIENTS))
                        .thenApply(clients -> sentinelUser(clients.getFirst()));
    }

    private static Optional<String> sentinelUser(NodeReply clients) {
        return SENTINEL_USER
                .matcher(clients.text().orElse(""))
                .results()
                .findFirst()
                .map(found -> found.group(1));
    }

    /** Fails if a reply is missing, because that would read as "nothing is denied". */
    private static CompletionStage<List<NodeReply>> answers(
            ClusterGateway gateway, NodeAddress server, List<NodeCommand> questions) {
        return gateway.sendAll(server, questions)
                .thenCompose(replies -> replies.stream().allMatch(NodeReply::answered)
                        ? CompletableFuture.completedStage(replies)
                        : CompletableFuture.failedStage(
                                new RefusedException(PlanObstacle.UNREACHABLE, server.hostAndPort())));
    }

    private static Set<String> missing(NodeReply commands) {
        Set<String> missing = new TreeSet<>();
        if (commands instanceof NodeReply.Array known && known.items().size() == REQUIRED_COMMANDS.size()) {
            for (int i = 0; i < REQUIRED_COMMANDS.size(); i++) {
                if (known.items().get(i) instanceof NodeReply.Nil) {
                    missing.add(REQUIRED_COMMANDS.get(i));
                }
            }
        }
        return missing;
    }

    /** Returns the rights that the user lacks; empty if the server does not tell. Tries one ACL DRYRUN first, because the server logs each one that it denies. */
    private static CompletionStage<Optional<Set<String>>> denied(
            ClusterGateway gateway, NodeAddress server, String user, List<String> rights) {
        return answers(gateway, server, List.of(AclRights.dryRun(user, rights.getFirst())))
                .thenCompose(first -> first.getFirst() instanceof NodeReply.Text
                        ? deniedByDryRun(gateway, server, user, rights).thenApply(Optional::of)
                        : deniedByRules(gateway, server, user, rights));
    }

    /** For servers before 7.0, which have neither ACL DRYRUN nor selectors. Newer servers give subcommands their own categories, so their rules are not read. */
    private static CompletionStage<Optional<Set<String>>> deniedByRules(
            ClusterGateway gateway, NodeAddress server, String user, List<String> rights) {
        Stream<String> commands = rights.stream().map(right -> right.split("\\|")[0]);
        List<NodeCommand> questions = List.of(
                NodeCommand.of("ACL", "GETUSER", user),
                NodeCommand.of(
                        Stream.concat(Stream.of("COMMAND", "INFO"), commands).toArray()));
        return answers(gateway, server, questions).thenApply(replies -> {
            Map<String, NodeReply> fields = replies.getFirst().fields();
            List<NodeReply> descriptions = replies.getLast().items();
            if (!fields.containsKey("commands")
                    || fields.containsKey("selectors")
                    || descriptions.size() != rights.size()) {
                return Optional.empty();
            }
            AclRules rules = AclRules.of(fields.get("commands").text().orElse(""));
            Set<String> denied = IntStream.range(0, rights.size())
                    .filter(i -> isDenied(rights.get(i), descriptions.get(i), rules))
                    .mapToObj(rights::get)
                    .collect(Collectors.toCollection(TreeSet::new));
            // channels have rights since 6.2
            if (rights.contains("subscribe")
                    && fields.containsKey("channels")
                    && excludesHello(fields.get("channels"))) {
                denied.add(PromotionCheck.HELLO_CHANNEL);
            }
            return Optional.of(denied);
        });
    }

    /** Whether none of the channel patterns can match. A pattern is judged by its text up to the first wildcard. */
    private static boolean excludesHello(NodeReply patterns) {
        return patterns.items().stream()
                .flatMap(pattern -> pattern.name().stream())
                .map(pattern -> pattern.split("[*?\\[\\\\]", -1))
                .noneMatch(parts -> parts.length > 1
                        ? SentinelChannels.HELLO.startsWith(parts[0])
                        : SentinelChannels.HELLO.equals(parts[0]));
    }

    /** @param description of the right's command by COMMAND INFO; nil if the server has no such command, which is no denial */
    private static boolean isDenied(String right, NodeReply description, AclRules rules) {
        Set<String> names = new HashSet<>(AclRules.namesOf(description));
        names.add(right);
        return !description.items().isEmpty() && !rules.permits(names).orElse(true);
    }

    private static CompletionStage<Set<String>> deniedByDryRun(
            ClusterGateway gateway, NodeAddress server, String user, List<String> rights) {
        return answers(
                        gateway,
                        server,
                        rights.stream()
                                .map(right -> AclRights.dryRun(user, right))
                                .toList())
                .thenApply(verdicts -> {
                    Set<String> denied = new TreeSet<>();
                    for (int i = 0; i < verdicts.size(); i++) {
                        // an error is no verdict: the server has no such command
                        if (verdicts.get(i) instanceof NodeReply.Text verdict
                                && !verdict.utf8().equals("OK")) {
                            denied.add(
                                    verdict.utf8().contains(SentinelChannels.HELLO)
                                            ? PromotionCheck.HELLO_CHANNEL
                                            : rights.get(i));
                        }
                    }
                    return denied;
                });
    }
}

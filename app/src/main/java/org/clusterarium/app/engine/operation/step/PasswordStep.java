package org.clusterarium.app.engine.operation.step;

import static org.clusterarium.app.engine.operation.step.UserAccounts.require;
import static org.clusterarium.app.engine.operation.step.UserAccounts.requireEach;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.PasswordHolder;
import org.clusterarium.model.deployment.SecretLabels;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.ConfigObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.ChangePassword}. At each moment, every server accepts every password that a replica, a Sentinel or this program sends. */
record PasswordStep(StepContext context, PlanStep.ChangePassword step) implements Step {
    private static final String DEFAULT_USER = "default";
    private static final NodeCommand SAVE_USERS = NodeCommand.of("ACL", "SAVE");

    @Override
    public void needs(RequiredRights rights) {
        List<NodeId> servers = UserAccounts.members(context);
        rights.atEach(servers, "acl|list", "acl|setuser", "config|get", "config|set", "info");
        if (!context.isCluster()) {
            rights.atEach(servers, "client|list");
        }
    }

    @Override
    public void run(StepIo io) {
        switch (step.stage()) {
            case ADD -> {
                UserAccounts accounts = readFirst(io);
                add(io, accounts);
                save(io, accounts);
            }
            case USE -> save(io, useNew(io));
            case AWAIT -> awaitPerson(io, ConfigObstacle.APPLICATIONS_TO_NEW);
            case REMOVE_OLD -> removeOld(io, useNew(io));
            case USE_OLD -> useOld(io, UserAccounts.read(io, step));
            case AWAIT_OLD -> awaitPerson(io, ConfigObstacle.APPLICATIONS_TO_OLD);
            case REMOVE_NEW -> removeNew(io, UserAccounts.read(io, step));
        }
    }

    private PasswordHolder held() {
        return context.servers()
                .gateway()
                .passwords()
                .orElseThrow(() -> new RefusedException(ConfigObstacle.NEW_PASSWORD_MISSING));
    }

    private String next() {
        return held().next().orElseThrow(() -> new RefusedException(ConfigObstacle.NEW_PASSWORD_MISSING));
    }

    /** Servers before 6.2 would keep a password of ACL SETUSER in their slow log. */
    private String nextHash() {
        return SecretLabels.hash(next().getBytes(StandardCharsets.UTF_8));
    }

    private String nextLabel() {
        return held().label(next());
    }

    private UserAccounts readFirst(StepIo io) {
        try {
            String password = next();
            UserAccounts accounts = UserAccounts.read(io, step);
            if (password.contains("\"") || password.contains("\\")) {
                Stream.concat(accounts.servers().values().stream(), step.sentinels().stream())
                        .forEach(server -> requireSoundQuoting(io, server));
            }
            return accounts;
        } catch (RefusedException refused) {
            throw new RefusedException(ConfigObstacle.PASSWORD_UNCHANGED, refused.reason());
        }
    }

    private static void requireSoundQuoting(StepIo io, NodeAddress server) {
        ReportedVersion.of(InfoReply.of(require(io, server, StepIo.INFO)))
                .filter(KnownDefect.QUOTES_UNESCAPED::affects)
                .ifPresent(version -> {
                    throw new RefusedException(
                            ConfigObstacle.PASSWORD_MISQUOTED, server.hostAndPort(), version.toString());
                });
    }

    private void add(StepIo io, UserAccounts accounts) {
        String label = nextLabel();
        setUser(io, accounts.thatAccept(label, false), now -> now.contains(label), "#" + nextHash());
    }

    /** Also catches up with servers that have joined or restarted since the stage before. */
    private UserAccounts useNew(StepIo io) {
        UserAccounts accounts = UserAccounts.read(io, step);
        String label = nextLabel();
        if (accounts.servers().values().stream().noneMatch(server -> accounts.accepts(server, label))) {
            throw new RefusedException(ConfigObstacle.OTHER_NEW_PASSWORD);
        }
        add(io, accounts);
        use(io, accounts, this::next);
        return accounts;
    }

    private void useOld(StepIo io, UserAccounts accounts) {
        NodeAddress first = accounts.servers().values().iterator().next();
        use(
                io,
                accounts,
                () -> io.inBackground(() -> held().old(step.user(), first))
                        .filter(old -> !held().next().equals(Optional.of(old)))
                        .filter(old -> accounts.labels().keySet().stream()
                                .allMatch(server -> accounts.accepts(server, held().label(old))))
                        .orElseThrow(() -> new RefusedException(ConfigObstacle.OLD_PASSWORD_MISSING, step.user())));
        save(io, accounts);
    }

    /** @param password is asked only if a replica or Sentinel logs in as the user */
    private void use(StepIo io, UserAccounts accounts, Supplier<String> password) {
        // a master needs it too, for the time after a failover
        List<NodeAddress> followers = withSetting(io, loggingIn(io, accounts), "masterauth", own -> !own.isEmpty());
        if (!followers.isEmpty()) {
            configure(io, followers, "masterauth", password.get());
        }
        for (NodeAddress sentinel : step.sentinels()) {
            if (accounts.isUsedBySentinels()) {
                step.names()
                        .forEach(name -> require(
                                io, sentinel, NodeCommand.of("SENTINEL", "SET", name, "auth-pass", password.get())));
            }
            if (accounts.labels().containsKey(sentinel)
                    && isUser(value(
                            require(io, sentinel, NodeCommand.of("SENTINEL", "CONFIG", "GET", "sentinel-user"))))) {
                require(io, sentinel, NodeCommand.of("SENTINEL", "CONFIG", "SET", "sentinel-pass", password.get()));
            }
        }
    }

    private void awaitPerson(StepIo io, ConfigObstacle request) {
        io.askPerson(Optional.of(Reason.of(request, step.user())));
        while (!io.takeProceed()) {
            io.sleep(StepIo.POLL_INTERVAL);
        }
        io.askPerson(Optional.empty());
    }

    private void removeOld(StepIo io, UserAccounts accounts) {
        List<NodeAddress> all = List.copyOf(accounts.labels().keySet());
        io.await(CompletableFuture.runAsync(() -> held().adopt(step.user(), all), Thread::startVirtualThread));
        // one command, so that the user is never without a password
        setUser(io, all, List.of(nextLabel())::equals, "resetpass", "#" + nextHash());
        if (step.user().equals(DEFAULT_USER)) {
            // the old password would stay in the file
            configure(
                    io,
                    withSetting(io, accounts.servers().values(), "requirepass", own -> !own.isEmpty()),
                    "requirepass",
                    next());
        }
        save(io, accounts);
        // a server that restarted before it had saved has the old password again
        readBack(io, all, List.of(nextLabel())::equals);
    }

    private void removeNew(StepIo io, UserAccounts accounts) {
        String label = nextLabel();
        accounts.labels().forEach((server, labels) -> {
            if (labels.equals(List.of(label))) {
                throw new RefusedException(ConfigObstacle.ONLY_PASSWORD, server.hostAndPort());
            }
        });
        // a server that has restarted since the stage before may send the new password again
        if (!withSetting(io, loggingIn(io, accounts), "masterauth", label::equals)
                .isEmpty()) {
            useOld(io, accounts);
        }
        setUser(io, accounts.thatAccept(label, true), now -> !now.contains(label), "!" + nextHash());
        save(io, accounts);
        readBack(io, accounts.labels().keySet(), now -> !now.contains(label));
    }

    private void setUser(StepIo io, List<NodeAddress> servers, Predicate<List<String>> isDone, String... rules) {
        String[] words = Stream.concat(Stream.of("SETUSER", step.user()), Stream.of(rules))
                .toArray(String[]::new);
        requireEach(io, servers, NodeCommand.of("ACL", words));
        readBack(io, servers, isDone);
    }

    private void readBack(StepIo io, Collection<NodeAddress> servers, Predicate<List<String>> isDone) {
        UserAccounts.labelsAt(io, servers, step.user()).forEach((server, labels) -> {
            if (!isDone.test(labels)) {
                throw new RefusedException(ConfigObstacle.PASSWORD_NOT_TAKEN, server.hostAndPort());
            }
        });
    }

    private void configure(StepIo io, List<NodeAddress> servers, String option, String password) {
        requireEach(io, servers, NodeCommand.of("CONFIG", "SET", option, password));
        List<NodeAddress> unchanged = withSetting(io, servers, option, Predicate.not(held().label(password)::equals));
        if (!unchanged.isEmpty()) {
            throw new RefusedException(
                    ConfigObstacle.PASSWORD_NOT_TAKEN, unchanged.getFirst().hostAndPort());
        }
    }

    /** The servers that would log in at a master as the user. */
    private List<NodeAddress> loggingIn(StepIo io, UserAccounts accounts) {
        return withSetting(io, accounts.servers().values(), "masteruser", this::isUser);
    }

    private boolean isUser(String configured) {
        return step.user().equals(configured.isEmpty() ? DEFAULT_USER : configured);
    }

    private static List<NodeAddress> withSetting(
            StepIo io, Collection<NodeAddress> servers, String option, Predicate<String> isWanted) {
        return requireEach(io, servers, NodeCommand.of("CONFIG", "GET", option)).entrySet().stream()
                .filter(reply -> isWanted.test(value(reply.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static String value(NodeReply pair) {
        return pair.items().size() == 2 ? pair.items().getLast().text().orElse("") : "";
    }

    /** A server that cannot save does not stop the change: its files are often managed elsewhere. */
    private void save(StepIo io, UserAccounts accounts) {
        List<NodeAddress> unsaved = new ArrayList<>();
        List<NodeAddress> servers = List.copyOf(accounts.servers().values());
        List<NodeReply> users = io.askEach(servers, SAVE_USERS);
        List<Verification> files =
                ConfigureStep.rewrite(io, List.copyOf(accounts.servers().keySet()));
        for (int i = 0; i < servers.size(); i++) {
            if (files.get(i).what().what() != CheckResult.CHECKED_REWRITE || !hasSaved(users.get(i))) {
                unsaved.add(servers.get(i));
            }
        }
        for (NodeAddress sentinel : step.sentinels()) {
            boolean hasSavedUsers = !accounts.labels().containsKey(sentinel) || hasSaved(io.ask(sentinel, SAVE_USERS));
            if (!io.ask(sentinel, NodeCommand.of("SENTINEL", "FLUSHCONFIG")).isOk() || !hasSavedUsers) {
                unsaved.add(sentinel);
            }
        }
        io.progress().verifications = unsaved.stream()
                .map(server -> Verification.unverified(ConfigObstacle.PASSWORD_UNSAVED, server.hostAndPort()))
                .toList();
    }

    /** Without an ACL file, the users are part of the configuration file. */
    private static boolean hasSaved(NodeReply reply) {
        return reply.isOk() || reply.complaint().contains("not configured to use an ACL file");
    }
}

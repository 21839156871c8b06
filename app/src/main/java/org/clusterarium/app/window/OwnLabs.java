package org.clusterarium.app.window;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.OneShotClient;
import org.clusterarium.app.engine.monitor.lab.LabSession;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.session.FreePorts;
import org.clusterarium.app.engine.session.LabBorder;
import org.clusterarium.app.launch.CommandRunner;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.lesson.TypedCommand;
import org.clusterarium.model.lesson.TypedLine;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.KeyFollower;
import org.clusterarium.model.watch.Labs;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.model.watch.Terminal;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.simulator.lab.TempFolder;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.simulator.virtual.VirtualTerminal;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.TroubleWords;
import org.jspecify.annotations.Nullable;

/** Labs and simulations that the user starts from the window. */
public final class OwnLabs implements Labs, AutoCloseable {
    /** Upper bound for random seeds, so that they are short enough to read aloud. */
    private static final int SEEDS = 10_000;

    private final WindowViewModel window;
    private final RunningLabs running;

    private final OwnSimulations simulations;
    private final EmbeddedCommandLine embeddedCommandLine = new EmbeddedCommandLine();

    public OwnLabs(WindowViewModel window) {
        this.window = window;
        running = new RunningLabs(window);
        simulations = new OwnSimulations(running);
    }

    /** Registers the labs, simulations and challenge judge with the window. Call on the window's thread. */
    public void install() {
        window.labs().set(Optional.of(this));
        window.simulations().set(Optional.of(simulations));
        window.lesson().setJudge(simulations);
    }

    RunningLabs running() {
        return running;
    }

    OwnSimulations simulations() {
        return simulations;
    }

    @Override
    public void start(NewLab wanted) {
        start(wanted, running::warn);
    }

    @Override
    public void start(NewLab wanted, Consumer<String> onFailure) {
        Messages texts = running.texts();
        Thread.ofVirtual().name("lab-starter").start(() -> {
            try {
                LabOptions options = LabOptions.of(wanted);
                if (wanted.isSimulated()) {
                    int seed = wanted.seed() == 0 ? ThreadLocalRandom.current().nextInt(1, SEEDS) : wanted.seed();
                    simulate(wanted.title(), Scenario.of(options, seed));
                } else {
                    // lessons use fixed ports, so wait until the previous lab has freed them
                    running.awaitEnded();
                    run(wanted.title(), options, texts);
                }
            } catch (LabStartException | InterruptedException | RuntimeException e) {
                String reason = texts.get("lab.notStarted", String.valueOf(e.getMessage()));
                window.onWindowThread(() -> onFailure.accept(reason));
            }
        });
    }

    private void simulate(String title, Scenario scenario) {
        if (title.isEmpty()) {
            simulations.begin(scenario);
        } else {
            simulations.start(texts -> title, scenario, Optional.empty());
        }
    }

    /**
     * The default name of a lab, which counts its nodes and hosts.
     *
     * @param now the lab's newest snapshot; {@link DeploymentSnapshot#EMPTY} before it runs
     */
    static String name(LabOptions options, DeploymentSnapshot now, Messages texts) {
        boolean runs = !now.nodes().isEmpty();
        int sentinels = now.sentinels().all().size();
        if (options.isPlainReplication() && sentinels == 0) {
            return texts.get("lab.replication", 1, 0, runs ? now.nodes().size() : options.nodes());
        }
        if (!options.isCluster()) {
            return texts.get("lab.sentinels", options.masters(), sentinels > 0 ? sentinels : options.sentinels());
        }
        return texts.get(
                options.isFormed() || !now.topology().assignedSlots().isEmpty() ? "lab.cluster" : "lab.servers",
                runs ? now.nodes().size() : options.nodes(),
                runs ? hostsInUse(now) : options.hosts());
    }

    /** The host of a node that waits to be added does not count yet. */
    static long hostsInUse(DeploymentSnapshot now) {
        return now.hosts().stream()
                .filter(host -> host.nodes().stream().anyMatch(now.nodes()::containsKey))
                .count();
    }

    /** @param title that of a lesson, or empty for the default name */
    private void run(String title, LabOptions options, Messages texts) throws LabStartException {
        String name = title.isEmpty() ? name(options, DeploymentSnapshot.EMPTY, texts) : title;
        // a lesson says itself that its lab is starting
        RunningLabs.StartListener whenReady = title.isEmpty() ? running.prepare(name) : running::show;
        LabSession session = FreePorts.start(name, options, port -> {
            // the commands of a lesson show the ports, and a notice would cover it
            if (title.isEmpty()) {
                running.warn(texts.get("ports.other", "" + options.basePort(), "" + port));
            }
        });
        Timeline timeline = session.cluster().timeline();
        Supplier<String> plainName =
                () -> title.isEmpty() ? name(options, timeline.snapshotAt(Long.MAX_VALUE), running.texts()) : title;
        session.cluster().setNameSupplier(running.names().add(plainName));
        Runnable end = () -> {
            running.names().remove(plainName);
            session.close();
        };
        // before its first snapshot the lab has nothing to show
        session.cluster().onFirstSnapshot(() -> whenReady.accept(session.cluster(), end));
    }

    /** A terminal for a lab or simulation; empty for other deployments. Its operations keep their journals in a temporary folder. */
    @Override
    public Optional<Terminal> terminal(Deployment deployment) {
        if (deployment instanceof VirtualLab simulated) {
            return Optional.of(new VirtualTerminal(simulated));
        }
        return deployment.kind() == DeploymentKind.EMBEDDED_LAB
                ? deployment.lab().map(lab -> terminal(lab, deployment.follower()))
                : Optional.empty();
    }

    private Terminal terminal(Lab lab, Optional<KeyFollower> follower) {
        LabBorder border = new LabBorder(lab, TroubleWords::inEnglish);
        OneShotClient client = new OneShotClient(border.tunnel());
        return new LabTerminal(
                border,
                (node, login, commands) -> {
                    CompletableFuture<NodeReply> last = new CompletableFuture<>();
                    follower.ifPresent(known -> known.note(node, commands.getLast(), last));
                    List<NodeReply> replies = client.send(node, login, commands);
                    last.complete(replies.getLast());
                    return replies;
                },
                (arguments, environment) -> embeddedCommandLine.run(border, arguments, environment));
    }

    @Override
    public boolean canEnd(Deployment deployment) {
        return running.canEnd(deployment);
    }

    @Override
    public boolean isStartedFor(Deployment deployment, NewLab wanted) {
        return canEnd(deployment) && DistinctNames.isFormOf(wanted.title(), deployment.name());
    }

    @Override
    public void end(Deployment deployment) {
        running.end(deployment);
    }

    @Override
    public void close() {
        simulations.cancel();
        running.close();
        embeddedCommandLine.close();
    }

    /**
     * Runs this program's command line inside the window, for the commands of experiments.
     * It reaches only one lab's servers, knows no saved connections, and its files are deleted when the window closes.
     */
    private static final class EmbeddedCommandLine implements AutoCloseable {
        private @Nullable TempFolder folder;

        private synchronized String folder() {
            try {
                TempFolder own = folder == null ? TempFolder.create() : folder;
                folder = own;
                return own.path().toString();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Runs it with arguments and environment variables; returns all that it prints. */
        String run(LabBorder border, List<String> arguments, Map<String, String> environment) {
            Map<String, String> all = new HashMap<>(environment);
            all.put(Environment.STATE_VARIABLE, folder());
            all.put(Environment.CONFIG_VARIABLE, folder());
            return CommandRunner.load()
                    .runForLesson(
                            new Environment(new Properties(), all, InputStream.nullInputStream(), Optional.of(border)),
                            arguments.toArray(String[]::new));
        }

        @Override
        public synchronized void close() {
            TempFolder own = folder;
            folder = null;
            if (own != null) {
                try {
                    own.close();
                } catch (IOException left) {
                    System.getLogger(EmbeddedCommandLine.class.getName())
                            .log(System.Logger.Level.WARNING, "Files are left behind", left);
                }
            }
        }
    }

    /**
     * Carries out what is typed for the servers of a lab. Single commands are sent as {@code redis-cli} sends them; what {@code redis-cli --cluster} does to a whole cluster
     * is done by this program's command line, which knows the same options.
     */
    static final class LabTerminal implements Terminal {
        private final LabBorder border;
        private final Servers servers;
        private final BiFunction<List<String>, Map<String, String>, String> commandLine;

        /** Sends commands to a server, on one connection; as {@link org.clusterarium.app.engine.connect.OneShotClient#send}. */
        @FunctionalInterface
        interface Servers {
            List<NodeReply> send(NodeAddress node, Optional<NodeSecret> login, List<NodeCommand> commands);
        }

        /**
         * @param border confines all commands to the lab
         * @param commandLine runs this program with arguments and environment variables, and returns what it prints
         */
        LabTerminal(
                LabBorder border, Servers servers, BiFunction<List<String>, Map<String, String>, String> commandLine) {
            this.border = border;
            this.servers = servers;
            this.commandLine = commandLine;
        }

        @Override
        public CompletionStage<String> type(String line) {
            CompletableFuture<String> printed = new CompletableFuture<>();
            Thread.ofVirtual().name("terminal").start(() -> {
                try {
                    printed.complete(run(TypedLine.of(line)).replace("\r", "").stripTrailing());
                } catch (RuntimeException wrong) {
                    printed.completeExceptionally(Failures.cause(wrong));
                }
            });
            return printed;
        }

        private String run(TypedLine line) {
            if (line.isAboutCluster()) {
                Map<String, String> environment = line.password()
                        .map(password -> Map.of(Environment.PASSWORD_VARIABLE, password))
                        .orElse(Map.of());
                return commandLine.apply(line.words(), environment);
            }
            border.require(line.command());
            return new TypedCommand(
                            line, (node, commands) -> CompletableFuture.completedStage(send(node, line, commands)))
                    .send()
                    .toCompletableFuture()
                    .join();
        }

        /** Sends the commands to a node of the lab, and returns the last reply. */
        private NodeReply send(NodeAddress node, TypedLine line, List<NodeCommand> commands) {
            border.require(node);
            Optional<NodeSecret> login =
                    NodeSecret.given(line.user(), line.password().map(String::toCharArray));
            return servers.send(node, login, commands).getLast();
        }
    }
}

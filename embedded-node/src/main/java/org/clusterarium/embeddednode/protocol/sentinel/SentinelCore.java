package org.clusterarium.embeddednode.protocol.sentinel;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.embeddednode.config.ConfigException;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.HostFacts;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.clusterarium.model.topology.NodeAddress;

/**
 * The Sentinel logic: monitors masters together with other Sentinels, and fails over to a replica when a master is down.
 * It evaluates each master ten times a second and after every relevant reply, in this order:\n{@link SubjectiveDown}, {@link ObjectiveDown}, the leader
 * ({@link LeaderVoter}, {@link LeaderElection}), the next {@link FailoverPhase}.
 */
public final class SentinelCore {
    private static final int ID_LENGTH = 40;

    private final SentinelContext sentinel;
    private final Scripts scripts;
    private final InstanceRegister register;
    private final SimulatedFailure failure;
    private final HelloExchange hello;
    private final LinkKeeper links;
    private final PeriodicCommands periodic;
    private final SubjectiveDown subjectiveDown;
    private final ObjectiveDown objectiveDown;
    private final MasterDownQueries questions;
    private final FailoverControl failovers;
    private final List<CommandSpec> commands = new ArrayList<>();

    /** Publishes a message to the clients of this Sentinel that subscribed. */
    @FunctionalInterface
    public interface Channels {
        void publish(byte[] channel, byte[] message);
    }

    /** @throws ConfigException if the configuration is from no file, or has a wrong {@code sentinel} line */
    public SentinelCore(ServerEnvironment server, ConfigStore config, HostFacts host, Channels channels)
            throws ConfigException {
        if (!config.isFromFile()) {
            throw new ConfigException("Sentinel needs config file on disk to save state. Exiting...");
        }
        SentinelState state = new SentinelState();
        Events events = new Events(server, state, channels);
        SavedConfiguration saved = new SavedConfiguration(server, config, new ConfigurationLines(state));
        sentinel = new SentinelContext(server, state, events, saved, new SentinelLinks(server));
        scripts = new Scripts(server, state, events);
        register = new InstanceRegister(sentinel, host);
        failure = new SimulatedFailure(sentinel);
        MasterSwitch masterSwitch = new MasterSwitch(sentinel, register, scripts);
        hello = new HelloExchange(sentinel, register, masterSwitch);
        Pings pings = new Pings(sentinel);
        links = new LinkKeeper(sentinel, register, hello, pings);
        RoleWatch roles = new RoleWatch(sentinel);
        InfoReading info = new InfoReading(sentinel, register, roles);
        RoleCommands orders = new RoleCommands(sentinel, info);
        roles.wire(orders);
        periodic = new PeriodicCommands(sentinel, pings, info, hello);
        subjectiveDown = new SubjectiveDown(sentinel);
        objectiveDown = new ObjectiveDown(sentinel);
        questions = new MasterDownQueries(sentinel);
        LeaderVoter voter = new LeaderVoter(sentinel);
        ReplicaChoice choice = new ReplicaChoice(sentinel);
        failovers = new FailoverControl(sentinel, questions, steps(orders, masterSwitch, voter, choice));
        MasterOptions options = new MasterOptions(host);
        commands.addAll(new SentinelCommands(sentinel, register, voter, failovers, choice).specs());
        commands.addAll(new SettingCommands(sentinel, register, options).specs());
        commands.addAll(new ScriptCommands(sentinel, scripts, failure).specs());
        new ConfigurationReading(state, register, options).read(config.sentinelLines());
    }

    private FailoverPhase steps(
            RoleCommands orders, MasterSwitch masterSwitch, LeaderVoter voter, ReplicaChoice choice) {
        FailoverPhase last = new AnnounceMaster(masterSwitch);
        FailoverPhase reconfigure = new ReconfigureReplicas(sentinel, orders, last);
        FailoverPhase promotion = new WaitForPromotion(sentinel, hello, scripts, failure, orders, reconfigure);
        FailoverPhase order = new OrderPromotion(sentinel, orders, promotion);
        FailoverPhase select = new SelectReplica(sentinel, choice, order);
        return new WaitForElection(sentinel, new LeaderElection(sentinel, voter), failure, select);
    }

    /** Generates the id of a new Sentinel, and emits {@code +monitor} for each master. */
    public void start() {
        SentinelState state = sentinel.state;
        if (state.myId.isEmpty()) {
            state.myId = sentinel.server.random().nextHex(ID_LENGTH);
            sentinel.configuration.changed();
        }
        sentinel.discoveries.start();
        sentinel.server.log(LogLevel.WARNING, "Sentinel ID is " + state.myId);
        state.masters
                .values()
                .forEach(master -> sentinel.events.warning("+monitor", master, "quorum " + master.settings.quorum));
    }

    /** The sub-commands of SENTINEL. */
    public List<CommandSpec> commands() {
        return commands;
    }

    /** The names of the masters, for the ROLE reply. */
    public List<String> masterNames() {
        return List.copyOf(sentinel.state.masters.keySet());
    }

    /** Where SENTINEL GET-MASTER-ADDR-BY-NAME would send a client; empty for an unknown name. */
    public Optional<NodeAddress> masterAddress(String name) {
        return Optional.ofNullable(sentinel.state.masters.get(name))
                .map(MonitoredMaster::currentAddress)
                .map(address -> new NodeAddress(sentinel.state.settings.announcedHost(address), address.port(), 0));
    }

    /** The lines of the section {@code sentinel} of INFO. */
    public String infoSection() {
        return new SentinelInfo(sentinel, scripts, failure).text();
    }

    /** Handles a hello message that another Sentinel published directly to this one. */
    public void helloReceived(byte[] message) {
        hello.received(new String(message, StandardCharsets.UTF_8), null);
    }

    /** Begins a step, before its input is handled. */
    public void begin() {
        sentinel.tilt.step();
    }

    /** Handles the inputs that do not come from clients: ticks, outbound connections, scripts and the configuration file. */
    public void handle(Input input) {
        if (input instanceof Input.Tick) {
            tick();
        } else if (input instanceof Input.ConfigFileAnswered answered) {
            sentinel.configuration.answered(answered.failure());
        } else if (input instanceof Input.ScriptStarted started) {
            scripts.started(started);
        } else if (input instanceof Input.ScriptEnded ended) {
            scripts.ended(ended);
        } else {
            sentinel.connections.handle(input);
        }
    }

    private void tick() {
        for (MonitoredMaster master : List.copyOf(sentinel.state.masters.values())) {
            watch(master);
            List.copyOf(master.replicas.values()).forEach(this::watch);
            List.copyOf(master.sentinels.values()).forEach(this::watch);
            sentinel.decideSoon(master);
        }
        scripts.tick();
    }

    private void watch(Instance instance) {
        links.connect(instance);
        periodic.ask(instance);
        if (!sentinel.tilt.isOn()) {
            links.closeQuiet(instance);
            subjectiveDown.check(instance);
        }
    }

    /** Ends a step: evaluates the scheduled masters, saves the configuration file, and only then sends the messages. */
    public void finish() {
        if (!sentinel.tilt.isOn()) {
            for (MonitoredMaster master : sentinel.takeToDecide()) {
                objectiveDown.check(master);
                failovers.startIfNeeded(master);
                failovers.advance(master);
                questions.ask(master, false);
                sentinel.discoveries.master(master, Optional.empty());
            }
        }
        sentinel.configuration.flush();
        sentinel.connections.flush();
    }
}

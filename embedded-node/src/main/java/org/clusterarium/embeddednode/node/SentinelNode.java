package org.clusterarium.embeddednode.node;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.clusterarium.embeddednode.config.ConfigException;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeBoot;
import org.clusterarium.embeddednode.core.NodeCore;
import org.clusterarium.embeddednode.data.acl.AclCommands;
import org.clusterarium.embeddednode.data.acl.AclFileCommands;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.ClientCommands;
import org.clusterarium.embeddednode.data.command.Command;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.data.command.CommandTable;
import org.clusterarium.embeddednode.data.command.ConnectionCommands;
import org.clusterarium.embeddednode.data.command.InfoSections;
import org.clusterarium.embeddednode.data.command.IntrospectionCommands;
import org.clusterarium.embeddednode.data.command.PubSubCommands;
import org.clusterarium.embeddednode.protocol.sentinel.SentinelCore;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/** A Sentinel server: adds client handling and the few supported commands to a {@link SentinelCore}. */
public final class SentinelNode implements NodeCore {
    /** The general server commands that a Sentinel supports too. */
    private static final Set<String> COMMANDS = Set.of(
            "acl",
            "auth",
            "client",
            "command",
            "hello",
            "ping",
            "psubscribe",
            "punsubscribe",
            "subscribe",
            "unsubscribe");

    private static final byte[] HELLO = Arguments.bytes("__sentinel__:hello");
    private static final Set<String> SHUTDOWN_OPTIONS = Set.of("nosave", "save", "now", "force");

    private final Frame frame;
    private final SentinelCore sentinel;
    private final ClientInputs clientInputs;
    private final AclFileCommands aclFiles;
    private boolean started;

    private SentinelNode(NodeBoot boot) throws ConfigException {
        frame = new Frame(boot);
        sentinel = new SentinelCore(
                frame,
                boot.config(),
                boot.host(),
                (channel, message) -> frame.pubsub().deliver(channel, message, false));
        aclFiles = new AclFileCommands(frame, frame.access());
        frame.onClientClosed(frame.pubsub()::forget);
        IntrospectionCommands introspection = new IntrospectionCommands();
        CommandTable table = new CommandTable(rows(introspection));
        introspection.table(table);
        frame.access().start(table, boot.config());
        clientInputs = new ClientInputs(frame, new KeylessDispatcher(frame, table, sentinel::finish));
    }

    /**
     * Makes a Sentinel from its configuration file.
     *
     * @throws ConfigException with redis-server's report if a line of it is wrong
     */
    public static NodeCore create(NodeBoot boot) throws ConfigException {
        return new SentinelNode(boot);
    }

    /** Where this Sentinel would send a client, for the oracle of a simulation; empty for an unknown name. */
    public Optional<NodeAddress> masterAddress(String name) {
        return sentinel.masterAddress(name);
    }

    /** The common server parts; a Sentinel needs no others. */
    private static final class Frame extends ServerFrame {
        Frame(NodeBoot boot) {
            super(boot);
        }

        @Override
        public String mode() {
            return "sentinel";
        }

        @Override
        public @Nullable String role() {
            return null;
        }
    }

    private List<CommandSpec> rows(IntrospectionCommands introspection) {
        List<CommandSpec> shared = new ArrayList<>();
        shared.addAll(new ConnectionCommands(frame, client -> {}).specs());
        shared.addAll(new ClientCommands(frame, frame.tracking).specs());
        shared.addAll(new AclCommands(frame, frame.access(), aclFiles).specs());
        shared.addAll(PubSubCommands.subscriptions(frame.pubsub()));
        shared.addAll(introspection.specs());
        List<CommandSpec> rows = new ArrayList<>(sentinel.commands());
        shared.stream()
                .filter(row -> COMMANDS.contains(row.name().split("\\|")[0]))
                .forEach(rows::add);
        rows.add(command("publish", this::publish));
        rows.add(command("role", this::role));
        rows.add(infoRow());
        rows.add(command("shutdown", this::shutdown));
        return rows;
    }

    private CommandSpec infoRow() {
        InfoSections common = new InfoSections(frame, frame.pubsub(), frame.host());
        Map<String, Consumer<StringBuilder>> sections = new LinkedHashMap<>();
        sections.put("server", common::server);
        sections.put("clients", common::clients);
        sections.put("stats", text -> {
            common.traffic(text);
            common.pubsubAndErrors(text);
        });
        sections.put("cpu", common::cpu);
        sections.put("sentinel", text -> text.append(sentinel.infoSection()));
        return command("info", call -> call.reply().verbatim(InfoSections.text(call.args(), sections)));
    }

    private void publish(CommandCall call) {
        if (!Arrays.equals(call.args()[1], HELLO)) {
            throw new CommandError("ERR Only HELLO messages are accepted by Sentinel instances.");
        }
        sentinel.helloReceived(call.args()[2]);
        call.reply().integer(1);
    }

    private void role(CommandCall call) {
        List<String> masters = sentinel.masterNames();
        call.reply().array(2);
        call.reply().bulk("sentinel");
        call.reply().array(masters, call.reply()::bulk);
    }

    private void shutdown(CommandCall call) {
        for (int at = 1; at < call.args().length; at++) {
            String option = Arguments.lowerCase(call.args()[at]);
            if (option.equals("abort") && call.args().length == 2) {
                throw new CommandError("ERR No shutdown in progress.");
            }
            if (!SHUTDOWN_OPTIONS.contains(option)) {
                throw CommandError.syntax();
            }
        }
        exit();
    }

    private void exit() {
        frame.log(LogLevel.WARNING, "User requested shutdown...");
        frame.log(LogLevel.WARNING, "Sentinel is now ready to exit, bye bye...");
        frame.emit(new Effect.Exit(0));
    }

    @Override
    public List<Effect> step(Input input, long nowMicros) {
        frame.begin(nowMicros);
        if (!started) {
            started = true;
            sentinel.start();
        }
        sentinel.begin();
        if (input instanceof Input.ClientCommands commands) {
            clientInputs.commands(commands);
        } else if (!clientInputs.handles(input)) {
            route(input);
        }
        sentinel.finish();
        clientInputs.runReady();
        frame.clients().flushPending();
        return frame.effects();
    }

    private void route(Input input) {
        if (input instanceof Input.ShutdownRequested) {
            exit();
        } else if (input instanceof Input.AclFileRead || input instanceof Input.AclFileSaved) {
            aclFiles.handle(input);
        } else {
            if (input instanceof Input.Tick) {
                frame.stats().tick(frame.nowMicros());
                frame.clients().tick();
                clientInputs.closeIdle();
            }
            sentinel.handle(input);
        }
    }

    /** Runs the commands of a server without keys: nothing is redirected, queued or propagated. */
    static final class KeylessDispatcher implements CommandRunner {
        private final ServerFrame server;
        private final CommandTable table;
        private final Execution execution;
        private final Runnable beforeReply;

        /** @param beforeReply runs after each command, before the reply is sent to the client */
        KeylessDispatcher(ServerFrame server, CommandTable table, Runnable beforeReply) {
            this.server = server;
            this.table = table;
            this.execution = new Execution(server, false);
            this.beforeReply = beforeReply;
        }

        @Override
        public boolean dispatch(Client client, byte[][] args) {
            Command command = table.ofCall(args);
            int mark = client.reply().length();
            if (command == null) {
                unknown(client, args);
            } else {
                String refusal = refusal(client, command, args);
                if (refusal == null && server.clients().isPaused(false)) {
                    return false;
                }
                if (refusal == null) {
                    run(client, command, args);
                } else {
                    command.countRejected();
                    client.reply().error(refusal);
                }
            }
            String error = client.reply().errorCodeAt(mark);
            if (error != null) {
                server.stats().error(error);
            }
            Dispatcher.suppressIfAsked(client, mark);
            return true;
        }

        private @Nullable String refusal(Client client, Command command, byte[][] args) {
            String refusal = Gate.callerRefusal(server, client, command, args);
            if (refusal == null) {
                refusal = server.access().refusal(client, command, args, false);
            }
            return refusal == null ? Gate.subscriberRefusal(client, command) : refusal;
        }

        private void run(Client client, Command command, byte[][] args) {
            ReplyWriter reply = client.reply();
            int mark = reply.length();
            client.lastCommand = command.spec().name();
            client.running = args;

            server.stats().commands.add(1);
            long began = server.host().nanoTime();
            execution.run(client, command, args);
            command.countCall(reply.errorCodeAt(mark) != null, server.host().nanoTime() - began);
            client.running = new byte[0][];
            beforeReply.run();
        }

        private void unknown(Client client, byte[][] args) {
            byte[] error = UnknownCommand.answer(server, table, client, args);
            if (error != null) {
                client.reply().error(error);
            }
        }
    }
}

package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.List;
import java.util.function.Consumer;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** Commands about the connection itself (server.c, networking.c, acl.c). */
public final class ConnectionCommands {
    private static final int MAX_PING_WORDS = 2;
    private static final byte[] DEFAULT_USER = Arguments.bytes("default");
    private static final String HELLO_NEEDS_AUTH =
            "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass> option can be "
                    + "used to authenticate the client and select the RESP protocol version at the same time";

    private final ServerEnvironment node;
    private final Consumer<Client> onReset;

    /**
     * Creates the commands.
     *
     * @param onReset clears the state that other components hold for a client that sends RESET
     */
    public ConnectionCommands(ServerEnvironment node, Consumer<Client> onReset) {
        this.node = node;
        this.onReset = onReset;
    }

    public List<CommandSpec> specs() {
        return List.of(
                command("ping", this::ping),
                command("echo", call -> call.reply().bulk(call.args()[1])),
                command("quit", this::quit),
                command("auth", this::auth),
                command("hello", this::hello),
                command("reset", this::reset),
                command("time", this::time));
    }

    private void ping(CommandCall call) {
        if (call.args().length > MAX_PING_WORDS) {
            throw CommandError.arity("ping");
        }
        if (call.client().isSubscriber() && call.reply().protocol() == 2) {
            call.reply().array(2);
            call.reply().bulk("pong");
            call.reply().bulk(call.args().length == MAX_PING_WORDS ? call.args()[1] : new byte[0]);
        } else if (call.args().length == MAX_PING_WORDS) {
            call.reply().bulk(call.args()[1]);
        } else {
            call.reply().simple("PONG");
        }
    }

    private void quit(CommandCall call) {
        call.reply().ok();
        call.client().closing = true;
    }

    private void auth(CommandCall call) {
        byte[][] args = call.args();
        if (args.length > 3) {
            throw CommandError.syntax();
        }
        if (args.length == 2 && node.access().defaultNeedsNoPassword()) {
            throw new CommandError(
                    "ERR AUTH <password> called without any password configured for the default user. Are you sure your "
                            + "configuration is correct?");
        }
        authenticate(call, args.length == 2 ? DEFAULT_USER : args[1], args[args.length - 1]);
        call.reply().ok();
    }

    private void authenticate(CommandCall call, byte[] user, byte[] password) {
        if (!node.access().authenticate(call.client(), call.args()[0], user, password)) {
            throw new CommandError("WRONGPASS invalid username-password pair or user is disabled.");
        }
    }

    private void hello(CommandCall call) {
        byte[][] args = call.args();
        Client client = call.client();
        int version = client.reply().protocol();
        if (args.length > 1) {
            version = version(args[1]);
        }
        byte[] name = null;
        for (int at = 2; at < args.length; at++) {
            if (Arguments.is(args[at], "auth") && at + 2 < args.length) {
                authenticate(call, args[at + 1], args[at + 2]);
                at += 2;
            } else if (Arguments.is(args[at], "setname") && at + 1 < args.length) {
                name = ClientCommands.checkedName(args[++at]);
            } else {
                throw new CommandError("ERR Syntax error in HELLO option '" + Arguments.text(args[at]) + "'");
            }
        }
        if (node.access().mustAuthenticate(client)) {
            throw new CommandError(HELLO_NEEDS_AUTH);
        }
        if (name != null) {
            client.name = Arguments.text(name);
        }
        client.reply().protocol(version);
        answerHello(client, version);
    }

    private static int version(byte[] argument) {
        long version = Arguments.integer(argument, "ERR Protocol version is not an integer or out of range");
        if (version != 2 && version != 3) {
            throw new CommandError("NOPROTO unsupported protocol version");
        }
        return (int) version;
    }

    private void answerHello(Client client, int version) {
        ReplyWriter reply = client.reply();
        ServerVersion server = node.config().get(Directives.ANSWER_AS);
        String role = node.role();
        reply.map(role == null ? 6 : 7);
        reply.field("server", server.server());
        reply.field("version", server.version());
        reply.field("proto", version);
        reply.field("id", client.shownId());
        reply.field("mode", node.mode());
        if (role != null) {
            reply.field("role", role);
        }
        reply.bulk("modules");
        reply.array(0);
    }

    private void reset(CommandCall call) {
        Client client = call.client();
        if (client.isReplica) {
            throw new CommandError("ERR can only reset normal client connections");
        }
        onReset.accept(client);
        client.db = 0;
        client.name = "";
        client.readOnly = false;
        client.asking = false;
        client.noEvict = false;
        client.replyMode = Client.ReplyMode.ON;
        client.reply().protocol(2);
        node.access().begin(client);
        call.reply().simple("RESET");
    }

    private void time(CommandCall call) {
        long micros = node.nowMicros();
        call.reply().array(2);
        call.reply().bulk(Long.toString(micros / 1_000_000));
        call.reply().bulk(Long.toString(micros % 1_000_000));
    }
}

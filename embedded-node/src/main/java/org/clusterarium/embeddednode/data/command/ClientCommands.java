package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.jspecify.annotations.Nullable;

/** CLIENT and its sub-commands (clientCommand, networking.c). */
public final class ClientCommands {
    private static final int KILL_BY_ADDRESS = 3;
    private final ServerEnvironment node;
    private final ClientListing listing;
    private final TrackingCommands tracking;

    public ClientCommands(ServerEnvironment node, Tracking tracking) {
        this.tracking = new TrackingCommands(node, tracking);
        this.node = node;
        this.listing = new ClientListing(node);
    }

    public List<CommandSpec> specs() {
        return HelpCommand.withHelp(
                "client",
                Stream.of(
                                baseSpecs(),
                                tracking.specs(),
                                newerSpecs(node.config().get(Directives.ANSWER_AS)))
                        .flatMap(List::stream)
                        .toArray(CommandSpec[]::new));
    }

    private List<CommandSpec> baseSpecs() {
        return List.of(
                command("client|id", call -> call.reply().integer(call.client().shownId())),
                command("client|getname", this::getname),
                command("client|setname", this::setname),
                command("client|info", call -> call.reply().verbatim(listing.line(call.client()) + "\n")),
                command("client|list", call -> call.reply().verbatim(listing.list(call.args()))),
                command("client|kill", this::kill),
                command("client|pause", this::pause),
                command("client|unpause", this::unpause),
                command("client|reply", ClientCommands::reply),
                command("client|unblock", this::unblock),
                command("client|no-evict", this::noEvict));
    }

    /** The sub-commands added after redis-server 7.0 that the emulated version has. */
    private List<CommandSpec> newerSpecs(ServerVersion version) {
        CommandSpec info = command("client|setinfo", ClientCommands::setInfo);
        CommandSpec touch = command("client|no-touch", ClientCommands::noTouch);
        // No client capability affects this node's replies.
        CommandSpec capabilities = command("client|capa", call -> call.reply().ok());
        if (!version.isNewerThanRedis7()) {
            return List.of();
        }
        return version.isValkey() ? List.of(info, touch, capabilities) : List.of(info, touch);
    }

    private static void setInfo(CommandCall call) {
        byte[][] args = call.args();
        boolean name = Arguments.is(args[2], "lib-name");
        if (!name && !Arguments.is(args[2], "lib-ver")) {
            throw new CommandError("ERR Unrecognized option '" + Arguments.text(args[2]) + "'");
        }
        if (!isPlain(args[3])) {
            throw new CommandError("ERR " + (name ? "lib-name" : "lib-ver")
                    + " cannot contain spaces, newlines or special characters.");
        }
        if (name) {
            call.client().libraryName = Arguments.text(args[3]);
        } else {
            call.client().libraryVersion = Arguments.text(args[3]);
        }
        call.reply().ok();
    }

    /** CLIENT NO-TOUCH only validates its argument, because this node never evicts keys. */
    private static void noTouch(CommandCall call) {
        Arguments.either(call.args()[2], "on", "off");
        call.reply().ok();
    }

    private void getname(CommandCall call) {
        if (call.client().name.isEmpty()) {
            call.reply().nullBulk();
        } else {
            call.reply().bulk(call.client().name);
        }
    }

    private void setname(CommandCall call) {
        call.client().name = Arguments.text(checkedName(call.args()[2]));
        call.reply().ok();
    }

    /** Returns the client name; fails if it has spaces, control characters or non-ASCII bytes. */
    static byte[] checkedName(byte[] name) {
        if (!isPlain(name)) {
            throw new CommandError("ERR Client names cannot contain spaces, newlines or special characters.");
        }
        return name;
    }

    private static boolean isPlain(byte[] text) {
        for (byte letter : text) {
            if (letter < '!' || letter > '~') {
                return false;
            }
        }
        return true;
    }

    private void pause(CommandCall call) {
        byte[][] args = call.args();
        if (args.length > 4) {
            throw CommandError.subcommandSyntax("client", args[1]);
        }
        boolean all = args.length < 4 || Arguments.is(args[3], "all");
        if (!all && !Arguments.is(args[3], "write")) {
            throw new CommandError("ERR CLIENT PAUSE mode must be WRITE or ALL");
        }
        long millis = BlockTime.millis(args[2]);
        if (millis > Long.MAX_VALUE - node.nowMillis()) {
            throw new CommandError("ERR timeout is out of range");
        }
        node.clients().pauseUntil(node.nowMillis() + millis, all);
        call.reply().ok();
    }

    private void unpause(CommandCall call) {
        node.clients().unpause();
        call.reply().ok();
    }

    private static void reply(CommandCall call) {
        Client client = call.client();
        byte[] mode = call.args()[2];
        if (Arguments.is(mode, "on")) {
            client.replyMode = Client.ReplyMode.ON;
            call.reply().ok();
        } else if (Arguments.is(mode, "off")) {
            client.replyMode = Client.ReplyMode.OFF;
        } else if (Arguments.is(mode, "skip")) {
            if (client.replyMode == Client.ReplyMode.ON) {
                client.replyMode = Client.ReplyMode.SKIP_NEXT;
            }
        } else {
            throw CommandError.syntax();
        }
    }

    private void unblock(CommandCall call) {
        byte[][] args = call.args();
        if (args.length > 4) {
            throw CommandError.subcommandSyntax("client", args[1]);
        }
        boolean byError = args.length > 3 && Arguments.is(args[3], "error");
        if (args.length == 4 && !byError && !Arguments.is(args[3], "timeout")) {
            throw new CommandError("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
        }
        long id = Arguments.integer(args[2]);
        for (Client client : List.copyOf(node.clients().all())) {
            Consumer<@Nullable String> end = client.endBlock;
            if (client.shownId() == id && client.blocked && end != null) {
                end.accept(byError ? "UNBLOCKED client unblocked via CLIENT UNBLOCK" : null);
                call.reply().integer(1);
                return;
            }
        }
        call.reply().integer(0);
    }

    private void noEvict(CommandCall call) {
        call.client().noEvict = Arguments.either(call.args()[2], "on", "off");
        call.reply().ok();
    }

    /** CLIENT KILL in its old form (address) and its new one (filters). */
    private void kill(CommandCall call) {
        byte[][] args = call.args();
        if (args.length == KILL_BY_ADDRESS) {
            String address = Arguments.text(args[2]);
            if (kill(call, client -> client.remoteAddress().equals(address)) == 0) {
                throw new CommandError("ERR No such client");
            }
            call.reply().ok();
            return;
        }
        if (args.length % 2 != 0) {
            throw CommandError.syntax();
        }
        boolean skipMe = true;
        Predicate<Client> wanted = client -> true;
        for (int at = 2; at < args.length; at += 2) {
            if (Arguments.is(args[at], "skipme")) {
                skipMe = Arguments.either(args[at + 1], "yes", "no");
            } else {
                wanted = wanted.and(filter(args[at], args[at + 1]));
            }
        }
        boolean spare = skipMe;
        Client me = call.client();
        Predicate<Client> chosen = wanted.and(client -> !spare || client != me);
        call.reply().integer(kill(call, chosen));
    }

    private Predicate<Client> filter(byte[] name, byte[] value) {
        String text = Arguments.text(value);
        if (Arguments.is(name, "id")) {
            long id = Arguments.atLeast(value, 1, "ERR client-id should be greater than 0");
            return client -> client.shownId() == id;
        }
        if (Arguments.is(name, "addr")) {
            return client -> client.remoteAddress().equals(text);
        }
        if (Arguments.is(name, "laddr")) {
            return client -> client.localAddress().equals(text);
        }
        if (Arguments.is(name, "type")) {
            return ClientListing.ofType(value);
        }
        if (Arguments.is(name, "user")) {
            if (!node.access().exists(text)) {
                throw new CommandError("ERR No such user '" + text + "'");
            }
            return client -> client.user != null && client.user.name().equals(text);
        }
        throw CommandError.syntax();
    }

    private int kill(CommandCall call, Predicate<Client> chosen) {
        List<Client> victims = node.clients().all().stream().filter(chosen).collect(Collectors.toList());
        for (Client victim : victims) {
            if (victim == call.client()) {
                victim.closing = true;
            } else {
                node.clients().close(victim);
            }
        }
        return victims.size();
    }
}

package org.clusterarium.embeddednode.data.acl;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.clusterarium.embeddednode.core.User;
import org.clusterarium.embeddednode.data.command.AclCategories;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.Command;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.data.command.HelpCommand;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** ACL and its sub-commands (aclCommand, acl.c). */
public final class AclCommands {
    private static final int MAX_BITS = 4096;
    private static final int DEFAULT_BITS = 256;
    private static final int LOG_SHOWN = 10;

    private final ServerEnvironment node;
    private final AccessControl access;
    private final AclFileCommands files;

    public AclCommands(ServerEnvironment node, AccessControl access, AclFileCommands files) {
        this.node = node;
        this.access = access;
        this.files = files;
    }

    public List<CommandSpec> specs() {
        return HelpCommand.withHelp(
                "acl",
                command("acl|cat", this::cat),
                command("acl|deluser", this::delete),
                command("acl|dryrun", this::dryRun),
                command("acl|genpass", this::generatePassword),
                command("acl|getuser", this::get),
                command("acl|list", call -> list(call, user -> "user " + user.key() + " " + user.described())),
                command("acl|load", files::load),
                command("acl|log", this::log),
                command("acl|save", files::save),
                command("acl|setuser", this::set),
                command("acl|users", call -> list(call, AclUser::key)),
                command("acl|whoami", AclCommands::whoami));
    }

    private static void whoami(CommandCall call) {
        User user = call.client().user;
        call.reply().bulk(user == null ? AccessControl.DEFAULT : user.name());
    }

    private void cat(CommandCall call) {
        byte[][] args = call.args();
        if (args.length > 3) {
            throw CommandError.subcommandSyntax("acl", args[1]);
        }
        List<String> names = new ArrayList<>(AclCategories.ALL);
        if (args.length == 3) {
            CommandIndex index = access.index();
            String category = Latin.lower(Latin.text(args[2]));
            if (!index.isCategory(category)) {
                throw new CommandError("ERR Unknown category '" + Arguments.printable(args[2], 128) + "'");
            }
            names.clear();
            index.members(category).stream()
                    .forEach(number -> names.add(index.command(number).spec().name()));
        }
        call.reply().array(names, call.reply()::bulk);
    }

    private void list(CommandCall call, Function<AclUser, String> line) {
        call.reply().array(access.users(), user -> call.reply().bulk(Latin.bytes(line.apply(user))));
    }

    private void set(CommandCall call) {
        byte[][] args = call.args();
        String name = Latin.text(args[2]);
        if (Latin.hasSpaces(name)) {
            throw new CommandError("ERR Usernames can't contain spaces or null characters");
        }
        List<String> words = new ArrayList<>();
        for (int at = 3; at < args.length; at++) {
            words.add(Latin.text(args[at]));
        }
        List<String> open = new ArrayList<>();
        List<String> rules = UserRules.mergeSelectors(words, open);
        if (rules == null) {
            throw new CommandError("ERR Unmatched parenthesis in acl selector starting at '"
                    + Latin.toUnicode(open.get(open.size() - 1)) + "'.");
        }
        AclUser staged = access.newUser(name);
        AclUser before = access.user(name);
        if (before != null) {
            staged.copyFrom(before);
        }
        for (String rule : rules) {
            try {
                UserRules.apply(staged, rule, access.allChannelsByDefault());
            } catch (RuleException e) {
                throw new CommandError(
                        "ERR Error in ACL SETUSER modifier '" + Latin.toUnicode(rule) + "': " + e.text());
            }
        }
        access.set(name, staged, call.client());
        call.reply().ok();
    }

    private void delete(CommandCall call) {
        List<String> names = new ArrayList<>();
        for (int at = 2; at < call.args().length; at++) {
            names.add(Latin.text(call.args()[at]));
        }
        if (names.contains(AccessControl.DEFAULT)) {
            throw new CommandError("ERR The 'default' user cannot be removed");
        }
        call.reply()
                .integer(names.stream()
                        .filter(name -> access.remove(name, call.client()))
                        .count());
    }

    private void get(CommandCall call) {
        ReplyWriter reply = call.reply();
        AclUser user = access.user(Latin.text(call.args()[2]));
        if (user == null) {
            reply.nullBulk();
            return;
        }
        reply.map(6);
        reply.bulk("flags");
        reply.set(user.flags(), reply::bulk);
        reply.bulk("passwords");
        reply.array(user.passwords(), reply::bulk);
        describe(reply, user.root());
        reply.bulk("selectors");
        List<Selector> more = user.selectors().subList(1, user.selectors().size());
        reply.array(more.size());
        for (Selector selector : more) {
            reply.map(3);
            describe(reply, selector);
        }
    }

    private static void describe(ReplyWriter reply, Selector selector) {
        reply.field("commands", Latin.bytes(CommandRules.of(selector.commands())));
        reply.field("keys", Latin.bytes(selector.describeKeys()));
        reply.field("channels", Latin.bytes(selector.describeChannels()));
    }

    private void generatePassword(CommandCall call) {
        byte[][] args = call.args();
        if (args.length > 3) {
            throw CommandError.subcommandSyntax("acl", args[1]);
        }
        long bits = args.length == 3 ? Arguments.integer(args[2]) : DEFAULT_BITS;
        if (bits <= 0 || bits > MAX_BITS) {
            throw new CommandError("ERR ACL GENPASS argument must be the number of bits for the output password, a "
                    + "positive number up to " + MAX_BITS);
        }
        call.reply().bulk(node.random().nextHex((int) (bits + 3) / 4));
    }

    private void log(CommandCall call) {
        byte[][] args = call.args();
        if (args.length > 3) {
            throw CommandError.subcommandSyntax("acl", args[1]);
        }
        if (args.length == 3 && Arguments.is(args[2], "reset")) {
            access.log().reset();
            call.reply().ok();
            return;
        }
        access.log().write(call.reply(), args.length == 3 ? Arguments.integer(args[2]) : LOG_SHOWN);
    }

    private void dryRun(CommandCall call) {
        byte[][] args = call.args();
        AclUser user = access.user(Latin.text(args[2]));
        if (user == null) {
            throw new CommandError("ERR User '" + Arguments.text(args[2]) + "' not found");
        }
        byte[][] inner = Arrays.copyOfRange(args, 3, args.length);
        Command command = access.index().ofCall(inner);
        if (command == null || isMissing(command)) {
            throw new CommandError("ERR Command '" + Arguments.text(inner[0]) + "' not found");
        }
        if (!command.acceptsCount(inner.length)) {
            throw CommandError.arity(command.spec().name());
        }
        Denial denial = user.denial(command, inner);
        if (denial == null) {
            call.reply().ok();
            return;
        }
        byte[] object = denial.object();
        call.reply()
                .bulk(
                        object == null
                                ? "This user has no permissions to run the '"
                                        + command.spec().name() + "' command"
                                : "This user has no permissions to access the '" + Arguments.text(object) + "' "
                                        + denial.reason().shown);
    }

    /** Whether ACL DRYRUN cannot judge this command: it is not offered, so its keys are unknown. CLUSTER subcommands have no keys and can be judged. */
    private static boolean isMissing(Command command) {
        return command.isUnsupported && !command.spec().name().startsWith("cluster|");
    }
}

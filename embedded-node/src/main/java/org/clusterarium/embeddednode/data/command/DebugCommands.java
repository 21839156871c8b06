package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.NodeEnvironment;

/** DEBUG as far as tools ask for it. */
public final class DebugCommands {
    private static final double MICROS_PER_SECOND = 1_000_000;
    private static final double MOST_SECONDS = 3600 * 24;

    private final NodeEnvironment node;

    public DebugCommands(NodeEnvironment node) {
        this.node = node;
    }

    public List<CommandSpec> debugSpecs() {
        return List.of(command("debug", this::debug));
    }

    private void debug(CommandCall call) {
        byte[][] args = call.args();
        if (Arguments.is(args[1], "sleep") && args.length == 3) {
            sleep(call);
        } else if (Arguments.is(args[1], "help") && args.length == 2) {
            call.reply().array(2);
            call.reply().simple("DEBUG SLEEP <seconds>");
            call.reply().simple("    Stop the node for that many seconds. Decimals allowed.");
        } else {
            throw CommandError.subcommandSyntax("debug", args[1]);
        }
    }

    private void sleep(CommandCall call) {
        String allowed = node.config().get(Directives.ENABLE_DEBUG_COMMAND);
        boolean local = call.client().remoteAddress().startsWith("127.");
        if (!allowed.equals("yes") && !(allowed.equals("local") && local)) {
            throw new CommandError(
                    "ERR DEBUG command not allowed. If the enable-debug-command option is set to \"local\", you can run it from a "
                            + "local connection, otherwise you need to set this option in the configuration file, and then restart the server.");
        }
        double seconds;
        try {
            seconds = Double.parseDouble(Arguments.text(call.args()[2]));
        } catch (NumberFormatException e) {
            seconds = 0;
        }
        if (!(seconds >= 0 && seconds <= MOST_SECONDS)) {
            throw CommandError.syntax();
        }
        node.emit(new Effect.Sleep((long) (seconds * MICROS_PER_SECOND)));
        call.reply().ok();
    }
}

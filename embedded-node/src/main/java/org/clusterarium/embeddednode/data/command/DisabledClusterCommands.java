package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.core.CommandSpec;

/** Stubs of the cluster commands for a node without cluster mode; they reply that cluster support is disabled. */
public final class DisabledClusterCommands {
    static final String REFUSAL = "ERR This instance has cluster support disabled";

    private DisabledClusterCommands() {}

    public static List<CommandSpec> specs() {
        return Stream.of("cluster", "asking", "readonly", "readwrite")
                .map(name -> command(name, call -> {
                    throw new CommandError(REFUSAL);
                }))
                .toList();
    }
}

package org.clusterarium.model.migration;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.AclRules;

/** The commands that write on one server. Subcommands are tracked separately, because in Valkey 9 one subcommand of CLUSTER writes. */
public final class WriteCommands {
    private static final int FLAGS = 2;
    private static final int SUBCOMMANDS = 9;

    private final Set<String> names = new HashSet<>();
    /** For each write command in lower case, the names by which an ACL rule can mean it. */
    private final Map<String, Set<String>> ruleNames = new HashMap<>();

    /** @param table the answer to COMMAND */
    public WriteCommands(NodeReply table) {
        table.items().forEach(this::read);
    }

    private void read(NodeReply command) {
        List<NodeReply> fields = command.items();
        if (fields.size() > FLAGS && fields.get(FLAGS).items().contains(NodeReply.Text.of("write"))) {
            String name = fields.getFirst().name().orElse("");
            names.add(name.toUpperCase(Locale.ROOT));
            ruleNames.put(name, AclRules.namesOf(command));
        }
        if (fields.size() > SUBCOMMANDS) {
            fields.get(SUBCOMMANDS).items().forEach(this::read);
        }
    }

    /** @param name such as {@code SET} or {@code xgroup|create} */
    public boolean contains(String name) {
        return names.contains(name.toUpperCase(Locale.ROOT));
    }

    public boolean contains(NodeCommand command) {
        return names.contains(command.name()) || command.size() > 1 && contains(command.name() + "|" + command.text(1));
    }

    /** Whether an ACL rule names a write command. A rule can name a command with all its subcommands, or with only one first argument. */
    private boolean isNamedBy(String rule) {
        String name = rule.toUpperCase(Locale.ROOT) + "|";
        return names.stream().anyMatch(write -> (write + "|").startsWith(name) || name.startsWith(write + "|"));
    }

    /** Whether ACL rules can permit a write. A category that has writes counts even if later rules take them away one by one. */
    public boolean mayBePermittedBy(AclRules rules) {
        return rules.grantedAfterRevoking("@write").stream()
                .anyMatch(name -> AclRules.isCategoryWithWrites(name) || isNamedBy(name));
    }

    /**
     * Whether ACL rules permit one write command. The last rule that means it decides. For servers without ACL DRYRUN.
     *
     * @param command in lower case
     */
    public boolean isPermitted(String command, AclRules rules) {
        return rules.permits(ruleNames.getOrDefault(command, Set.of(command, "@all")))
                .orElse(false);
    }
}

package org.clusterarium.app.engine.migration;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.clusterarium.app.engine.operation.ServerFeatures;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.topology.NodeAddress;

/** Copies the function libraries of the source to every master of the target. Libraries that the source never had are kept. */
final class Libraries {
    private static final NodeCommand LIST = NodeCommand.of("FUNCTION", "LIST", "WITHCODE");

    private final Set<String> seen = new HashSet<>();

    /** The code of each library by its name; none if the server has no functions, or this user may not read them. */
    static Map<String, String> at(Links links, NodeAddress server) {
        NodeReply reply = links.tryAsk(server, LIST);
        if (reply instanceof NodeReply.Error error
                && MigrationException.answered(server, "FUNCTION", error).isTransient()) {
            throw MigrationException.answered(server, "FUNCTION", error);
        }
        return ServerFeatures.libraries(reply);
    }

    /** The function libraries of all masters together, with their code by name. */
    static Map<String, String> of(Links links, Layout layout) {
        Map<String, String> libraries = new HashMap<>();
        layout.addresses().forEach(master -> at(links, master).forEach(libraries::putIfAbsent));
        return libraries;
    }

    /** @param libraries of the source */
    void copy(Map<String, String> libraries, Target target) {
        seen.addAll(libraries.keySet());
        for (NodeAddress master : target.layout().addresses()) {
            Map<String, String> present = at(target.links(), master);
            for (String name : seen) {
                String code = libraries.get(name);
                if (!Objects.equals(code, present.get(name))) {
                    NodeCommand change = code == null
                            ? NodeCommand.of("FUNCTION", "DELETE", name)
                            : NodeCommand.of("FUNCTION", "LOAD", "REPLACE", code);
                    target.links().ask(master, change);
                    if (!Objects.equals(code, at(target.links(), master).get(name))) {
                        throw new MigrationException(Notice.Kind.NO_EFFECT, master.hostAndPort(), change.words());
                    }
                }
            }
        }
    }
}

package org.clusterarium.app.migration;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.clusterarium.app.operation.frame.FunctionLibraries;
import org.clusterarium.model.migration.Command;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.topology.NodeAddress;

/** Gives every master of the target the function libraries of the source. Libraries that only the target ever had stay. */
final class Libraries {
    private static final Command LIST = Command.of("FUNCTION", "LIST", "WITHCODE");

    private final Set<String> seen = new HashSet<>();

    /** The code of each library by its name; none if the server does not tell. */
    static Map<String, String> at(Links links, NodeAddress server) {
        return FunctionLibraries.of(links.tryAsk(server, LIST));
    }

    void copy(Links source, Layout from, Target target) {
        Map<String, String> libraries = new HashMap<>();
        from.addresses().forEach(master -> at(source, master).forEach(libraries::putIfAbsent));
        seen.addAll(libraries.keySet());
        for (NodeAddress master : target.layout().addresses()) {
            Map<String, String> present = at(target.links(), master);
            for (String name : seen) {
                String code = libraries.get(name);
                if (code == null && present.containsKey(name) && from.isComplete()) {
                    target.links().ask(master, Command.of("FUNCTION", "DELETE", name));
                } else if (code != null && !code.equals(present.get(name))) {
                    target.links().ask(master, Command.of("FUNCTION", "LOAD", "REPLACE", code));
                }
            }
        }
    }
}

package org.clusterarium.app.operation;

import java.util.LinkedHashMap;
import java.util.Map;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;

/** Libraries of functions of a server, as FUNCTION LIST WITHCODE tells them. */
public final class FunctionLibraries {
    public static final NodeCommand QUESTION = NodeCommand.of("FUNCTION", "LIST", "WITHCODE");

    private FunctionLibraries() {}

    /** The code of each library by its name; none from servers before 7.0. */
    public static Map<String, String> of(NodeReply reply) {
        Map<String, String> libraries = new LinkedHashMap<>();
        if (reply instanceof NodeReply.Sequence all) {
            for (NodeReply library : all.items()) {
                String code = field(library, "library_code");
                if (!code.isEmpty()) {
                    libraries.put(field(library, "library_name"), code);
                }
            }
        }
        return libraries;
    }

    private static String field(NodeReply library, String name) {
        if (library instanceof NodeReply.Sequence fields) {
            for (int i = 0; i + 1 < fields.items().size(); i += 2) {
                if (fields.items().get(i).text().filter(name::equals).isPresent()) {
                    return fields.items().get(i + 1) instanceof NodeReply.Text text ? text.exact() : "";
                }
            }
        }
        return "";
    }
}

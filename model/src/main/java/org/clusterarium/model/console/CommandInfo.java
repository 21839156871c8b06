package org.clusterarium.model.console;

import java.util.List;
import java.util.Set;

/**
 * A command as a server describes it.
 *
 * @param name with its sub-command, in capitals, such as {@code CONFIG GET}
 * @param traits flags and ACL categories, such as {@code readonly} and {@code @dangerous}
 * @param summary empty, like the following components, for most modules and for servers before 7.0
 * @param arguments such as {@code key value [NX|XX]}
 * @param options words that may stand among the arguments, such as {@code NX}
 * @param since the version that introduced it
 * @param complexity such as {@code O(1)}
 */
public record CommandInfo(
        String name,
        Set<String> traits,
        String summary,
        String arguments,
        List<String> options,
        String since,
        String complexity) {}

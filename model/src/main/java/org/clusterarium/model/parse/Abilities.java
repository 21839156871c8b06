package org.clusterarium.model.parse;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;

/**
 * What a server can do, found out by asking it. A server has an ability if COMMAND INFO lists its command, whichever version it reports.
 *
 * <p>COMMAND INFO cannot show options and behaviour, and it leaves out commands that an operator has disabled. For these, the server must list a data command of
 * the same release, and must not report an older version. So a disabled command counts as present: an operation then refuses and names it, instead of going
 * around the operator's decision. If the server refuses COMMAND INFO, its version decides. A server that hides its version too is treated like Redis 4.0.
 *
 * @param present the abilities that the server has
 */
public record Abilities(Set<Ability> present) {
    private static final List<String> NAMES = Stream.of(Ability.values())
            .flatMap(ability -> Stream.concat(ability.command().stream(), Stream.of(ability.commandOfSameRelease())))
            .distinct()
            .toList();

    private static final Abilities NONE = new Abilities(Set.of());

    /** The commands that ask a server. They change nothing. Give their replies to {@link #of(List)}. */
    public static final List<NodeCommand> QUESTIONS = List.of(
            NodeCommand.of("INFO", "server"),
            NodeCommand.of(
                    "COMMAND", Stream.concat(Stream.of("INFO"), NAMES.stream()).toArray(String[]::new)));

    public Abilities {
        present = Set.copyOf(present);
    }

    /** @param replies to {@link #QUESTIONS}, in their order; errors and missing answers are allowed */
    public static Abilities of(List<NodeReply> replies) {
        Optional<ReportedVersion> version = ReportedVersion.of(InfoReply.of(replies.get(0)));
        List<NodeReply> described = replies.get(1).items();
        // Judge the Java node by its version. It behaves like Redis 7.0, but does not have all of its commands.
        boolean isJavaNode = version.filter(server -> server.product() == ReportedVersion.Product.CLUSTERARIUM)
                .isPresent();
        if (described.size() != NAMES.size() || isJavaNode) {
            return version.map(Abilities::ofRelease).orElse(NONE);
        }
        Predicate<String> isListed =
                name -> !described.get(NAMES.indexOf(name)).items().isEmpty();
        return where(ability -> ability.command().filter(isListed).isPresent()
                || isListed.test(ability.commandOfSameRelease())
                        && version.filter(ability::isNewerThan).isEmpty());
    }

    /** The abilities that this release has when nothing is changed. */
    public static Abilities ofRelease(ReportedVersion version) {
        return where(ability -> !ability.isNewerThan(version));
    }

    /**
     * The abilities of a release as a poll names it. Use this only for options and behaviour, which a server cannot be asked about.
     *
     * @param version such as {@code redis 7.0.15}; any other text gives no ability
     */
    public static Abilities ofRelease(String version) {
        return ReportedVersion.named(version).map(Abilities::ofRelease).orElse(NONE);
    }

    /** The abilities that all of these servers have. */
    public static Abilities sharedBy(Collection<Abilities> servers) {
        return where(ability -> servers.stream().allMatch(server -> server.has(ability)));
    }

    private static Abilities where(Predicate<Ability> isPresent) {
        return new Abilities(Stream.of(Ability.values()).filter(isPresent).collect(Collectors.toSet()));
    }

    public boolean has(Ability ability) {
        return present.contains(ability);
    }
}

package org.clusterarium.model.migration;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.clusterarium.model.text.RecordCodec;

/**
 * The state of a migration that is saved in its file. The progress is stored in the target instead.
 *
 * @param from the deployment that applications use
 * @param to the deployment that follows it
 * @param accepted risks
 * @param closed the rights that were taken from the users of a deployment, to make it read-only
 * @param switches how often the applications have changed sides
 * @param lastStream the highest number that a stream has had
 * @param redirect the user's command, which may be blank. Present from a switch until the clients have been redirected
 */
public record MigrationRecord(
        Side from,
        Side to,
        Set<Notice.Kind> accepted,
        List<Rights> closed,
        int switches,
        int lastStream,
        @RecordCodec.Exact Optional<String> redirect) {

    /** @param servers as {@code host:port}, by which the deployment is recognised */
    public record Side(String name, List<String> servers) {
        Side with(List<String> more) {
            return new Side(
                    name,
                    Stream.concat(servers.stream(), more.stream()).distinct().toList());
        }
    }

    /**
     * @param deployment name of the side
     * @param server as {@code host:port}
     * @param user or a role, after {@link MigrationUsers#ROLE}
     * @param commands as ACL GETUSER returns them, such as {@code +@all -debug}
     */
    public record Rights(String deployment, String server, String user, String commands) {}

    /** Creates a new record. If both names are equal, as for two masters of the same Sentinels, the second gets a number: rights are looked up by name. */
    public static MigrationRecord of(String from, String to) {
        return new MigrationRecord(
                new Side(from, List.of()),
                new Side(to.equals(from) ? to + " (2)" : to, List.of()),
                Set.of(),
                List.of(),
                0,
                0,
                Optional.empty());
    }

    /** Returns a copy in which the current servers of each side are added to those already recorded. */
    public MigrationRecord withServers(List<String> ofFrom, List<String> ofTo) {
        return new MigrationRecord(from.with(ofFrom), to.with(ofTo), accepted, closed, switches, lastStream, redirect);
    }

    public MigrationRecord withStream(int number) {
        return new MigrationRecord(from, to, accepted, closed, switches, number, redirect);
    }

    public MigrationRecord accepting(Set<Notice.Kind> more) {
        Set<Notice.Kind> all = new TreeSet<>(accepted);
        all.addAll(more);
        return new MigrationRecord(from, to, all, closed, switches, lastStream, redirect);
    }

    public MigrationRecord withClosed(List<Rights> rights) {
        return new MigrationRecord(from, to, accepted, rights, switches, lastStream, redirect);
    }

    public List<Rights> closedAt(String deployment) {
        return closed.stream()
                .filter(rights -> rights.deployment().equals(deployment))
                .toList();
    }

    /** @param command that redirects the applications; empty for none */
    public MigrationRecord switched(String command) {
        return new MigrationRecord(to, from, accepted, closed, switches + 1, lastStream, Optional.of(command));
    }

    public MigrationRecord redirecting(Optional<String> command) {
        return new MigrationRecord(from, to, accepted, closed, switches, lastStream, command);
    }
}

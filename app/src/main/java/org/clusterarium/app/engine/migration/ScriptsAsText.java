package org.clusterarium.app.engine.migration;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice;

/** Finds the keys that a script may have changed, where the source passes on its text or its hash in place of its writes. For one thread. */
final class ScriptsAsText {
    private final Values values;
    private final Set<Integer> databases;

    ScriptsAsText(Values values) {
        this.values = values;
        databases = new TreeSet<>(values.from().keys().keySet());
    }

    /**
     * A script can select another database, so each key that it names counts in all databases that are in use. The first call of a script has its text.
     *
     * @param named the keys of the call
     * @throws MigrationException unless the user has said that scripts change only the keys that they name
     */
    List<Key> keysOf(NodeCommand call, List<Key> named) {
        values.require(Notice.Kind.SCRIPT_KEYS, values.from().name());
        if (call.text(1).toLowerCase(Locale.ROOT).contains("select")) {
            IntStream.range(0, values.from().databases()).forEach(databases::add);
        }
        named.forEach(key -> databases.add(key.database()));
        Stream<Key> elsewhere = databases.stream()
                .filter(database -> database < values.to().databases())
                .flatMap(database -> named.stream().map(key -> new Key(database, key.name())));
        return Stream.concat(named.stream(), elsewhere).distinct().toList();
    }
}

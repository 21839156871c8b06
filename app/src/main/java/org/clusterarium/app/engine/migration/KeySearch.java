package org.clusterarium.app.engine.migration;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.key.Bless;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A scan for the keys of one kind, which the servers pick out themselves.
 *
 * @param question gives the command for a cursor
 */
record KeySearch(Function<String, NodeCommand> question) {
    private static final int KEYS_PER_SCAN = 1_000;

    static final KeySearch ALL = new KeySearch(cursor -> NodeCommand.of("SCAN", cursor, "COUNT", KEYS_PER_SCAN));
    static final KeySearch BLESSED = new KeySearch(Bless::scan);

    /** Needs Redis 6.0. */
    static KeySearch ofType(String type) {
        return new KeySearch(cursor -> NodeCommand.of("SCAN", cursor, "COUNT", KEYS_PER_SCAN, "TYPE", type));
    }

    /**
     * Passes the keys on page by page, also empty pages. Returns false if the receiver has ended the search.
     *
     * @param databases only those below this number are searched
     * @param maxPages of each master and database
     * @param goesOn receives a page, and says whether it wants another one
     */
    boolean run(Links links, Layout layout, int databases, int maxPages, Predicate<List<Key>> goesOn) {
        for (NodeAddress master : layout.addresses()) {
            for (int database : links.info(master, "keyspace")
                    .keysByDatabase()
                    .headMap(databases)
                    .keySet()) {
                String cursor = "0";
                for (int pages = 0; pages < maxPages && (pages == 0 || !cursor.equals("0")); pages++) {
                    NodeCommand scan = question.apply(cursor);
                    NodeReply page = Links.required(master, scan, links.tryAsk(master, database, scan));
                    if (!goesOn.test(Links.keys(database, page))) {
                        return false;
                    }
                    cursor = page.items().getFirst().exact();
                }
            }
        }
        return true;
    }
}

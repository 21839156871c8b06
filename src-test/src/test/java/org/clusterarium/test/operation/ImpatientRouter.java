package org.clusterarium.test.operation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.test.server.RespClient;
import org.clusterarium.test.server.RespClient.ErrorReply;

/** Sends commands and transactions to the node that serves their slot. It follows redirects, but never waits for a slot that is moving or down. For one thread. */
final class ImpatientRouter implements AutoCloseable {
    private static final int MAX_REDIRECTS = 4;

    private final List<Integer> seeds;
    private final Map<List<Integer>, RespClient> connections = new HashMap<>();
    private final Map<Integer, Integer> portsBySlot = new HashMap<>();
    private final Runnable onRedirect;
    private int nextSeed;

    ImpatientRouter(List<Integer> seeds, Runnable onRedirect) {
        this.seeds = seeds;
        this.onRedirect = onRedirect;
    }

    /**
     * Returns the reply to the last command. An {@link ErrorReply} means that nothing was changed.
     *
     * @throws IOException if the connection broke: the commands may or may not have run
     */
    Object send(KeyGroup group, List<List<String>> commands) throws IOException {
        int port = portsBySlot.computeIfAbsent(group.slot(), any -> seeds.get(nextSeed++ % seeds.size()));
        boolean isAsking = false;
        for (int redirects = 0; ; redirects++) {
            List<Object> replies = exchange(group, port, isAsking, commands);
            if (!(replies.getLast() instanceof ErrorReply) || redirects == MAX_REDIRECTS) {
                return replies.getLast();
            }
            ErrorReply first = (ErrorReply) replies.stream()
                    .filter(ErrorReply.class::isInstance)
                    .findFirst()
                    .orElseThrow();
            String code = first.text().split(" ")[0];
            isAsking = code.equals("ASK");
            if (!isAsking && !code.equals("MOVED")) {
                if (code.equals("CLUSTERDOWN")) {
                    portsBySlot.remove(group.slot());
                }
                return first;
            }
            port = Integer.parseInt(first.text().substring(first.text().lastIndexOf(':') + 1));
            if (isAsking) {
                onRedirect.run();
            } else {
                portsBySlot.put(group.slot(), port);
            }
        }
    }

    private List<Object> exchange(KeyGroup group, int port, boolean isAsking, List<List<String>> commands)
            throws IOException {
        List<Integer> place = List.of(port, group.database());
        if (!connections.containsKey(place)) {
            try {
                connections.put(place, RespClient.impatient("127.0.0.1", port, ""));
                connections.get(place).select(group.database());
            } catch (IOException down) {
                drop(place);
                return List.of(new ErrorReply("CLUSTERDOWN " + down.getMessage()));
            }
        }
        RespClient connection = connections.get(place);
        try {
            if (isAsking) {
                connection.call("ASKING");
            }
            return pipeline(connection, commands);
        } catch (IOException broken) {
            drop(place);
            throw broken;
        }
    }

    /** Sends all commands, and then reads their replies. */
    static List<Object> pipeline(RespClient connection, List<List<String>> commands) throws IOException {
        for (List<String> command : commands) {
            connection.send(command);
        }
        List<Object> replies = new ArrayList<>();
        while (replies.size() < commands.size()) {
            replies.add(connection.reply());
        }
        return replies;
    }

    private void drop(List<Integer> place) throws IOException {
        RespClient broken = connections.remove(place);
        if (broken != null) {
            broken.close();
        }
    }

    @Override
    public void close() throws IOException {
        for (RespClient connection : connections.values()) {
            connection.close();
        }
    }
}

package org.clusterarium.app.collector;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The users that own the TCP connections of this computer. Only Linux tells them, see proc_net(5). A forwarding by sshd belongs to the user who logged in. */
record SocketOwners(List<String> lines) {
    private static final int LOCAL = 1;
    private static final int REMOTE = 2;
    private static final int STATE = 3;
    private static final int USER = 7;
    private static final String ROOT = "0";

    /** A closed socket shows the user 0, so no other state proves anything. */
    private static final String ESTABLISHED = "01";

    static SocketOwners now() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            if (Files.isReadable(table)) {
                lines.addAll(Files.readAllLines(table));
            }
        }
        return new SocketOwners(lines);
    }

    /** Whether the client of a connection is known to run as the same user as its server, or as root. */
    boolean isOwner(InetSocketAddress client, InetSocketAddress server) throws UnknownHostException {
        Optional<String> user = userOf(client, server);
        return user.isPresent() && (user.get().equals(ROOT) || user.equals(userOf(server, client)));
    }

    private Optional<String> userOf(InetSocketAddress local, InetSocketAddress remote) throws UnknownHostException {
        for (String line : lines) {
            String[] words = line.strip().split(" +", -1);
            if (words.length > USER
                    && words[STATE].equals(ESTABLISHED)
                    && address(words[LOCAL]).equals(local)
                    && address(words[REMOTE]).equals(remote)) {
                return Optional.of(words[USER]);
            }
        }
        return Optional.empty();
    }

    /** Linux prints each four bytes of an address as a number in the byte order of the processor. */
    private static InetSocketAddress address(String word) throws UnknownHostException {
        int colon = word.indexOf(':');
        ByteBuffer host = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
        for (int from = 0; from < colon; from += 2 * Integer.BYTES) {
            host.putInt(HexFormat.fromHexDigits(word, from, from + 2 * Integer.BYTES));
        }
        return new InetSocketAddress(
                InetAddress.getByAddress(host.array()), HexFormat.fromHexDigits(word, colon + 1, word.length()));
    }
}

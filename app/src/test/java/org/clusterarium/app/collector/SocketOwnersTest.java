package org.clusterarium.app.collector;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SocketOwnersTest {
    private static final InetSocketAddress CLIENT = new InetSocketAddress("127.0.0.1", 0xC001);
    private static final InetSocketAddress COLLECTOR = new InetSocketAddress("127.0.0.1", 0x2507);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            the owner                   | 0100007F:C001 | 01 | 1000 | true
            root                        | 0100007F:C001 | 01 | 0    | true
            another user                | 0100007F:C001 | 01 | 1001 | false
            a socket that was closed    | 0100007F:C001 | 05 | 0    | false
            the port of another address | 0200007F:C001 | 01 | 1000 | false
            """)
    void onlyTheOwnerAndRootAreAccepted(String who, String address, String state, int user, boolean isAccepted)
            throws IOException {
        String queues = " 00000000:00000000 00:00000000 00000000  ";
        String mapped = "0000000000000000FFFF00000100007F";
        SocketOwners owners = new SocketOwners(List.of(
                "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode",
                "   0: " + address + " 0100007F:2507 " + state + queues + user + "        0 61372",
                "   0: " + mapped + ":2507 " + mapped + ":C001 01" + queues + "1000        0 61373"));

        assertThat(owners.isOwner(CLIENT, COLLECTOR)).as(who).isEqualTo(isAccepted);
        assertThat(new SocketOwners(List.of()).isOwner(CLIENT, COLLECTOR)).isFalse();
    }
}

package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.SocketException;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.junit.jupiter.api.Test;

class FailureTextTest {
    /** Which exception has these words depends on how Java connects. */
    @Test
    void aNetworkThatIsNotThereIsNoServerThatRestarted() {
        assertThat(FailureText.kind(new SocketException("Network is unreachable")))
                .isEqualTo(TroubleKind.NO_ROUTE);
        assertThat(FailureText.kind(new ConnectException("Network is unreachable")))
                .isEqualTo(TroubleKind.NO_ROUTE);
        assertThat(FailureText.kind(new SocketException("Connection reset"))).isEqualTo(TroubleKind.LOST);
        assertThat(FailureText.kind(new ConnectException("Connection refused"))).isEqualTo(TroubleKind.REFUSED);
    }

    @Test
    void aServerWithoutAPasswordIsToldInWords() {
        assertThat(FailureText.reply(new TroubleException(TroubleKind.PASSWORD_NOT_WANTED, "")))
                .isEqualTo(new NodeReply.Unreachable("the server has no password", TroubleKind.PASSWORD_NOT_WANTED));
    }
}

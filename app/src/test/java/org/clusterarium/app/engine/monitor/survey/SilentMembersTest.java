package org.clusterarium.app.engine.monitor.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.investigate.Participation;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.words.InvestigationWords;
import org.junit.jupiter.api.Test;

class SilentMembersTest {
    @Test
    void anInvestigationNamesAndCountsTheMembersThatItDoesNotAsk() {
        NodeAddress asked = new NodeAddress("127.0.0.1", 1, 10_001);
        try (ServerGateway gateway =
                new ServerGateway(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.DEFAULT)) {
            Participation result = new NodeInvestigator(
                            new NodeInvestigator.Access(gateway, SecretSupplier.NONE), List.of(asked))
                    .missing(List.of(asked.withoutBus(), new NodeAddress("127.0.0.1", 2, 0)))
                    .participation();

            assertThat(result.asked()).isEqualTo(2);
            assertThat(new InvestigationWords(Locale.ENGLISH).missing(result))
                    .containsExactly("127.0.0.1:2 did not answer. This page shows nothing from there.");
        }
    }
}

package org.clusterarium.app.engine.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class ProductionGuardTest {
    private static final NodeAddress NODE = new NodeAddress("10.0.0.1", 6379, 0);
    private static final NodeAddress LOCAL = new NodeAddress("127.0.0.1", 6379, 0);

    @Test
    void theStrictestOfSeveralLabelsHoldsAndTheNameOfAnyProductionWillDo() {
        List<ConnectionSettings> saved = List.of(
                saved("tests", ConnectionLabel.DEV, NODE),
                saved("shop", ConnectionLabel.PROD, NODE),
                ConnectionSettings.to("shop by night", List.of())
                        .withLastKnown(List.of(NODE))
                        .withLabel(ConnectionLabel.PROD));
        assertThatThrownBy(() -> guard(NODE, saved, "tests").requireForSeeds()).hasMessageContaining("saved as shop,");
        assertThatCode(() -> guard(NODE, saved, "shop").requireForSeeds()).doesNotThrowAnyException();
        assertThatCode(() -> guard(NODE, saved, "shop by night").requireForSeeds())
                .doesNotThrowAnyException();
        assertThatCode(() -> guard(LOCAL, saved, "").requireForSeeds()).doesNotThrowAnyException();
        assertThatThrownBy(() -> guard(LOCAL, saved, "").require(Set.of("10.0.0.1:6379")))
                .hasMessageContaining("--confirm");
    }

    @Test
    void theAuditLogGetsTheNameOfTheSavedConnectionThatLeadsThere() {
        List<ConnectionSettings> saved = List.of(
                saved("tests", ConnectionLabel.DEV, NODE),
                saved("shop", ConnectionLabel.PROD, NODE),
                saved("shop by night", ConnectionLabel.PROD, NODE));
        Set<String> places = Set.of("10.0.0.1:6379");
        assertThat(guard(NODE, saved, "").recognised(places).name()).isEqualTo("shop");
        assertThat(guard(NODE, saved, "shop by night").recognised(places).name())
                .isEqualTo("shop by night");
        assertThat(guard(NODE, List.of(saved("plain", ConnectionLabel.NONE, NODE)), "")
                        .recognised(places)
                        .name())
                .isEqualTo("plain");
        assertThat(guard(LOCAL, saved, "").recognised(Set.of("127.0.0.1:6379")).name())
                .isEqualTo("target");
    }

    @Test
    void aLoopbackAddressBehindAnSshServerIsNotThisMachine() {
        SshSettings tunnel = new SshSettings("bastion", SshSettings.DEFAULT_PORT, "ann", "", "");
        List<ConnectionSettings> saved = List.of(
                saved("shop", ConnectionLabel.PROD, LOCAL).withSsh(tunnel),
                saved("bank", ConnectionLabel.PROD, NODE).withSsh(tunnel));
        assertThatCode(() -> guard(LOCAL, saved, "").requireForSeeds()).doesNotThrowAnyException();
        assertThatThrownBy(() -> guard(NODE, saved, "").requireForSeeds()).hasMessageContaining("saved as bank");
        ConnectionSettings through =
                ConnectionSettings.to("there", List.of(LOCAL)).withSsh(tunnel);
        assertThatThrownBy(() -> new ProductionGuard(through, saved, "").requireForSeeds())
                .hasMessageContaining("saved as shop");
    }

    private static ProductionGuard guard(NodeAddress target, List<ConnectionSettings> saved, String confirmation) {
        return new ProductionGuard(ConnectionSettings.to("target", List.of(target)), saved, confirmation);
    }

    private static ConnectionSettings saved(String name, ConnectionLabel label, NodeAddress seed) {
        return ConnectionSettings.to(name, List.of(seed)).withLabel(label);
    }
}

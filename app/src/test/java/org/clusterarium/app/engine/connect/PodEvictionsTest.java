package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.kubernetes.KubeDeployment;
import org.clusterarium.app.engine.kubernetes.UserKubeconfig;
import org.clusterarium.model.deployment.CommandPolicy.CommandRefusedException;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.kubernetes.KubeTarget;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.plan.RefusedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** There is no kubeconfig here, so a request that passes the guards fails with words about that. */
class PodEvictionsTest {
    private static final Pod POD = new Pod(
            "shop-0",
            "uid",
            "192.0.2.1",
            new Pod.Node("node1", "", Optional.empty()),
            new Pod.Status(true, false, "", 0),
            List.of(new Pod.Container("redis", 6379, false, 0, Optional.empty())),
            Map.of(),
            Map.of(),
            List.of(),
            Map.of());

    @TempDir
    private Path folder;

    @Test
    void anEvictionNeedsOperateAndIsAudited() {
        AuditLog audit = audit(folder);
        try (ServerGateway gateway = gateway(audit)) {
            assertThatThrownBy(() -> evict(gateway)).hasCauseInstanceOf(CommandRefusedException.class);
            assertThat(audit.file()).doesNotExist();

            gateway.switchTo(ConnectionMode.OPERATE);
            assertThatThrownBy(() -> evict(gateway)).hasMessageContaining("kubeconfig");
            assertThat(audit.file()).content().contains("EVICT lab store shop-0", "\"outcome\":\"unknown: ");
        }
    }

    @Test
    void nothingIsEvictedWithoutAnAuditLog() throws IOException {
        try (ServerGateway gateway = gateway(audit(Files.createFile(folder.resolve("no-folder"))))) {
            gateway.switchTo(ConnectionMode.OPERATE);
            assertThatThrownBy(() -> evict(gateway))
                    .hasCauseInstanceOf(RefusedException.class)
                    .hasMessageContaining("no-folder");
        }
    }

    private static void evict(ServerGateway gateway) {
        gateway.forSteps()
                .podAccess()
                .orElseThrow()
                .evict(POD)
                .toCompletableFuture()
                .join();
    }

    private static AuditLog audit(Path place) {
        return new AuditLog(place, ConnectionSettings.to("shop", List.of()), "tester", Clock.systemUTC());
    }

    private static ServerGateway gateway(AuditLog audit) {
        KubeDeployment shop = new KubeDeployment(
                new UserKubeconfig(new Properties(), Map.of()), new KubeTarget("lab", "store", "shop", Map.of()));
        return ServerGateway.forCommandLine(
                GatewayOptions.plain(ConnectionMode.OBSERVE, _ -> Optional.empty(), GatewayLimits.DEFAULT)
                        .through(new KubeTunnel(shop))
                        .withListener(audit));
    }
}

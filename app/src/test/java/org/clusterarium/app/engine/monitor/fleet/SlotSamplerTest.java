package org.clusterarium.app.engine.monitor.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.monitor.fleet.DeploymentRecorder.SlotSampler;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.Audits;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.EmbeddedLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SlotSamplerTest {
    private static final long START = 500_000 * Period.HOUR;

    private final List<SlotSample> kept = new ArrayList<>();

    @Test
    void slotsAreCountedOnceAnHourAndNotDuringTrouble() throws IOException {
        AtomicLong now = new AtomicLong();
        List<Long> minutes = new ArrayList<>();
        SlotSampler sampler = new SlotSampler(
                () -> {
                    minutes.add((now.get() - START) / Period.MINUTE);
                    return SlotSample.of(now.get(), slot -> 1);
                },
                Runnable::run);

        for (long minute = 0; minute < 180; minute++) {
            now.set(START + minute * Period.MINUTE);
            sampler.step(now.get(), minute < 55 || minute >= 70, kept::add);
        }

        assertThat(minutes).containsExactly(2L, 70L, 120L);
        assertThat(kept).hasSize(3);
    }

    @Test
    @Tag("nightly")
    void aCountFindsEachKeyInItsRange() throws LabStartException {
        try (EmbeddedLab lab = EmbeddedLab.start(new LabOptions(3, 3, 0, 0, 15_000))) {
            ConnectionSettings settings = ConnectionSettings.to("shop", lab.seeds());
            try (RemoteSession session =
                    Sessions.watch(settings, SecretSupplier.NONE, Tunnel.NONE, Audits.inTemporaryFolder(settings))) {
                Await.until(
                        "the cluster is up",
                        () -> session.latest().health().ok()
                                && session.latest().topology().coveredSlots().size() == HashSlot.COUNT);
                // the slot of "foo"
                int slot = 12_182;
                NodeAddress owner = session.latest().topology().masters().stream()
                        .filter(node -> node.slots().contains(slot))
                        .findFirst()
                        .orElseThrow()
                        .address();
                try (Socket client = new Socket(owner.host(), owner.port())) {
                    client.getOutputStream().write("SET foo 1\r\n".getBytes(StandardCharsets.US_ASCII));
                    assertThat(client.getInputStream().read()).isEqualTo('+');
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }

                assertThat(session.countSlots().keys())
                        .isEqualTo(SlotSample.of(0, one -> one == slot ? 1 : 0).keys());
            }
        }
    }

    @Test
    void aSampleWaitsWhileTheDiskIsFull() throws IOException {
        SlotSampler sampler = new SlotSampler(() -> SlotSample.of(START, slot -> 1), Runnable::run);
        long due = START + SlotSampler.FIRST_AFTER_MICROS;
        sampler.step(START, true, kept::add);
        sampler.step(due, true, kept::add);

        assertThatThrownBy(() -> sampler.step(due, true, sample -> {
                    throw new IOException("full");
                }))
                .hasMessage("full");
        sampler.step(due, true, kept::add);

        assertThat(kept).hasSize(1);
    }
}

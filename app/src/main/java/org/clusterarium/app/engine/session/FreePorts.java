package org.clusterarium.app.engine.session;

import java.util.Optional;
import java.util.function.IntConsumer;
import org.clusterarium.app.engine.monitor.lab.LabSession;
import org.clusterarium.app.engine.operation.run.OperationService;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;

/** Starts a lab on the ports that were asked for, or, where those are taken, on free ones. */
public final class FreePorts {
    private FreePorts() {}

    /** Starts a lab of any kind. */
    @FunctionalInterface
    public interface Starter<L> {
        L start(LabOptions options) throws LabStartException;
    }

    /**
     * Starts a lab and watches it.
     *
     * @param elsewhere receives the first port if it is not the requested one
     * @throws LabStartException if it cannot start on any ports; carries the error for the requested ports
     */
    public static LabSession start(String name, LabOptions wanted, IntConsumer elsewhere) throws LabStartException {
        LabSession session =
                start(wanted, options -> LabSession.start(name, options, Optional.of(OperationService::onLab)));
        int port = session.addresses().getFirst().port();
        if (isElsewhere(wanted, port)) {
            // wait for the first snapshot: an earlier notice would be gone before the user sees the lab
            session.cluster().onFirstSnapshot(() -> elsewhere.accept(port));
        }
        return session;
    }

    /** @throws LabStartException if it cannot start on any ports; carries the error for the requested ports */
    public static <L> L start(LabOptions wanted, Starter<L> starter) throws LabStartException {
        try {
            return starter.start(wanted);
        } catch (LabStartException refused) {
            if (Thread.currentThread().isInterrupted()) {
                throw refused;
            }
            try {
                return starter.start(wanted.onFreePorts());
            } catch (LabStartException alsoRefused) {
                refused.addSuppressed(alsoRefused);
                throw refused;
            }
        }
    }

    /** Whether a lab whose first node has this port got other ports than it asked for. */
    public static boolean isElsewhere(LabOptions wanted, int firstPort) {
        return wanted.basePort() != 0 && wanted.basePort() != firstPort;
    }

    /** What commands print if a lab has other ports than it asked for. */
    public static String notice(LabOptions wanted, int firstPort) {
        return "Ports from " + wanted.basePort() + " are in use. The lab uses ports from " + firstPort + ".";
    }
}

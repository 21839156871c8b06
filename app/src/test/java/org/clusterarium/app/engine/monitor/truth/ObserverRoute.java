package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayDeque;
import java.util.Deque;
import org.clusterarium.simulator.engine.Simulation;

/** The stretch of network between the observer and one node that no other traffic uses. As in TCP, it keeps the order, and a lost route only holds packets back. */
final class ObserverRoute {
    private final Simulation simulation;
    private final Direction out = new Direction();
    private final Direction in = new Direction();
    private boolean isLost;

    ObserverRoute(Simulation simulation) {
        this.simulation = simulation;
    }

    void delay(long outMicros, long inMicros) {
        out.delayMicros = outMicros;
        in.delayMicros = inMicros;
    }

    void lose() {
        isLost = true;
    }

    void restore() {
        isLost = false;
        out.release();
        in.release();
    }

    void toNode(Runnable arrival) {
        out.carry(arrival);
    }

    void toObserver(Runnable arrival) {
        in.carry(arrival);
    }

    private record Packet(long dueMicros, Runnable arrival) {}

    private final class Direction {
        private final Deque<Packet> underWay = new ArrayDeque<>();
        private long delayMicros;

        void carry(Runnable arrival) {
            underWay.add(new Packet(simulation.nowMicros() + delayMicros, arrival));
            if (delayMicros == 0) {
                release();
            } else {
                simulation.after(delayMicros, this::release);
            }
        }

        void release() {
            while (!isLost && !underWay.isEmpty() && underWay.element().dueMicros() <= simulation.nowMicros()) {
                underWay.remove().arrival().run();
            }
        }
    }
}

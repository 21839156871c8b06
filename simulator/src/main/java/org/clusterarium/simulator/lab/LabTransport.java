package org.clusterarium.simulator.lab;

import java.io.IOException;
import java.net.Socket;

/** How the nodes of a lab are reached: by plain TCP, or by {@link LabTls}. */
public interface LabTransport {
    LabTransport PLAIN = new LabTransport() {};

    /** Returns the process set up to listen and connect by this transport. */
    default LabCore serving(LabCore core) {
        return core;
    }

    /** A socket for a client, not yet connected. */
    default Socket newSocket() throws IOException {
        return new Socket();
    }
}

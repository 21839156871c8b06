package org.clusterarium.app.support;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.simulator.lab.LabAddresses;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;

/** Listens on the first port of labs, as another program would. */
public final class TakenPorts implements AutoCloseable {
    private final List<ServerSocket> sockets = new ArrayList<>();

    public TakenPorts(LabOptions... labs) throws IOException, LabStartException {
        for (LabOptions lab : labs) {
            try {
                sockets.add(new ServerSocket(lab.basePort(), 1, InetAddress.getByName(hostAddress(0))));
            } catch (BindException taken) {
                // another program has it already
            }
        }
    }

    /** The IP address that a host of a lab gets on this system; the first host has the number 0. */
    public static String hostAddress(int host) throws LabStartException {
        return LabAddresses.choose(LabOptions.DEFAULT.onFreePorts())
                .hosts()
                .get(host)
                .address();
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket socket : sockets) {
            socket.close();
        }
    }
}

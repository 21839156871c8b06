package org.clusterarium.app.cli.cluster;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.app.cli.operation.OperationCommand;
import org.clusterarium.app.engine.operation.run.StoredFactsReader.AbsentReplicas;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;

/** Changes roles. Only a dead master knew all its replicas, so this also asks the servers that {@code cluster check} has seen. */
abstract class RoleCommand extends OperationCommand {
    @Override
    protected Session open(ConnectionRequest request) throws IOException {
        Session session = super.open(request);
        // outside a cluster, servers that do not know each other must all be named
        if (session.topology().has(Capability.BUS)) {
            requireOneSeed(seedsBeforeNode(words()));
        }
        AbsentReplicas absent = session.absentReplicas(environment.knownServers());
        // they take part only if the user names them: a master may be separate on purpose, and a server that was
        // gone for long may be another one
        List<NodeAddress> named = Stream.concat(absent.masters().stream(), absent.silent().stream())
                .filter(namedServers()::contains)
                .map(this::address)
                .toList();
        return named.isEmpty() ? session.with(absent) : session.with(absent).with(named);
    }

    abstract List<String> words();

    /** The servers whose roles the command line names, as typed. */
    abstract List<String> namedServers();
}

package org.clusterarium.app.console;

import java.nio.file.Path;
import org.clusterarium.simulator.lab.LabTls;
import org.clusterarium.simulator.lab.LabTransport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Whether a lab uses TLS, as options. */
final class LabTlsArguments {
    private static final String USUAL_FOLDER = "clusterarium-tls";

    @Option(names = "--tls", description = "Use TLS for clients, replication and the cluster bus.")
    private boolean isSecured;

    @Option(
            names = "--tls-dir",
            paramLabel = "FOLDER",
            description =
                    "Use TLS with ca.crt, redis.crt and redis.key of this folder. The lab makes them if they are missing (default "
                            + USUAL_FOLDER + ").")
    private @Nullable Path folder;

    LabTransport transport() {
        if (folder != null) {
            return new LabTls(folder);
        }
        return isSecured ? new LabTls(Path.of(USUAL_FOLDER)) : LabTransport.PLAIN;
    }
}

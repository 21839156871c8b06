package org.clusterarium.model.deployment;

/** What is behind a deployment: a lab, a simulation, remote servers or a recording. */
public enum DeploymentKind {
    /** Java nodes of this application, on real sockets. */
    EMBEDDED_LAB,
    /** The same node core in virtual time. */
    SIMULATED_LAB,
    /** Servers that this program did not start. */
    REMOTE,
    /** A file. */
    RECORDING
}

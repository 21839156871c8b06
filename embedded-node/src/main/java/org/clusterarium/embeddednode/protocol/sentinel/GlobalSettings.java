package org.clusterarium.embeddednode.protocol.sentinel;

/** Settings that concern all masters of a Sentinel: {@code sentinel <option> <value>} lines and SENTINEL CONFIG. */
final class GlobalSettings {
    /** The IP announced to other Sentinels; empty for the local address of the connection. */
    String announceIp = "";
    /** The port announced to other Sentinels; 0 for the configured {@code port}. */
    int announcePort;
    /** Whether host names are accepted where an address is expected. */
    boolean resolveHostnames;
    /** Whether to announce host names instead of IPs to clients and other Sentinels, where names are known. */
    boolean announceHostnames;
    /** Whether SENTINEL SET refuses to change paths of scripts. */
    boolean denyScriptsReconfig = true;
    /** The user for authenticating to other Sentinels; empty for {@code default}. */
    String sentinelUser = "";
    /** The password for authenticating to other Sentinels; empty for this Sentinel's own {@code requirepass}. */
    String sentinelPass = "";

    /** The host to announce for an address: its name with {@code announce-hostnames}, otherwise its IP. */
    String announcedHost(InstanceAddress address) {
        return announceHostnames ? address.host() : address.ip();
    }
}

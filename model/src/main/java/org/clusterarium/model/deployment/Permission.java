package org.clusterarium.model.deployment;

/**
 * An ACL permission that the application needs and this user lacks.
 *
 * @param command as named in ACL rules, such as {@code cluster|setslot}; it may be permitted for some keys or databases
 * @param purpose what it is needed for
 */
public record Permission(String command, Purpose purpose) {
    /** The feature that needs the permission. */
    public enum Purpose {
        /** Monitoring: topology, states and figures. */
        WATCH,
        /** Moving slots, adding and removing nodes, failing over. */
        OPERATE,
        /** Closing slots that were left open and moving keys one by one, on servers that otherwise use atomic slot migration. */
        REPAIR,
        /** No right can help: the server does not have the command, as on most managed services. */
        NOT_OFFERED
    }
}

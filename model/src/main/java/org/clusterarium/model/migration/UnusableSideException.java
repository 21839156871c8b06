package org.clusterarium.model.migration;

import java.util.List;
import org.clusterarium.model.deployment.Trouble;

/** The program cannot connect to one side of a migration, or does not know which master is meant. */
public final class UnusableSideException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String connection;
    private final transient List<Trouble> troubles;
    private final transient List<String> masters;

    /**
     * @param why in English, for failures that neither list explains
     * @param troubles of the servers that give no usable answer
     * @param masters that its Sentinels watch, if the user must choose one; otherwise empty
     */
    public UnusableSideException(String connection, String why, List<Trouble> troubles, List<String> masters) {
        super(why);
        this.connection = connection;
        this.troubles = List.copyOf(troubles);
        this.masters = List.copyOf(masters);
    }

    /** The name of the saved connection. */
    public String connection() {
        return connection;
    }

    public List<Trouble> troubles() {
        return troubles;
    }

    public List<String> masters() {
        return masters;
    }
}

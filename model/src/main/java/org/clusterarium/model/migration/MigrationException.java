package org.clusterarium.model.migration;

import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/** Thrown when a migration cannot continue. The level of the notice says whether the problem is temporary. */
public final class MigrationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Notice notice;

    public MigrationException(Notice.Kind kind, Object... facts) {
        this(Notice.of(kind, facts));
    }

    public MigrationException(Notice notice) {
        super(notice.kind() + " " + notice.facts());
        this.notice = notice;
    }

    /** The failure for an error that a server has answered to a command. */
    public static MigrationException answered(NodeAddress server, String command, NodeReply.Error error) {
        String place = server.hostAndPort();
        return switch (error.code()) {
            case "OOM" -> new MigrationException(Notice.Kind.OUT_OF_MEMORY, place);
            case "NOPERM" -> new MigrationException(Notice.Kind.NOT_PERMITTED, place, command);
            case "NOAUTH", "WRONGPASS" -> new MigrationException(Notice.Kind.LOGIN_REFUSED, place, error.message());
            case "MOVED",
                    "ASK",
                    "TRYAGAIN",
                    "CLUSTERDOWN",
                    "READONLY",
                    "LOADING",
                    "BUSY",
                    "MASTERDOWN",
                    "MISCONF",
                    "NOREPLICAS",
                    "NOMASTERLINK",
                    "REDIRECT",
                    "UNBLOCKED" -> new MigrationException(Notice.Kind.NOT_NOW, place, error.message());
            default -> new MigrationException(Notice.Kind.REFUSED, place, command, error.message());
        };
    }

    public Notice notice() {
        return notice;
    }

    /** Whether trying again can help. */
    public boolean isTransient() {
        return notice.kind().level() == Notice.Level.WAIT;
    }
}

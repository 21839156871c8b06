package org.clusterarium.model.deployment;

/** The connection's mode does not permit a command; nothing was sent. */
public final class CommandRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CommandRefusedException(NodeCommand command, ConnectionMode mode) {
        super(ArgumentLimit.exceeded(mode, command)
                .map(ceiling -> command.words() + " could keep the server from its clients for long: " + ceiling.what()
                        + " may be at most " + ceiling.most() + " in mode " + mode + "; nothing was sent")
                .orElseGet(() ->
                        command.words() + " is not permitted on a connection in mode " + mode + "; nothing was sent"));
    }
}

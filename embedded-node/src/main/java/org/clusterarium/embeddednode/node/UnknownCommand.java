package org.clusterarium.embeddednode.node;

import java.io.ByteArrayOutputStream;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.data.command.CommandTable;
import org.jspecify.annotations.Nullable;

/** Builds the error reply for an unknown command (processCommand, server.c). */
final class UnknownCommand {
    private static final int SHOWN_BYTES = 128;

    private UnknownCommand() {}

    /** Returns the error line without its dash. For the start of an HTTP request, closes the client and returns null. */
    static byte @Nullable [] answer(ServerEnvironment server, CommandTable table, Client client, byte[][] args) {
        if (table.find(args[0]) != null) {
            return Arguments.bytes(CommandError.unknownSubcommand(Arguments.text(args[0]), args[1])
                    .text());
        }
        if (Arguments.is(args[0], "post") || Arguments.is(args[0], "host:")) {
            server.log(
                    LogLevel.WARNING,
                    "Possible SECURITY ATTACK detected. It looks like somebody is sending POST or Host: commands to Redis. "
                            + "This is likely due to an attacker attempting to use Cross Protocol Scripting to compromise your "
                            + "Redis instance. Connection from " + client.remoteAddress() + " aborted.");
            client.closing = true;
            return null;
        }
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        text.writeBytes(Arguments.bytes("ERR unknown command '"));
        shorten(text, args[0], SHOWN_BYTES);
        text.writeBytes(Arguments.bytes("', with args beginning with: "));
        int begin = text.size();
        for (int i = 1; i < args.length && text.size() - begin < SHOWN_BYTES; i++) {
            text.write('\'');
            shorten(text, args[i], SHOWN_BYTES - (text.size() - 1 - begin));
            text.writeBytes(Arguments.bytes("' "));
        }
        return text.toByteArray();
    }

    /** Appends at most so many bytes, and stops at a NUL byte, as C's {@code %.*s} does. */
    private static void shorten(ByteArrayOutputStream text, byte[] bytes, int maxBytes) {
        for (int i = 0; i < bytes.length && i < maxBytes && bytes[i] != 0; i++) {
            text.write(bytes[i]);
        }
    }
}

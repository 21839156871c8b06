package org.clusterarium.simulator.engine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.network.Endpoint;
import org.clusterarium.simulator.network.SimulatedConnection;
import org.jspecify.annotations.Nullable;

/** A node's end of a connection: turns what the network brings into inputs of the core. */
abstract class LinkEnd implements Endpoint {
    final NodeProcess process;
    final long number;
    /** The position of this link among all links that the process has opened or accepted. */
    final int sequence;

    @Nullable
    SimulatedConnection connection;

    LinkEnd(NodeProcess process, long number) {
        this.process = process;
        this.number = number;
        this.sequence = process.countLink();
    }

    /** A bus link we opened (positive numbers) or accepted. */
    static final class Bus extends LinkEnd {
        Bus(NodeProcess process, long number) {
            super(process, number);
        }

        /** Where we connected to; empty for accepted links. */
        Optional<NodeAddress> peer() {
            return number < 0 || connection == null
                    ? Optional.empty()
                    : Optional.of(new NodeAddress(
                            connection.acceptorIp(),
                            connection.port() - NodeAddress.BUS_PORT_OFFSET,
                            connection.port()));
        }

        @Override
        public void connected() {
            process.handle(
                    new Input.BusConnected(number, process.node().address().host()));
        }

        @Override
        public void received(Object payload) {
            process.handle(new Input.BusReceived(number, (BusMessage) payload));
        }

        @Override
        public void closed() {
            process.forget(number);
            process.handle(new Input.BusClosed(number));
        }
    }

    /** Our connection to our master. */
    static final class Master extends LinkEnd {
        Master(NodeProcess process, long number) {
            super(process, number);
        }

        @Override
        public void connected() {
            process.handle(new Input.MasterLinkConnected(number));
        }

        @Override
        public void received(Object payload) {
            process.handle(new Input.MasterLinkReceived(number, ((byte[]) payload).clone()));
        }

        @Override
        public void closed() {
            process.forget(number);
            process.handle(new Input.MasterLinkClosed(number, "Connection reset by peer"));
        }
    }

    /** Our connection to a server that we send keys to. */
    static final class Peer extends LinkEnd {
        Peer(NodeProcess process, long number) {
            super(process, number);
        }

        @Override
        public void connected() {
            process.handle(
                    new Input.PeerLinkConnected(number, process.node().address().host()));
        }

        @Override
        public void received(Object payload) {
            process.handle(new Input.PeerLinkReceived(number, ((byte[]) payload).clone()));
        }

        @Override
        public void closed() {
            process.forget(number);
            process.handle(new Input.PeerLinkClosed(number, "Connection reset by peer"));
        }
    }

    /** A client of ours: a replica (sends bytes) or a simulated client (sends commands). */
    static final class Client extends LinkEnd {
        private final RequestParser parser = new RequestParser();

        Client(NodeProcess process, long number) {
            super(process, number);
        }

        @Override
        public void connected() {
            throw new IllegalStateException("A node does not open client connections");
        }

        @Override
        public void received(Object payload) {
            List<byte[][]> commands = payload instanceof byte[] bytes ? parser.parse(bytes) : commands(payload);
            if (!commands.isEmpty()) {
                process.handle(new Input.ClientCommands(number, commands));
            }
        }

        @SuppressWarnings("unchecked")
        private static List<byte[][]> commands(Object payload) {
            return (List<byte[][]>) payload;
        }

        @Override
        public void closed() {
            process.forget(number);
            process.handle(new Input.ClientClosed(number));
        }
    }

    /**
     * Parses the requests that nodes send to nodes: RESP arrays of bulk strings, with the empty lines a loading replica sends between them. Both ends are our own
     * core, so anything else is a defect.
     */
    static final class RequestParser {
        private static final byte[] NOTHING = new byte[0];

        private byte[] buffer = NOTHING;
        private int position;

        /** Adds bytes and takes all commands that are complete. */
        List<byte[][]> parse(byte[] bytes) {
            buffer = append(buffer, bytes);
            position = 0;
            List<byte[][]> commands = new ArrayList<>();
            int consumed = 0;
            while (position < buffer.length) {
                if (buffer[position] == '\n' || buffer[position] == '\r') {
                    consumed = ++position;
                    continue;
                }
                byte[][] command = command();
                if (command == null) {
                    break;
                }
                commands.add(command);
                consumed = position;
            }
            buffer = consumed == buffer.length ? NOTHING : Arrays.copyOfRange(buffer, consumed, buffer.length);
            return commands;
        }

        private byte @org.jspecify.annotations.Nullable [][] command() {
            int count = header('*');
            if (count < 0) {
                return null;
            }
            byte[][] command = new byte[count][];
            for (int i = 0; i < count; i++) {
                int length = header('$');
                if (length < 0 || position + length + 2 > buffer.length) {
                    return null;
                }
                command[i] = Arrays.copyOfRange(buffer, position, position + length);
                position += length + 2;
            }
            return command;
        }

        /** The number of a header line, or -1 if the line is not complete. */
        private int header(char type) {
            int end = position;
            while (end < buffer.length && buffer[end] != '\n') {
                end++;
            }
            if (end >= buffer.length) {
                return -1;
            }
            String line = new String(buffer, position, end - position, StandardCharsets.US_ASCII).strip();
            if (line.isEmpty() || line.charAt(0) != type) {
                throw new IllegalStateException("A node sent a request that is not RESP: " + line);
            }
            position = end + 1;
            return Integer.parseInt(line, 1, line.length(), 10);
        }

        private static byte[] append(byte[] head, byte[] tail) {
            if (head.length == 0) {
                return tail;
            }
            byte[] joined = Arrays.copyOf(head, head.length + tail.length);
            System.arraycopy(tail, 0, joined, head.length, tail.length);
            return joined;
        }
    }
}

package org.clusterarium.embeddednode.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Keyspace notifications and the messages of client-side caching are those of redis-server 7.0. */
@Tag("slow")
class EventsSameAsRedisTest {
    private static final int COMMANDS = 1500;
    private static RedisProcess server;

    private final TestNode node = new TestNode();
    private final long writer = node.connect();
    private final long listener = node.connect();
    private ReferenceConnection realWriter;
    private ReferenceConnection realListener;

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(
                ReferenceConnection.isRedis70Installed(), "redis-server 7.0 is not installed: nothing to compare with");
        server = RedisProcess.startWithDefaults(TestServer.REDIS_7);
    }

    @AfterAll
    static void stop() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void connect() throws IOException {
        realWriter = new ReferenceConnection(server);
        realListener = new ReferenceConnection(server);
        realWriter.ask("FLUSHALL");
        realWriter.ask(
                "CONFIG",
                "SET",
                "notify-keyspace-events",
                "",
                "stream-node-max-entries",
                "100",
                "stream-node-max-bytes",
                "4096");
        realListener.ask("HELLO", "3");
        node.replyTo(listener, "HELLO", "3");
        node.effects.clear();
    }

    @AfterEach
    void disconnect() throws IOException {
        realWriter.close();
        realListener.close();
    }

    /** Sends a command to both, and compares all that the listener has got since the last one. */
    private List<String> both(boolean asListener, String... command) throws IOException {
        node.replyTo(asListener ? listener : writer, command);
        node.replyTo(listener, "ECHO", "end");
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        for (Effect effect : node.effects) {
            if (effect instanceof Effect.Reply reply && reply.client() == listener) {
                sent.write(reply.bytes(), reply.offset(), reply.length());
            }
        }
        node.effects.clear();
        List<String> here = new ArrayList<>();
        for (ByteArrayInputStream in = new ByteArrayInputStream(sent.toByteArray()); in.available() > 0; ) {
            here.add(Replies.read(in));
        }
        String first = (asListener ? realListener : realWriter).ask(command);
        List<String> there = new ArrayList<>(asListener ? List.of(first) : List.of());
        there.add(realListener.ask("ECHO", "end"));
        while (!there.get(there.size() - 1).equals("$end")) {
            there.add(realListener.ask(new byte[0]));
        }
        assertThat(here).as(String.join(" ", command)).isEqualTo(there);
        return here;
    }

    /** Commands that begin with {@code >} are the listener's. */
    private void play(String commands) throws IOException {
        for (String command : commands.split("; ")) {
            both(command.startsWith(">"), command.replace(">", "").split(" "));
        }
    }

    @ParameterizedTest
    @EnumSource(CommandTemplates.class)
    void randomCommandsHaveTheSameEvents(CommandTemplates type) throws IOException {
        play("CONFIG SET notify-keyspace-events KEA; >PSUBSCRIBE __key*");
        NodeRandom random = new NodeRandom(type.ordinal());
        // redis-server tells nothing of a BITFIELD that fails but makes the string longer
        List<String> templates = type.templates.stream()
                .filter(template -> !template.startsWith("BITFIELD "))
                .toList();
        int events = 0;
        for (int i = 0; i < COMMANDS; i++) {
            events += both(false, SameAsRedisTest.command(templates.get(random.nextInt(templates.size())), random, i))
                            .size()
                    - 1;
        }
        assertThat(events).isGreaterThan(COMMANDS / 20);
    }

    @Test
    void classesAreChosenByTheirLetters() throws IOException {
        play(
                ">PSUBSCRIBE __key*; >CONFIG SET notify-keyspace-events Q; >CONFIG SET notify-keyspace-events Elg; >CONFIG GET notify-keyspace-events; "
                        + "SET a 1; RPUSH l 1; DEL a none l; CONFIG SET notify-keyspace-events K$nm; GET a; SET a 1; SET a 2; CONFIG SET notify-keyspace-events AK; "
                        + ">CONFIG GET notify-keyspace-events; COPY a b DB 1; MOVE a 2; SET a 1 EX 99; GETEX a PERSIST; RENAME a a; RENAME a b; "
                        + "EVAL redis.call('incr','n')redis.call('del','n') 0; SADD s 1; SPOP s; BITFIELD f SET u8 0 1");
    }

    @Test
    void expiredKeysArePublishedWithoutAnyCommand() throws IOException {
        play("CONFIG SET notify-keyspace-events Ex; >SUBSCRIBE __keyevent@0__:expired");
        realWriter.ask("SET", "session", "1", "PX", "1");
        node.replyTo(writer, "SET", "session", "1", "PX", "1");
        node.effects.clear();
        node.tickAfterMillis(100);
        assertThat(Replies.read(new ByteArrayInputStream(
                        TestNode.text(listener, node.effects).getBytes(StandardCharsets.UTF_8))))
                .isEqualTo(realListener.ask(new byte[0]));
    }

    @Test
    void keysThatWereReadAreInvalidatedOnce() throws IOException {
        play(
                ">CLIENT TRACKING ON; >MGET a b; SET a 1; SET a 2; SET c 1; >SET b 1; >GET a; >INCR a; >GET b; FLUSHALL; SET b 1; "
                        + ">EVAL return(redis.call('get','a')) 1 b; DEL b; SET a 1; >CLIENT TRACKING ON NOLOOP; >GET a; >SET a 2; >GET a; >CLIENT TRACKING OFF; DEL a");
    }

    @Test
    void modesOfTracking() throws IOException {
        play(
                ">CLIENT CACHING YES; >CLIENT TRACKING ON PREFIX a; >CLIENT TRACKING ON REDIRECT 99999; >CLIENT TRACKING ON OPTIN; >GET a; >CLIENT CACHING NO; "
                        + ">CLIENT CACHING YES; >CLIENT TRACKINGINFO; >GET b; >GET c; MSET a 1 b 1 c 1; >CLIENT TRACKING ON OPTOUT; >CLIENT TRACKING ON BCAST; "
                        + ">CLIENT TRACKING OFF; >CLIENT TRACKING ON OPTOUT; >CLIENT CACHING NO; >GET a; >GET b; DEL a b; >CLIENT TRACKING OFF; "
                        + ">CLIENT TRACKING ON BCAST PREFIX a: PREFIX b:; >CLIENT TRACKING ON BCAST PREFIX a; >CLIENT TRACKINGINFO; >CLIENT GETREDIR");
        node.replyTo(writer, "MSET", "a:2", "1", "a:1", "1", "c:1", "1");
        assertThat(TestNode.text(listener, node.effects))
                .isEqualTo(">2\r\n$10\r\ninvalidate\r\n*2\r\n$3\r\na:1\r\n$3\r\na:2\r\n");
    }

    @Test
    void aClientWithResp2GetsItsMessagesOnAnotherConnection() {
        long subscriber = node.connect();
        node.send(subscriber, "SUBSCRIBE __redis__:invalidate");
        node.send(writer, "CLIENT TRACKING ON REDIRECT " + -subscriber, "GET k");
        node.effects.clear();
        assertThat(node.send(writer, "SET k 1")).isEqualTo("+OK\r\n");
        assertThat(TestNode.text(subscriber, node.effects))
                .isEqualTo("*3\r\n$7\r\nmessage\r\n$20\r\n__redis__:invalidate\r\n*1\r\n$1\r\nk\r\n");
    }

    @Test
    void aMessageNeverTearsTheReplyOfATransaction() {
        node.send(listener, "CLIENT TRACKING ON", "GET k", "MULTI", "INCR k", "INCR k");
        assertThat(node.send(listener, "EXEC"))
                .isEqualTo("*2\r\n:1\r\n:2\r\n>2\r\n$10\r\ninvalidate\r\n*1\r\n$1\r\nk\r\n");
    }
}

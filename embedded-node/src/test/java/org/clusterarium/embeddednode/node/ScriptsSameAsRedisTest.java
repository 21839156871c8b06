package org.clusterarium.embeddednode.node;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.assertj.core.api.SoftAssertions;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;

/** Scripts and functions give the same replies here and in redis-server 7.0, errors included. */
class ScriptsSameAsRedisTest {
    private static final String COUNTER =
            "#!lua name=count\nlocal n = 0 redis.register_function('next', function() n = n + 1 return n end)";
    private static final String READER =
            "#!lua name=read\nredis.register_function{function_name='get', description='d', flags={'no-writes'}, "
                    + "callback=function(keys, args) return {redis.call('get', keys[1]), args[1]} end}";
    private static final String DIGEST = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db";

    /** Words are separated by {@code |}. */
    private static final List<String> COMMANDS = List.of(
            "EVALSHA|" + DIGEST + "|0",
            "SCRIPT|LOAD|return 1",
            "EVALSHA_RO|" + DIGEST.toUpperCase(Locale.ROOT) + "|0",
            "SCRIPT|EXISTS|x|" + DIGEST,
            "SCRIPT|FLUSH|x",
            "SCRIPT|FLUSH|ASYNC",
            "SCRIPT|EXISTS|" + DIGEST,
            "SCRIPT|KILL",
            "FUNCTION|KILL",
            "EVAL|return 1|-1",
            "EVAL|return 1|1",
            "EVAL|return 1|x",
            "EVAL_RO|return redis.call('del', 'a')|0",
            "EVAL_RO|#!lua\nreturn 1|0",
            "FUNCTION|LOAD|" + COUNTER,
            "FUNCTION|LOAD|" + COUNTER,
            "FCALL|next|0",
            "FCALL|NEXT|0",
            "FCALL_RO|next|0",
            "FCALL|next|x",
            "FCALL|none|0",
            "FUNCTION|LOAD|REPLACE|" + COUNTER,
            "FCALL|next|0",
            "FUNCTION|LOAD|" + COUNTER.replace("=count", "=other"),
            "FUNCTION|LOAD|" + READER,
            "FCALL_RO|get|1|k|x",
            "FUNCTION|LIST|LIBRARYNAME|R*|WITHCODE",
            "FUNCTION|STATS",
            "FUNCTION|DELETE|count",
            "FUNCTION|DELETE|count",
            "FUNCTION|LIST",
            "FUNCTION|LOAD|return 1",
            "FUNCTION|LOAD|#!lua\n",
            "FUNCTION|LOAD|#!js name=x\n",
            "FUNCTION|LOAD|#!lua name=x\nreturn 1",
            "FUNCTION|LOAD|#!lua name=x\nredis.call('ping')",
            "FUNCTION|LOAD|#!lua name=x\nlocal a = math",
            "FUNCTION|LOAD|#!lua name=x\nredis.register_function('a-b', function() end)",
            "FUNCTION|LOAD|#!lua name=x\nredis.register_function('a', 1)",
            "FUNCTION|RESTORE|x",
            "FUNCTION|FLUSH",
            "FUNCTION|LIST",
            "MULTI",
            "EVAL|return redis.call('incr', 'n')|0",
            "EVAL|error('x')|0",
            "GET|n",
            "EXEC",
            "CONFIG|SET|maxmemory|1",
            "EVAL|return redis.call('get', 'n')|0",
            "EVAL|return redis.call('incr', 'n')|0",
            "EVAL|#!lua\nreturn 1|0",
            "EVAL|#!lua flags=allow-oom\nreturn redis.call('incr', 'n')|0",
            "CONFIG|SET|maxmemory|0",
            "CONFIG|SET|min-replicas-to-write|1",
            "EVAL|return redis.call('incr', 'n')|0",
            "EVAL|#!lua\nreturn 1|0",
            "CONFIG|SET|min-replicas-to-write|0",
            "ACL|SETUSER|u|on|nopass|~n|+eval|+get|+publish",
            "AUTH|u|x",
            "EVAL|return redis.call('get', 'n')|0",
            "EVAL|return redis.call('get', 'm')|0",
            "EVAL|return redis.call('del', 'n')|0",
            "EVAL|return redis.call('publish', 'c', 1)|0",
            "EVAL|return 1|1|m",
            "EVAL|return {redis.acl_check_cmd('get', 'n'), redis.acl_check_cmd('get', 'm')}|0");

    private static List<String[]> commands() throws IOException {
        List<String[]> commands = new ArrayList<>();
        try (InputStream file = ScriptsSameAsRedisTest.class.getResourceAsStream("/scripts/same-as-redis.lua")) {
            new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("--"))
                    .forEach(line ->
                            commands.add(new String[] {"EVAL", line.replace('¶', '\n'), "2", "a", "b", "1", "two"}));
        }
        COMMANDS.forEach(line -> commands.add(line.split("\\|")));
        return commands;
    }

    @Test
    void inBothProtocols() throws IOException {
        assumeTrue(
                ReferenceConnection.isRedis70Installed(), "redis-server 7.0 is not installed: nothing to compare with");
        SoftAssertions all = new SoftAssertions();
        for (String protocol : List.of("2", "3")) {
            TestNode node = new TestNode();
            node.complete = true;
            node.connect();
            node.reply("HELLO", protocol);
            try (RedisProcess server = RedisProcess.startWithDefaults(TestServer.REDIS_7);
                    ReferenceConnection real = new ReferenceConnection(server)) {
                real.ask("HELLO", protocol);
                for (String[] command : commands()) {
                    // the node looks at its memory every 10 ms
                    node.tickAfterMillis(10);
                    all.assertThat(node.reply(command))
                            .as(String.join(" ", command))
                            .isEqualTo(real.ask(command));
                }
            }
        }
        all.assertAll();
    }
}

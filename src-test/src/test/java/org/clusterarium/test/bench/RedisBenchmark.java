package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.test.server.CliNode;

/** One run of redis-benchmark with 50 clients and random keys out of 100,000. */
final class RedisBenchmark {
    /** The commands compared; MSET sets ten keys. */
    static final List<String> TESTS = List.of("set", "get", "incr", "lpush", "hset", "zadd", "mset");

    /** The test that runs {@link #TEN_COMMANDS}. */
    static final String SCRIPT = "evalsha";

    private static final String TEN_COMMANDS =
            "for i = 1, 5 do redis.call('set', KEYS[1] .. i, ARGV[1]) redis.call('get', KEYS[1] .. i) end return 1";

    static final int CLIENTS = 50;
    static final int KEYS = 100_000;

    /** @param rate requests a second */
    record Result(double rate, double p99Millis) {}

    private RedisBenchmark() {}

    static Result run(CliNode server, String test, int pipeline, int requests) {
        List<String> command = new ArrayList<>(List.of(
                "redis-benchmark",
                "-p",
                Integer.toString(server.port()),
                "-c",
                Integer.toString(CLIENTS),
                "-n",
                Integer.toString(requests),
                "-P",
                Integer.toString(pipeline),
                "-r",
                Integer.toString(KEYS),
                "--csv"));
        command.addAll(
                test.equals(SCRIPT)
                        ? List.of("EVALSHA", server.cli("SCRIPT", "LOAD", TEN_COMMANDS), "1", "k:__rand_int__", "v")
                        : List.of("-t", test));
        String output = CliNode.run(command, "");
        List<String> lines =
                output.lines().filter(line -> line.matches("\"[A-Z].*\"\\d.*")).toList();
        assertThat(lines).as(output).hasSize(1);
        String[] cells = lines.getFirst().split("\",\"");
        return new Result(number(cells[1]), number(cells[6]));
    }

    private static double number(String cell) {
        return Double.parseDouble(cell.replace("\"", ""));
    }
}

package org.clusterarium.simulator.survival;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.simulator.survival.Sighting.Answer;

/** Says why an application cannot be tested, and what to change. */
public final class IdleApplication {
    private static final int LAST_LINES = 8;

    private IdleApplication() {}

    /**
     * Explains why the application counts as idle.
     *
     * @param seen since the application started, or since the last fault
     * @param millis how long that is
     * @param nodes the addresses that the application got
     * @return several lines
     */
    public static String of(List<Sighting> seen, long millis, String nodes) {
        List<Answer> answers = Usage.only(Answer.class, seen).toList();
        Optional<Sighting.Exit> exit = Usage.only(Sighting.Exit.class, seen).findFirst();
        List<String> lines = new ArrayList<>();
        lines.add(exit.map(it -> "The application ended with exit code " + it.code() + " while no fault was played.")
                .orElse("The application did not use the lab regularly within " + Explanation.seconds(millis) + "."));
        if (answers.isEmpty()) {
            lines.add("It never sent a command to the lab. The servers are at " + nodes + ".");
            lines.add(
                    "Read REDIS_NODES, or pass the addresses with {host} and {port} in an argument or in --env NAME={url}.");
        } else if (answers.stream().noneMatch(Answer::isServed)) {
            lines.add(
                    "It connected, but never read or wrote a key. It may need requests: send them in a loop while the test runs.");
        } else {
            lines.add("It must keep reading or writing keys until the test ends it. Repeat its work in a loop.");
        }
        List<Outcome.Tally> errors = Analysis.errors(seen);
        errors.forEach(error -> lines.add("It received: " + error.text()));
        if (errors.stream()
                .anyMatch(error -> error.text().matches("(MOVED|CROSSSLOT|ERR unknown command|ERR SELECT).*"))) {
            lines.add("Its client must be set up for a cluster, or with --sentinel for Sentinels.");
        }
        List<String> output = Usage.only(Sighting.Output.class, seen)
                .map(one -> "  " + one.line())
                .toList();
        if (!output.isEmpty()) {
            lines.add("Its last output:");
            lines.addAll(output.subList(Math.max(0, output.size() - LAST_LINES), output.size()));
        }
        return String.join("\n", lines);
    }
}

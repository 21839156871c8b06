package org.clusterarium.web.browser;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.lesson.Challenge;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.model.lesson.NodeReferences;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Origin;
import org.clusterarium.simulator.virtual.ChallengeJudge;
import org.clusterarium.simulator.virtual.VirtualExperiment;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.lesson.ChallengeWords;
import org.clusterarium.views.lesson.ExperimentWords;
import org.clusterarium.views.lesson.TerminalText;
import org.clusterarium.views.words.NodeNames;

/** The experiments and challenges of a lesson, carried out and judged by the same code as in the window. Results are JSON. */
final class PageLesson {
    private final PageLab lab;
    private final PagePlayer player;
    private List<Object> judged = List.of();
    private Optional<Challenge.Verdict> latestVerdict = Optional.empty();

    PageLesson(PageLab lab, PagePlayer player) {
        this.lab = lab;
        this.player = player;
    }

    /** Begins the experiment of a page in the present. */
    void begin(int page) {
        player.seek(Long.MAX_VALUE);
        lab.act(PageMove.Kind.BEGIN, Integer.toString(page));
    }

    /** The state of a page's experiment as JSON: what it waits for, its commands with their output, and its outcome. It is {@code null} unless the run has that experiment. */
    String experiment(int page, Locale language) {
        return lab.run().experiment(page).map(one -> state(one, page, language)).orElse("null");
    }

    private String state(VirtualExperiment one, int page, Locale language) {
        boolean disturbs = lab.experimentOf(page).disturbs();
        ExperimentWords words = new ExperimentWords(language);
        // the picture of an election is some seconds behind the lab
        boolean isBehind = player.isLive()
                && player.momentMicros()
                        < Math.min(player.messageMicros(), one.run().endMicros().orElse(0));

        Optional<ExperimentRun.Result> result = one.result().filter(any -> !isBehind);
        JsonText json = new JsonText().begin('{').put("done", result.isPresent());
        json.put("problem", one.problem())
                .put("isNews", disturbs && page == lab.run().latestPage());
        json.put("waiting", one.isRunning() || isBehind ? words.waiting(one.run()) : "");
        json.name("outcome").begin('[');
        result.filter(any -> disturbs).map(words::outcome).orElse(List.of()).forEach(json::value);
        json.end(']').name("typed").begin('[');
        List<ExperimentRun.Typed> typed = one.run().typed();
        List<String> commands = TerminalText.commands(
                typed.stream().map(ExperimentRun.Typed::line).toList());
        for (int i = 0; i < typed.size(); i++) {
            json.begin('{')
                    .put("line", commands.get(i))
                    .put("output", TerminalText.output(typed.get(i).output()))
                    .end('}');
        }
        return json.end(']').end('}').toString();
    }

    /** The commands of an experiment with the addresses of the lab. */
    String commands(String text) {
        List<String> lines = new ArrayList<>();
        for (Experiment.Step step : Experiment.read(text, 1).steps()) {
            if (step instanceof Experiment.Type typed) {
                lines.add(NodeReferences.preview(typed.line(), lab.deployment(), Optional.empty()));
            }
        }
        JsonText json = new JsonText().begin('[');
        TerminalText.commands(lines).forEach(json::value);
        return json.end(']').toString();
    }

    /** The moves of the attempt at a page's challenge, whether they were checked, and the nodes that the reader may place. */
    String challenge(int page, String text, Locale language) {
        long sinceMicros = lab.run().experimentEndMicros();
        Challenge challenge = Challenge.read(text, 1);
        DeploymentSnapshot now = lab.deployment().latest();
        NodeNames names = NodeNames.of(now);
        List<Fault> moves = Challenge.moves(lab.timeline(), sinceMicros);
        JsonText json =
                new JsonText().begin('{').put("moves", new ChallengeWords(language).moves(challenge, moves, names));
        json.put("isChecked", check(page).isPresent());
        json.put(
                "hasMoves",
                !moves.isEmpty()
                        || lab.moves().stream()
                                .anyMatch(move -> move.kind() != PageMove.Kind.CHECK
                                        && lab.startMicros() + move.atMicros() >= sinceMicros));
        json.name("nodes").begin('[');
        now.topology().nodes().stream()
                .filter(any -> challenge.allowsReplicate())
                .sorted(Comparator.comparing(node -> names.of(node.id())))
                .forEach(node -> json.begin('{')
                        .put("id", node.id().value())
                        .put("name", names.of(node.id()))
                        .put("master", node.masterId().map(NodeId::value).orElse(""))
                        .end('}'));
        return json.end(']').end('}').toString();
    }

    /** Takes back all moves of the attempt at a challenge. */
    void tryAgain() {
        lab.forkAt(lab.run().experimentEndMicros());
        player.seek(Long.MAX_VALUE);
    }

    /** The check of a page's challenge, unless the reader has done something since: a verdict about earlier moves says nothing. */
    private Optional<PageMove> check(int page) {
        return lab.moves().isEmpty()
                ? Optional.empty()
                : Optional.of(lab.moves().getLast())
                        .filter(last -> last.kind() == PageMove.Kind.CHECK && last.page() == page);
    }

    /** The simulator's verdict on a challenge that {@link #challenge} calls checked. The first call can take some seconds. */
    String verdict(int page, String text, Locale language) {
        VirtualLab played = lab.deployment();
        long checkedMicros = lab.startMicros() + check(page).orElseThrow().atMicros();
        List<Object> attempt = List.of(played, checkedMicros);
        if (!attempt.equals(judged)) {
            latestVerdict = Optional.of(ChallengeJudge.judge(
                    Challenge.read(text, 1),
                    played.scenario(),
                    new Origin(played, checkedMicros),
                    lab.run().experimentEndMicros()));
            judged = attempt;
        }
        Challenge.Verdict verdict = latestVerdict.orElseThrow();
        JsonText json = new JsonText().begin('{').put("solved", verdict instanceof Challenge.Verdict.Solved);
        json.name("sentences").begin('[');
        new ChallengeWords(language)
                .verdict(verdict, NodeNames.of(played.latest()))
                .forEach(json::value);
        return json.end(']').end('}').toString();
    }
}

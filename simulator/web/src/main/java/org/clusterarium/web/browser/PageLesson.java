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
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Origin;
import org.clusterarium.simulator.virtual.ChallengeJudge;
import org.clusterarium.simulator.virtual.VirtualExperiment;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.simulator.virtual.VirtualTerminal;
import org.clusterarium.views.lesson.ChallengeWords;
import org.clusterarium.views.lesson.ExperimentWords;
import org.clusterarium.views.lesson.TerminalText;
import org.clusterarium.views.words.NodeNames;

/** The experiments and challenges of a lesson, carried out and judged by the same code as in the window. Results are JSON. */
final class PageLesson {
    private final PageLab lab;
    private final PagePlayer player;
    private final List<Begun> begun = new ArrayList<>();

    private record Begun(boolean disturbs, VirtualExperiment experiment) {}

    PageLesson(PageLab lab, PagePlayer player) {
        this.lab = lab;
        this.player = player;
    }

    /** Returns the number of the experiment. */
    int begin(String text) {
        begun.add(new Begun(Experiment.read(text, 1).disturbs(), lab.begin(text)));
        return begun.size() - 1;
    }

    void skip(int number) {
        begun.get(number).experiment().skip();
    }

    /** An experiment's state as JSON: what it waits for, its commands with their output, and its outcome. */
    String experiment(int number, Locale language) {
        VirtualExperiment one = begun.get(number).experiment();
        boolean disturbs = begun.get(number).disturbs();
        ExperimentWords words = new ExperimentWords(language);
        // the picture of an election is some seconds behind the lab
        boolean isBehind = player.isLive()
                && player.momentMicros()
                        < Math.min(player.messageMicros(), one.run().endMicros().orElse(0));
        one.updateResult();
        Optional<ExperimentRun.Result> result = one.result().filter(any -> !isBehind);
        JsonText json = new JsonText().begin('{').put("done", result.isPresent());
        json.put("problem", one.problem()).put("disturbs", disturbs);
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

    /** The moves since a moment of the lab's clock, and the nodes that the reader may place. */
    String challenge(String text, long sinceMicros, Locale language) {
        Challenge challenge = Challenge.read(text, 1);
        DeploymentSnapshot now = lab.deployment().latest();
        NodeNames names = NodeNames.of(now);
        List<Fault> moves = Challenge.moves(lab.timeline(), sinceMicros);
        JsonText json =
                new JsonText().begin('{').put("moves", new ChallengeWords(language).moves(challenge, moves, names));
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

    /** Lets a replica follow a master; both by their ids. */
    void follow(String replica, String master) {
        ClusterTopology topology = lab.deployment().latest().topology();
        new VirtualTerminal(lab.deployment())
                .type(Challenge.replicate(
                        topology.node(new NodeId(replica)).orElseThrow(),
                        topology.node(new NodeId(master)).orElseThrow()));
    }

    /** The simulator's verdict on the moves since a moment of the lab's clock. */
    String judge(String text, long sinceMicros, Locale language) {
        VirtualLab played = lab.deployment();
        Challenge.Verdict verdict = ChallengeJudge.judge(
                Challenge.read(text, 1), played.scenario(), new Origin(played, played.nowMicros()), sinceMicros);
        JsonText json = new JsonText().begin('{').put("solved", verdict instanceof Challenge.Verdict.Solved);
        json.name("sentences").begin('[');
        new ChallengeWords(language)
                .verdict(verdict, NodeNames.of(played.latest()))
                .forEach(json::value);
        return json.end(']').end('}').toString();
    }
}

package org.clusterarium.views.lesson;

import java.util.Comparator;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;
import org.clusterarium.model.lesson.Challenge;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.jspecify.annotations.Nullable;

/** A challenge on the page of a lesson: the moves so far, the button that checks them, and the verdict. */
final class ChallengeView extends VBox {
    private final LessonViewModel lesson;
    private final Messages texts;

    /** @param texts of the bundle {@code Lesson} */
    ChallengeView(LessonViewModel lesson, ChallengeViewModel attempt, Messages texts) {
        this.lesson = lesson;
        this.texts = texts;
        getStyleClass().add("lesson-trial");
        ChallengeWords words = new ChallengeWords(texts.locale());
        NodeNames names = NodeNames.of(attempt.now());
        if (attempt.challenge().allowsReplicate()) {
            getChildren().add(replicateControls(attempt.now().topology(), names));
        }
        String moves = words.moves(attempt.challenge(), attempt.moves(), names);
        if (!moves.isEmpty()) {
            getChildren().add(Parts.paragraph(moves, "lesson-text"));
        }
        Button check = Parts.button(
                "lesson-check",
                texts.get(attempt.isChecking() ? "challenge.checking" : "challenge.check"),
                lesson::check,
                "accent");
        check.setDisable(attempt.isChecking());
        getChildren().add(check);
        attempt.verdict().ifPresent(verdict -> getChildren().add(new OutcomeView(words.verdict(verdict, names))));
    }

    private FlowPane replicateControls(ClusterTopology topology, NodeNames names) {
        ChoiceBox<ClusterNode> replica =
                choice("replica", topology.nodes().stream().filter(ClusterNode::isReplica), names);
        ChoiceBox<ClusterNode> master = choice("master", topology.masters().stream(), names);
        Button follow = Parts.button(
                "lesson-follow",
                texts.get("challenge.follow"),
                () -> lesson.type(Challenge.replicate(replica.getValue(), master.getValue())));
        follow.setDisable(replica.getValue() == null || master.getValue() == null);
        FlowPane row = new FlowPane(replica, follow, master);
        row.getStyleClass().add("experiment-buttons");
        return row;
    }

    private ChoiceBox<ClusterNode> choice(String role, Stream<ClusterNode> nodes, NodeNames names) {
        ChoiceBox<ClusterNode> box = new ChoiceBox<>();
        box.setId("lesson-" + role);
        box.setConverter(new StringConverter<>() {
            @Override
            public String toString(@Nullable ClusterNode node) {
                return node == null ? "" : names.of(node.id());
            }

            @Override
            public ClusterNode fromString(String name) {
                throw new UnsupportedOperationException("A node is chosen, not typed");
            }
        });
        box.getItems()
                .setAll(nodes.sorted(Comparator.comparing(node -> names.of(node.id())))
                        .toList());
        box.getSelectionModel().selectFirst();
        ScreenReaderText.name(box, texts.get("challenge." + role));
        return box;
    }
}

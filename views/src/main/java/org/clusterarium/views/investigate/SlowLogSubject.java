package org.clusterarium.views.investigate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.investigate.SlowCommand;
import org.clusterarium.model.investigate.SlowCommand.Arguments;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.key.KeyDetailsView;
import org.clusterarium.views.key.KeyDetailsViewModel;
import org.clusterarium.views.page.CopyableText;
import org.clusterarium.views.words.InvestigationWords;
import org.clusterarium.views.words.Messages;

/** The slow log page. The choice of which command arguments are visible is reset each time the page is created. */
public final class SlowLogSubject implements Subject {
    private static final int WHOLE_LOG = 0;
    private static final List<Integer> PERIODS_MINUTES = List.of(WHOLE_LOG, 10, 60, 24 * 60);
    private static final int HOUR_MINUTES = 60;

    private final Reporter reporter;
    private final InvestigationWords words;
    private final Messages texts;
    private final LongSupplier nowMicros;
    private final KeyDetailsViewModel key;
    private final KeyDetailsView details;
    private volatile Arguments visibleArguments = Arguments.NONE;
    private volatile int periodMinutes = WHOLE_LOG;

    /**
     * Makes the page.
     *
     * @param nowMicros the clock of the deployment
     * @param key describes the key of the chosen row
     */
    public SlowLogSubject(
            Locale language, UnaryOperator<String> names, LongSupplier nowMicros, KeyDetailsViewModel key) {
        reporter = new Reporter(language, names);
        words = new InvestigationWords(language);
        texts = Messages.of(InvestigationView.class, "Investigate", language);
        this.nowMicros = nowMicros;
        this.key = key;
        this.details = new KeyDetailsView(key, language);
    }

    @Override
    public Report query(Investigator nodes) {
        long since = periodMinutes == WHOLE_LOG
                ? 0
                : TimeUnit.MICROSECONDS.toSeconds(nowMicros.getAsLong()) - TimeUnit.MINUTES.toSeconds(periodMinutes);
        return reporter.slowLog(nodes, visibleArguments, since);
    }

    @Override
    public List<Node> tools(Runnable again) {
        ChoiceBox<Arguments> arguments =
                choice("arguments", List.of(Arguments.values()), one -> texts.get("arguments." + one));
        Hint.explain(arguments, texts.get("arguments.help"));
        arguments.valueProperty().subscribe((before, now) -> {
            visibleArguments = now;
            again.run();
        });
        ChoiceBox<Integer> period = choice("period", PERIODS_MINUTES, this::period);
        period.valueProperty().subscribe((before, now) -> {
            periodMinutes = now;
            again.run();
        });
        return List.of(arguments, period);
    }

    private String period(int minutes) {
        return switch (minutes) {
            case WHOLE_LOG -> texts.get("period.all");
            case HOUR_MINUTES -> texts.get("period.hour");
            case 24 * HOUR_MINUTES -> texts.get("period.day");
            default -> texts.get("period.minutes", minutes);
        };
    }

    @Override
    public List<Node> rowControls(Row row) {
        List<Node> parts = new ArrayList<>();
        String command = row.text("command");
        String advice = words.advice(command);
        if (!advice.isEmpty()) {
            Label heading = Parts.label(texts.get("advice"), "strong");
            parts.addAll(List.of(heading, new CopyableText(advice)));
        }
        keyOf(row).ifPresent(name -> {
            Label heading = Parts.label(name, "page-column-title");
            heading.setWrapText(true);
            parts.addAll(List.of(heading, details));
            KeyId chosen = new KeyId(name, 0);
            // the page refreshes the log periodically; do not reopen the same key
            if (key.shown().get().filter(now -> now.key().equals(chosen)).isEmpty()) {
                key.open(name, 0);
            }
        });
        return parts;
    }

    /** The key of a row; empty unless the user may see keys, and the command has one. */
    private Optional<String> keyOf(Row row) {
        if (!row.text("key").isEmpty()) {
            return Optional.of(row.text("key"));
        }
        String[] parts = row.text("command").split(" ");
        String command = NodeCommand.of(parts[0], Arrays.copyOfRange(parts, 1, parts.length))
                .words();
        return visibleArguments == Arguments.KEYS
                ? Stream.of(row.text("command")
                                .substring(command.length())
                                .strip()
                                .split(" "))
                        .filter(word -> !word.isEmpty() && !word.equals(SlowCommand.HIDDEN))
                        .findFirst()
                : Optional.empty();
    }

    /** A choice among a few, with the first one chosen. */
    private <T> ChoiceBox<T> choice(String name, List<T> all, Function<T, String> names) {
        ChoiceBox<T> box = new ChoiceBox<>();
        box.setId("slowlog-" + name);
        ScreenReaderText.name(box, texts.get(name + ".name"));
        box.getItems().setAll(all);
        box.setValue(all.getFirst());
        box.setConverter(Parts.names(names));
        return box;
    }
}

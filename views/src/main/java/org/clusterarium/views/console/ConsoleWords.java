package org.clusterarium.views.console;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.clusterarium.model.console.JoinedAnswer;
import org.clusterarium.model.console.ReplyText;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Verdict;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.console.ConsoleViewModel.Entry;
import org.clusterarium.views.console.ConsoleViewModel.State;
import org.clusterarium.views.words.CommandWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;
import org.clusterarium.views.words.TroubleWords;

/** The output of the console as text, and its questions. */
final class ConsoleWords {
    /** Above this limit, the number of nodes is shown instead of their addresses. */
    private static final int MAX_NODES = 2;
    /** Longer answers would make the window slow. */
    private static final int MAX_CHARACTERS = 200_000;

    private final Messages texts;
    private final CommandWords refusals;
    private final Quantities quantities;
    private final UnaryOperator<String> names;

    /** Names servers by their addresses. */
    ConsoleWords(Locale language) {
        this(language, UnaryOperator.identity());
    }

    /** @param names turns {@code host:port} into the name of that server */
    ConsoleWords(Locale language, UnaryOperator<String> names) {
        this.names = names;
        texts = Messages.of(ConsoleWords.class, "Console", language);
        refusals = new CommandWords(language);
        quantities = new Quantities(language);
    }

    /** An entry as text, ending with a line break. */
    String text(Entry entry, boolean isJson) {
        String text = switch (entry) {
            case Entry.Command command -> command.node().map(this::name).orElse("") + "> " + command.line();
            case Entry.Answers none when none.answers().isEmpty() -> texts.get("noOwner");
            case Entry.Answers answers ->
                answers.answers().stream()
                        .map(answer -> (answers.isJoined() ? nodes(answer.nodes()) + ":\n" : "")
                                + text(answer.reply(), isJson))
                        .collect(Collectors.joining("\n\n"));
            case Entry.Refused refused -> refusal(refused);
            case Entry.Undescribed undescribed -> texts.get("undescribed");
            case Entry.Outdated _ -> texts.get("outdated");
            case Entry.Cancelled cancelled -> texts.get(cancelled.wasSent() ? "cancelled" : "declined");
            case Entry.Problem problem -> problem.text();
        };
        return text.stripTrailing() + (entry instanceof Entry.Command ? "\n" : "\n\n");
    }

    private String refusal(Entry.Refused refused) {
        return refusals.refusal(refused.verdict(), refused.command())
                + (refused.verdict() == Verdict.READ_ONLY ? " " + texts.get("operate") : "");
    }

    private String text(NodeReply reply, boolean isJson) {
        if (reply instanceof NodeReply.Unreachable lost && !isJson) {
            return texts.get("reply.missing", new TroubleWords(texts.locale()).detail(lost.reason()));
        }
        String text = isJson ? ReplyText.json(reply, "\n") : ReplyText.of(reply).replace("\r\n", "\n");
        return text.length() <= MAX_CHARACTERS
                ? text
                : text.substring(0, MAX_CHARACTERS) + "\n"
                        + texts.get("more", quantities.count(text.length() - MAX_CHARACTERS));
    }

    private String nodes(List<NodeAddress> nodes) {
        return nodes.size() > MAX_NODES
                ? texts.get("nodes", nodes.size())
                : nodes.stream().map(this::name).collect(Collectors.joining(", "));
    }

    /** The result of the last command in a sentence; empty if there is nothing to compare. */
    Optional<String> summary(List<Entry> output) {
        if (output.isEmpty() || !(output.getLast() instanceof Entry.Answers last) || !last.isJoined()) {
            return Optional.empty();
        }
        List<JoinedAnswer> answers = last.answers();
        int all = answers.stream().mapToInt(answer -> answer.nodes().size()).sum();
        int same = answers.getFirst().nodes().size();
        if (answers.size() == 1) {
            return Optional.of(texts.get("same", all));
        }
        return Optional.of(
                same == 1
                        ? texts.get("different", all)
                        : answers.size() == 2
                                ? texts.get("one", same, nodes(answers.getLast().nodes()))
                                : texts.get("some", same, all));
    }

    /** The text of a confirmation prompt. */
    String question(State.AwaitingConfirmation asked, String deployment) {
        return asked.largeBytes() > 0
                ? texts.get(
                        "large",
                        quantities.bytes(asked.largeBytes()),
                        asked.command().words(),
                        deployment)
                : texts.get("consent", asked.command().words(), nodes(asked.nodes()), deployment);
    }

    private String name(NodeAddress node) {
        return names.apply(node.hostAndPort());
    }
}

package org.clusterarium.app.console;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.clusterarium.app.servers.key.KeyWork;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.key.KeyContent;
import org.clusterarium.model.key.KeyDetails;
import org.clusterarium.model.key.KeyRefusedException;
import org.clusterarium.model.key.KeyService;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.views.words.KeyWords;

/** {@code cluster key}, {@code keys} and {@code edit-key}. */
public final class KeyJob {
    /** A longer value would fill the terminal. */
    private static final int LONGEST = 2_000;

    private final ClusterJob cluster;
    private final Jobs.Console console;
    private final KeyWords words = new KeyWords(Locale.ENGLISH);

    public KeyJob(ClusterJob cluster, Jobs.Console console) {
        this.cluster = cluster;
        this.console = console;
    }

    /** Returns 1 if there is no such key, or nothing was changed. */
    public int run(ConnectionRequest request, KeyRequest wanted) {
        ConnectionMode mode = wanted instanceof KeyRequest.Edit ? ConnectionMode.OPERATE : ConnectionMode.OBSERVE;
        String confirmation = wanted instanceof KeyRequest.Edit edit ? edit.confirmation() : "";
        return cluster.look(request, mode, confirmation, look -> {
            ClusterTopology topology = MergedView.of(look.views());
            KeyService desk = new KeyWork(look.gateway().onKeys(), () -> topology);
            try {
                return switch (wanted) {
                    case KeyRequest.Show key -> tell(desk, key);
                    case KeyRequest.Find find -> new KeyFinder(console, find.search(), words).find(desk, find.layout());
                    case KeyRequest.Edit edit -> new KeyEditor(console, desk, request, words).edit(edit);
                };
            } catch (KeyRefusedException refused) {
                return console.failed(words.problem(refused));
            }
        });
    }

    /** @throws KeyRefusedException if that is why it failed */
    static <T> T await(CompletionStage<T> work) {
        try {
            return work.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw Failures.cause(e) instanceof KeyRefusedException refused ? refused : e;
        }
    }

    private int tell(KeyService desk, KeyRequest.Show wanted) {
        KeyDetails details = await(desk.describe(wanted.key()));
        if (details.facts().isEmpty()) {
            console.tell(
                    () -> KeyDocument.of(details, List.of()),
                    () -> console.out().println(words.missing(details)));
            return 1;
        }
        KeyType type = details.facts().get().type();
        KeyContent content = wanted.isShown() ? content(desk, details, wanted.element()) : new KeyContent(List.of());
        console.tell(() -> KeyDocument.of(details, content.elements()), () -> {
            console.out().println(details.key().name());
            print(words.facts(details));
            if (wanted.isShown()) {
                console.out().println();
                print(type, content);
            }
        });
        if (!wanted.isShown() && !console.json()) {
            console.err().println("--show also reads the first elements.");
            console.err().flush();
        }
        return 0;
    }

    private static KeyContent content(KeyService desk, KeyDetails details, Optional<String> element) {
        return element.isEmpty()
                ? await(desk.read(details))
                : new KeyContent(
                        await(desk.element(details, element.get())).stream().toList());
    }

    private void print(Map<String, String> rows) {
        int width = rows.keySet().stream().mapToInt(String::length).max().orElse(0);
        rows.forEach((name, text) -> console.out().println(name + " ".repeat(width + 2 - name.length()) + text));
    }

    private void print(KeyType type, KeyContent content) {
        if (!content.elements().isEmpty()) {
            console.out().println(words.first(type, content) + ":");
        }
        for (KeyContent.Element element : content.elements()) {
            boolean hasName = type != KeyType.STRING && type != KeyType.SET;
            String value = element.value().text();
            String shown = value.length() <= LONGEST ? value : value.substring(0, LONGEST) + "… (--json shows more)";
            console.out().println((hasName ? element.name() + "  " : "") + shown);
        }
        String gap = words.gap(type, content);
        if (!gap.isEmpty()) {
            console.out().println(gap);
        }
    }
}

package org.clusterarium.app.console;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.clusterarium.model.key.KeyChange;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.model.key.KeySearch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code clusterarium cluster} for single keys. */
final class KeyCommand {
    private KeyCommand() {}

    /** Which key is meant. */
    static final class KeyArguments {
        @Parameters(
                paramLabel = "[HOST:PORT] KEY",
                arity = "1..*",
                description = {
                    "A node of the deployment, then the key.",
                    "In quotes, \\x stands for a byte, as in redis-cli: '\"\\xac\\xed\"'"
                })
        @SuppressWarnings("NullAway.Init")
        private List<String> words;

        @Option(names = "--database", paramLabel = "NUMBER", description = "Database of the key (default 0).")
        private int database;

        @Option(
                names = "--element",
                paramLabel = "NAME",
                description = "Only this field of a hash, member of a set, or index in a list.")
        private Optional<String> element = Optional.empty();

        KeyId key() {
            return new KeyId(words.getLast(), database);
        }

        ConnectionRequest connection(ConnectionArguments on) {
            return on.connection(ConnectionArguments.beforeLast(words));
        }
    }

    @Command(
            name = "key",
            description = {
                "Shows where a key is, its type, size, expiry and encoding.",
                "Values are not read unless you ask for them, because they can be personal data."
            })
    static int key(
            @Mixin ConnectionArguments on,
            @Mixin KeyArguments key,
            @Option(names = "--show", description = "Also read and show the first elements.") boolean isShown) {
        return on.jobs().onKeys(key.connection(on), new KeyRequest.Show(key.key(), key.element, isShown), on.console());
    }

    @Command(
            name = "keys",
            description = {
                "Finds keys by name on all masters.",
                "It is slow on purpose, so that clients do not notice it. Ctrl-C ends it and shows what was found."
            })
    static int keys(
            @Mixin ConnectionArguments on,
            @Mixin SeedArguments seeds,
            @Option(
                            names = "--match",
                            paramLabel = "PATTERN",
                            defaultValue = "*",
                            description = "Names to look for (default all). * stands for any text: 'cart:*'")
                    String pattern,
            @Option(
                            names = "--slot",
                            paramLabel = "NUMBER",
                            description = "Instead, show the keys of a slot with their sizes.")
                    @Nullable
                    Integer slot,
            @Option(
                            names = "--limit",
                            paramLabel = "NUMBER",
                            defaultValue = "100",
                            description = "Stop after this many keys (default 100).")
                    int most,
            @Option(names = "--database", paramLabel = "NUMBER", description = "Database of the keys (default 0).")
                    int database,
            @Option(
                            names = "--rate",
                            paramLabel = "NUMBER",
                            defaultValue = "" + KeySearch.GENTLE,
                            description =
                                    "SCAN commands per second on each master (default 15). Each reads about 1,000 keys.")
                    int rate,
            @Mixin InvestigationCommand.TableArguments table) {
        if (most < 1 || rate < 1) {
            throw on.bad("--limit and --rate must be at least 1.");
        }
        OptionalInt ofSlot = slot == null ? OptionalInt.empty() : OptionalInt.of(slot);
        return on.jobs()
                .onKeys(
                        on.connection(seeds.all()),
                        new KeyRequest.Find(new KeySearch(pattern, ofSlot, database, most, rate), table.layout(on)),
                        on.console());
    }

    @Command(
            name = "edit-key",
            description = {
                "Changes, renames or deletes a key. It asks first, and then prints how to undo it.",
                "To undo --delete and --set, you need --copy."
            })
    static int editKey(
            @Mixin ConnectionArguments on,
            @Mixin KeyArguments key,
            @ArgGroup(multiplicity = "1") Changes changes,
            @Option(
                            names = "--copy",
                            paramLabel = "FILE",
                            description = "Save in this new file what is deleted or replaced.")
                    @Nullable
                    Path copy,
            @Option(names = "--yes", description = "Do it without asking.") boolean yes,
            @Mixin ConfirmationArgument confirmation) {
        KeyRequest.Edit edit = new KeyRequest.Edit(
                key.key(), changes.chosen(key.element, on), Optional.ofNullable(copy), yes, confirmation.name());
        return on.jobs().onKeys(key.connection(on), edit, on.console());
    }

    /** One of them. */
    static final class Changes {
        @Option(names = "--expire", paramLabel = "SECONDS", description = "Let the key expire after this time.")
        private @Nullable Long expire;

        @Option(names = "--persist", description = "Let the key never expire.")
        private boolean persist;

        @Option(
                names = "--rename",
                paramLabel = "NAME",
                description = "Rename the key. In a cluster, both names must belong to the same slot.")
        private @Nullable String name;

        @Option(names = "--delete", description = "Delete the key, or only the element of --element.")
        private boolean delete;

        @Option(
                names = "--set",
                paramLabel = "FILE",
                description =
                        "Replace a string, or the element of --element, with a file. /dev/stdin is the standard input.")
        private @Nullable Path value;

        @Option(names = "--restore", paramLabel = "FILE", description = "Bring back a key from a file of --copy.")
        private @Nullable Path copy;

        private KeyRequest.Change chosen(Optional<String> element, ConnectionArguments on) {
            if (name != null) {
                return new KeyRequest.Change.Rename(name);
            } else if (value != null) {
                return new KeyRequest.Change.Set(element, value);
            } else if (copy != null) {
                return new KeyRequest.Change.Restore(copy);
            }
            if (expire != null && expire < 1) {
                throw on.bad("--expire needs at least 1 second. --persist lets a key never expire.");
            }
            return delete
                    ? new KeyRequest.Change.Delete(element)
                    : new KeyRequest.Change.Expire(persist || expire == null ? KeyChange.NEVER : expire);
        }
    }
}

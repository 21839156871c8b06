package org.clusterarium.app.cli.base;

import java.util.List;
import picocli.CommandLine.Option;

/** The options {@code --replace-names} and {@code --keep-names}. One of them is required if a saved file would name real hosts. */
public final class NameChoice {
    @Option(names = "--replace-names", description = "Call the hosts host01, host02 … and give them other addresses.")
    private boolean replaces;

    @Option(names = "--keep-names", description = "Save the real names and addresses of the hosts in the file.")
    private boolean keeps;

    /**
     * Whether invented names replace the real ones.
     *
     * @param file what is saved, such as {@code page}
     * @throws IllegalStateException if there are real names and the user has not decided
     */
    public boolean replaces(String file, List<String> real) {
        if (!replaces && !keeps && !real.isEmpty()) {
            throw new IllegalStateException("The " + file + " would contain the names of real hosts: "
                    + String.join(", ", real) + ". Add --replace-names to replace them, or --keep-names to save them.");
        }
        return replaces;
    }
}

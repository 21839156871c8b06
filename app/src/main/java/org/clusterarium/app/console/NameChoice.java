package org.clusterarium.app.console;

import picocli.CommandLine.Option;

/** One of these options is needed if a file would name real hosts. */
final class NameChoice {
    @Option(names = "--replace-names", description = "Call the hosts host01, host02 … and give them other addresses.")
    private boolean replaces;

    @Option(names = "--keep-names", description = "Save the real names and addresses of the hosts in the file.")
    private boolean keeps;

    PageRequest.Names decided() {
        return replaces ? PageRequest.Names.REPLACE : keeps ? PageRequest.Names.KEEP : PageRequest.Names.ASK;
    }
}

package org.clusterarium.views.shell;

/** What the window shows below its top bar. */
public sealed interface Page {
    /** Whether the page is about several deployments, and hides the one that is watched. */
    default boolean isAboutSeveral() {
        return this instanceof All || this instanceof Migration;
    }

    /** No deployment is open yet: the start page is shown. */
    record Empty() implements Page {}

    /**
     * A long-running task is in progress.
     *
     * @param title what is being done
     * @param step the current step, possibly empty
     * @param progress 0 … 1, or negative when it is not known
     * @param cancel requests cancellation; called on the window's thread, must not block
     */
    record Loading(String title, String step, double progress, Runnable cancel) implements Page {}

    /**
     * A task has failed.
     *
     * @param what what happened, in one sentence
     * @param why the cause
     * @param remedy what the user can do
     * @param details technical details to copy for support; never needed to understand the page
     * @param retry tries again; called on the window's thread, must not block
     */
    record Failure(String what, String why, String remedy, String details, Runnable retry) implements Page {}

    /** The overview of all deployments and their health. */
    record All() implements Page {}

    /** The migration from one deployment to another. */
    record Migration() implements Page {}

    /** The currently selected deployment. */
    record Watching() implements Page {}
}

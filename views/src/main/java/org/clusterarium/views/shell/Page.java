package org.clusterarium.views.shell;

/** What the window shows below its top bar. */
public sealed interface Page {
    /** Whether the page is about several deployments, and hides the one that is watched. */
    default boolean isAboutSeveral() {
        return this instanceof All || this instanceof Migration;
    }

    /** Nothing to watch yet: says what to do. */
    record Empty() implements Page {}

    /**
     * Something takes a while.
     *
     * @param title what is being done
     * @param step the step it is at, possibly empty
     * @param progress 0 … 1, or negative when it is not known
     * @param cancel asks for the end of it; called on the window's thread, must not block
     */
    record Loading(String title, String step, double progress, Runnable cancel) implements Page {}

    /**
     * Something failed for good.
     *
     * @param what happened, in one sentence
     * @param why it happened
     * @param remedy what the user can do
     * @param details for people who help the user; copied, never needed to understand the page
     * @param retry tries again; called on the window's thread, must not block
     */
    record Failure(String what, String why, String remedy, String details, Runnable retry) implements Page {}

    /** All deployments, and how they are. */
    record All() implements Page {}

    /** The migration from one deployment to another. */
    record Migration() implements Page {}

    /** The deployment of the moment. */
    record Watching() implements Page {}
}

package org.clusterarium.views.shell;

/** What the window does with files; the application gives it the ways to them ({@link WindowViewModel#files}). */
public enum FileAction {
    OPEN_RECORDING,
    SAVE_RECORDING,
    OPEN_SIMULATION,
    SAVE_SIMULATION,
    /** What is shown, as a web page that simulates it. */
    SAVE_PAGE,
    /** State, incidents, findings and charts of the period that the page History shows. */
    SAVE_REPORT,
    /** The same as Markdown. */
    SAVE_MARKDOWN,
    /** Log files of servers, to replay their last failover. */
    OPEN_LOGS,
    OPEN_PLAN,
    OPEN_LESSON,
    /** RDB files, to see what takes the memory. */
    OPEN_KEYS,
    /** The lesson for those who were there. */
    SAVE_HANDOUT,
    OPEN_EXPERIMENT,
    SAVE_EXPERIMENT,
    /** The window as it is, as a picture. */
    SAVE_PICTURE,
    /** What happened since the last fault, as a moving picture. */
    SAVE_FILM
}

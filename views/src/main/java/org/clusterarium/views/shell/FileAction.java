package org.clusterarium.views.shell;

/** The file actions of the window. The application supplies their implementations through {@link WindowViewModel#files}. */
public enum FileAction {
    OPEN_RECORDING,
    SAVE_RECORDING,
    OPEN_SIMULATION,
    SAVE_SIMULATION,
    /** Saves the shown deployment as a web page that simulates it. */
    SAVE_PAGE,
    /** State, incidents, findings and charts of the period that the page History shows. */
    SAVE_REPORT,
    /** Saves the report of {@link #SAVE_REPORT} as Markdown. */
    SAVE_MARKDOWN,
    /** Log files of servers, to replay their last failover. */
    OPEN_LOGS,
    OPEN_PLAN,
    OPEN_LESSON,
    /** RDB files, to see what takes the memory. */
    OPEN_KEYS,
    /** Saves the lesson as a handout for the participants. */
    SAVE_HANDOUT,
    OPEN_EXPERIMENT,
    SAVE_EXPERIMENT,

    /** Saves a lesson that repeats what was done to the lab. */
    SAVE_LESSON,
    /** Saves a screenshot of the window. */
    SAVE_PICTURE,
    /** Saves the time since the last fault as an animation. */
    SAVE_FILM
}

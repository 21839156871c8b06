/** The vocabulary, parsers, planners and ports that every other module stands on; pure, java.base only. */
@org.jspecify.annotations.NullMarked
module org.clusterarium.model {
    requires static org.jspecify;

    exports org.clusterarium.model.availability;
    exports org.clusterarium.model.check;
    exports org.clusterarium.model.console;
    exports org.clusterarium.model.deployment;
    exports org.clusterarium.model.forecast;
    exports org.clusterarium.model.history;
    exports org.clusterarium.model.incident;
    exports org.clusterarium.model.health;
    exports org.clusterarium.model.investigate;
    exports org.clusterarium.model.key;
    exports org.clusterarium.model.keyspace;
    exports org.clusterarium.model.kubernetes;
    exports org.clusterarium.model.lesson;
    exports org.clusterarium.model.loss;
    exports org.clusterarium.model.migration;
    exports org.clusterarium.model.observe;
    exports org.clusterarium.model.operation;
    exports org.clusterarium.model.parse;
    exports org.clusterarium.model.plan;
    exports org.clusterarium.model.preview;
    exports org.clusterarium.model.recording;
    exports org.clusterarium.model.serverlog;
    exports org.clusterarium.model.setup;
    exports org.clusterarium.model.topology;
    exports org.clusterarium.model.text;
    exports org.clusterarium.model.trace;
    exports org.clusterarium.model.news;
    exports org.clusterarium.model.watch;
}

/** The application: the only place that wires the other modules together. */
@org.jspecify.annotations.NullMarked
module org.clusterarium.app {
    requires static org.jspecify;
    requires info.picocli;
    requires io.fabric8.kubernetes.client.jdkhttp;
    requires io.netty.buffer;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    // lettuce is an automatic module and cannot name what it needs of netty
    requires io.netty.resolver.dns;
    requires java.desktop;
    requires java.keyring;
    requires java.sql;
    requires java.xml;
    requires jdk.httpserver;
    requires jdk.unsupported;
    requires kubernetes.client.api;
    requires kubernetes.model.core;
    requires lettuce.core;
    requires msgpack.core;
    requires org.apache.commons.io;
    requires org.bouncycastle.provider;
    requires org.clusterarium.model;
    requires org.clusterarium.simulator;
    requires org.clusterarium.views;
    requires org.slf4j;
    requires org.xerial.sqlitejdbc;
    requires tools.jackson.databind;
    // fabric8 is made of automatic modules too
    requires java.net.http;
    requires org.snakeyaml.engine;
    requires tools.jackson.dataformat.yaml;

    // the records of a report are copied with invented names
    opens org.clusterarium.app.report to
            org.clusterarium.model;
    opens org.clusterarium.app.cli to
            tools.jackson.databind,
            info.picocli;
    opens org.clusterarium.app.cli.base to
            tools.jackson.databind,
            info.picocli;
    opens org.clusterarium.app.cli.cluster to
            tools.jackson.databind,
            info.picocli;
    opens org.clusterarium.app.cli.incident to
            tools.jackson.databind,
            info.picocli;
    opens org.clusterarium.app.cli.keys to
            tools.jackson.databind,
            info.picocli;
    opens org.clusterarium.app.cli.lab to
            tools.jackson.databind,
            info.picocli;
    opens org.clusterarium.app.cli.migrate to
            tools.jackson.databind,
            info.picocli;
    opens org.clusterarium.app.cli.operation to
            tools.jackson.databind,
            info.picocli;
    opens org.clusterarium.app.cli.sentinel to
            tools.jackson.databind,
            info.picocli;
    opens org.clusterarium.app.cli.sim to
            tools.jackson.databind,
            info.picocli;
    opens org.clusterarium.app.cli.watch to
            tools.jackson.databind,
            info.picocli;
    opens org.clusterarium.app.launch to
            tools.jackson.databind;
    opens org.clusterarium.app.collector to
            tools.jackson.databind;
    opens org.clusterarium.app.engine.monitor.fleet to
            tools.jackson.databind;
    opens org.clusterarium.app.engine.keys to
            tools.jackson.databind;
    opens org.clusterarium.app.engine.operation.backup to
            tools.jackson.databind;
    opens org.clusterarium.app.page to
            tools.jackson.databind;
    opens org.clusterarium.app.engine.storage to
            tools.jackson.databind;
    opens org.clusterarium.app.engine.history to
            org.clusterarium.model;
    opens org.clusterarium.app.window to
            tools.jackson.databind,
            org.clusterarium.views;

    uses org.clusterarium.app.launch.CommandRunner;
    uses org.clusterarium.app.launch.WindowLauncher;

    provides org.clusterarium.app.launch.CommandRunner with
            org.clusterarium.app.cli.PicocliRunner;
    provides org.clusterarium.app.launch.WindowLauncher with
            org.clusterarium.app.window.FxLauncher;
}

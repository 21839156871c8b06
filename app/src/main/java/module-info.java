/** The application: the only place that wires the other modules together. */
@org.jspecify.annotations.NullMarked
module org.clusterarium.app {
    requires static org.jspecify;
    requires com.fasterxml.jackson.databind;
    requires com.fasterxml.jackson.datatype.jdk8;
    requires info.picocli;
    requires io.netty.buffer;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    // lettuce is an automatic module and cannot name what it needs of netty
    requires io.netty.resolver.dns;
    requires jackson.dataformat.msgpack;
    requires java.desktop;
    requires java.keyring;
    requires java.sql;
    requires java.xml;
    requires jdk.httpserver;
    requires jdk.unsupported;
    requires lettuce.core;
    requires org.apache.sshd.osgi;
    requires org.bouncycastle.provider;
    requires org.clusterarium.model;
    requires org.clusterarium.simulator;
    requires org.clusterarium.views;
    requires org.slf4j;
    requires org.xerial.sqlitejdbc;

    // the records of a report are copied with invented names
    opens org.clusterarium.app.report to
            org.clusterarium.model;
    opens org.clusterarium.app.console to
            com.fasterxml.jackson.databind,
            info.picocli;
    opens org.clusterarium.app.fleet to
            com.fasterxml.jackson.databind;
    opens org.clusterarium.app.keys to
            com.fasterxml.jackson.databind;
    opens org.clusterarium.app.operation.backup to
            com.fasterxml.jackson.databind;
    opens org.clusterarium.app.page to
            com.fasterxml.jackson.databind;
    opens org.clusterarium.app.storage to
            com.fasterxml.jackson.databind;
    opens org.clusterarium.app.history to
            org.clusterarium.model;
    opens org.clusterarium.app.window to
            com.fasterxml.jackson.databind,
            org.clusterarium.views;

    uses org.clusterarium.app.console.CommandRunner;
    uses org.clusterarium.app.console.WindowLauncher;

    provides org.clusterarium.app.console.CommandRunner with
            org.clusterarium.app.console.PicocliRunner;
    provides org.clusterarium.app.console.WindowLauncher with
            org.clusterarium.app.window.FxLauncher;
}

/** A Redis node in Java: a pure, single-threaded protocol core and thin drivers around it. */
@org.jspecify.annotations.NullMarked
module org.clusterarium.embeddednode {
    requires static org.jspecify;
    requires transitive org.clusterarium.model;
    requires io.netty.buffer;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires luaj.jme;

    exports org.clusterarium.embeddednode.protocol.bus;
    exports org.clusterarium.embeddednode.config;
    exports org.clusterarium.embeddednode.core;
    exports org.clusterarium.embeddednode.lua;
    exports org.clusterarium.embeddednode.node;
    exports org.clusterarium.embeddednode.driver;
    exports org.clusterarium.embeddednode.resp;
    exports org.clusterarium.embeddednode.data.rdb to
            org.clusterarium.app;
}

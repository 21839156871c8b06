package org.clusterarium.app.engine.connect;

/** Without lettuce everything is as with it. */
class BriefGatewayTest extends ServerGatewayTest {
    @Override
    ServerGateway gateway(GatewayOptions options) {
        return ServerGateway.forCommandLine(options);
    }
}

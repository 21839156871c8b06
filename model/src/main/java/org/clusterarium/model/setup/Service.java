package org.clusterarium.model.setup;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeAddress;

/** A server or Sentinel of a {@link Setup}, and how systemd or Docker Compose starts it. */
record Service(Setup setup, NodeAddress address, boolean isSentinel) {
    static List<Service> on(String host, Setup setup) {
        return Stream.concat(
                        setup.servers().stream().map(node -> new Service(setup, node, false)),
                        setup.sentinels().stream().map(node -> new Service(setup, node, true)))
                .filter(service -> service.address.host().equals(host))
                .toList();
    }

    String name() {
        return setup.product() + (isSentinel ? "-sentinel-" : "-") + address.port();
    }

    String configFile() {
        return (isSentinel ? "sentinel" : setup.product()) + ".conf";
    }

    private String command(String folder) {
        return setup.product() + "-server " + folder + "/" + configFile() + (isSentinel ? " --sentinel" : "");
    }

    /** At each start, systemd gives the state directory to the user. The umask keeps a rewritten configuration private. */
    String unit() {
        return """
                [Unit]
                Description=NAME
                Wants=network-online.target
                After=network-online.target

                [Service]
                User=PRODUCT
                StateDirectory=NAME
                StateDirectoryMode=0700
                WorkingDirectory=/var/lib/NAME
                ExecStart=/usr/bin/env COMMAND
                Restart=on-failure
                RestartSec=2
                TimeoutStopSec=600
                LimitNOFILE=65536
                UMask=0077
                NoNewPrivileges=yes
                PrivateTmp=yes
                ProtectHome=yes
                ProtectSystem=strict

                [Install]
                WantedBy=multi-user.target
                """.replace("NAME", name())
                .replace("PRODUCT", setup.product())
                .replace("COMMAND", command("/var/lib/" + name()));
    }

    /** Servers must announce the addresses of their hosts, so they use the host's network. The image's entry point drops the rights of root. */
    String container() {
        String image = (setup.product().equals("valkey") ? "valkey/" : "")
                + setup.server().replace(' ', ':');
        return """
                  NAME:
                    image: IMAGE
                    network_mode: host
                    restart: unless-stopped
                    stop_grace_period: 10m
                    working_dir: /data
                    volumes:
                      - ./NAME:/data:Z
                    command:
                      - sh
                      - -c
                      - umask 077 && chown -R PRODUCT /data && exec docker-entrypoint.sh COMMAND
                """.replace("NAME", name())
                .replace("IMAGE", image)
                .replace("PRODUCT", setup.product())
                .replace("COMMAND", command("/data"));
    }
}

# Builds the image of Conclave in two stages. The first builds the Debian package. The second contains the package, its dependencies, and
# conclave-container with the programs that it calls. compose.yml and the Helm chart use this image for all their parts.
#
#   docker build -t conclave:VERSION -f cluster/container/Dockerfile .
FROM debian:trixie-slim AS build
WORKDIR /src
COPY . .
# This step installs git, which gives the version of a clone.
RUN tools/setup --packages
RUN tools/packages --out /packages debian

FROM debian:trixie-slim
COPY --from=build /packages/conclave_*.deb /tmp/
# The user gets its id before the package would choose one. A new named volume takes its owner from the image's directory.
RUN groupadd --system --gid 999 conclave \
    && useradd --system --uid 999 --gid 999 --home-dir /var/lib/conclave --shell /usr/sbin/nologin conclave \
    && apt-get update \
    && apt-get install -y --no-install-recommends systemd-standalone-sysusers busybox curl jq lib25519-1 rclone /tmp/conclave_*.deb \
    && rm -rf /var/lib/apt/lists/* /tmp/conclave_*.deb \
    && install -d -o 999 -g 999 /data /data/node /data/web /data/trustee /data/backup /data/mail /backups /token
COPY cluster/container/conclave-container /usr/local/bin/
USER 999:999
# The default data directory, for a node that is started with flags of its own.
VOLUME /var/lib/conclave
# peers, clients, health and metrics
EXPOSE 7101 7201 7301
STOPSIGNAL SIGTERM
ENTRYPOINT ["conclaved"]

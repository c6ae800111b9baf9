# Builds the image of Conclave: the Debian package, its dependencies, and conclave-container with the programs that it calls. compose.yml and
# the Helm chart use this image for all their parts. /.dockerignore lists the files that the build sees.
#
#   docker build -t conclave:VERSION -f cluster/container/Dockerfile .

# The compiler and the libraries stay in the cache when the sources change.
FROM debian:trixie-slim AS tools
WORKDIR /src
COPY --from=docker.io/mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
COPY tools/toolchain tools/
COPY tools/dev/conda-tools tools/dev/
RUN apt-get update \
    && apt-get install -y --no-install-recommends ca-certificates \
    && programs=$(tools/toolchain) \
    && ln -s "$programs"/* /usr/local/bin
COPY tools/setup tools/
COPY tools/setup.d tools/setup.d
RUN tools/setup --packages

# Replaces git's history with the version, so that `git fetch` causes no compilation.
FROM tools AS sources
COPY . .
RUN tools/version >/tmp/version && mv /tmp/version .version && rm -rf .git

FROM tools AS build
COPY --from=sources /src .
RUN tools/packages --out /packages debian && rm -rf build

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

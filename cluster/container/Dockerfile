# Builds the image of a Conclave node in two stages. The first builds the Debian package. The second contains only the package and its dependencies.
#
#   docker build -t conclave:0.1.0 -f cluster/container/Dockerfile .
#
# The image also contains the web gateway: docker run --entrypoint conclave-web conclave:0.1.0 --help
FROM debian:trixie-slim AS build
WORKDIR /src
COPY . .
RUN tools/setup --build \
    && apt-get install -y --no-install-recommends dpkg-dev file \
    && cmake --preset release -DBUILD_TESTING=OFF \
    && cmake --build --preset release \
    && cpack --config build/release/CPackConfig.cmake -B /packages

FROM debian:trixie-slim
COPY --from=build /packages/conclave_*.deb /tmp/
RUN apt-get update \
    && apt-get install -y --no-install-recommends systemd-standalone-sysusers /tmp/conclave_*.deb \
    && rm -rf /var/lib/apt/lists/* /tmp/conclave_*.deb
USER conclave
VOLUME /var/lib/conclave
# peers, clients, health and metrics
EXPOSE 7101 7201 7301
STOPSIGNAL SIGTERM
ENTRYPOINT ["conclaved"]

# The image of kq, built from this checkout: docker build -t kq .
# docs/deploy/containers.md describes how to run it. deploy/image.sh builds a smaller one without Docker.

# The distribution has the native libraries of amd64 and arm64, so one build serves both.
FROM --platform=$BUILDPLATFORM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
# -Dfast skips the class archives, which fit only the Java that builds them. sbom.skip=false adds the bill of materials.
RUN --mount=type=cache,target=/root/.m2 \
    mvn -B -ntp -Dfast -Dsbom.skip=false -Dmaven.test.skip -pl deploy -am package \
    && bash deploy/container/stage.sh deploy/target/kq-*/ /image \
    && chown -R 10001:10001 /image/var/lib/kq /image/var/lib/kafka /image/bitnami

# This stage has no RUN, so a build for the other architecture needs no emulator.
FROM eclipse-temurin:25-jre
LABEL org.opencontainers.image.title="kq" \
      org.opencontainers.image.licenses="Apache-2.0"
# One copy of the whole tree keeps the modes and owners of its directories.
COPY --from=build /image/ /
ENV PATH=/opt/kq/bin:$PATH \
    HOME=/var/lib/kq
USER 10001:10001
WORKDIR /var/lib/kq
VOLUME ["/var/lib/kq"]
# Kafka and gRPC clients, the console and metrics, the schema registry
EXPOSE 9092 8080 8081
HEALTHCHECK --interval=10s --timeout=10s --start-period=2m --retries=3 CMD ["/usr/local/bin/kq-health"]
ENTRYPOINT ["/usr/local/bin/kq-entrypoint"]

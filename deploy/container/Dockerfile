# Build it in the root folder: docker build -f deploy/container/Dockerfile -t resalehub .
ARG BASE=debian:trixie-slim
ARG MICROMAMBA=mambaorg/micromamba:2

FROM $MICROMAMBA AS micromamba

FROM $BASE AS build
COPY --from=micromamba /bin/micromamba /usr/local/bin/
WORKDIR /source
# The compilers have a layer of their own, which a change of the sources keeps.
COPY deploy/setup.sh deploy/toolchain.sh deploy/
RUN mkdir build && bash -ec 'source deploy/setup.sh; install_packages; install_missing dpkg-dev patchelf'
COPY . .
ARG RESALEHUB_PROFILE=on
RUN ./run --release --build
RUN deploy/debian/package.sh build-release/resalehub /package

FROM $BASE
COPY --from=build /package/ /tmp/
RUN useradd --uid 10001 --user-group --no-log-init --shell /usr/sbin/nologin resalehub \
    && apt-get update \
    && apt-get install -y --no-install-recommends curl /tmp/resalehub_*.deb \
    && rm -rf /tmp/*.deb /var/lib/apt/lists/*
USER 10001:10001
# A subfolder, because the root of a new volume may contain lost+found.
ENV RESALEHUB_DATA_DIR=/var/lib/resalehub/data RESALEHUB_HTTP_ADDRESS=0.0.0.0
VOLUME /var/lib/resalehub
EXPOSE 8080
HEALTHCHECK --interval=5s --start-period=60s CMD ["curl", "-fsS", "http://127.0.0.1:8080/readyz"]
ENTRYPOINT ["resalehub"]
CMD ["serve"]

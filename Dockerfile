# The image of make image, which puts the static binary beside this file.
# Health checks that were written for the official image call curl, wget or bash. Nothing else needs a base: scratch works too.
ARG BASE=buildpack-deps:bookworm-curl
FROM ${BASE}
COPY nacos-tck /nacos-tck
# This variable makes serve read the variables of the official image. A tag such as v2.3.2 also chooses the release line.
ARG TAG=latest
ENV NACOS_TCK_IMAGE_TAG=${TAG}
# Runs keep temporary files here.
WORKDIR /tmp
EXPOSE 8848 9848 8080
ENTRYPOINT ["/nacos-tck"]
CMD ["serve", "--host", "0.0.0.0"]

# A node, a gateway, or any other verb: docker build -f deploy/Dockerfile -t juno .
# The directories of ledgers belong in /var/lib/juno, which is to be a volume.
FROM docker.io/library/golang:1.27-bookworm AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
# The default is the release number. To name the commit too: --build-arg VERSION="$(deploy/version)"
ARG VERSION=
RUN CGO_ENABLED=0 go build -buildvcs=false -trimpath -ldflags "-s -w -X main.version=$VERSION" -o /juno ./cmd/juno
RUN CGO_ENABLED=0 go -C engines/cometbft build -mod=mod -buildvcs=false -trimpath -ldflags "-s -w -X main.version=$VERSION" -o /juno-comet ./juno-comet
RUN deploy/notices /juno /juno-comet >THIRD_PARTY_NOTICES

FROM docker.io/library/debian:bookworm-slim
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates \
	&& rm -rf /var/lib/apt/lists/* \
	&& useradd --system --uid 7180 --home-dir /var/lib/juno --create-home juno \
	&& install --directory --owner=juno /metrics # of compose.yml: a new volume has this owner
COPY --from=build /juno /juno-comet /usr/bin/
COPY --from=build /src/LICENSE /src/THIRD_PARTY_NOTICES /usr/share/doc/juno/
USER 7180
WORKDIR /var/lib/juno
VOLUME /var/lib/juno
EXPOSE 7101 7180 7201
ENTRYPOINT ["juno"]

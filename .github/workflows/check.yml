# Runs `make check`, in the parallel jobs that .ci/suites defines.
name: check

on:
  push:
  pull_request:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-latest
    outputs:
      matrix: ${{ steps.list.outputs.matrix }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "matrix=$(.ci/check jobs)" >>"$GITHUB_OUTPUT"

  check:
    needs: list
    runs-on: ubuntu-latest
    timeout-minutes: 60 # with cold caches
    strategy:
      fail-fast: false
      matrix:
        job: ${{ fromJSON(needs.list.outputs.matrix) }}
    # The machine that README names: Debian with Go, git and make.
    container: docker.io/library/golang:1.27-bookworm
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # make compat builds the releases from the history
      # The checkout belongs to another user than the container's.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3 # .ci/setup installs MinIO, Helm and Ruff with it
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
          generate-run-shell: false
      # Each job compiles with other flags, so each has its own cache. Go checks every entry
      # against its inputs, so an older cache only saves less time.
      - uses: actions/cache@v6
        with:
          path: |
            /go/pkg/mod
            ~/.cache/go-build
            ~/.cache/staticcheck
            ~/.cache/juno
            ~/.cache/juno-releases
            ~/.npm
          key: ${{ matrix.job }}-${{ hashFiles('**/go.sum', 'Makefile') }}-${{ github.sha }}
          restore-keys: ${{ matrix.job }}-${{ hashFiles('**/go.sum', 'Makefile') }}-
      - run: make check JOB=${{ matrix.job }} BASE=${{ github.event.pull_request.base.sha || github.event.before }}

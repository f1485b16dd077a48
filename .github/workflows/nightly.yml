# Runs `make check-all` every night: each suite of .ci/suites is a job, with a random seed.
name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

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
        run: echo "matrix=$(.ci/check nightly)" >>"$GITHUB_OUTPUT"

  check-all:
    needs: list
    name: ${{ matrix.suite }}
    strategy:
      fail-fast: false
      matrix:
        include: ${{ fromJSON(needs.list.outputs.matrix) }}
    runs-on: ubuntu-latest
    timeout-minutes: 240
    # The machine of check.yml.
    container:
      image: docker.io/library/golang:1.27-bookworm
      # Mounts, loop devices and network namespaces need privileges.
      options: ${{ matrix.root && '--init --privileged --volume /dev:/dev' || '--init' }}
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
      - run: make check-all JOB=${{ matrix.suite }}

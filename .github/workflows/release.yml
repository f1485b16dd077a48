# Makes a release of every tag such as v0.6.0, once "make check-release" has passed.
name: release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 105
    # The machine of check.yml.
    container: docker.io/library/golang:1.27-bookworm
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # make compat builds the releases from the history
      # The checkout belongs to another user than the container's.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: The tag names the release number
        run: test "$GITHUB_REF_NAME" = "v$(cat internal/cli/release/VERSION)"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3 # .ci/setup installs MinIO, Helm and Ruff with it
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
          generate-run-shell: false
      - run: make check-release
      - run: make clean packages static
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: |
            dist/*
            !dist/share/**
          if-no-files-found: error

  # What was built and tested runs nothing here: only this job may write to the repository.
  publish:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: dist
      - run: sha256sum --check --strict SHA256SUMS
        working-directory: dist
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes dist/*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

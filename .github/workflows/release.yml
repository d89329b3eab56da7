# Attaches the Debian package, the image, a plain archive and their checksums to the release of a tag such as v0.2.0.
# The work is in the Makefile, so that it can be tested and repeated without GitHub. `make lint-workflows` checks this file.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      # A program needs the C library that it was built with, or a newer one. So this is Debian 12, the oldest that the manual names.
      image: rust:1.100-bookworm
      # The image's root file system is made in namespaces of its own.
      options: --privileged
    env:
      # The checkout belongs to the runner's user, and the container runs as root.
      GIT_CONFIG_COUNT: 1
      GIT_CONFIG_KEY_0: safe.directory
      GIT_CONFIG_VALUE_0: "*"
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: make packages
      - uses: actions/upload-artifact@v4
        with:
          name: assets
          path: target/packages/assets
          if-no-files-found: error

  # Only this job may write, and it runs no code of the project or its dependencies.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: assets
      - run: gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --verify-tag --notes "CHANGELOG.md says what has changed."
      - run: gh release upload "$GITHUB_REF_NAME" --clobber ./*

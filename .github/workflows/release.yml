# SPDX-License-Identifier: Apache-2.0
# Builds and checks a release. A version tag also makes a draft release, for a person to publish.
name: release
on:
  push:
    tags: ['v[0-9]*']
  workflow_dispatch:
permissions:
  contents: read
jobs:
  tests:
    uses: ./.github/workflows/tests.yml
    with: {parts: '["--all", "gate"]'}
  build:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {runner: ubuntu-24.04, experimental: false}
          - {runner: ubuntu-24.04-arm, experimental: true}
    runs-on: ${{ matrix.runner }}
    continue-on-error: ${{ matrix.experimental }}
    timeout-minutes: 90
    container:
      image: debian:12 # decides the oldest glibc that musterd runs on
      options: --privileged # the checks mount /proc in their roots
    steps:
      - name: Update the libraries that the release contains
        run: |
          apt-get update && apt-get upgrade -y
          apt-get install -y --no-install-recommends git ca-certificates bzip2
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: mamba-org/setup-micromamba@v3 # with it, the scripts fetch GCC and Python
        with: {micromamba-version: 2.9.0-0, micromamba-binary-path: /usr/local/bin/micromamba}
      - name: Compare the tag with the version
        if: github.ref_type == 'tag'
        run: |
          grep -Fx "  version: '${GITHUB_REF_NAME#v}'," meson.build
      - name: Build and check
        run: |
          chown -R root .
          tools/release build-release
          tools/test-release build-release
          tools/package --test-only build-release
      - uses: actions/upload-artifact@v7
        with:
          name: release-${{ runner.arch }}
          path: build-release
          if-no-files-found: error
  draft:
    if: github.ref_type == 'tag'
    needs: [build, tests]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: {path: artifacts, pattern: release-*}
      - name: Create a draft release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          mkdir files && cd files
          find ../artifacts -type f -exec cp {} . ';'
          sha256sum --check SHA256SUMS-*
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes 'See CHANGELOG.md.' ./*

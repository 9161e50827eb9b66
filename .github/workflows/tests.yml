# SPDX-License-Identifier: Apache-2.0
# Runs .ci/run for each change, the full check every night, and the long check too once a week or
# on demand.
name: tests
on:
  push:
    branches: [main] # other branches run as pull requests, and tags through release.yml
  pull_request:
  schedule:
    - cron: '17 2 * * 0-5'
    - cron: '17 2 * * 6'
  workflow_dispatch:
  workflow_call:
    inputs:
      parts: {type: string, required: true, description: a JSON list of arguments for .ci/run}
permissions:
  contents: read
concurrency:
  group: tests-${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        parts: >-
          ${{ fromJSON(inputs.parts
          || github.event.schedule == '17 2 * * 0-5' && '["--all"]'
          || (github.event_name == 'push' || github.event_name == 'pull_request')
          && '["short lint changed"]'
          || '["--all", "release"]') }}
    container:
      image: debian:12
      options: --privileged --init # tests mount file systems, and leave orphans to reap
    steps:
      - run: apt-get update && apt-get upgrade -y && apt-get install -y git ca-certificates bzip2 ccache curl
      - uses: actions/checkout@v7
        with: {persist-credentials: false, fetch-depth: 0} # tests read earlier releases
      - run: chown -R root .
      - uses: actions/setup-go@v7
        with: {go-version: '1.27', cache: false}
      - uses: actions/setup-node@v7
        with: {node-version: 26}
      - uses: dtolnay/rust-toolchain@v1
        with: {toolchain: '1.100', components: 'rustfmt, clippy'}
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/muster-lint
          key: build-${{ matrix.parts }}-${{ github.sha }}
          restore-keys: |
            build-${{ matrix.parts }}-
            build-
      - uses: mamba-org/setup-micromamba@v3 # with it, the scripts fetch GCC, Python and CMake
        with: {micromamba-version: 2.9.0-0, micromamba-binary-path: /usr/local/bin/micromamba}
      - env:
          PARTS: ${{ matrix.parts }}
          CCACHE_MAXSIZE: 500M
        run: echo "$PARTS" | xargs .ci/run
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ strategy.job-index }}
          path: build/meson-logs

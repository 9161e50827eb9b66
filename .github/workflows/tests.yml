# SPDX-License-Identifier: Apache-2.0
# Runs .ci/run for each push and pull request, and the release check once a week.
name: tests
on:
  push:
  pull_request:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix: # the whole release check could exceed the time limit
        parts: >-
          ${{ fromJSON((github.event_name == 'push' || github.event_name == 'pull_request')
          && '["push"]' || '["short ci browser sanitizers lint", "slow", "release"]') }}
    container:
      image: debian:12
      options: --privileged --init # tests mount file systems, and leave orphans to reap
    env:
      IS_RELEASE: ${{ matrix.parts != 'push' }}
    steps:
      - run: apt-get update && apt-get upgrade -y && apt-get install -y git ca-certificates bzip2
      - uses: actions/checkout@v4
        with: {persist-credentials: false, fetch-depth: 0} # tests read earlier releases
      - run: chown -R root .
      - if: env.IS_RELEASE == 'false'
        run: .ci/run
      - if: env.IS_RELEASE == 'true'
        uses: mamba-org/setup-micromamba@v2
      - if: env.IS_RELEASE == 'true'
        run: tools/test --release ${{ matrix.parts }}
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: logs of ${{ matrix.parts }}
          path: |
            build/meson-logs
            build/release-check

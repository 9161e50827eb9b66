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
    container:
      image: debian:12
      options: --privileged --init # tests mount file systems, and leave orphans to reap
    env:
      IS_RELEASE: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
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
        run: tools/test --release
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          path: |
            build/meson-logs
            build/release-check

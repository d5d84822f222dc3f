name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    strategy:
      fail-fast: false
      matrix:
        java: ['17', '25']
    container:
      # The fault tests need root, network namespaces and loop devices. The script installs Debian's packages.
      image: debian:12
      options: --privileged --init
    steps:
      - name: Install the build tools
        run: |
          apt-get update -qq
          apt-get install -qq --no-install-recommends ca-certificates gcc git libc6-dev maven procps python3
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the compatibility tests build the releases
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - name: Lint and test
        run: |
          git config --global --add safe.directory "$PWD"
          .ci/run
      - name: Keep the logs of failed tests
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-java-${{ matrix.java }}
          path: |
            **/target/surefire-reports/
            **/target/cluster-*/*.log

name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  release-check:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        # As in .ci/release.
        group: [models, cluster, faults, scale, alone, releases, upgrades, specification, kafka, applications, product, servers, transactions, javax]
    container:
      # The fault tests need root, network namespaces and loop devices. The script installs Debian's packages.
      image: debian:12
      options: --privileged --init
    defaults:
      run:
        shell: bash
    steps:
      - name: Install the build tools
        run: |
          apt-get update -qq
          apt-get install -qq --no-install-recommends bzip2 ca-certificates gcc git libc6-dev maven procps python3
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the compatibility tests build the releases
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: | # the last one is the default
            8
            11
            17
          cache: maven
      - name: Install the control plane of Kubernetes
        if: matrix.group == 'product'
        uses: mamba-org/setup-micromamba@v2
        with:
          environment-name: kubernetes
          create-args: etcd kubernetes-server kubernetes-client
      - name: Test
        run: |
          git config --global --add safe.directory "$PWD"
          export JAVA8_HOME=$JAVA_HOME_8_X64 JAVA11_HOME=$JAVA_HOME_11_X64
          export PATH=$PATH${MAMBA_ROOT_PREFIX:+:$MAMBA_ROOT_PREFIX/envs/kubernetes/bin}
          .ci/release ${{ matrix.group }}
      - name: Keep the logs of failed tests
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ matrix.group }}
          path: |
            target/release-*.tar
            **/target/cluster-*/*.log

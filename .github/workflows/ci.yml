name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  checks:
    runs-on: ubuntu-latest
    timeout-minutes: 250 # .ci/run has limits of its own
    # The checks need root on Debian: they create network namespaces, mount file systems and start containers.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
      # Podman cannot keep its layers on the overlay file system of this container.
      volumes: [/var/lib/containers]
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the tests of upgrades build earlier releases
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - uses: actions/setup-node@v4
        with:
          node-version: 20
      - name: Install Maven and JDK 17, with JDK 25 beside it
        run: |
          apt-get update -qq
          apt-get install -y -qq maven openjdk-17-jdk
          ln -s "$JAVA_HOME" /usr/lib/jvm/temurin-25-jdk
          echo JAVA_HOME=/usr/lib/jvm/java-17-openjdk-amd64 >>"$GITHUB_ENV"
          echo /usr/lib/jvm/java-17-openjdk-amd64/bin >>"$GITHUB_PATH"
          git config --system safe.directory "$PWD"
          # Java takes the home directory from the user's account, and the scripts from HOME.
          mkdir -p ~/.m2 ~/.cache
          ln -s ~/.m2 ~/.cache ~root
      - uses: actions/cache@v4
        with:
          path: |
            ~/.m2/repository
            ~/.cache/synod
          key: libraries-${{ hashFiles('**/pom.xml', 'integration-tests/src/test/releases/order') }}
          restore-keys: libraries-
      - run: .ci/run
        if: github.event_name == 'push' || github.event_name == 'pull_request'
      - run: .ci/run release
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: reports
          path: target/ci

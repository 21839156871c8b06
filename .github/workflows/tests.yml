# The tests, on every push and pull request, as .ci/run starts them in a plain Debian. Each night the long ones, too.
# Windows and macOS run those that need no real server.
name: tests
on:
  push:
    branches: ["**"]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
permissions:
  contents: read
concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    # branches of this repository are tested by their push already
    if: github.event_name != 'pull_request' || github.event.pull_request.head.repo.full_name != github.repository
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 120
    steps:
      - name: What a plain Debian lacks
        run: apt-get update -qq && apt-get install -y -qq bzip2 ca-certificates curl git libatomic1 procps xz-utils
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - uses: actions/setup-node@v7
        with:
          node-version-file: .node-version
      - name: micromamba, with which .ci/servers gets servers and src-test/windows its JDK
        uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/run ${{ github.event_name == 'schedule' && '-Pnightly' || '' }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports
          path: "*/target/surefire-reports/*.txt"
  other-systems:
    if: github.event_name != 'pull_request' || github.event.pull_request.head.repo.full_name != github.repository
    strategy:
      fail-fast: false
      matrix:
        system: [windows-2022, macos-15]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - uses: actions/setup-node@v7
        with:
          node-version-file: .node-version
      - run: mvn -B -ntp --fail-at-end verify
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-${{ matrix.system }}
          path: "**/target/surefire-reports/*.txt"

name: Checks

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
    runs-on: ubuntu-24.04
    # The tests need Debian's packages, and root with namespaces.
    container:
      image: debian:12
      options: --privileged --init
    timeout-minutes: 60
    env:
      THOROUGH: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
      LANG: C.UTF-8
    steps:
      - name: Install git
        run: apt-get update -qq && apt-get install -y -qq --no-install-recommends git ca-certificates
      - uses: actions/checkout@v5
        with:
          # The test of an upgrade builds an earlier release, and mutants are ordered by the last change.
          fetch-depth: 0
          persist-credentials: false
      - name: Trust the checkout
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - name: Name JDK 25
        run: echo "JAVA25_HOME=$JAVA_HOME" >>"$GITHUB_ENV"

      - name: Checks of a change
        if: env.THOROUGH == 'false'
        run: .ci/run

      - name: Restore the records of the last night
        if: env.THOROUGH == 'true'
        uses: actions/cache/restore@v4
        with:
          path: .thorough
          key: thorough-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: thorough-
      - uses: gradle/actions/setup-gradle@v4
        if: env.THOROUGH == 'true'
        with:
          gradle-version: current
      - name: Thorough checks
        if: env.THOROUGH == 'true'
        run: .ci/run thorough
      - name: Save the records
        if: always() && env.THOROUGH == 'true'
        uses: actions/cache/save@v4
        with:
          path: .thorough
          key: thorough-${{ github.run_id }}-${{ github.run_attempt }}

      - name: Keep the logs
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          include-hidden-files: true
          path: |
            **/surefire-reports
            .thorough

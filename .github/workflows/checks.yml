name: Checks

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  checks:
    runs-on: ubuntu-24.04
    # The tests need Debian's packages, and root with namespaces. Proofs of death need a /tmp that is no overlay.
    container:
      image: debian:12
      options: --privileged --init
      volumes:
        - /tmp
    # Above the limit of .ci/run, so that it can name the step that hangs, and the logs are kept.
    timeout-minutes: 135
    env:
      LANG: C.UTF-8
    steps:
      - name: Install git
        run: apt-get update -qq && apt-get install -y -qq --no-install-recommends git ca-certificates
      - uses: actions/checkout@v7
        with:
          # The test of an upgrade builds an earlier release, and mutants are ordered by the last change.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - run: .ci/run
      - name: Keep the logs
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: '**/surefire-reports'

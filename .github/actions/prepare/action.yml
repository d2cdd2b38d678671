name: Prepare
description: Prepares a Debian container with a checkout for .ci/run.

runs:
  using: composite
  steps:
    - name: Trust the checkout
      shell: bash
      run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: '25'
    - name: Name JDK 25
      shell: bash
      run: echo "JAVA25_HOME=$JAVA_HOME" >>"$GITHUB_ENV"

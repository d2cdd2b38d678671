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
    - uses: actions/setup-node@v6
      with:
        node-version: '26'
    - name: Install Maven
      shell: bash
      run: |
        apt-get install -y -qq --no-install-recommends maven libatomic1
        ci/maven "$RUNNER_TEMP/maven" >>"$GITHUB_PATH"

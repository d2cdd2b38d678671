name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  checks:
    uses: ./.github/workflows/checks.yml

  release:
    needs: checks
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - name: Install Maven
        run: ci/maven "$RUNNER_TEMP/maven" >>"$GITHUB_PATH"
      - name: Make the files
        env:
          MAINTAINER: ${{ vars.RELEASE_MAINTAINER }}
          SECRET_KEY: ${{ secrets.RELEASE_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.RELEASE_PASSPHRASE }}
        run: |
          options=(--url "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY")
          [ -z "$MAINTAINER" ] || options+=(--maintainer "$MAINTAINER")
          if [ -n "$SECRET_KEY" ]; then
            gpg --batch --import <<<"$SECRET_KEY"
            options+=(--sign "$(gpg --list-secret-keys --with-colons | awk -F : '$1 == "fpr" { print $10; exit }')")
          fi
          env -u SECRET_KEY ci/release "${GITHUB_REF_NAME#v}" "$RUNNER_TEMP/release" "${options[@]}"
      - name: Attach them to a draft
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          cd "$RUNNER_TEMP/release"
          tar czf "repository-${GITHUB_REF_NAME#v}.tar.gz" --remove-files repository
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --verify-tag --title "${GITHUB_REF_NAME#v}" \
            --notes "See CHANGELOG.md and UPGRADING.md. Built with $(java --version | sed -n 2p)." ./*

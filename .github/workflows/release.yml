# Builds all packages for a tag, and keeps them as artifacts of the run. It publishes nothing.
name: Release

on:
  push:
    tags: ['**']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  packages:
    strategy:
      fail-fast: false
      matrix:
        include: # a Debian package fits only the release that built it
          - {debian: 13, runner: ubuntu-24.04, kinds: debian archive source chart typescript python}
          - {debian: 13, runner: ubuntu-24.04-arm, kinds: debian archive}
          - {debian: 12, runner: ubuntu-24.04, kinds: debian}
          - {debian: 12, runner: ubuntu-24.04-arm, kinds: debian}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    container: debian:${{ matrix.debian }}
    steps:
      - name: Install git, and the security updates for the archive's libraries
        run: |
          apt-get update
          apt-get upgrade --yes
          apt-get install --yes --no-install-recommends ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # for tools/version
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Install GCC, CMake and Node.js
        run: tools/toolchain >>"$GITHUB_PATH"
      - run: tools/packages --out build/artifacts ${{ matrix.kinds }}
      - name: Start a cluster from the archive
        if: contains(matrix.kinds, 'archive')
        run: |
          tar -xf build/artifacts/conclave-*-linux-*.tar.gz -C /opt --strip-components=1
          /opt/bin/conclave-local up
          /opt/bin/conclave-local down
      - uses: actions/upload-artifact@v7
        with:
          name: conclave-debian-${{ matrix.debian }}-${{ runner.arch }}
          path: build/artifacts
          if-no-files-found: error

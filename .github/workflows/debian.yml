# Runs .ci/run on Debian 12, for ci.yml and nightly.yml.
name: Debian

on:
  workflow_call:
    inputs:
      part:
        description: A name from `tests/run --parts`. Without it, the checks of a change run.
        type: string
        default: ''

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: debian:bookworm
      options: --privileged --init # the tests make namespaces and mounts
    env:
      CACHED: |
        ~/.cache/ccache
        ~/.cache/conclave
    steps:
      - name: Install what the actions need
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends ca-certificates git zstd
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the tests build the last release
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - uses: actions/cache/restore@v6
        with:
          path: ${{ env.CACHED }}
          key: checks-${{ github.sha }}
          restore-keys: checks-
      - name: Install GCC, CMake and Node.js
        run: tools/toolchain >>"$GITHUB_PATH"
      - run: .ci/run ${PART:+--part "$PART"}
        env:
          PART: ${{ inputs.part }}
      - uses: actions/cache/save@v6
        if: inputs.part == '' # a cache for each part would exceed the repository's quota
        with:
          path: ${{ env.CACHED }}
          key: checks-${{ github.sha }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: failure-${{ inputs.part || 'checks' }}-${{ github.run_attempt }}
          path: |
            build/*.log
            build/*/junit-*.xml
            build/*/*runs/findings

# A GitHub Actions workflow that passes only if the members have approved exactly the pull request's change.
# Copy it to .github/workflows/. docs/reference/CHANGES.md says how to make it a required check.
name: Gate

# Not `pull_request`, which would run the change's own version of this file.
on:
  pull_request_target:
    branches: [main]
    types: [opened, reopened, synchronize, edited]

permissions:
  contents: read

jobs:
  approved:
    # Runners on which conclave is installed. Allow only gate.yml@refs/heads/main to use this group:
    # a workflow on any branch can ask for a label such as `self-hosted`, and then replace the program.
    runs-on: {group: gate}
    environment: gate # has the key. Allow only the protected branch to use this environment
    steps:
      - name: Check out the protected branch
        uses: actions/checkout@v7
        with:
          ref: refs/heads/main
          fetch-depth: 0
      - name: Require the members' approval of the change, which is only fetched
        env:
          CONCLAVE_ENDPOINTS: ${{ vars.CONCLAVE_URL }}
          CONCLAVE_KEY: ${{ runner.temp }}/conclave.key
          # A directory here makes later checks fast. Whoever can write it can forge an approval, so name one only on a runner that
          # runs no other workflows. Never use actions/cache for it: other workflows can write that, and pull requests can read it.
          CONCLAVE_CACHE: ${{ vars.CONCLAVE_CACHE || 'off' }}
          KEY_TEXT: ${{ secrets.CONCLAVE_KEY }}
          CHANGE: ${{ github.event.pull_request.head.sha }}
        run: |
          (umask 077 && printf '%s\n' "$KEY_TEXT" >"$CONCLAVE_KEY")
          git fetch --no-tags origin "$CHANGE"
          conclave change check "HEAD..$CHANGE"

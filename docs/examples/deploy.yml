# A GitHub Actions workflow that deploys a commit only if the members have approved it. docs/guides/PROGRAMS.md explains it.
# Copy it to .github/workflows/, and commit-gate.sh to .github/. Save a trust anchor beside that, once all hosts run:
#   conclave receipt --index 2 --out .github/anchor.tlog-proof
name: Deploy

on:
  workflow_dispatch:
    inputs:
      commit:
        description: The full hash of the commit
        required: true
      proposal:
        description: The proposal's id, if it is not the one that commit-gate.sh chooses

permissions:
  contents: read

jobs:
  deploy:
    runs-on: self-hosted # a runner on which conclave is installed
    # Allow only the protected default branch to use this environment. Otherwise any branch could remove the check.
    environment: production
    steps:
      - name: Check out the gate, which must not come from the commit that it judges
        uses: actions/checkout@v7
        with:
          path: gate
      - name: Check out the commit
        uses: actions/checkout@v7
        with:
          ref: ${{ inputs.commit }}
          path: release
      - name: Require the members' approval
        working-directory: release
        env:
          CONCLAVE_ENDPOINTS: ${{ vars.CONCLAVE_URL }}
          CONCLAVE_CLUSTER: ${{ vars.CONCLAVE_CLUSTER }}
          CONCLAVE_KEY: ${{ runner.temp }}/conclave.key
          # A directory here makes later checks fast. Whoever can write it can forge an approval, so name one only on a runner that
          # runs no other workflows. Never use actions/cache for it: other workflows can write that, and pull requests can read it.
          CONCLAVE_CACHE: ${{ vars.CONCLAVE_CACHE || 'off' }}
          GATE_PROPOSAL: ${{ inputs.proposal }}
          KEY_TEXT: ${{ secrets.CONCLAVE_KEY }}
        run: |
          (umask 077 && printf '%s\n' "$KEY_TEXT" >"$CONCLAVE_KEY")
          ../gate/.github/commit-gate.sh check --wait 1h
      - name: Deploy
        working-directory: release
        run: ./deploy

# A GitHub Actions workflow that deploys the protected branch only if the members have approved all that was merged since the last deployment.
# Copy it to .github/workflows/. docs/reference/CHANGES.md explains it.
name: Deploy

on:
  push:
    branches: [main]

permissions:
  contents: read

concurrency: deploy

jobs:
  deploy:
    # Runners on which conclave is installed. Allow only deploy.yml@refs/heads/main to use this group:
    # a workflow on any branch can ask for a label such as `self-hosted`, and then replace the program.
    runs-on: {group: deploy}
    environment: production # has the key. Allow only the protected branch to use this environment
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - name: Deploy, if the members have approved each change
        env:
          CONCLAVE_ENDPOINTS: ${{ vars.CONCLAVE_URL }}
          CONCLAVE_KEY: ${{ runner.temp }}/conclave.key
          CONCLAVE_CACHE: ${{ vars.CONCLAVE_CACHE || 'off' }} # see gate.yml
          KEY_TEXT: ${{ secrets.CONCLAVE_KEY }}
          # A file on the runner with the id of the commit that was deployed last. Write the first one yourself.
          DEPLOYED: /var/lib/deploy/commit
        run: |
          (umask 077 && printf '%s\n' "$KEY_TEXT" >"$CONCLAVE_KEY")
          conclave change check "$(cat "$DEPLOYED")..HEAD" --merged
          ./deploy
          git rev-parse HEAD >"$DEPLOYED"

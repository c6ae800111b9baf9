#!/bin/sh
# Runs election_tables.mjs by Node.js's own test runner.
exec "$(dirname "$0")/support/node-test" election_tables.mjs

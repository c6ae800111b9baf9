#!/bin/sh
# Runs shares.mjs by Node.js's own test runner.
exec "$(dirname "$0")/support/node-test" shares.mjs

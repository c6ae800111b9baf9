#!/bin/sh
# Runs summaries.mjs by Node.js's own test runner.
exec "$(dirname "$0")/support/node-test" summaries.mjs

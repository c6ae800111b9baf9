#!/bin/sh
# Runs one_history.mjs by Node.js's own test runner.
exec "$(dirname "$0")/support/node-test" one_history.mjs

#!/bin/sh
# Runs long_lists.mjs by Node.js's own test runner.
exec "$(dirname "$0")/support/node-test" long_lists.mjs

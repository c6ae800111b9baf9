#!/bin/sh
# Runs halt.mjs by Node.js's own test runner.
exec "$(dirname "$0")/support/node-test" halt.mjs

#!/bin/sh
# Runs times.mjs by Node.js's own test runner.
exec "$(dirname "$0")/support/node-test" times.mjs

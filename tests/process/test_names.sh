#!/bin/sh
# Runs names.mjs by Node.js's own test runner.
exec "$(dirname "$0")/support/node-test" names.mjs

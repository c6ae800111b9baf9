#!/bin/sh
# Runs disputed.mjs by Node.js's own test runner.
exec "$(dirname "$0")/support/node-test" disputed.mjs

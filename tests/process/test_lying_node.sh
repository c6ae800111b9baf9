#!/bin/sh
# Runs lying_node.mjs by Node.js's own test runner.
exec "$(dirname "$0")/support/node-test" lying_node.mjs

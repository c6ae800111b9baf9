#!/bin/sh
# Runs backup_parts.mjs by Node.js's own test runner.
exec "$(dirname "$0")/support/node-test" backup_parts.mjs

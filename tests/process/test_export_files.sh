#!/bin/sh
# Runs export_files.mjs by Node.js's own test runner.
exec "$(dirname "$0")/support/node-test" export_files.mjs

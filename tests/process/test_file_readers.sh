#!/bin/sh
# Runs file_readers.mjs by Node.js's own test runner.
exec "$(dirname "$0")/support/node-test" file_readers.mjs

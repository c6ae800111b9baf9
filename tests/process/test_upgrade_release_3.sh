#!/bin/sh
# Runs upgrade.mjs, which begins with the programs of release 4758653.
exec "$(dirname "$0")/support/release-test" 3 upgrade.mjs

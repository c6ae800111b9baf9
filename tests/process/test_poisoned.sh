#!/bin/sh
# Runs poisoned.mjs, which begins with the programs of release d420952a.
exec "$(dirname "$0")/support/release-test" 4 poisoned.mjs

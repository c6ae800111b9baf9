#!/bin/sh
# Runs release_client.mjs, which tests programs written against release d420952a.
exec "$(dirname "$0")/support/release-test" 4 release_client.mjs

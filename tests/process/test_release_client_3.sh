#!/bin/sh
# Runs release_client.mjs, which tests programs written against release 4758653.
exec "$(dirname "$0")/support/release-test" 3 release_client.mjs

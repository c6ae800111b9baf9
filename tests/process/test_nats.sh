#!/bin/bash
# Runs nats.mjs with the test runner of Node.js.
set -eu
directory=$(cd "$(dirname "$0")" && pwd)
"$directory/../../tools/dev/node-packages" "$directory/../../docs/examples/nats"
exec "$directory/support/node-test" nats.mjs

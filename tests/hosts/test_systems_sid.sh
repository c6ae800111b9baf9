#!/bin/bash
# Follows the README on Debian unstable, which has the newest compilers and libraries.
exec "$(dirname "$0")/support/newcomer" sid tests/hosts/support/newest-compilers

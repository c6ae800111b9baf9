#!/bin/bash
# Follows the README on Debian 13.
exec "$(dirname "$0")/support/newcomer" trixie

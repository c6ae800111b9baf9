#!/bin/bash
# Follows the README on Debian 12, whose libraft is too old.
exec "$(dirname "$0")/support/newcomer" bookworm

#!/bin/bash
# Runs lost_host/stories.mjs in network and mount namespaces of its own, which have no route to any other machine.
set -eu
directory=$(dirname "$0")
PATH=$PATH:/usr/sbin:/sbin
as=(unshare --net --mount --propagation private)
if [ "$(id -u)" -ne 0 ]; then
    as+=(--map-root-user)
fi
if ! "${as[@]}" sh -c 'ip link add probe type veth && iptables -A INPUT -j DROP' 2>/dev/null; then
    echo "test_lost_host: skipped: it needs network namespaces, veth interfaces, and the programs ip and iptables" >&2
    exit 77
fi
for folder in tests/web tools/conclave-web/pages tools/clients/typescript; do # npm needs the machine's network
    "$directory/../../tools/dev/node-packages" "$directory/../../$folder"
done
exec "${as[@]}" node --test "$@" "$directory/lost_host/stories.mjs"

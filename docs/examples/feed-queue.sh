#!/bin/bash
# Publishes each event of a cluster at least once, in order, as a line of JSON. It needs jq. docs/guides/NOTIFICATIONS.md explains it.
#
#   feed-queue.sh rabbitmq [OPTION...]   to the queue `conclave`; options of rabbitmqadmin 1, the Python program of RabbitMQ's management plugin
#   feed-queue.sh kafka [OPTION...]      to the topic `conclave`; options of kcat
#
# A file in the working directory has the place of the next event. It advances only when the broker has confirmed a message. Its name has
# CONCLAVE_CLUSTER, because a restored cluster has another id, and other events at the same places. With the new id, the feed begins again.
# Each event starts a client, so expect only a few a second.
#
# The tests run RabbitMQ 4.2 and kcat 1.7. kcat was run only against librdkafka's mock broker, not against Apache Kafka.
set -euo pipefail

# amqp-publish would not wait for a confirmation. rabbitmqadmin does, but it also succeeds if there is no such queue.
to_rabbitmq() {
    local said
    said=$(rabbitmqadmin "$@" publish routing_key=conclave properties='{"delivery_mode": 2, "content_type": "application/json"}')
    [[ $said = 'Message published' ]]
}

# One partition keeps the order.
to_kafka() {
    kcat -P -t conclave -p 0 -X acks=all "$@"
}

[[ ${1:-} = rabbitmq || ${1:-} = kafka ]] || { echo 'usage: feed-queue.sh rabbitmq|kafka [OPTION...]' >&2 && exit 2; }
place=$1-${CONCLAVE_CLUSTER:?set it to the id that conclave status prints}.place
[[ -s $place ]] || echo 1 >"$place"

conclave watch --json --from "$(<"$place")" | while IFS= read -r event; do
    until "to_$1" "${@:2}" <<<"$event"; do
        echo "feed-queue.sh: $1 has not stored the event. Does it run, and have the queue or topic 'conclave'? Trying again" >&2
        sleep 1
    done
    jq -r '"\(.index):\(.position | tonumber + 1)"' <<<"$event" >"$place.new"
    mv "$place.new" "$place"
done

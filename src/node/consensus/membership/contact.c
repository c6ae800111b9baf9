/* The last contact with each node. */
#include "node/consensus/membership/contact.h"

#include "node/consensus/core.h"

/* Longest delay of a message that a node sent before it lost its log. */
#define LATE_MS 3000u

/* Returns the index of a node's contact, or LIMIT_NODES if it has none. */
static size_t find(const struct replica *replica, uint64_t node_id)
{
    size_t place = 0;
    while (place < LIMIT_NODES && replica->contacts[place].node_id != node_id) {
        place++;
    }
    return place;
}

/* Returns the contact of a node. If the table is full, a new node replaces the one whose last
 * contact is oldest. */
static struct contact *find_or_add(struct replica *replica, uint64_t node_id)
{
    size_t place = find(replica, node_id);
    if (place < LIMIT_NODES) {
        return &replica->contacts[place];
    }
    place = find(replica, 0); /* a free one */
    if (place == LIMIT_NODES) {
        place = 0;
        for (size_t i = 1; i < LIMIT_NODES; i++) {
            place = replica->contacts[i].last_ms < replica->contacts[place].last_ms ? i : place;
        }
    }
    replica->contacts[place] = (struct contact){.node_id = node_id};
    return &replica->contacts[place];
}

void contact_record(struct replica *replica, uint64_t node_id)
{
    struct contact *contact = find_or_add(replica, node_id);
    if (contact->lost_log_ms == 0 || replica->now_ms - contact->lost_log_ms >= LATE_MS) {
        contact->last_ms = replica->now_ms;
    }
}

void contact_lost_log(struct replica *replica, uint64_t node_id)
{
    struct contact *contact = find_or_add(replica, node_id);
    contact->last_ms = 0;
    contact->lost_log_ms = replica->now_ms;
}

bool contact_within(const struct replica *replica, uint64_t node_id, uint64_t within_ms)
{
    size_t place = find(replica, node_id);
    return place < LIMIT_NODES && replica->contacts[place].last_ms != 0 &&
           replica->now_ms - replica->contacts[place].last_ms < within_ms;
}

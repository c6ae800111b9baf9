/* Finds the keys with which nodes and their readers get sessions. See machine_session_author. */
#include "common/base/state_version.h"
#include "governance/cluster/node.h"
#include "governance/machine.h"
#include "governance/member/author.h"

static_assert(LIMIT_NODES <= LIMIT_KEYS_IN_FORCE, "one author has room for the keys of all nodes");

/* Collects the own keys or the reader keys of all present nodes. */
static enum conclave_code load_keys(struct kv_transaction *transaction, bool readers,
                                    struct machine_author *out)
{
    struct node_list list;
    unsigned count = 0;
    TRY(node_list_load(transaction, &list));
    *out = (struct machine_author){.number = NODE_AUTHOR_NUMBER,
                                   .roles = ROLE_SET(readers ? ROLE_READER : ROLE_NODE)};
    for (uint32_t i = 0; i < list.count && count < LIMIT_NODES; i++) {
        struct slice key = readers ? list.nodes[i].reader : list.nodes[i].identity;
        if (list.nodes[i].role != NODE_REMOVED && key.size == NODE_KEY_BYTES) {
            memcpy(count == 0 ? out->public_key : out->more_keys[count - 1], key.data, key.size);
            out->more_key_count = count++;
            /* Callers use key_index only to notice that the keys have changed. */
            out->key_index += load_be64(key.data);
        }
    }
    return count == 0 ? CONCLAVE_UNKNOWN_AUTHOR : CONCLAVE_OK;
}

enum conclave_code machine_session_author(struct kv_transaction *transaction, struct slice author,
                                          struct machine_author *out)
{
    enum conclave_code code = machine_author(transaction, author, out);
    if (code != CONCLAVE_UNKNOWN_AUTHOR || !author_is_reserved(author)) {
        return code;
    }
    uint32_t version;
    TRY(machine_state_version(transaction, &version));
    if (version < STATE_VERSION_5) {
        return CONCLAVE_UNKNOWN_AUTHOR;
    }
    return load_keys(transaction, slice_is_text(author, READER_AUTHOR), out);
}

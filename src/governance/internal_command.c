/* See internal_command.h. */
#include "governance/internal_command.h"

#include "common/auth/set_aside.h"
#include "common/base/state_version.h"
#include "governance/cluster/node_lost.h"
#include "governance/cluster/pulse.h"
#include "governance/cluster/raise.h"
#include "governance/cluster/replacement.h"
#include "governance/cluster/signers.h"
#include "governance/state/parts.h"
#include "governance/timer_command.h"

/* A type of internal command. `apply` returns OK if the command had an effect. If the command is
 * invalid or outdated, `apply` returns a refusal and writes nothing. */
struct internal_type {
    uint64_t type; /* 0 ends the table */
    uint32_t since;
    enum conclave_code (*apply)(struct machine_context *, const struct internal_command *);
};

static const struct internal_type types[] = {
    {NODE_LOST_INTERNAL_TYPE, STATE_VERSION_3, node_lost_apply},
    {REPLACEMENT_INTERNAL_TYPE, STATE_VERSION_3, replacement_apply_internal_command},
    {SIGNERS_KEY_INTERNAL_TYPE, STATE_VERSION_4, signers_apply_key},
    {SIGNERS_INTERNAL_TYPE, STATE_VERSION_4, signers_apply_set},
    {TIMER_INTERNAL_TYPE, STATE_VERSION_4, timer_apply_internal_command},
    {PULSE_INTERNAL_TYPE, STATE_VERSION_7, pulse_apply},
    {RAISE_INTERNAL_TYPE, STATE_VERSION_2, raise_apply},
    {0, 0, NULL},
};

static const struct internal_type *find_type(const struct machine_context *context, uint64_t number)
{
    for (const struct internal_type *type = types; type->type != 0; type++) {
        if (type->type == number && type->since <= context->head.state_version) {
            return type;
        }
    }
    return NULL;
}

/* Returns whether the command may be where it is. A raise must be the only part of its entry, so
 * that no entry is decided under two versions. */
static bool is_in_place(const struct batch *batch, uint64_t type)
{
    return type != RAISE_INTERNAL_TYPE ||
           batch->close_count + batch->internal_count + batch->command_count == 1;
}

static enum conclave_code apply_decoded(struct machine_context *context, const struct batch *batch,
                                        uint32_t number, struct slice bytes,
                                        const msgpack_object *object)
{
    const msgpack_object *items;
    uint32_t count;
    struct internal_command internal_command = {.bytes = bytes};
    if (codec_get_array(object, 1, UINT32_MAX, &items, &count) != CONCLAVE_OK ||
        codec_get_u64(&items[0], &internal_command.type) != CONCLAVE_OK) {
        return CONCLAVE_CORRUPT;
    }
    internal_command.items = items + 1;
    internal_command.item_count = count - 1;
    const struct internal_type *type = find_type(context, internal_command.type);
    if (type == NULL) {
        return CONCLAVE_CORRUPT;
    }
    enum conclave_code code = part_begin(context, PART_INTERNAL, number, bytes);
    if (code == CONCLAVE_OK) {
        code = is_in_place(batch, type->type) ? type->apply(context, &internal_command)
                                              : CONCLAVE_WRONG_STAGE;
    }
    code = part_end(context, code);
    if (store_failed(code)) {
        return code;
    }
    context->head.internal_commands++;
    context->head.internal_commands_ignored += code != CONCLAVE_OK;
    return CONCLAVE_OK;
}

enum conclave_code internal_apply(struct machine_context *context, const struct batch *batch,
                                  uint32_t number)
{
    struct codec_tree tree;
    struct slice bytes;
    if (codec_get_bytes(&batch->internal_commands[number], &bytes) != CONCLAVE_OK) {
        return CONCLAVE_CORRUPT;
    }
    if (warrant_is(bytes)) {
        return CONCLAVE_OK; /* a warrant takes effect in the entry that it names (set_aside.h) */
    }
    enum conclave_code code = codec_parse(&tree, bytes);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_CORRUPT;
    }
    code = apply_decoded(context, batch, number, bytes, &tree.root);
    codec_tree_close(&tree);
    return code;
}

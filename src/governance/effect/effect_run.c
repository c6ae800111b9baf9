/* Runs effects. An effect calls the handler of its command, with `enactment` set. The author of the
 * command is that of the proposal, but has none of that member's rights. See effect.h. */
#include "common/base/mutant.h"
#include "common/codec/object.h"
#include "common/schema/schema.h"
#include "governance/effect/effect.h"
#include "governance/effect/effect_kind.h"
#include "governance/group/group.h"
#include "governance/notice/notice.h"
#include "governance/state/timer.h"
#include "governance/trial/trial.h"

struct series {
    const struct enactment *enactment;
    struct slice author;
    uint32_t author_number;
    struct codec_tree effects;
};

/* Stores the effect as a command without a signature, and gives it a position of its own. Handlers
 * keep only the place of a long text, and the log has no command for an effect. */
static enum conclave_code store_command(struct machine_context *context,
                                        const struct envelope *envelope)
{
    static const uint8_t zeros[ENVELOPE_SIGNATURE_BYTES];
    struct envelope head = *envelope;
    struct buffer bytes;
    struct key key;
    head.nonce = slice_of(zeros, ENVELOPE_NONCE_BYTES);
    buffer_init(&bytes, KV_VALUE_BYTES);
    envelope_write_head(&bytes, &head);
    codec_write_object(&bytes, envelope->body);
    buffer_clear(&context->record);
    envelope_write_command(&context->record, buffer_slice(&bytes), slice_of(zeros, sizeof zeros));
    context->position = QUERY_EFFECT_POSITION + context->effect_texts++;
    key_of_u64(&key, KEY_EFFECT_COMMAND, context->index);
    key_u32(&key, context->position);
    enum conclave_code code = bytes.status == CONCLAVE_OK
                                  ? store_put(context->transaction, &key, &context->record)
                                  : store_buffer_failure(&bytes);
    buffer_close(&bytes);
    return code;
}

/* Calls the handler. The position and the result of the command or timer that runs the effects stay
 * as they are. */
static enum conclave_code call_handler(struct machine_context *context, const struct series *series,
                                       const struct effect *effect)
{
    const struct envelope envelope = {
        .cluster = slice_of(context->cluster_id, ENVELOPE_CLUSTER_BYTES),
        .author = series->author,
        .kind = effect->name,
        .body = effect->body};
    const struct schema_command *schema = schema_find_command(effect->name);
    ASSERT(schema != NULL && !context->in_effect);
    const struct command command = {.envelope = &envelope,
                                    .author = series->author_number,
                                    .author_roles = ROLE_SET(ROLE_MEMBER),
                                    .schema = schema,
                                    .rule = &schema->rule,
                                    .enactment = series->enactment};
    const struct buffer result = context->result;
    uint32_t position = context->position;
    buffer_init(&context->result, result.limit);
    enum conclave_code code = (effect->kind->flags & EFFECT_SHOWS_TEXT) != 0
                                  ? store_command(context, &envelope)
                                  : CONCLAVE_OK;
    if (code == CONCLAVE_OK) {
        context->in_effect = true;
        code = effect->kind->apply(context, &command);
        context->in_effect = false;
    }
    buffer_close(&context->result);
    context->result = result;
    context->position = position;
    return code;
}

/* Counts the members that the effect changes. Those of a group.remove with `all` are known only
 * now. */
static enum conclave_code count_members(struct machine_context *context,
                                        const struct effect *effect, uint32_t *count)
{
    const msgpack_object *all = query_map_value(effect->body, "all");
    const struct labels group = {.count = 1, .items = {effect_text(effect, "group")}};
    *count = effect_count_members(effect);
    if (all == NULL || all->type != MSGPACK_OBJECT_BOOLEAN || !all->via.boolean ||
        !envelope_label_valid(group.items[0])) {
        return CONCLAVE_OK;
    }
    return groups_count(context->transaction, &group, context->head.time_ms,
                        LIMIT_NAMED_MEMBERS + 1, count);
}

static enum conclave_code run_effect(struct machine_context *context, const struct series *series,
                                     const struct effect *effect, uint32_t *members)
{
    const struct enactment *enactment = series->enactment;
    uint32_t count;
    if ((effect->kind->flags & EFFECT_ATTACHES) != 0 ||
        (!enactment->fixed && (!effect_may_be_written(context->head.state_version, effect->name) ||
                               !effect_within(effect, enactment->may)))) {
        return refuse(context, REFUSAL_EFFECT_NOT_ALLOWED, .kind = effect->name,
                      .track = enactment->track);
    }
    TRY(count_members(context, effect, &count));
    *members += count;
    if (*members > LIMIT_NAMED_MEMBERS) {
        return refuse(context, REFUSAL_EFFECTS_NAME_TOO_MANY, .limit = LIMIT_NAMED_MEMBERS);
    }
    timer_add_load(context, (effect->kind->flags & EFFECT_HEAVY) != 0 ? TIMER_LOAD_MAX : 1 + count);
    TRY(call_handler(context, series, effect));
    if ((effect->kind->flags & EFFECT_OWN_NOTICE) != 0) {
        return CONCLAVE_OK;
    }
    return notice_add(context, &(struct notice){.kind = NOTICE_EFFECT,
                                                .by = series->author,
                                                .proposal = enactment->proposal,
                                                .command = effect->name,
                                                .body = effect->body,
                                                .reason = effect_text(effect, "reason")});
}

static enum conclave_code run_series(struct machine_context *context, void *argument)
{
    const struct series *series = argument;
    const msgpack_object_array *effects = &series->effects.root.via.array;
    struct effect effect;
    uint32_t members = 0;
    for (uint32_t i = 0; i < effects->size && effect_read(&effects->ptr[i], &effect); i++) {
        TRY(run_effect(context, series, &effect, &members));
    }
    return CONCLAVE_OK;
}

static enum conclave_code try_series(struct machine_context *context,
                                     const struct enactment *enactment, struct slice author,
                                     struct slice packed, bool for_real)
{
    struct enactment counted = *enactment;
    struct series series = {.enactment = &counted, .author = author};
    bool key_ended;
    if (packed.size == 0) {
        return CONCLAVE_OK;
    }
    enum conclave_code code =
        member_find(context->transaction, author, &series.author_number, &key_ended);
    if (code == CONCLAVE_OK) {
        code = effects_parse(packed, &series.effects);
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    counted.effect_count = series.effects.root.via.array.size;
    code = for_real && MUTANT(effects_without_trial) ? run_series(context, &series)
           : for_real ? trial_all_or_none(context, run_series, &series)
                      : trial_run(context, run_series, &series);
    codec_tree_close(&series.effects);
    return code;
}

enum conclave_code effects_check(struct machine_context *context, const struct enactment *enactment,
                                 struct slice author, struct slice packed)
{
    return try_series(context, enactment, author, packed, false);
}

enum conclave_code effects_run(struct machine_context *context, const struct enactment *enactment,
                               struct slice author, struct slice packed)
{
    return try_series(context, enactment, author, packed, true);
}

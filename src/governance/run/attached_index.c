/* See attached_index.h. */
#include "governance/run/attached_index.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/state/timer.h"

#define DEBATE_VERSION 1u
#define IN(list_)      (1u << (list_))

/* The record of a proposal that has had attached proposals. Proposals are numbered in the order of
 * submission, so writing one number closes the debate for all that were attached before. */
struct debate {
    uint32_t closed_until; /* the number of the last proposal before the latest attached_close */
    uint32_t spared;       /* the number of an earlier proposal that goes on, or 0 */
};

#define DEBATE_FIELDS(FIELD) \
    FIELD(U32, closed_until) \
    FIELD(U32, spared)
RECORD_FUNCTIONS(debate, DEBATE_FIELDS)

static enum conclave_code debate_load(struct kv_transaction *transaction, uint32_t main_number,
                                      struct debate *debate)
{
    struct key key;
    struct slice value;
    *debate = (struct debate){0};
    key_of_u32(&key, KEY_DEBATE, main_number);
    TRY(store_get(transaction, &key, &value));
    return debate_unpack(value, DEBATE_VERSION, debate);
}

static enum conclave_code debate_save(struct machine_context *context, uint32_t main_number,
                                      const struct debate *debate)
{
    struct key key;
    key_of_u32(&key, KEY_DEBATE, main_number);
    debate_encode(record_begin(context, DEBATE_VERSION), debate);
    return store_put(context->transaction, &key, &context->record);
}

/* Sets the timer of the main proposal to now. */
static enum conclave_code look_soon(struct machine_context *context, uint32_t main_number)
{
    return timer_set(context, context->head.time_ms, TIMER_ATTACHED, main_number);
}

/* --- The lists --- */

void attached_scan(struct scan *scan, uint32_t main_number, enum attached_list list)
{
    struct key prefix;
    key_of_u32(&prefix, KEY_ATTACHED, main_number);
    key_u8(&prefix, (uint8_t)list);
    scan_begin(scan, &prefix);
}

void attached_scan_author(struct scan *scan, uint32_t main_number, uint32_t author, bool options)
{
    attached_scan(scan, main_number, ATTACHED_OF_AUTHOR);
    struct key prefix = scan->prefix;
    key_u32(&prefix, author);
    key_u8(&prefix, options ? 1 : 0);
    scan_begin(scan, &prefix);
}

enum conclave_code attached_first(struct kv_transaction *transaction, uint32_t main_number,
                                  enum attached_list list, struct workflow_run *run)
{
    struct scan scan;
    attached_scan(&scan, main_number, list);
    return workflow_run_next(transaction, &scan, run);
}

enum conclave_code attached_any(struct kv_transaction *transaction, uint32_t main_number,
                                enum attached_list list, bool *any)
{
    struct scan scan;
    attached_scan(&scan, main_number, list);
    enum conclave_code code = scan_next(transaction, &scan, NULL, NULL);
    *any = code == CONCLAVE_OK;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static void entry_key(struct key *key, enum attached_list list, const struct workflow_run *run)
{
    key_of_u32(key, KEY_ATTACHED, run->main);
    key_u8(key, (uint8_t)list);
    if (list == ATTACHED_OF_AUTHOR) {
        key_u32(key, run->author);
        key_u8(key, run->attaches == ATTACHES_OPTION ? 1 : 0);
    } else if (list == ATTACHED_OPTIONS) {
        key_u32(key, MUTANT(earliest_options_stand) ? 0 : ~run->sponsors);
    } else if (list == ATTACHED_QUEUE) {
        key_u8(key, run->attaches == ATTACHES_MOVE && !MUTANT(motions_wait_in_line) ? 0 : 1);
    } else if (list == ATTACHED_AMENDMENTS) {
        key_u32(key, run->main_revision);
    }
    key_u32(key, run->number);
}

/* Returns the bits of the lists to which the workflow run belongs. */
static unsigned lists_of(const struct workflow_run *run)
{
    bool active = run->state == RUN_ACTIVE;
    if (run->attaches == ATTACHES_NONE || run->state == RUN_DONE || run->state == RUN_REJECTED ||
        run->state == RUN_WITHDRAWN) {
        return IN(ATTACHED_ALL);
    }
    if (active && run->attaches == ATTACHES_OPTION && run->kind == STEP_ENACT) {
        return IN(ATTACHED_ALL) | IN(ATTACHED_OF_AUTHOR) | IN(ATTACHED_OPTIONS);
    }
    bool pending = active && run->stuck == STUCK_NOT && (run->kind != STEP_REVIEW || run->step > 0);
    bool votes = pending && run->kind == STEP_VOTE;
    bool in_poll = votes && run->poll.size > 0;
    unsigned lists = IN(ATTACHED_ALL) | IN(ATTACHED_OF_AUTHOR);
    lists |= in_poll ? 0 : IN(ATTACHED_OPEN);
    lists |= pending ? IN(ATTACHED_PENDING) : 0;
    lists |= votes && run->has_turn == 0 ? IN(ATTACHED_QUEUE) : 0;
    lists |= pending && run->has_turn != 0 ? IN(ATTACHED_TURN) : 0;
    lists |= active && !in_poll && run->attaches == ATTACHES_AMEND ? IN(ATTACHED_AMENDMENTS) : 0;
    return lists;
}

static enum conclave_code move_to_lists(struct machine_context *context, struct workflow_run *run,
                                        unsigned lists)
{
    enum conclave_code code = CONCLAVE_OK;
    for (unsigned list = 0; code == CONCLAVE_OK && list < ATTACHED_LISTS; list++) {
        struct key key;
        entry_key(&key, (enum attached_list)list, run);
        if (((lists ^ run->attached_lists) & IN(list)) != 0) {
            code = (lists & IN(list)) != 0 ? store_put_empty(context->transaction, &key)
                                           : store_remove(context->transaction, &key);
        }
    }
    run->attached_lists = (uint8_t)lists;
    return code;
}

enum conclave_code attached_index(struct machine_context *context, struct workflow_run *run)
{
    struct debate debate;
    unsigned lists = lists_of(run);
    run->has_turn = (lists & IN(ATTACHED_TURN)) != 0 ? 1 : 0;
    if (lists == run->attached_lists) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = debate_load(context->transaction, run->main, &debate);
    if (code == CONCLAVE_NOT_FOUND) {
        code = debate_save(context, run->main, &debate);
    }
    TRY(code);
    TRY(move_to_lists(context, run, lists));
    return look_soon(context, run->main);
}

enum conclave_code attached_unindex(struct machine_context *context, struct workflow_run *run)
{
    return move_to_lists(context, run, 0);
}

/* --- The main proposal --- */

enum conclave_code attached_close(struct machine_context *context, uint32_t main_number,
                                  uint32_t spared)
{
    struct debate debate;
    enum conclave_code code = debate_load(context->transaction, main_number, &debate);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    bool is_closed = spared <= debate.closed_until && spared != debate.spared;
    debate = (struct debate){context->head.proposals, is_closed ? 0 : spared};
    TRY(debate_save(context, main_number, &debate));
    return look_soon(context, main_number);
}

enum conclave_code attached_wake(struct machine_context *context, uint32_t main_number)
{
    bool any = false;
    enum conclave_code code = attached_any(context->transaction, main_number, ATTACHED_OPEN, &any);
    return any ? look_soon(context, main_number) : code;
}

enum conclave_code attached_is_closed(struct kv_transaction *transaction,
                                      const struct workflow_run *run, bool *closed)
{
    struct debate debate;
    enum conclave_code code = debate_load(transaction, run->main, &debate);
    *closed = run->number <= debate.closed_until && run->number != debate.spared;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code attached_check_unlocked(struct machine_context *context, uint32_t main_number,
                                           bool withdraws)
{
    struct workflow_run run;
    struct workflow_run attached;
    enum conclave_code code = workflow_run_load(context->transaction, main_number, NULL, &run);
    if (code != CONCLAVE_OK || !attached_can_lock(&run) || MUTANT(main_author_unlocked)) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    bool is_free = withdraws && attached_main_is_unheard(&run) &&
                   context->head.state_version >= STATE_VERSION_6;
    code = run.kind == STEP_DISCUSSION && !is_free
               ? attached_first(context->transaction, main_number, ATTACHED_PENDING, &attached)
               : CONCLAVE_NOT_FOUND;
    if (code == CONCLAVE_NOT_FOUND) {
        code = attached_first(context->transaction, main_number, ATTACHED_OPTIONS, &attached);
    }
    if (code == CONCLAVE_OK) {
        return refuse(context, REFUSAL_ATTACHED_LOCKS, .proposal = run.id, .other = attached.id);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

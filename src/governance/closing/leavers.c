/* See leavers.h. */
#include "governance/closing/leavers.h"

#include "governance/member/out.h"
#include "governance/poll/poll_note.h"

static enum conclave_code follow_candidate(struct machine_context *context, const struct poll *poll,
                                           struct poll_question *question, uint32_t option,
                                           bool marks_removed, bool *has_changed)
{
    const uint32_t item = question->first_option + option;
    struct poll_note note;
    TRY(poll_note_load(context->transaction, poll->number, NOTE_OPTION, item, &note));
    if (note.member.size == 0 || contest_set_has(&question->withdrawn, option)) {
        return CONCLAVE_OK;
    }
    enum member_exit exit;
    TRY(member_find_exit(context->transaction, note.member, poll->number, &exit));
    if (exit == MEMBER_REMOVED && marks_removed) {
        contest_set_add(&question->removed, option);
        *has_changed = true;
    }
    if (exit != MEMBER_LEFT) {
        return CONCLAVE_OK;
    }
    contest_set_add(&question->withdrawn, option);
    *has_changed = true;
    uint8_t id[LIMIT_ID_BYTES]; /* a write may move the note */
    memcpy(id, note.member.data, note.member.size);
    const struct poll_note withdrawal = {.member = slice_of(id, note.member.size),
                                         .time_ms = context->head.time_ms,
                                         .text = slice_of("", 0)};
    return poll_note_save(context, poll->number, NOTE_WITHDRAWAL, item, &withdrawal);
}

static enum conclave_code follow_all(struct machine_context *context, struct poll *poll,
                                     bool marks_removed, bool *has_changed)
{
    *has_changed = false;
    if (!poll->has_rules_8 || poll->imported) {
        return CONCLAVE_OK;
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        struct poll_question *question = &poll->questions[i];
        for (uint32_t option = 0; option < question->option_count; option++) {
            TRY(follow_candidate(context, poll, question, option, marks_removed, has_changed));
        }
    }
    if (!*has_changed) {
        return CONCLAVE_OK;
    }
    poll->early_close = false;
    return poll_save_changed(context, poll);
}

enum conclave_code leavers_withdraw(struct machine_context *context, struct poll *poll,
                                    bool *has_changed)
{
    return follow_all(context, poll, false, has_changed);
}

enum conclave_code leavers_settle(struct machine_context *context, struct poll *poll)
{
    bool has_changed;
    return follow_all(context, poll, !poll_is_binding(poll), &has_changed);
}

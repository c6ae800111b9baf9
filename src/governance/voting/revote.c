/* See revote.h. */
#include "governance/voting/revote.h"

#include "common/codec/object.h"
#include "governance/state/query.h"

enum conclave_code revote_check_current(struct machine_context *context, const struct poll *poll,
                                        uint64_t replaces, const struct ballot *earlier)
{
    if (earlier == nullptr) {
        return replaces == 0 ? CONCLAVE_OK
                             : refuse(context, REFUSAL_BALLOT_REPLACES_NONE, .poll = poll->id);
    }
    if (replaces != earlier->index) {
        return refuse(context, REFUSAL_BALLOT_OUTDATED, .poll = poll->id, .entry = earlier->index,
                      .time = earlier->time_ms);
    }
    return CONCLAVE_OK;
}

/* Returns whether the answer to a question has the field `veto`, whatever its value. */
static bool states_veto(const msgpack_object *answers, struct slice question)
{
    for (uint32_t i = 0; i < answers->via.array.size; i++) {
        const msgpack_object *answer = &answers->via.array.ptr[i];
        if (codec_is_text(query_map_value(answer, "q"), question)) {
            return query_map_value(answer, "veto") != nullptr;
        }
    }
    return false;
}

static bool drops_review(uint32_t i, const struct ballot *earlier, const struct ballot *later)
{
    const struct contest_answer *was = &earlier->options[i];
    const struct contest_answer *is = &later->options[i];
    return (earlier->answers[i].review != TALLY_REVIEW_NONE &&
            later->answers[i].review == TALLY_REVIEW_NONE) ||
           ((was->approvals | was->objections) & ~(is->approvals | is->objections)) != 0;
}

/* Returns whether the later ballot repeats what an explicit veto went with. A voter who changes
 * the choice, or the mark of a vetoed option, has reconsidered it. */
static bool repeats_without_veto(const struct poll *poll, uint32_t i, const struct ballot *earlier,
                                 const struct ballot *later)
{
    const struct tally_answer *was = &earlier->answers[i];
    const struct tally_answer *is = &later->answers[i];
    const struct contest_answer *options_were = &earlier->options[i];
    bool repeats = poll->questions[i].option_count == 0 && was->veto;
    CONTEST_SET_EACH (option, &options_were->vetoes) {
        repeats = repeats || options_were->values[option] == later->options[i].values[option];
    }
    return poll->questions[i].policy.rule.trigger == TALLY_TRIGGER_EXPLICIT && repeats &&
           was->choice == is->choice && was->score == is->score;
}

enum conclave_code revote_check_kept(struct machine_context *context, const struct poll *poll,
                                     const struct ballot *earlier, const struct ballot *later,
                                     const msgpack_object *answers)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct tally_answer *was = &earlier->answers[i];
        const struct tally_answer *is = &later->answers[i];
        const struct slice question = poll->questions[i].id;
        const char *dropped = nullptr;
        if (was->choice != TALLY_NONE && is->choice == TALLY_NONE) {
            dropped = "answer";
        } else if (drops_review(i, earlier, later)) {
            dropped = "review";
        } else if (repeats_without_veto(poll, i, earlier, later) &&
                   !states_veto(answers, question)) {
            dropped = "veto";
        }
        if (dropped != nullptr) {
            return refuse(context, REFUSAL_ANSWER_DROPPED, .question = question,
                          .field = slice_of_text(dropped));
        }
    }
    return CONCLAVE_OK;
}

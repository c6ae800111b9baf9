/* ballot.get and ballot.list. The counted answers come from the state. Rationales and the origin of
 * imported ballots come from the log. */
#include "governance/member/member.h"
#include "governance/member/query_member.h"
#include "governance/poll/ballot.h"
#include "governance/poll/carried_by.h"
#include "governance/poll/query_poll.h"
#include "governance/poll/roll.h"
#include "common/schema/ballot.h"

#define BALLOT_PAIRS 11u

/* Writes the options in the order of their ranks. Options with the same rank are written as an
 * inner array. */
static void write_ranking(struct buffer *buffer, const struct poll *poll,
                          const struct poll_question *question, const uint16_t *ranks)
{
    uint32_t places = question->option_count + (question->policy.rule.has_none ? 1 : 0);
    uint32_t counts[CONTEST_PLACES + 1] = {0}; /* number of options with each rank */
    uint32_t ranked = 0;
    for (uint32_t i = 0; i < places; i++) {
        ASSERT(ranks[i] <= CONTEST_PLACES);
        ranked += ranks[i] > 0 && counts[ranks[i]]++ == 0 ? 1 : 0;
    }
    codec_write_array(buffer, ranked);
    for (uint32_t rank = 1; rank <= CONTEST_PLACES; rank++) {
        if (counts[rank] > 1) {
            codec_write_array(buffer, counts[rank]);
        }
        for (uint32_t i = 0; counts[rank] > 0 && i < places; i++) {
            if (ranks[i] == rank) {
                codec_write_string(buffer, i == question->option_count
                                               ? slice_of_text("none")
                                               : poll_options(poll, question)[i].id);
            }
        }
    }
}

/* Writes the options that the voter approves, or the score of each option. */
static void write_values(struct buffer *buffer, const struct poll *poll,
                         const struct poll_question *question, const uint16_t *values)
{
    bool scores = question->policy.rule.method == TALLY_SCORE;
    uint32_t count = 0;
    for (uint32_t i = 0; i < question->option_count; i++) {
        count += scores || values[i] > 0 ? 1 : 0;
    }
    (scores ? codec_write_map : codec_write_array)(buffer, count);
    for (uint32_t i = 0; i < question->option_count; i++) {
        if (scores || values[i] > 0) {
            codec_write_string(buffer, poll_options(poll, question)[i].id);
        }
        if (scores) {
            codec_write_u64(buffer, values[i]);
        }
    }
}

static void write_options(struct buffer *buffer, const struct poll *poll,
                          const struct poll_question *question, const uint16_t *values)
{
    bool ranks = question->policy.rule.method >= TALLY_RANKED;
    (ranks ? write_ranking : write_values)(buffer, poll, question, values);
}

static void write_choice(struct buffer *buffer, const struct poll *poll, uint32_t question,
                         const struct ballot *ballot)
{
    const struct tally_answer *answer = &ballot->answers[question];
    codec_write_text(buffer, "a");
    switch (answer->choice) {
    case TALLY_NONE:
        codec_write_nil(buffer);
        return;
    case TALLY_ABSTAIN:
        codec_write_text(buffer, "abstain");
        return;
    case TALLY_NO:
        codec_write_text(buffer, "no");
        return;
    case TALLY_YES:
        codec_write_text(buffer, "yes");
        return;
    case TALLY_SCORED:
        codec_write_u64(buffer, answer->score);
        return;
    case TALLY_CHOSEN:
        write_options(buffer, poll, &poll->questions[question], ballot->options[question].values);
        return;
    }
    UNREACHABLE("choice");
}

/* Writes `veto` and `review` of a question with options: the options against which the voter has a
 * veto, and the review of each option, or nil. */
static void write_option_gates(struct buffer *buffer, const struct poll *poll,
                               const struct poll_question *question,
                               const struct contest_answer *answer)
{
    const struct poll_option *options = poll_options(poll, question);
    uint32_t reviewed = answer->approvals | answer->objections;
    codec_write_text(buffer, "veto");
    codec_write_array(buffer, (uint32_t)__builtin_popcount(answer->vetoes));
    for (uint32_t i = 0; i < question->option_count; i++) {
        if ((answer->vetoes >> i & 1u) != 0) {
            codec_write_string(buffer, options[i].id);
        }
    }
    codec_write_text(buffer, "review");
    if (reviewed == 0) {
        codec_write_nil(buffer);
        return;
    }
    codec_write_map(buffer, (uint32_t)__builtin_popcount(reviewed));
    for (uint32_t i = 0; i < question->option_count; i++) {
        if ((reviewed >> i & 1u) != 0) {
            codec_write_string(buffer, options[i].id);
            codec_write_text(buffer, (answer->approvals >> i & 1u) != 0 ? "approve" : "object");
        }
    }
}

/* Returns the rationale of a question in the command's `answers`, or an empty slice. */
static struct slice find_why(const msgpack_object *answers, struct slice question)
{
    struct slice why = slice_of("", 0);
    if (answers == NULL || answers->type != MSGPACK_OBJECT_ARRAY) {
        return why;
    }
    for (uint32_t i = 0; i < answers->via.array.size; i++) {
        const msgpack_object *answer = &answers->via.array.ptr[i];
        const msgpack_object *named = query_map_value(answer, "q");
        const msgpack_object *given = query_map_value(answer, "why");
        struct slice id;
        if (named != NULL && given != NULL && codec_get_string(named, &id) == CONCLAVE_OK &&
            slice_equal(id, question) && codec_get_string(given, &why) == CONCLAVE_OK) {
            return why;
        }
    }
    return why;
}

static void write_answers(struct buffer *buffer, const struct poll *poll,
                          const struct ballot *ballot, const msgpack_object *body)
{
    static const char *const reviews[] = {"", "approve", "object"};
    const msgpack_object *answers = body == NULL ? NULL : query_map_value(body, "answers");
    uint32_t count = 0;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        count += ballot_answers(&ballot->answers[i]) ? 1 : 0;
    }
    codec_write_text(buffer, "answers");
    codec_write_array(buffer, count);
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct tally_answer *answer = &ballot->answers[i];
        if (!ballot_answers(answer)) {
            continue;
        }
        codec_write_map(buffer, 5);
        pair_string(buffer, "q", poll->questions[i].id);
        write_choice(buffer, poll, i, ballot);
        if (poll->questions[i].option_count > 0) {
            write_option_gates(buffer, poll, &poll->questions[i], &ballot->options[i]);
        } else {
            pair_bool(buffer, "veto", answer->veto);
            pair_string_or_nil(buffer, "review", slice_of_text(reviews[answer->review]));
        }
        pair_string_or_nil(buffer, "why", find_why(answers, poll->questions[i].id));
    }
}

static void write_imported(struct buffer *buffer, const msgpack_object *body)
{
    const msgpack_object *imported = body == NULL ? NULL : query_map_value(body, "imported");
    struct slice file = slice_of("", 0);
    struct slice sha256 = slice_of("", 0);
    struct slice timestamp = slice_of("", 0);
    codec_write_text(buffer, "imported");
    if (imported == NULL) {
        codec_write_nil(buffer);
        return;
    }
    const msgpack_object *value = query_map_value(imported, "timestamp");
    bool has_time = value != NULL && codec_get_string(value, &timestamp) == CONCLAVE_OK;
    value = query_map_value(imported, "file");
    bool has_file = value != NULL && codec_get_string(value, &file) == CONCLAVE_OK;
    value = query_map_value(imported, "sha256");
    bool has_hash = value != NULL && codec_get_bytes(value, &sha256) == CONCLAVE_OK;
    ASSERT(has_file && has_hash); /* it was checked when the ballot was accepted */
    codec_write_map(buffer, 3);
    pair_string(buffer, "file", file);
    pair_bytes(buffer, "sha256", sha256);
    pair_string_or_nil(buffer, "timestamp", has_time ? timestamp : slice_of("", 0));
}

/* Writes the pair `by`: which model voted, according to the ballot, or nil. */
static void write_by(struct buffer *buffer, const msgpack_object *body)
{
    static const char *const hashes[] = {"prompt", "question"};
    const msgpack_object *by = body == NULL ? NULL : query_map_value(body, "by");
    struct slice value = slice_of("", 0);
    codec_write_text(buffer, "by");
    if (by == NULL) {
        codec_write_nil(buffer);
        return;
    }
    codec_write_map(buffer, 4);
    const msgpack_object *text = query_map_value(by, "model");
    bool known = text != NULL && codec_get_string(text, &value) == CONCLAVE_OK;
    ASSERT(known); /* it was checked when the ballot was accepted */
    pair_string(buffer, "model", value);
    text = query_map_value(by, "version");
    bool has_version = text != NULL && codec_get_string(text, &value) == CONCLAVE_OK;
    pair_string_or_nil(buffer, "version", has_version ? value : slice_of("", 0));
    for (size_t i = 0; i < sizeof hashes / sizeof hashes[0]; i++) {
        text = query_map_value(by, hashes[i]);
        known = text != NULL && codec_get_bytes(text, &value) == CONCLAVE_OK;
        ASSERT(known);
        pair_bytes(buffer, hashes[i], value);
    }
}

static void write_pairs(struct buffer *buffer, const struct poll *poll, struct slice member,
                        uint64_t weight, const struct ballot *ballot, const msgpack_object *body)
{
    pair_string(buffer, "poll", poll->id);
    pair_string(buffer, "member", member);
    pair_u64(buffer, "ballot", ballot->number);
    pair_u64(buffer, "index", ballot->index);
    pair_u64(buffer, "position", ballot->position);
    pair_u64(buffer, "time", ballot->time_ms);
    codec_write_text(buffer, "claimed_at");
    if (ballot->has_claimed) {
        codec_write_u64(buffer, ballot->claimed_at_ms);
    } else {
        codec_write_nil(buffer);
    }
    pair_u64(buffer, "weight", weight);
    write_imported(buffer, body);
    write_by(buffer, body);
    write_answers(buffer, poll, ballot, body);
}

/* Writes the pairs of one ballot, including those that come from the log. */
static enum conclave_code write_ballot(const struct query *query, struct buffer *buffer,
                                       const struct poll *poll, uint32_t member_number,
                                       const struct ballot *ballot)
{
    struct member member;
    struct roll_voter voter;
    enum conclave_code code = member_load(query->transaction, member_number, &member);
    if (code == CONCLAVE_OK) {
        code = roll_find(query->transaction, poll->roll, member_number, &voter);
    }
    if (code != CONCLAVE_OK || ballot->answer_count != poll->question_count) {
        return code == CONCLAVE_NOT_FOUND || code == CONCLAVE_OK ? CONCLAVE_CORRUPT : code;
    }
    if (query->log == NULL) {
        write_pairs(buffer, poll, member.id, voter.weight, ballot, NULL);
        return CONCLAVE_OK;
    }
    struct buffer bytes;
    struct envelope envelope;
    buffer_init(&bytes, LIMIT_FRAME_BYTES);
    code = query_command(query, ballot->index, ballot->position, &bytes, &envelope);
    if (code == CONCLAVE_OK) {
        write_pairs(buffer, poll, member.id, voter.weight, ballot, envelope.body);
        envelope_close(&envelope);
    }
    buffer_close(&bytes);
    return code;
}

/* Refuses a query for a ballot that does not exist. If a delegate's ballot counted for the member,
 * the message names the delegate. */
static enum conclave_code refuse_missing(const struct query *query,
                                         const struct ballot_get_params *params,
                                         const struct poll *poll, uint32_t number)
{
    struct carried_by carried = {.delegate = 0};
    struct member delegate;
    enum conclave_code code = CONCLAVE_OK;
    if (poll->delegation_steps > 0 && poll->state == POLL_STATE_CLOSED) {
        code = carried_by_find(query->transaction, poll->number, number, &carried);
    }
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    if (carried.delegate == 0) {
        return query_refuse(query, CONCLAVE_NOT_FOUND,
                            "member \"%.*s\" has no ballot in poll \"%.*s\"",
                            TEXT_ARGUMENTS(params->member), TEXT_ARGUMENTS(params->poll));
    }
    code = member_load(query->transaction, carried.delegate, &delegate);
    return code == CONCLAVE_OK
               ? query_refuse(query, CONCLAVE_NOT_FOUND,
                              "member \"%.*s\" has no ballot in poll \"%.*s\": the ballot of their "
                              "delegate \"%.*s\" counts for them",
                              TEXT_ARGUMENTS(params->member), TEXT_ARGUMENTS(params->poll),
                              TEXT_ARGUMENTS(delegate.id))
               : code;
}

static enum conclave_code get_ballot(const struct query *query,
                                     const struct ballot_get_params *params, struct poll *poll)
{
    uint32_t member;
    struct ballot ballot;
    enum conclave_code code = query_load_poll(query, params->poll, poll);
    if (code == CONCLAVE_OK) {
        code = query_member_number(query, params->member, &member);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    code = ballot_load(query->transaction, poll->number, member, &ballot);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse_missing(query, params, poll, member);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    query_begin_shape(query, BALLOT_PAIRS);
    return write_ballot(query, query->answer, poll, member, &ballot);
}

enum conclave_code query_ballot_get(const struct query *query)
{
    struct ballot_get_params params;
    enum conclave_code code = query_decode(query, &params);
    if (code != CONCLAVE_OK) {
        return code;
    }
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    code = get_ballot(query, &params, poll);
    poll_free(poll);
    return code;
}

static enum conclave_code write_item(const struct query *query, void *context, struct slice member,
                                     struct slice value, struct buffer *item)
{
    const struct poll *poll = context;
    struct ballot ballot;
    enum conclave_code code = member.size == 4 ? ballot_decode(value, &ballot) : CONCLAVE_CORRUPT;
    if (code != CONCLAVE_OK) {
        return code;
    }
    codec_write_map(item, BALLOT_PAIRS);
    return write_ballot(query, item, poll, load_be32(member.data), &ballot);
}

enum conclave_code query_ballot_list(const struct query *query)
{
    struct ballot_list_params params;
    uint32_t after = 0;
    enum conclave_code code = query_decode(query, &params);
    if (code == CONCLAVE_OK && params.after.size > 0) {
        code = query_member_number(query, params.after, &after);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    code = query_load_poll(query, params.poll, poll);
    if (code == CONCLAVE_OK) {
        struct key prefix;
        struct key from;
        struct scan scan;
        key_of_u32(&prefix, KEY_BALLOT, poll->number);
        key_of_u32_u32(&from, KEY_BALLOT, poll->number, after);
        scan_begin(&scan, &prefix);
        scan_after(&scan, &from);
        struct query without_log = *query;
        without_log.log = NULL;
        code =
            query_list(params.brief ? &without_log : query, params.limit, &scan, write_item, poll);
    }
    poll_free(poll);
    return code;
}

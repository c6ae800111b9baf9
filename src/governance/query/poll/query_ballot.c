/* ballot.get and ballot.list. The counted answers come from the state. Rationales and the origin of
 * imported ballots come from the log. */
#include "common/schema/ballot.h"
#include "governance/closing/carried_by.h"
#include "governance/hidden/box.h"
#include "governance/hidden/unseal.h"
#include "governance/member/member.h"
#include "governance/poll/ballot.h"
#include "governance/poll/roll.h"
#include "governance/query/poll/query_poll.h"
#include "governance/query/query_member.h"

/* The most ballots on a page that needs their sealed texts, because each takes a decryption. */
#define SEALED_PAGE_ITEMS 100u

/* What only the log has of a ballot. Each part may be NULL. */
struct texts {
    const msgpack_object *answers, *by, *imported;
    struct buffer bytes;
    bool has_envelope;
    struct envelope envelope;
    struct sealed_ballot sealed;
};

/* What a ballot of a hidden poll has beside the usual pairs. */
struct rounds {
    bool pending; /* `boxed` is the member's ballot of the present round, and not open yet */
    struct box_ballot boxed;
    bool revised; /* a revision has replaced `first` */
    struct ballot first;
    struct slice why_void; /* of the revision */
};

/* Writes the options in the order of their ranks. Options with the same rank are written as an
 * inner array. */
void query_write_ranking(struct buffer *buffer, const struct poll *poll,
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
    (ranks ? query_write_ranking : write_values)(buffer, poll, question, values);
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

static void write_answers(struct buffer *buffer, const char *key, const struct poll *poll,
                          const struct ballot *ballot, const msgpack_object *answers)
{
    static const char *const reviews[] = {"", "approve", "object"};
    uint32_t count = 0;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        count += ballot_answers(&ballot->answers[i]) ? 1 : 0;
    }
    codec_write_text(buffer, key);
    codec_write_array(buffer, count);
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct tally_answer *answer = &ballot->answers[i];
        if (!ballot_answers(answer)) {
            continue;
        }
        struct codec_map map = codec_map_begin(buffer);
        pair_string(buffer, "q", poll->questions[i].id);
        write_choice(buffer, poll, i, ballot);
        if (poll->questions[i].option_count > 0) {
            write_option_gates(buffer, poll, &poll->questions[i], &ballot->options[i]);
        } else {
            pair_bool(buffer, "veto", answer->veto);
            pair_string_or_nil(buffer, "review", slice_of_text(reviews[answer->review]));
        }
        pair_string_or_nil(buffer, "why", find_why(answers, poll->questions[i].id));
        codec_map_end(map);
    }
}

static void write_imported(struct buffer *buffer, const msgpack_object *imported)
{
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
    struct codec_map map = codec_map_begin(buffer);
    pair_string(buffer, "file", file);
    pair_bytes(buffer, "sha256", sha256);
    pair_string_or_nil(buffer, "timestamp", has_time ? timestamp : slice_of("", 0));
    codec_map_end(map);
}

/* Writes the pair `by`: which model voted, according to the ballot, or nil. */
static void write_by(struct buffer *buffer, const msgpack_object *by)
{
    static const char *const hashes[] = {"prompt", "question"};
    struct slice value = slice_of("", 0);
    codec_write_text(buffer, "by");
    if (by == NULL) {
        codec_write_nil(buffer);
        return;
    }
    struct codec_map map = codec_map_begin(buffer);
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
    codec_map_end(map);
}

static void write_pairs(struct buffer *buffer, const struct poll *poll, struct slice member,
                        uint64_t weight, const struct ballot *ballot, const struct texts *texts)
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
    write_imported(buffer, texts->imported);
    write_by(buffer, texts->by);
    write_answers(buffer, "answers", poll, ballot, texts->answers);
}

/* Reads the texts of a ballot that was cast in this round. The caller closes them in any case. */
static enum conclave_code texts_open(const struct query *query, const struct poll *poll,
                                     const struct ballot *ballot, uint32_t round,
                                     struct texts *texts)
{
    *texts = (struct texts){0};
    buffer_init(&texts->bytes, LIMIT_FRAME_BYTES);
    if (query->log == NULL || ballot_is_hidden(ballot)) {
        return CONCLAVE_OK;
    }
    TRY(query_command(query, ballot->index, ballot->position, &texts->bytes, &texts->envelope));
    texts->has_envelope = true;
    if (!poll_is_hidden(poll)) {
        texts->answers = query_map_value(texts->envelope.body, "answers");
        texts->by = query_map_value(texts->envelope.body, "by");
        texts->imported = query_map_value(texts->envelope.body, "imported");
        return CONCLAVE_OK;
    }
    enum conclave_code code =
        unseal_command(&poll->hidden, &texts->envelope, round, &texts->sealed);
    texts->answers = texts->sealed.answers;
    texts->by = texts->sealed.by;
    return code == CONCLAVE_BAD_VALUE ? CONCLAVE_CORRUPT : code;
}

static void texts_close(struct texts *texts)
{
    if (texts->sealed.plain != NULL) {
        sealed_ballot_close(&texts->sealed);
    }
    if (texts->has_envelope) {
        envelope_close(&texts->envelope);
    }
    buffer_close(&texts->bytes);
}

/* --- Hidden polls --- */

static enum conclave_code load_rounds(const struct query *query, const struct poll *poll,
                                      uint32_t member, struct rounds *rounds)
{
    enum conclave_code code = box_load(query->transaction, poll->number, member, &rounds->boxed);
    rounds->pending = code == CONCLAVE_OK;
    if (code != CONCLAVE_NOT_FOUND || poll->hidden.round == 1) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    code = ballot_load_first(query->transaction, poll->number, member, &rounds->first);
    if (code == CONCLAVE_NOT_FOUND) {
        return box_load_void(query->transaction, poll->number, member, &rounds->why_void);
    }
    rounds->revised = code == CONCLAVE_OK;
    return rounds->revised && rounds->first.answer_count != poll->question_count ? CONCLAVE_CORRUPT
                                                                                 : code;
}

static bool shows_revision(const struct poll *poll, const struct rounds *rounds)
{
    return poll->hidden.round > 1 && rounds->pending;
}

static bool shows_first(const struct poll *poll, const struct rounds *rounds)
{
    return rounds->revised || (poll->hidden.round > 1 && poll->state != POLL_STATE_OPEN);
}

/* Writes `first` and `changed` for a ballot that has been revised. */
static enum conclave_code write_first(const struct query *query, struct buffer *buffer,
                                      const struct poll *poll, const struct ballot *first,
                                      const struct ballot *ballot)
{
    struct texts texts;
    bool changed = false;
    for (uint32_t i = 0; i < ballot->answer_count; i++) {
        changed = changed || !ballot_same_answer(first, ballot, i);
    }
    enum conclave_code code = texts_open(query, poll, first, 1, &texts);
    if (code == CONCLAVE_OK) {
        write_answers(buffer, "first", poll, first, texts.answers);
        pair_bool(buffer, "changed", changed);
    }
    texts_close(&texts);
    return code;
}

static enum conclave_code write_rounds(const struct query *query, struct buffer *buffer,
                                       const struct poll *poll, const struct rounds *rounds,
                                       const struct ballot *ballot, const struct texts *texts)
{
    pair_bool(buffer, "hidden", ballot_is_hidden(ballot));
    pair_u64(buffer, "next_number", rounds->pending ? rounds->boxed.number + 1u : 1u);
    if (shows_revision(poll, rounds)) {
        codec_write_text(buffer, "revision");
        struct codec_map map = codec_map_begin(buffer);
        pair_u64(buffer, "index", rounds->boxed.index);
        pair_u64(buffer, "position", rounds->boxed.position);
        pair_u64(buffer, "time", rounds->boxed.time_ms);
        codec_map_end(map);
    }
    if (rounds->why_void.size > 0) {
        pair_string(buffer, "void_revision", rounds->why_void);
    }
    if (rounds->revised) {
        return write_first(query, buffer, poll, &rounds->first, ballot);
    }
    if (shows_first(poll, rounds)) {
        write_answers(buffer, "first", poll, ballot, texts->answers);
        pair_bool(buffer, "changed", false);
    }
    return CONCLAVE_OK;
}

/* --- The queries --- */

static enum conclave_code write_ballot(const struct query *query, struct buffer *buffer,
                                       const struct poll *poll, uint32_t member_number,
                                       const struct ballot *ballot)
{
    const bool hidden = poll_is_hidden(poll);
    struct member member;
    struct roll_voter voter;
    struct texts texts;
    struct rounds rounds; /* 6 KB, so `boxed` and `first` are set only if they are used */
    rounds.pending = false;
    rounds.revised = false;
    rounds.why_void = slice_of("", 0);
    enum conclave_code code = member_load(query->transaction, member_number, &member);
    if (code == CONCLAVE_OK) {
        code = roll_find(query->transaction, poll->roll, member_number, &voter);
    }
    if (code == CONCLAVE_OK && hidden) {
        code = load_rounds(query, poll, member_number, &rounds);
    }
    if (code != CONCLAVE_OK || ballot->answer_count != poll->question_count) {
        return code == CONCLAVE_NOT_FOUND || code == CONCLAVE_OK ? CONCLAVE_CORRUPT : code;
    }
    code = texts_open(query, poll, ballot, rounds.revised ? 2 : 1, &texts);
    if (code == CONCLAVE_OK) {
        write_pairs(buffer, poll, member.id, voter.weight, ballot, &texts);
    }
    if (code == CONCLAVE_OK && hidden) {
        code = write_rounds(query, buffer, poll, &rounds, ballot, &texts);
    }
    texts_close(&texts);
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
    struct slice why_void;
    TRY(box_load_void(query->transaction, poll->number, number, &why_void));
    if (carried.delegate == 0 && why_void.size > 0) {
        return query_refuse(query, CONCLAVE_NOT_FOUND,
                            "member \"%.*s\" has no ballot in poll \"%.*s\": it was void (%.*s)",
                            TEXT_ARGUMENTS(params->member), TEXT_ARGUMENTS(params->poll),
                            TEXT_ARGUMENTS(why_void));
    }
    if (carried.delegate == 0) {
        return query_refuse(query, CONCLAVE_NOT_FOUND,
                            "member \"%.*s\" has no ballot in poll \"%.*s\"",
                            TEXT_ARGUMENTS(params->member), TEXT_ARGUMENTS(params->poll));
    }
    TRY(member_load(query->transaction, carried.delegate, &delegate));
    return query_refuse(query, CONCLAVE_NOT_FOUND,
                        "member \"%.*s\" has no ballot in poll \"%.*s\": the ballot of their "
                        "delegate \"%.*s\" counts for them",
                        TEXT_ARGUMENTS(params->member), TEXT_ARGUMENTS(params->poll),
                        TEXT_ARGUMENTS(delegate.id));
}

static enum conclave_code get_ballot(const struct query *query,
                                     const struct ballot_get_params *params, struct poll *poll)
{
    uint32_t member;
    struct ballot ballot;
    TRY(query_load_poll(query, params->poll, poll));
    TRY(query_member_number(query, params->member, &member));
    enum conclave_code code = ballot_load(query->transaction, poll->number, member, &ballot);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse_missing(query, params, poll, member);
    }
    TRY(code);
    query_begin_shape(query);
    return write_ballot(query, query->answer, poll, member, &ballot);
}

enum conclave_code query_ballot_get(const struct query *query)
{
    struct ballot_get_params params;
    TRY(query_decode(query, &params));
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = get_ballot(query, &params, poll);
    poll_free(poll);
    return code;
}

struct listing {
    const struct poll *poll;
    uint64_t since_ms, until_ms;
    struct buffer seen;
};

static enum conclave_code write_item(const struct query *query, void *context, struct slice member,
                                     struct slice value, struct buffer *item)
{
    struct listing *listing = context;
    struct ballot ballot;
    struct member voter;
    if (member.size != 4) {
        return CONCLAVE_CORRUPT;
    }
    TRY(ballot_decode(value, &ballot));
    if (ballot.time_ms >= listing->since_ms && ballot.time_ms < listing->until_ms) {
        return write_ballot(query, item, listing->poll, load_be32(member.data), &ballot);
    }
    TRY(member_load(query->transaction, load_be32(member.data), &voter));
    buffer_clear(&listing->seen);
    buffer_append(&listing->seen, voter.id.data, voter.id.size);
    return CONCLAVE_OK;
}

enum conclave_code query_ballot_list(const struct query *query)
{
    struct ballot_list_params params;
    uint32_t after = 0;
    TRY(query_decode(query, &params));
    if (params.after.size > 0) {
        TRY(query_member_number(query, params.after, &after));
    }
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = query_load_poll(query, params.poll, poll);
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
        bool decrypts = !params.brief && poll->hidden.secret_count > 0;
        uint64_t limit = decrypts && (params.limit == 0 || params.limit > SEALED_PAGE_ITEMS)
                             ? SEALED_PAGE_ITEMS
                             : params.limit;
        struct listing listing = {.poll = poll,
                                  .since_ms = params.since == SCHEMA_ABSENT ? 0 : params.since,
                                  .until_ms = params.until};
        buffer_init(&listing.seen, LIMIT_ID_BYTES);
        code = query_list_matching(params.brief ? &without_log : query, limit, &scan, write_item,
                                   &listing, &listing.seen);
        buffer_close(&listing.seen);
    }
    poll_free(poll);
    return code;
}

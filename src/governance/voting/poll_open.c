/* The command poll.open. Reads its body; poll_draft.c has the rules. */
#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/decision/replace.h"
#include "governance/group/group.h"
#include "governance/hidden/hidden.h"
#include "governance/policy/policy_read.h"
#include "governance/poll/poll_note.h"
#include "governance/poll/straw.h"
#include "governance/voting/poll_draft.h"
#include "governance/voting/poll_feasibility.h"

struct open_body {
    struct slice id;
    struct slice title;
    const msgpack_object *questions;
    uint64_t closes_at_ms;
    uint64_t open_for_ms;
    const msgpack_object *classes;
    const msgpack_object *imported;
    struct slice category;            /* from STATE_VERSION_4 on */
    const msgpack_object *delegation; /* from STATE_VERSION_4 on */
    /* From STATE_VERSION_5 on: */
    struct slice description;
    struct slice hidden;
    uint64_t open_within_ms;
    uint64_t least;
    const msgpack_object *second;
    bool time_back; /* from STATE_VERSION_7 on */
};

struct imported_body {
    struct slice source;
    struct slice sha256;
    struct slice date; /* from STATE_VERSION_7 on; poll_notes_open stores it */
};

/* Returns the number of fields in the current state machine version. The last `since_4` fields are
 * new in version 4. */
static size_t count_fields(const struct machine_context *context, size_t all, size_t since_4)
{
    return context->head.state_version < STATE_VERSION_4 ? all - since_4 : all;
}

static enum conclave_code parse_times(struct machine_context *context, const struct open_body *body,
                                      struct poll *poll)
{
    uint64_t now_ms = context->head.time_ms;
    bool has_end = body->closes_at_ms != UINT64_MAX;
    bool has_length = body->open_for_ms != UINT64_MAX;
    if (has_end == has_length) {
        return refuse(context, REFUSAL_CLOSING_TIME_MISSING);
    }
    if (has_end && body->closes_at_ms <= now_ms) {
        return refuse(context, REFUSAL_CLOSING_TIME_PAST, .time = body->closes_at_ms,
                      .now = now_ms);
    }
    return poll_draft_times(context, poll,
                            has_end ? body->closes_at_ms - now_ms : body->open_for_ms);
}

static enum conclave_code parse_imported(struct machine_context *context,
                                         const msgpack_object *imported, struct poll *poll)
{
    static const struct codec_field fields[] = {
        {"source", CODEC_STRING, true, offsetof(struct imported_body, source), 0, 0},
        {"sha256", CODEC_BYTES, true, offsetof(struct imported_body, sha256), 0, 0},
        {"date", CODEC_STRING, false, offsetof(struct imported_body, date), 0, 0},
    };
    struct imported_body body = {0};
    size_t unknown = context->head.state_version < STATE_VERSION_7 ? 1 : 0;
    TRY(codec_decode_map(imported, fields, sizeof fields / sizeof fields[0] - unknown, true, &body,
                         &context->error));
    TRY(check_text(context, "imported.date", body.date, 0, LIMIT_NAME_BYTES));
    TRY(check_text(context, "imported.source", body.source, 1, LIMIT_TITLE_BYTES));
    if (body.sha256.size != POLL_SHA256_BYTES) {
        return refuse(context, REFUSAL_IMPORTED_SHA256_SIZE, .got = body.sha256.size);
    }
    poll->imported = true;
    poll->imported_source = body.source;
    memcpy(poll->imported_sha256, body.sha256.data, POLL_SHA256_BYTES);
    return CONCLAVE_OK;
}

static enum conclave_code parse_question(struct machine_context *context, const msgpack_object *map,
                                         struct poll *poll)
{
    static const struct codec_field fields[] = {
        {"id", CODEC_STRING, true, offsetof(struct poll_draft_question, id), 0, 0},
        {"proposal", CODEC_STRING, false, offsetof(struct poll_draft_question, proposal), 0, 0},
        {"title", CODEC_STRING, false, offsetof(struct poll_draft_question, title), 0, 0},
        {"policy", CODEC_STRING, true, offsetof(struct poll_draft_question, policy), 0, 0},
        {"supersedes", CODEC_STRING, false, offsetof(struct poll_draft_question, supersedes), 0, 0},
        /* The last four fields are new in version 4. */
        {"options", CODEC_ARRAY, false, offsetof(struct poll_draft_question, options), 0, 0},
        {"winners", CODEC_U64, false, offsetof(struct poll_draft_question, winners), 0, 0},
        {"none", CODEC_STRING, false, offsetof(struct poll_draft_question, none), 0, 0},
        {"order", CODEC_STRING, false, offsetof(struct poll_draft_question, order), 0, 0},
    };
    struct poll_draft_question body = {.winners = UINT64_MAX};
    size_t field_count = count_fields(context, sizeof fields / sizeof fields[0], 4);
    TRY(codec_decode_map(map, fields, field_count, true, &body, &context->error));
    TRY(check_id(context, field_name(context, "questions.id", "the question's id"), body.id));
    TRY(check_text(context, field_name(context, "questions.title", "the question's title"),
                   body.title, 0, LIMIT_TITLE_BYTES));
    if (body.proposal.data != NULL && !MUTANT(straw_poll_decides)) {
        TRY(straw_refuse_field(context, "questions.proposal"));
    }
    if (body.supersedes.data != NULL) {
        TRY(straw_refuse_field(context, "questions.supersedes"));
    }
    return poll_draft_question(context, poll, &body);
}

static enum conclave_code parse_questions(struct machine_context *context,
                                          const msgpack_object *array, struct poll *poll)
{
    const msgpack_object *items;
    uint32_t count;
    if (codec_get_array(array, 0, UINT32_MAX, &items, &count) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_FIELD_NOT_ARRAY, .field = slice_of_text("questions"));
    }
    if (count < 1) {
        return refuse(context, REFUSAL_QUESTIONS_MISSING);
    }
    if (count > LIMIT_QUESTIONS) {
        return refuse(context, REFUSAL_QUESTIONS_TOO_MANY, .got = count, .limit = LIMIT_QUESTIONS);
    }
    for (uint32_t i = 0; i < count; i++) {
        TRY(parse_question(context, &items[i], poll));
    }
    return CONCLAVE_OK;
}

/* Reads whether and how delegated votes count. */
static enum conclave_code parse_delegation(struct machine_context *context,
                                           const struct open_body *body, struct poll *poll)
{
    if (body->category.data != NULL && !envelope_label_valid(body->category)) {
        return refuse(context, REFUSAL_LABEL_FORM, .field = slice_of_text("category"),
                      .label = body->category, .limit = LIMIT_LABEL_BYTES);
    }
    poll->category = body->category;
    if (body->delegation == NULL) {
        return CONCLAVE_OK;
    }
    TRY(policy_read_delegation(context, body->delegation, &poll->delegation_steps,
                               &poll->delegation_quorum, NULL));
    return poll->imported ? refuse(context, REFUSAL_DELEGATION_IMPORTED) : CONCLAVE_OK;
}

/* Reads the classes or groups that may vote. */
static enum conclave_code parse_electorate(struct machine_context *context,
                                           const msgpack_object *classes, struct poll *poll)
{
    if (classes == NULL) {
        return CONCLAVE_OK;
    }
    TRY(labels_parse(context, "classes", classes, LIMIT_CLASSES, &poll->electorate));
    if (poll->electorate.count == 0) {
        return refuse(context, REFUSAL_CLASSES_EMPTY);
    }
    if (has_constitution(context) && labels_have(&poll->electorate, slice_of_text(GROUP_MEMBERS))) {
        poll->electorate.count = 0;
    }
    return CONCLAVE_OK;
}

/* Reads an optional number. `number` is 0 if it is missing. */
static enum conclave_code parse_number(struct machine_context *context, const char *field,
                                       uint64_t given, uint64_t least, uint64_t most,
                                       uint64_t *number)
{
    *number = given == UINT64_MAX ? 0 : given;
    return given == UINT64_MAX || (given >= least && given <= most)
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_NUMBER_RANGE, .field = slice_of_text(field), .got = given,
                        .least = least, .limit = most);
}

/* Reads how the ballots are to be hidden. */
static enum conclave_code parse_hiding(struct machine_context *context,
                                       const struct open_body *body, struct hiding *hiding)
{
    static const struct codec_field for_ms = {"for_ms", CODEC_U64, true, 0, 0, 0};
    uint64_t second_ms = UINT64_MAX;
    uint64_t least = 0;
    TRY(policy_read_hidden(context, body->hidden, &hiding->mode));
    if (hiding->mode == HIDING_IF_POSSIBLE) {
        return refuse(context, REFUSAL_HIDDEN_MODE, .value = body->hidden);
    }
    TRY(parse_number(context, "open_within_ms", body->open_within_ms, LIMIT_OPEN_WITHIN_LEAST_MS,
                     LIMIT_OPEN_WITHIN_MOST_MS, &hiding->open_within_ms));
    TRY(parse_number(context, "least", body->least, LIMIT_SECRET_LEAST, LIMIT_HIDDEN_ROLL, &least));
    if (body->second != NULL) {
        TRY(codec_decode_map(body->second, &for_ms, 1, true, &second_ms, &context->error));
    }
    hiding->least = (uint32_t)least;
    return parse_number(context, "second.for_ms", second_ms, 1, LIMIT_POLL_DURATION_MS,
                        &hiding->second_for_ms);
}

/* Checks the right to open a straw poll. This comes first, so that a member without the power
 * causes little work. */
static enum conclave_code check_straw(struct machine_context *context,
                                      const struct command *command, const struct open_body *body,
                                      struct poll *poll)
{
    if (body->imported != NULL) {
        return refuse(context, REFUSAL_POLL_IMPORT_BOUND);
    }
    poll->pool = command->enactment == NULL ? POLL_POOL_STRAW : POLL_POOL_COMMON;
    TRY(parse_electorate(context, body->classes, poll));
    return straw_check_open(context, command, poll);
}

static enum conclave_code parse_body(struct machine_context *context, const struct command *command,
                                     struct open_body *body)
{
    static const struct codec_field fields[] = {
        {"id", CODEC_STRING, true, offsetof(struct open_body, id), 0, 0},
        {"title", CODEC_STRING, true, offsetof(struct open_body, title), 0, 0},
        {"questions", CODEC_ARRAY, true, offsetof(struct open_body, questions), 0, 0},
        {"closes_at", CODEC_U64, false, offsetof(struct open_body, closes_at_ms), 0, 0},
        {"open_for_ms", CODEC_U64, false, offsetof(struct open_body, open_for_ms), 0, 0},
        {"classes", CODEC_ARRAY, false, offsetof(struct open_body, classes), 0, 0},
        {"imported", CODEC_MAP, false, offsetof(struct open_body, imported), 0, 0},
        /* The next two fields are new in version 4, five more in 5, and the last in 7. */
        {"category", CODEC_STRING, false, offsetof(struct open_body, category), 0, 0},
        {"delegation", CODEC_MAP, false, offsetof(struct open_body, delegation), 0, 0},
        {"description", CODEC_STRING, false, offsetof(struct open_body, description), 0, 0},
        {"hidden", CODEC_STRING, false, offsetof(struct open_body, hidden), 0, 0},
        {"open_within_ms", CODEC_U64, false, offsetof(struct open_body, open_within_ms), 0, 0},
        {"least", CODEC_U64, false, offsetof(struct open_body, least), 0, 0},
        {"second", CODEC_MAP, false, offsetof(struct open_body, second), 0, 0},
        {"time_back", CODEC_BOOL, false, offsetof(struct open_body, time_back), 0, 0},
    };
    *body = (struct open_body){.closes_at_ms = UINT64_MAX,
                               .open_for_ms = UINT64_MAX,
                               .open_within_ms = UINT64_MAX,
                               .least = UINT64_MAX};
    size_t known = sizeof fields / sizeof fields[0] -
                   (context->head.state_version < STATE_VERSION_5 ? 5 : 0) -
                   (context->head.state_version < STATE_VERSION_7 ? 1 : 0);
    return codec_decode_map(command->envelope->body, fields, count_fields(context, known, 2), true,
                            body, &context->error);
}

/* Lets only the vote on a proposal have its id. The id in an effect was voted on, and stays valid.
 */
static enum conclave_code check_not_a_proposal(struct machine_context *context, struct slice id,
                                               const struct poll *poll)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        if (slice_equal(poll->questions[i].proposal, id)) {
            return CONCLAVE_OK;
        }
    }
    return context->in_effect ? CONCLAVE_OK : poll_draft_spare_proposals(context, id);
}

static enum conclave_code parse_poll(struct machine_context *context, const struct command *command,
                                     struct poll *poll, struct roll_draft *roll)
{
    struct open_body body;
    struct hiding hiding = {0};
    TRY(parse_body(context, command, &body));
    if (has_constitution(context)) {
        TRY(check_straw(context, command, &body, poll));
    }
    TRY(check_id(context, "id", body.id));
    TRY(check_text(context, "title", body.title, 1, LIMIT_TITLE_BYTES));
    if (body.description.size > LIMIT_DESCRIPTION_BYTES) {
        return refuse(context, REFUSAL_TEXT_LONG, .field = slice_of_text("description"),
                      .got = body.description.size, .limit = LIMIT_DESCRIPTION_BYTES);
    }
    TRY(poll_draft_place(context, body.id));
    TRY(parse_times(context, &body, poll));
    if (body.imported != NULL) {
        TRY(parse_imported(context, body.imported, poll));
    }
    TRY(parse_delegation(context, &body, poll));
    TRY(parse_hiding(context, &body, &hiding));
    TRY(parse_questions(context, body.questions, poll));
    TRY(check_not_a_proposal(context, body.id, poll));
    TRY(replace_check(context, poll));
    if (!has_constitution(context)) {
        TRY(parse_electorate(context, body.classes, poll));
    }
    TRY(straw_check_day(context, command, poll));
    TRY(poll_draft_roll(context, poll, roll));
    TRY(hidden_draft(context, poll, roll, &hiding));
    poll->asks_time_back = body.time_back;
    poll->id = body.id;
    poll->title = body.title;
    poll->author = command->envelope->author;
    return poll_check_feasibility(context, poll);
}

static void write_result(struct machine_context *context, const struct poll *poll)
{
    struct buffer *result = &context->result;
    struct codec_map map = codec_map_begin(result);
    codec_write_text(result, "roll");
    codec_write_u64(result, poll->roll_heads);
    codec_write_text(result, "weight");
    codec_write_u64(result, poll->roll_weight);
    codec_write_text(result, "closes_at");
    codec_write_u64(result, poll->closes_at_ms);
    codec_map_end(map);
}

enum conclave_code poll_apply_open(struct machine_context *context, const struct command *command)
{
    TRY(poll_flush(context));
    struct poll *poll = context->poll;
    poll_clear(poll);
    struct roll_draft roll;
    roll_draft_open(&roll);
    enum conclave_code code = parse_poll(context, command, poll, &roll);
    if (code == CONCLAVE_OK) {
        code = poll_draft_write(context, poll, &roll);
    }
    roll_draft_close(&roll);
    TRY(code);
    TRY(poll_notes_open(context, poll, command->envelope->body));
    TRY(straw_opened(context, command, poll));
    write_result(context, poll);
    return CONCLAVE_OK;
}

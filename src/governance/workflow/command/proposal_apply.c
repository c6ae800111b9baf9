/* The commands about proposals: submit, revise and withdraw. */
#include "governance/workflow/command/proposal_apply.h"

#include <sodium.h>

#include "common/base/state_version.h"
#include "common/schema/proposal.h"
#include "governance/member/applicant.h"
#include "governance/member/member.h"
#include "governance/proposal/proposal_record.h"
#include "governance/proposal/replaces.h"
#include "governance/state/body.h"
#include "governance/state/daily.h"
#include "governance/workflow/attached/attached.h"
#include "governance/workflow/attached/option.h"
#include "governance/workflow/election/election.h"
#include "governance/workflow/placement.h"
#include "governance/workflow/revision.h"
#include "governance/workflow/workflow.h"

struct proposal_body {
    struct slice id;
    struct slice title;
    struct slice category;
    struct slice body;
    const msgpack_object *replaces; /* from STATE_VERSION_4 on */
    struct slice track;             /* from STATE_VERSION_4 on */
    const msgpack_object *effects;  /* from STATE_VERSION_5 on */
    struct slice member;            /* from STATE_VERSION_5 on */
    struct slice main;              /* from STATE_VERSION_5 on */
    uint64_t main_revision;         /* from STATE_VERSION_5 on */
    const msgpack_object *imported; /* from STATE_VERSION_7 on */
    struct slice main_title;        /* from STATE_VERSION_8 on */
    struct proposal_origin origin;  /* the contents of `imported` */
};

static enum conclave_code read_origin(struct machine_context *context,
                                      const struct command *command, struct proposal_body *body)
{
    static const struct codec_field fields[] = {
        {"author", CODEC_STRING, false, offsetof(struct proposal_origin, author), 0, 0},
        {"date", CODEC_STRING, false, offsetof(struct proposal_origin, date), 0, 0},
    };
    if (has_constitution(context) || (command->author_roles & ROLES_CHAIRS) == 0) {
        return refuse(context, REFUSAL_PROPOSAL_IMPORT);
    }
    body->origin = (struct proposal_origin){true, slice_of("", 0), slice_of("", 0)};
    TRY(codec_decode_map(body->imported, fields, sizeof fields / sizeof fields[0], true,
                         &body->origin, &context->error));
    TRY(check_text(context, "imported.author", body->origin.author, 0, LIMIT_NAME_BYTES));
    return check_text(context, "imported.date", body->origin.date, 0, LIMIT_NAME_BYTES);
}

/* Decodes a body by the fields of the current state machine version. The last field is new in
 * version 8, the one before it in version 7, the `since_5` fields before that in version 5, and the
 * `since_4` fields before them in version 4. */
static enum conclave_code decode(struct machine_context *context, const struct command *command,
                                 const struct codec_field *fields, size_t count, size_t since_4,
                                 size_t since_5, struct proposal_body *body)
{
    count -= context->head.state_version < STATE_VERSION_8 ? 1 : 0;
    count -= context->head.state_version < STATE_VERSION_7 ? 1 : 0;
    count -= context->head.state_version < STATE_VERSION_5 ? since_5 : 0;
    count -= context->head.state_version < STATE_VERSION_4 ? since_4 : 0;
    TRY(codec_decode_map(command->envelope->body, fields, count, true, body, &context->error));
    if (!has_constitution(context) && (body->effects != NULL || body->member.data != NULL ||
                                       body->main.data != NULL || body->main_revision != 0)) {
        const char *field = body->effects != NULL       ? "effects"
                            : body->member.data != NULL ? "member"
                            : body->main.data != NULL   ? "main"
                                                        : "main_revision";
        return refuse(context, REFUSAL_EFFECTS_NEED_CONSTITUTION, .field = slice_of_text(field));
    }
    TRY(check_text(context, "main_title", body->main_title, 0, LIMIT_TITLE_BYTES));
    if (!has_constitution(context) && body->main_title.data != nullptr) {
        return refuse(context, REFUSAL_NOT_AMENDMENT, .proposal = body->id);
    }
    return body->imported == NULL ? CONCLAVE_OK : read_origin(context, command, body);
}

static enum conclave_code check_replaces(struct machine_context *context,
                                         const struct proposal_body *body,
                                         struct replaces *replaces)
{
    *replaces = (struct replaces){0};
    return body->replaces == NULL ? CONCLAVE_OK : replaces_parse(context, body->replaces, replaces);
}

static enum conclave_code check_body(struct machine_context *context, struct slice body)
{
    if (body.size > LIMIT_PROPOSAL_BODY_BYTES) {
        return refuse(context, REFUSAL_PROPOSAL_TOO_LARGE, .got = body.size,
                      .limit = LIMIT_PROPOSAL_BODY_BYTES);
    }
    return CONCLAVE_OK;
}

static struct placement_request request_of(const struct command *command,
                                           const struct proposal_body *body,
                                           const struct replaces *replaces)
{
    return (struct placement_request){.proposal = body->id,
                                      .author = command->author,
                                      .category = body->category,
                                      .track = body->track,
                                      .effects = body->effects,
                                      .member = body->member,
                                      .replaces = replaces,
                                      .main = body->main,
                                      .main_title = body->main_title,
                                      .keeps_text = body->body.data == nullptr,
                                      .main_revision = (uint32_t)body->main_revision};
}

/* Like proposal_save_newest, for a command. If the command has no body, `revision` keeps the body
 * of the previous revision. */
static enum conclave_code write_revision(struct machine_context *context,
                                         const struct command *command,
                                         const struct proposal_body *body,
                                         const struct replaces *replaces,
                                         const struct placement *placement,
                                         struct proposal *proposal,
                                         struct proposal_revision *revision)
{
    if (body->body.data != NULL) {
        crypto_hash_sha256(revision->body_sha256, body->body.data, body->body.size);
        revision->body_index = context->index;
        revision->body_position = context->position;
    }
    revision->author = command->envelope->author;
    revision->origin = body->origin;
    TRY(proposal_save_newest(context, replaces, placement, proposal, revision));
    return placement->is_heavy ? daily_count(context, command, DAILY_AMENDMENTS, 1) : CONCLAVE_OK;
}

static void write_result(struct machine_context *context, const struct proposal *proposal)
{
    struct codec_map map = codec_map_begin(&context->result);
    codec_write_text(&context->result, "revision");
    codec_write_u64(&context->result, proposal->revision);
    codec_write_text(&context->result, "sha256");
    codec_write_bytes(&context->result, slice_of(proposal->sha256, PROPOSAL_SHA256_BYTES));
    codec_map_end(map);
}

static enum conclave_code insert(struct machine_context *context, const struct command *command,
                                 const struct proposal_body *body, const struct replaces *replaces,
                                 const struct placement *placement)
{
    struct proposal proposal = proposal_new(context, body->id, body->title);
    proposal.author = command->envelope->author;
    proposal.category = body->category;
    struct proposal_revision revision = {.index = 0};
    TRY(write_revision(context, command, body, replaces, placement, &proposal, &revision));
    TRY(proposal_save(context, &proposal, 0));
    if (has_constitution(context)) {
        TRY(workflow_begin_placed(context, &proposal, command->author, placement));
    } else if (context->head.state_version >= STATE_VERSION_4) {
        TRY(workflow_begin(context, &proposal, command->author, body->track));
    }
    if ((command->author_roles & ROLE_SET(ROLE_APPLICANT)) != 0) {
        TRY(applicant_submitted(context, command->author, proposal.id));
    }
    write_result(context, &proposal);
    return CONCLAVE_OK;
}

static enum conclave_code place_and_insert(struct machine_context *context,
                                           const struct command *command,
                                           const struct proposal_body *body,
                                           struct placement *placement)
{
    struct replaces replaces;
    TRY(check_replaces(context, body, &replaces));
    if (has_constitution(context)) {
        const struct placement_request request = request_of(command, body, &replaces);
        TRY(placement_for_submit(context, &request, placement));
    } else if (context->head.state_version >= STATE_VERSION_4) {
        TRY(workflow_check_submit(context, command, body->category, body->track,
                                  replaces.count > 0));
    }
    if (placement->is_heavy) {
        TRY(daily_check(context, command, DAILY_AMENDMENTS, 1));
    }
    return insert(context, command, body, &replaces, placement);
}

enum conclave_code proposal_apply_submit(struct machine_context *context,
                                         const struct command *command)
{
    static const struct codec_field fields[] = {
        {"id", CODEC_STRING, true, offsetof(struct proposal_body, id), 0, 0},
        {"title", CODEC_STRING, true, offsetof(struct proposal_body, title), 0, 0},
        {"category", CODEC_STRING, false, offsetof(struct proposal_body, category), 0, 0},
        {"body", CODEC_STRING, true, offsetof(struct proposal_body, body), 0, 0},
        {"replaces", CODEC_ARRAY, false, offsetof(struct proposal_body, replaces), 0, 0},
        {"track", CODEC_STRING, false, offsetof(struct proposal_body, track), 0, 0},
        {"effects", CODEC_ARRAY, false, offsetof(struct proposal_body, effects), 0, 0},
        {"member", CODEC_STRING, false, offsetof(struct proposal_body, member), 0, 0},
        {"main", CODEC_STRING, false, offsetof(struct proposal_body, main), 0, 0},
        {"main_revision", CODEC_U64, false, offsetof(struct proposal_body, main_revision), 1,
         LIMIT_REVISIONS},
        {"imported", CODEC_MAP, false, offsetof(struct proposal_body, imported), 0, 0},
        {"main_title", CODEC_STRING, false, offsetof(struct proposal_body, main_title), 0, 0},
    };
    struct proposal_body body = {0};
    TRY(decode(context, command, fields, sizeof fields / sizeof fields[0], 2, 4, &body));
    TRY(check_id(context, "id", body.id));
    TRY(election_check_id(context, body.id));
    TRY(check_text(context, "title", body.title, 1, LIMIT_TITLE_BYTES));
    TRY(check_text(context, "category", body.category, 0, LIMIT_NAME_BYTES));
    TRY(check_body(context, body.body));
    struct key key;
    key_of_id(&key, KEY_PROPOSAL, body.id);
    bool taken;
    TRY(store_has(context->transaction, &key, &taken));
    if (taken) {
        return refuse(context, REFUSAL_PROPOSAL_EXISTS, .proposal = body.id);
    }
    struct placement placement;
    placement_open(&placement);
    enum conclave_code code = place_and_insert(context, command, &body, &placement);
    placement_close(&placement);
    return code;
}

enum conclave_code proposal_load_editable(struct machine_context *context,
                                          const struct command *command, struct slice id,
                                          struct buffer *copy, struct proposal *proposal)
{
    enum conclave_code code = proposal_load_copy(context->transaction, id, copy, proposal);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_PROPOSAL_UNKNOWN, .proposal = id);
    }
    TRY(code);
    if (proposal->author.size == 0) {
        return refuse(context, REFUSAL_ELECTION_WITHOUT_AUTHOR, .proposal = id);
    }
    bool declines = false;
    TRY(option_check_change(context, command, proposal, &declines));
    bool author = declines || proposal_is_owner(proposal, command->envelope->author);
    role_set roles = (role_set)(command->author_roles | (author ? ROLE_SET(ROLE_AUTHOR) : 0u));
    if (!role_allows(command->rule, roles, false)) {
        return refuse(context,
                      has_constitution(context) ? REFUSAL_PROPOSAL_NOT_OWN
                                                : REFUSAL_PROPOSAL_BY_OTHER,
                      .proposal = id, .member = proposal->author);
    }
    if (proposal->stage != PROPOSAL_SUBMITTED && proposal->stage != PROPOSAL_REVISION) {
        return refuse(context, REFUSAL_PROPOSAL_STAGE, .proposal = id,
                      .state = slice_of_text(proposal_stage_name(proposal->stage)));
    }
    return CONCLAVE_OK;
}

static enum conclave_code revise(struct machine_context *context, const struct command *command,
                                 const struct proposal_body *body, struct proposal *proposal,
                                 struct placement *placement)
{
    if (proposal->revision >= LIMIT_REVISIONS) {
        return refuse(context, REFUSAL_REVISIONS_FULL, .proposal = proposal->id,
                      .limit = proposal->revision);
    }
    struct proposal_revision last;
    struct replaces replaces;
    TRY(check_replaces(context, body, &replaces));
    if (body->replaces == NULL) {
        TRY(replaces_load(context->transaction, proposal->id, proposal->revision, &replaces));
    }
    if (replaces.count > 0) {
        TRY(workflow_check_replacing(context, proposal));
    }
    if (has_constitution(context)) {
        TRY(workflow_check_in_time(context, proposal->number));
        TRY(attached_check_unlocked(context, proposal->number, false));
    }
    bool categorized = body->category.data != NULL &&
                       !slice_equal(body->category, proposal->category);
    enum conclave_code code = CONCLAVE_OK;
    if (has_constitution(context)) {
        const struct placement_request request = request_of(command, body, &replaces);
        code = placement_for_revision(context, proposal, &request, true, placement);
        categorized = !track_category_equal(slice_of_text(placement->category), proposal->category);
    } else if (categorized && (command->author_roles & ROLES_CHAIRS) == 0) {
        TRY(workflow_check_category(context, proposal));
    }
    TRY(code);
    if (placement->is_heavy) {
        TRY(daily_check(context, command, DAILY_AMENDMENTS, 1));
    }
    code =
        proposal_revision_load(context->transaction, proposal->number, proposal->revision, &last);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    if (body->title.data != NULL) {
        proposal->title = body->title;
    }
    if (body->category.data != NULL) {
        proposal->category = body->category;
    }
    proposal->revision++;
    code = write_revision(context, command, body, &replaces, placement, proposal, &last);
    if (code == CONCLAVE_OK) {
        code = proposal_save(context, proposal, proposal->stage);
    }
    if (code == CONCLAVE_OK) {
        code = has_constitution(context)
                   ? workflow_revised_placed(context, proposal, placement, categorized)
                   : workflow_revised(context, proposal->number);
    }
    write_result(context, proposal);
    return code;
}

enum conclave_code proposal_apply_revise(struct machine_context *context,
                                         const struct command *command)
{
    static const struct codec_field fields[] = {
        {"id", CODEC_STRING, true, offsetof(struct proposal_body, id), 0, 0},
        {"title", CODEC_STRING, false, offsetof(struct proposal_body, title), 0, 0},
        {"category", CODEC_STRING, false, offsetof(struct proposal_body, category), 0, 0},
        {"body", CODEC_STRING, false, offsetof(struct proposal_body, body), 0, 0},
        {"replaces", CODEC_ARRAY, false, offsetof(struct proposal_body, replaces), 0, 0},
        {"effects", CODEC_ARRAY, false, offsetof(struct proposal_body, effects), 0, 0},
        {"member", CODEC_STRING, false, offsetof(struct proposal_body, member), 0, 0},
        {"main_revision", CODEC_U64, false, offsetof(struct proposal_body, main_revision), 1,
         LIMIT_REVISIONS},
        {"imported", CODEC_MAP, false, offsetof(struct proposal_body, imported), 0, 0},
        {"main_title", CODEC_STRING, false, offsetof(struct proposal_body, main_title), 0, 0},
    };
    struct proposal_body body = {0};
    TRY(decode(context, command, fields, sizeof fields / sizeof fields[0], 1, 3, &body));
    if (body.title.data == NULL && body.category.data == NULL && body.body.data == NULL &&
        body.replaces == NULL && body.effects == NULL && body.member.data == NULL &&
        body.main_title.data == nullptr) {
        return refuse(context, REFUSAL_REVISION_EMPTY);
    }
    if (body.title.data != NULL) {
        TRY(check_text(context, "title", body.title, 1, LIMIT_TITLE_BYTES));
    }
    TRY(check_text(context, "category", body.category, 0, LIMIT_NAME_BYTES));
    TRY(check_body(context, body.body));
    struct buffer copy;
    buffer_init(&copy, KV_VALUE_BYTES);
    struct proposal proposal;
    enum conclave_code code = proposal_load_editable(context, command, body.id, &copy, &proposal);
    if (code == CONCLAVE_OK) {
        struct placement placement;
        placement_open(&placement);
        code = revise(context, command, &body, &proposal, &placement);
        placement_close(&placement);
    }
    buffer_close(&copy);
    return code;
}

static enum conclave_code withdraw(struct machine_context *context, const struct command *command,
                                   struct slice id, struct buffer *copy)
{
    struct proposal proposal;
    TRY(proposal_load_editable(context, command, id, copy, &proposal));
    if (has_constitution(context)) {
        TRY(workflow_check_in_time(context, proposal.number));
        TRY(attached_check_unlocked(context, proposal.number, true));
    }
    enum proposal_stage was = proposal.stage;
    ASSERT(proposal_may_move(was, PROPOSAL_WITHDRAWN));
    proposal.stage = PROPOSAL_WITHDRAWN;
    TRY(proposal_save(context, &proposal, was));
    TRY(option_withdrawn(context, command, &proposal));
    return workflow_withdrawn(context, proposal.number);
}

enum conclave_code proposal_apply_withdraw(struct machine_context *context,
                                           const struct command *command)
{
    struct proposal_withdraw_body body = {0};
    TRY(body_decode(context, command, &body));
    struct buffer copy;
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = withdraw(context, command, body.id, &copy);
    buffer_close(&copy);
    return code;
}

/* Handles polls that the cluster opened itself, such as the vote of a track.
 *
 * No command contains such a poll, so the auditor reads it from the replayed state. Then it freezes
 * its own roll and counts the ballots itself, as after a poll.open. It also checks that the
 * proposal's track has such a vote, with this policy for the proposal's category. */
#include <stdio.h>

#include "proof/audit/trustees.h"
#include "proof/audit/core.h"
#include "proof/audit/poll_change.h"
#include "common/codec/writer.h"

enum conclave_code audit_ask_with(const struct audit *audit, const char *method,
                                  struct buffer *params, struct audit_reply *reply)
{
    *reply = (struct audit_reply){0};
    buffer_init(&reply->bytes, LIMIT_ANSWER_BYTES);
    enum conclave_code code = params->status;
    if (code == CONCLAVE_OK) {
        code = audit_query(audit, method, buffer_slice(params), &reply->bytes);
    }
    buffer_close(params);
    return code == CONCLAVE_OK ? codec_parse(&reply->tree, buffer_slice(&reply->bytes)) : code;
}

void audit_reply_close(struct audit_reply *reply)
{
    codec_tree_close(&reply->tree);
    buffer_close(&reply->bytes);
}

enum conclave_code audit_ask_after(const struct audit *audit, const char *method, struct slice id,
                                   uint64_t after, struct audit_reply *reply)
{
    struct buffer params;
    char text[24];
    (void)snprintf(text, sizeof text, "%llu", (unsigned long long)after);
    buffer_init(&params, 4 * LIMIT_ID_BYTES);
    struct codec_map map = codec_map_begin(&params);
    codec_write_text(&params, "id");
    codec_write_string(&params, id);
    if (after != 0) {
        codec_write_text(&params, "after");
        codec_write_text(&params, text);
    }
    codec_map_end(map);
    return audit_ask_with(audit, method, &params, reply);
}

enum conclave_code audit_ask(const struct audit *audit, const char *method, struct slice id,
                             struct audit_reply *reply)
{
    return audit_ask_after(audit, method, id, 0, reply);
}

static uint64_t open_for_ms(const msgpack_object *poll)
{
    return audit_first_deadline(poll) - value_u64(value_get(poll, "opened_at"), 0);
}

static enum conclave_code check_asked(struct audit *audit, uint64_t index,
                                      const msgpack_object *poll)
{
    const msgpack_object *question = value_item(value_get(poll, "questions"), 0);
    struct slice id = value_bytes(value_get(question, "proposal"));
    struct audit_reply reply;
    bool asked = false;
    const struct audit_authorship *proposal = audit_authorship_find(&audit->rights, id);
    struct slice category =
        proposal == NULL ? slice_of("", 0) : slice_of(proposal->category, proposal->category_size);
    if (!slice_equal(value_bytes(value_get(poll, "category")),
                     envelope_label_valid(category) ? category : slice_of("", 0))) {
        return audit_fault_at(audit, index,
                              "poll \"%.*s\" does not have the category of proposal \"%.*s\"",
                              SHOWN(value_bytes(value_get(poll, "id"))), SHOWN(id));
    }
    enum conclave_code code = audit_ask(audit, "proposal.get", id, &reply);
    if (code == CONCLAVE_OK) {
        const struct audit_policy *policy =
            audit_policies_find(&audit->policies, value_bytes(value_get(question, "policy")));
        const struct audit_asked wanted = {
            .track = value_bytes(value_get(&reply.tree.root, "track")),
            .version = value_u64(value_get(value_get(&reply.tree.root, "step"), "version"), 0),
            .category = category,
            .policy = value_bytes(value_get(question, "policy")),
            .open_for_ms = open_for_ms(poll),
            .classes = value_get(poll, "electorate"),
            .delegation = value_get(poll, "delegation"),
            .hiding = audit_hiding_shown(value_get(poll, "hidden")),
            .of_policy = policy == NULL ? AUDIT_PUBLIC : policy->rule.mode,
            .can_be_secret = audit_secrecy_has_begun(audit),
        };
        code = audit_tracks_ask(&audit->tracks, &wanted, &asked);
    }
    audit_reply_close(&reply);
    if (audit_is_failure(code) || asked) {
        return code;
    }
    return audit_fault_at(audit, index,
                          "poll \"%.*s\" was opened by nobody: the track of proposal \"%.*s\" has "
                          "no such vote for the category \"%.*s\"",
                          SHOWN(value_bytes(value_get(poll, "id"))), SHOWN(id), SHOWN(category));
}

/* Writes the poll's settings for delegation. */
static void write_delegation(struct buffer *body, const msgpack_object *delegation)
{
    codec_write_text(body, "delegation");
    struct codec_map map = codec_map_begin(body);
    codec_write_text(body, "steps");
    codec_write_u64(body, value_u64(value_get(delegation, "steps"), 0));
    codec_write_text(body, "quorum");
    codec_write_bool(body, value_true(value_get(delegation, "quorum")));
    codec_map_end(map);
}

/* Writes how the poll is hidden, as fields of a poll.open. */
static void write_hiding(struct buffer *body, const struct audit_hiding *hiding)
{
    codec_write_text(body, "hidden");
    codec_write_text(body, audit_mode_name(hiding->mode));
    codec_write_text(body, "open_within_ms");
    codec_write_u64(body, hiding->open_within_ms);
    codec_write_text(body, "least");
    codec_write_u64(body, hiding->least);
    codec_write_text(body, "second");
    struct codec_map second = codec_map_begin(body);
    codec_write_text(body, "for_ms");
    codec_write_u64(body, hiding->second_ms);
    codec_map_end(second);
}

/* Writes the fields `winners` and `options`. Only a candidate gets a title, because a rival text
 * takes the title of its proposal. */
static void write_options(struct buffer *body, const msgpack_object *question)
{
    static const char *const fields[] = {"id", "proposal", "member", "title"};
    const msgpack_object *options = value_get(question, "options");
    codec_write_text(body, "winners");
    codec_write_u64(body, value_u64(value_get(question, "seats"), 0));
    codec_write_text(body, "options");
    codec_write_array(body, value_count(options));
    for (uint32_t i = 0; i < value_count(options); i++) {
        const msgpack_object *option = value_item(options, i);
        uint32_t count = value_get(option, "member") != NULL ? 4 : 2;
        codec_write_map(body, count);
        for (uint32_t j = 0; j < count; j++) {
            codec_write_text(body, fields[j]);
            codec_write_string(body, value_bytes(value_get(option, fields[j])));
        }
    }
}

/* Converts the poll from the replayed state into the body of a poll.open that would open it. */
static void write_body(struct buffer *body, const msgpack_object *poll)
{
    struct slice category = value_bytes(value_get(poll, "category"));
    const msgpack_object *delegation = value_get(poll, "delegation");
    const msgpack_object *question = value_item(value_get(poll, "questions"), 0);
    const msgpack_object *classes = value_get(poll, "electorate");
    const struct audit_hiding hiding = audit_hiding_shown(value_get(poll, "hidden"));
    struct codec_map map = codec_map_begin(body);
    write_hiding(body, &hiding);
    codec_write_text(body, "id");
    codec_write_string(body, value_bytes(value_get(poll, "id")));
    if (category.size > 0) {
        codec_write_text(body, "category");
        codec_write_string(body, category);
    }
    if (value_get(delegation, "steps") != NULL) {
        write_delegation(body, delegation);
    }
    codec_write_text(body, "open_for_ms");
    codec_write_u64(body, open_for_ms(poll));
    codec_write_text(body, "classes");
    codec_write_array(body, value_count(classes));
    for (uint32_t i = 0; i < value_count(classes); i++) {
        codec_write_string(body, value_bytes(value_item(classes, i)));
    }
    codec_write_text(body, "questions");
    codec_write_array(body, 1);
    struct codec_map question_map = codec_map_begin(body);
    if (value_get(question, "options") != NULL) {
        write_options(body, question);
    }
    codec_write_text(body, "id");
    codec_write_string(body, value_bytes(value_get(question, "question")));
    codec_write_text(body, "proposal");
    codec_write_string(body, value_bytes(value_get(question, "proposal")));
    codec_write_text(body, "policy");
    codec_write_string(body, value_bytes(value_get(question, "policy")));
    codec_map_end(question_map);
    codec_map_end(map);
}

enum conclave_code audit_record_shown(struct audit *audit, const msgpack_object *poll,
                                      const struct audit_electorate *electorate)
{
    struct codec_tree tree = {0};
    struct codec_error error = {.text = ""};
    struct buffer body;
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    write_body(&body, poll);
    enum conclave_code code = body.status;
    if (code == CONCLAVE_OK) {
        code = codec_parse(&tree, buffer_slice(&body));
    }
    if (code == CONCLAVE_OK) {
        code = audit_record_poll(audit, &tree.root, electorate, &error);
    }
    codec_tree_close(&tree);
    buffer_close(&body);
    return code == CONCLAVE_OK || audit_is_failure(code)
               ? code
               : audit_fault_at(audit, audit->summary.last_index,
                                "a poll that the cluster opened is wrong: %s", error.text);
}

static enum conclave_code record_request(struct audit *audit, uint64_t index, struct slice id)
{
    struct audit_reply reply;
    enum conclave_code code = audit_ask(audit, "poll.get", id, &reply);
    if (code != CONCLAVE_OK && !audit_is_failure(code)) {
        code = audit_fault_at(audit, index, "poll \"%.*s\" was opened and is not there", SHOWN(id));
    }
    if (code == CONCLAVE_OK && value_bytes(value_get(&reply.tree.root, "author")).size == 0) {
        code = check_asked(audit, index, &reply.tree.root);
        code = code == CONCLAVE_OK ? audit_record_shown(audit, &reply.tree.root, NULL) : code;
    }
    audit_reply_close(&reply);
    return code;
}

enum conclave_code audit_record_requested(struct audit *audit, uint64_t index, uint32_t position)
{
    struct audit_opened *opened = &audit->replay.opened;
    while (opened->taken < opened->count && opened->polls[opened->taken].position <= position) {
        const struct audit_opened_poll *poll = &opened->polls[opened->taken++];
        TRY(record_request(audit, index, slice_of_text(poll->id)));
    }
    return CONCLAVE_OK;
}

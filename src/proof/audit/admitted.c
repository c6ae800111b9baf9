/* Checks which members are active: those whom a chair admitted as active members, and applicants
 * whose application has passed its vote (docs/guides/TRACKS.md, "Admitting members"). */
#include "proof/audit/core.h"
#include "common/codec/writer.h"

/* Updates the proposal of a question, or of one of its options, after a vote. */
static enum conclave_code settle_proposal(struct audit *audit, const struct audit_matter *matter,
                                          const char *outcome)
{
    struct audit_authorship *proposal =
        audit_authorship_find(&audit->rights, slice_of_text(matter->proposal));
    if (proposal == NULL) {
        return CONCLAVE_OK;
    }
    if (matter->passed && proposal->admits) {
        if (audit->people.all[proposal->author]->applies) {
            audit_membership_begin(audit, audit->people.all[proposal->author]);
        }
        audit_people_vote_in(&audit->people, audit->people.all[proposal->author]);
        proposal->admits = false;
        if (audit->constitution.file != NULL) {
            audit_touch(audit, audit->people.all[proposal->author]);
        }
    }
    return audit_workflow_run_vote(audit, proposal, matter, outcome);
}

enum conclave_code audit_settle(struct audit *audit, const struct audit_poll *poll)
{
    TRY(audit_links_settle(&audit->links, poll));
    if (poll->constitution > 0) {
        audit_votes_settle(audit, poll);
        return audit_absences_count(audit, poll);
    }
    for (unsigned q = 0; q < poll->question_count; q++) {
        const struct audit_question *question = &poll->questions[q];
        const struct audit_matter *matter =
            audit_links_find(&audit->links, slice_of_text(poll->id), slice_of_text(question->id));
        ASSERT(matter != NULL); /* it was added when the poll opened */
        TRY(settle_proposal(audit, matter, question->outcome));
        for (matter = matter->next_option; matter != NULL; matter = matter->next_option) {
            TRY(settle_proposal(audit, matter, audit_links_outcome(question, matter->option)));
        }
    }
    return CONCLAVE_OK;
}

static const char *status_of(const struct audit_person *person)
{
    return person->active ? "active" : person->applies ? "applicant" : "not active";
}

/* Compares the status of one member in the replayed state, an item of member.list, with the
 * auditor's own record. */
static enum conclave_code check_member(struct audit *audit, const msgpack_object *item)
{
    struct slice id = value_bytes(value_get(item, "id"));
    const msgpack_object *status = value_get(item, "status");
    const struct audit_person *person = audit_people_find(&audit->people, id);
    if (person != NULL && audit->constitution.file != NULL) {
        return audit_compare_member(audit, person, item);
    }
    if (person != NULL && person->active == value_is(status, "active") &&
        person->applies == value_is(status, "applicant")) {
        return CONCLAVE_OK;
    }
    struct slice found = value_bytes(status);
    return audit_fault_at(audit, 0,
                          "member \"%.*s\" is %.*s at the end of the log, and should be %s",
                          (int)id.size, (const char *)id.data, (int)found.size,
                          (const char *)found.data, person == NULL ? "unknown" : status_of(person));
}

/* Reads one page of member.list. `after` is the last id on the page before, or empty. The caller
 * closes `reply`, also after an error. */
static enum conclave_code list_members(const struct audit *audit, const char *after,
                                       struct audit_reply *reply)
{
    struct buffer params;
    buffer_init(&params, LIMIT_FRAME_BYTES);
    struct codec_map map = codec_map_begin(&params);
    if (after[0] != '\0') {
        codec_write_text(&params, "after");
        codec_write_text(&params, after);
    }
    codec_map_end(map);
    return audit_ask_with(audit, "member.list", &params, reply);
}

enum conclave_code audit_check_people(struct audit *audit)
{
    char after[LIMIT_ID_BYTES + 1] = "";
    bool more = true;
    enum conclave_code code = CONCLAVE_OK;
    while (code == CONCLAVE_OK && more) {
        struct audit_reply reply;
        code = list_members(audit, after, &reply);
        const msgpack_object *items = value_get(&reply.tree.root, "items");
        more = value_true(value_get(&reply.tree.root, "more"));
        for (uint32_t i = 0; code == CONCLAVE_OK && i < value_count(items); i++) {
            code = check_member(audit, value_item(items, i));
            (void)value_copy_id(after, value_bytes(value_get(value_item(items, i), "id")));
        }
        audit_reply_close(&reply);
    }
    return code;
}

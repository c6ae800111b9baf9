/* Checks commands about proposals, and finds the subjects of comments and tasks. */

#include "proof/audit/rights.h"
#include "common/auth/auth.h"

struct audit_authorship *audit_authorship_find(const struct audit_rights *rights, struct slice id)
{
    return audit_index_find(&rights->proposals, id);
}

struct slice audit_candidate(const struct audit_authorship *proposal)
{
    const msgpack_object *adds = value_get(value_item(proposal->effects, 0), "option.add");
    return value_bytes(value_get(adds, "member"));
}

bool audit_is_owner(const struct audit_authorship *proposal, const struct audit_person *person)
{
    return proposal->author == person->number || proposal->co_owner == person;
}

bool audit_was_author(const struct audit_authorship *proposal, const struct audit_person *person)
{
    bool was = proposal->author == person->number;
    for (uint32_t i = 0; i < proposal->former_count; i++) {
        was = was || proposal->former[i] == person->number;
    }
    return was;
}

bool audit_is_undecided(const struct audit_rights *rights, const struct audit_authorship *proposal)
{
    const struct audit_matter *latest =
        audit_links_latest(rights->links, slice_of_text(proposal->id));
    /* An attached proposal is never in force. */
    bool is_enacted = proposal->attachment.main != NULL && proposal->accepted_by != NULL;
    return !proposal->withdrawn && !proposal->rejected && !is_enacted &&
           (latest == NULL || !latest->in_force);
}

/* --- Subjects --- */

/* Removes `prefix` from the front of the text. Returns false if the text does not begin with it. */
static bool skip(struct slice *text, const char *prefix)
{
    size_t size = strlen(prefix);
    if (text->size < size || memcmp(text->data, prefix, size) != 0) {
        return false;
    }
    *text = slice_of(text->data + size, text->size - size);
    return true;
}

static struct audit_matter *find_decision(const struct audit_links *links, struct slice id)
{
    const uint8_t *slash = memchr(id.data, '/', id.size);
    if (slash == NULL) {
        return NULL;
    }
    size_t size = (size_t)(slash - id.data);
    struct audit_matter *matter =
        audit_links_find(links, slice_of(id.data, size), slice_of(slash + 1, id.size - size - 1));
    return matter != NULL && matter->decided ? matter : NULL;
}

struct audit_subject audit_subject_find(const struct audit_rights *rights, struct slice reference)
{
    struct audit_subject subject = {0};
    if (skip(&reference, "proposal/")) {
        subject.proposal = audit_authorship_find(rights, reference);
        subject.identity = subject.proposal;
    } else if (skip(&reference, "poll/")) {
        subject.poll = audit_polls_find(rights->polls, reference);
        subject.identity = subject.poll;
    } else if (skip(&reference, "decision/")) {
        struct audit_matter *matter = find_decision(rights->links, reference);
        subject.decision = matter;
        subject.identity = matter;
        subject.proposal =
            matter == NULL ? NULL : audit_authorship_find(rights, slice_of_text(matter->proposal));
    } else if (skip(&reference, "meeting/")) {
        subject.identity = audit_meeting_find(rights, reference);
    }
    return subject;
}

/* --- Commands --- */

enum conclave_code audit_authorship_set_title(const struct audit_rights *rights,
                                              struct audit_authorship *proposal, struct slice title)
{
    char *copy = paged_allocate(rights->heap, 1, title.size + 1);
    if (copy == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    memcpy(copy, title.data, title.size);
    paged_free(rights->heap, proposal->title);
    proposal->title = copy;
    return CONCLAVE_OK;
}

/* Records the title, the category and the hash of the text, if the command has them. */
static enum conclave_code note_text(const struct audit_action *action,
                                    struct audit_authorship *proposal)
{
    const msgpack_object *title = value_get(action->body, "title");
    const msgpack_object *text = value_get(action->body, "body");
    const msgpack_object *category = value_get(action->body, "category");
    if (value_bytes(category).size > sizeof proposal->category) {
        return audit_action_wrong(action, "the category is too long");
    }
    proposal->revision++;
    proposal->former_category_size = proposal->category_size;
    memcpy(proposal->former_category, proposal->category, proposal->category_size);
    if (category != NULL) {
        proposal->category_size = value_bytes(category).size;
        memcpy(proposal->category, value_bytes(category).data, proposal->category_size);
    }
    if (text != NULL) {
        auth_sha256(value_bytes(text), proposal->text_sha256);
        memcpy(proposal->sha256, proposal->text_sha256, sizeof proposal->sha256);
    }
    return title == NULL ? CONCLAVE_OK
                         : audit_authorship_set_title(action->rights, proposal, value_bytes(title));
}

static enum conclave_code add(struct audit_rights *rights, struct slice id, uint32_t author,
                              struct audit_authorship **made)
{
    struct audit_authorship *proposal = paged_allocate(rights->heap, 1, sizeof *proposal);
    if (proposal == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    memcpy(proposal->id, id.data, id.size);
    proposal->author = author;
    proposal->number = ++rights->proposal_count;
    if (audit_index_put(&rights->proposals, rights->heap, proposal, slice_of_text(proposal->id)) !=
        CONCLAVE_OK) {
        paged_free(rights->heap, proposal);
        return CONCLAVE_NO_MEMORY;
    }
    proposal->next = rights->first_proposal;
    rights->first_proposal = proposal;
    proposal->run.timer = (struct deadline){.order = proposal->number, .owner = proposal};
    *made = proposal;
    return deadlines_reserve(&rights->deadlines, rights->heap, rights->proposal_count);
}

enum conclave_code audit_authorship_add_own(struct audit_rights *rights, struct slice id,
                                            struct audit_authorship **proposal)
{
    TRY(add(rights, id, AUDIT_NO_AUTHOR, proposal));
    (*proposal)->revision = 1;
    auth_sha256(slice_of("", 0), (*proposal)->text_sha256);
    memcpy((*proposal)->sha256, (*proposal)->text_sha256, sizeof(*proposal)->sha256);
    return CONCLAVE_OK;
}

static enum conclave_code submit(const struct audit_action *action)
{
    struct audit_rights *rights = action->rights;
    struct slice id = value_bytes(value_get(action->body, "id"));
    if (audit_authorship_find(rights, id) != NULL) {
        return audit_action_wrong(action, "there was such a proposal already");
    }
    if (id.size == 0 || id.size > LIMIT_ID_BYTES) {
        return audit_action_wrong(action, "the proposal has no valid id");
    }
    struct audit_authorship *proposal;
    TRY(add(rights, id, action->author->number, &proposal));
    return note_text(action, proposal);
}

enum conclave_code audit_rights_mark_application(struct audit_rights *rights,
                                                 const struct audit_person *author,
                                                 const struct envelope *envelope,
                                                 struct codec_error *error)
{
    const struct audit_action action = {.rights = rights,
                                        .author = author,
                                        .kind = envelope->kind,
                                        .body = envelope->body,
                                        .error = error};
    struct audit_authorship *proposal =
        audit_authorship_find(rights, value_bytes(value_get(envelope->body, "id")));
    ASSERT(proposal != NULL && !proposal->admits); /* audit_rights_apply has added it */
    if (!author->applies) {
        return audit_action_wrong(&action, "its track is for applicants");
    }
    if (rights->links->rules >= AUDIT_RULES_CORRECTED &&
        value_count(value_get(envelope->body, "replaces")) > 0) {
        return audit_action_wrong(&action, "an application replaces nothing");
    }
    const struct audit_authorship *other = rights->first_application;
    for (; other != NULL; other = other->next_application) {
        paged_enforce_limit(rights->heap);
        if (other->author == author->number && !other->withdrawn && other->moves == 0 &&
            audit_links_latest(rights->links, slice_of_text(other->id)) == NULL) {
            return audit_action_wrong(&action, "application \"%s\" had not ended", other->id);
        }
    }
    proposal->admits = true;
    proposal->next_application = rights->first_application;
    rights->first_application = proposal;
    return CONCLAVE_OK;
}

/* Checks that a proposal can be put to the vote, by a question or one of its options. */
static enum conclave_code ask(const struct audit_action *action, struct slice id, bool supersedes)
{
    const struct audit_authorship *proposal = audit_authorship_find(action->rights, id);
    const struct audit_matter *latest = audit_links_latest(action->rights->links, id);
    if (id.size == 0) {
        return CONCLAVE_OK;
    }
    if (proposal == NULL) {
        return audit_action_wrong(action, "there was no such proposal");
    }
    if (proposal->withdrawn) {
        return audit_action_wrong(action, "proposal \"%s\" had been withdrawn", proposal->id);
    }
    if (latest != NULL && !latest->decided) {
        return audit_action_wrong(action, "proposal \"%s\" was in another open poll", proposal->id);
    }
    /* A proposal that was rejected as one of several options can be voted on again. */
    if (latest != NULL && latest->in_force && !supersedes && !latest->as_option) {
        return audit_action_wrong(action, "proposal \"%s\" was decided already", proposal->id);
    }
    return CONCLAVE_OK;
}

/* Checks that each proposal in a new poll can be put to the vote. */
static enum conclave_code open_poll(const struct audit_action *action)
{
    const msgpack_object *questions = value_get(action->body, "questions");
    for (uint32_t i = 0; i < value_count(questions); i++) {
        const msgpack_object *question = value_item(questions, i);
        const msgpack_object *options = value_get(question, "options");
        TRY(ask(action, value_bytes(value_get(question, "proposal")),
                value_get(question, "supersedes") != NULL));
        for (uint32_t j = 0; j < value_count(options); j++) {
            TRY(ask(action, value_bytes(value_get(value_item(options, j), "proposal")), false));
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code add_former(const struct audit_action *action,
                                     struct audit_authorship *proposal, uint32_t member)
{
    uint32_t *former = paged_resize(action->rights->heap, proposal->former,
                                    (proposal->former_count + 1u) * sizeof *proposal->former);
    if (former == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    former[proposal->former_count++] = member;
    proposal->former = former;
    return CONCLAVE_OK;
}

/* Checks that the proposal's stage is `submitted` or `revision`. */
static enum conclave_code check_stage(const struct audit_action *action,
                                      const struct audit_authorship *proposal)
{
    const struct audit_matter *latest =
        audit_links_latest(action->rights->links, slice_of_text(proposal->id));
    bool under_vote = (latest != NULL && !latest->decided) || proposal->run.voted;
    if (under_vote || !audit_is_undecided(action->rights, proposal)) {
        return audit_action_wrong(action, "proposal \"%s\" was %s", proposal->id,
                                  proposal->withdrawn ? "withdrawn"
                                  : under_vote        ? "under vote"
                                                      : "decided");
    }
    return CONCLAVE_OK;
}

static enum conclave_code share(const struct audit_action *action,
                                struct audit_authorship *proposal)
{
    if (proposal->author != action->author->number || proposal->run.file == NULL ||
        proposal->co_owner != NULL || proposal->offered_to != NULL) {
        return audit_action_wrong(action, "the author could not offer proposal \"%s\"",
                                  proposal->id);
    }
    proposal->offered_to =
        audit_people_find(action->rights->people, value_bytes(value_get(action->body, "to")));
    return check_stage(action, proposal);
}

static enum conclave_code answer_offer(const struct audit_action *action,
                                       struct audit_authorship *proposal)
{
    bool joins = audit_action_is(action, "proposal.join");
    if (proposal->offered_to != action->author &&
        (joins || proposal->author != action->author->number)) {
        return audit_action_wrong(action, "proposal \"%s\" was not offered to the author",
                                  proposal->id);
    }
    proposal->offered_to = NULL;
    if (!joins) {
        return CONCLAVE_OK;
    }
    proposal->co_owner = action->author;
    TRY(check_stage(action, proposal));
    return add_former(action, proposal, action->author->number);
}

/* Transfers the proposal to the member in the field `to`. */
static enum conclave_code transfer(const struct audit_action *action,
                                   struct audit_authorship *proposal)
{
    const struct audit_person *to =
        audit_people_find(action->rights->people, value_bytes(value_get(action->body, "to")));
    if (to == NULL || !to->active) {
        return audit_action_wrong(action, "the new author was not an active member");
    }
    if (proposal->admits) {
        return audit_action_wrong(action, "proposal \"%s\" was an application", proposal->id);
    }
    if (to->number == proposal->author) {
        return CONCLAVE_OK;
    }
    TRY(add_former(action, proposal, proposal->author));
    proposal->co_owner = proposal->offered_to = NULL;
    proposal->author = to->number;
    return CONCLAVE_OK;
}

enum conclave_code audit_proposal_apply(const struct audit_action *action)
{
    if (audit_action_is(action, "poll.open")) {
        return open_poll(action);
    }
    if (value_get(action->body, "imported") != NULL && !audit_action_by_chair(action)) {
        return audit_action_wrong(action, "only a chair could import a proposal");
    }
    if (audit_action_is(action, "proposal.submit")) {
        return submit(action);
    }
    struct slice id = value_bytes(value_get(action->body, "id"));
    struct audit_authorship *proposal = audit_authorship_find(action->rights, id);
    if (proposal == NULL) {
        return audit_action_wrong(action, "there was no such proposal");
    }
    if (audit_action_is(action, "proposal.share")) {
        return share(action, proposal);
    }
    if (audit_action_is(action, "proposal.join") || audit_action_is(action, "proposal.decline")) {
        return answer_offer(action, proposal);
    }
    if (audit_action_is(action, "proposal.review")) {
        if (value_is(value_get(action->body, "verdict"), "ready")) {
            return proposal->run.step.kind == AUDIT_STEP_WORK
                       ? audit_task_check_planner(action, proposal)
                       : CONCLAVE_OK;
        }
        return audit_was_author(proposal, action->author) && !proposal->run.step.self_review
                   ? audit_action_wrong(action, "the proposal is or was the author's own")
                   : CONCLAVE_OK;
    }
    if (action->rights->constitution == NULL && (audit_action_is(action, "proposal.reject") ||
                                                 audit_action_is(action, "proposal.repeat"))) {
        return audit_action_wrong(action, "there was no constitution");
    }
    proposal->moves += audit_action_is(action, "proposal.move");
    bool withdraws = audit_action_is(action, "proposal.withdraw");
    bool transfers = audit_action_is(action, "proposal.transfer");
    if (!withdraws && !transfers && !audit_action_is(action, "proposal.revise")) {
        return CONCLAVE_OK;
    }
    if (proposal->author == AUDIT_NO_AUTHOR) {
        return audit_action_wrong(action, "an election has no author and no manager");
    }
    const struct audit_person *author = action->rights->people->all[proposal->author];
    bool has_left = !audit_contributes(author) && !author->suspended;
    bool declines = withdraws && slice_is_text(audit_candidate(proposal), action->author->id);
    bool owns = transfers ? author == action->author : audit_is_owner(proposal, action->author);
    if (transfers && has_left && audit_action_by_manager(action, proposal)) {
        action->rights->managed = proposal;
    } else if (!owns && !declines && !audit_action_by_chair(action)) {
        return audit_action_wrong(action, "proposal \"%s\" was somebody else's", proposal->id);
    }
    TRY(check_stage(action, proposal));
    proposal->withdrawn = withdraws;
    return transfers   ? transfer(action, proposal)
           : withdraws ? CONCLAVE_OK
                       : note_text(action, proposal);
}

/* See open_link.h. */
#include "proof/audit/open_link.h"

#include "proof/audit/core.h"
#include "proof/audit/joining.h"

#define REQUEST_LASTS_MS (30 * UINT64_C(86400000))

struct audit_request {
    char id[LIMIT_ID_BYTES + 1];
    uint8_t key[AUDIT_KEY_BYTES];
    const struct audit_person *officer;
    size_t link; /* its place in officer->access */
    uint64_t until_ms;
    bool answered;
    struct audit_request *earlier;
};

void audit_asks_close(struct audit_asks *asks, struct paged *heap)
{
    audit_index_close(&asks->by_id, heap);
    while (asks->latest != NULL) {
        struct audit_request *earlier = asks->latest->earlier;
        paged_free(heap, asks->latest);
        asks->latest = earlier;
    }
}

static struct audit_access *find_link(const struct audit_person *officer, const msgpack_object *key)
{
    struct audit_access *link = audit_people_access(officer, value_bytes(key));
    return link != NULL && link->purpose == AUDIT_OPEN_LINK ? link : NULL;
}

static enum conclave_code open_link(struct audit_case *command)
{
    const struct audit_access link = {.purpose = AUDIT_OPEN_LINK,
                                      .expires_ms = value_u64(case_field(command, "until"), 0),
                                      .asks_left = value_u64(case_field(command, "most"), 0)};
    if (link.expires_ms > command->audit->times.now_ms + LIMIT_LINK_MS ||
        link.asks_left > LIMIT_LINK_ASKS) {
        return case_object(command, "its link lasts too long, or takes too many requests");
    }
    return audit_access_add(command->audit, command->author,
                            value_bytes(case_field(command, "key")), link);
}

static enum conclave_code close_link(struct audit_case *command)
{
    const struct audit_people *people = &command->audit->people;
    for (size_t i = 0; i < people->count; i++) {
        paged_enforce_limit(people->heap);
        struct audit_access *link = find_link(people->all[i], case_field(command, "key"));
        if (link != NULL) {
            link->ended = true;
            link->asks_refused |= value_true(case_field(command, "refuse"));
            return CONCLAVE_OK;
        }
    }
    return case_object(command, "there was no such link");
}

static bool is_officer(const struct audit *audit, const struct audit_person *person)
{
    const struct audit_constitution *constitution = &audit->constitution;
    const struct slice all = slice_of("", 0);
    return constitution->file == NULL
               ? person->active && audit_labels_have(&person->roles, "", slice_of_text("chair"))
               : audit_has_power(constitution, person, "register", all, audit->times.now_ms) ||
                     audit_has_power(constitution, person, "membership", all, audit->times.now_ms);
}

static enum conclave_code ask(struct audit_case *command)
{
    struct audit *audit = command->audit;
    struct audit_access *link = find_link(command->author, case_field(command, "by"));
    const struct slice id = value_bytes(case_field(command, "id"));
    const struct slice key = value_bytes(case_field(command, "key"));
    if (link == NULL || link->ended || link->asks_left == 0 ||
        audit->times.now_ms > link->expires_ms || !is_officer(audit, command->author)) {
        return case_object(command, "it was signed by no link that was open");
    }
    if (key.size != AUDIT_KEY_BYTES || audit_index_find(&audit->asks.by_id, id) != NULL) {
        return case_object(command, "its key is invalid, or its id was taken");
    }
    struct audit_request *request = paged_allocate(audit->people.heap, 1, sizeof *request);
    if (request == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *request = (struct audit_request){.officer = command->author,
                                      .link = (size_t)(link - command->author->access),
                                      .until_ms = audit->times.now_ms + REQUEST_LASTS_MS,
                                      .earlier = audit->asks.latest};
    memcpy(request->key, key.data, sizeof request->key);
    audit->asks.latest = request;
    link->asks_left--;
    return value_copy_id(request->id, id) ? audit_index_put(&audit->asks.by_id, audit->people.heap,
                                                            request, slice_of_text(request->id))
                                          : CONCLAVE_BAD_REQUEST;
}

static enum conclave_code answer(struct audit_case *command)
{
    struct audit *audit = command->audit;
    struct audit_person *person;
    struct audit_request *request =
        audit_index_find(&audit->asks.by_id, value_bytes(case_field(command, "id")));
    if (request == NULL || request->answered || audit->times.now_ms > request->until_ms ||
        request->officer->access[request->link].asks_refused) {
        return case_object(command, "no such request was waiting");
    }
    request->answered = true;
    if (value_is(case_field(command, "status"), "refused")) {
        return CONCLAVE_OK;
    }
    TRY(audit_people_admit_with(&audit->people, command->envelope->body,
                                slice_of(request->key, sizeof request->key), &person));
    if (audit->constitution.file != NULL) {
        audit_touch(audit, person);
    }
    return CONCLAVE_OK;
}

bool audit_open_link_concerns(struct slice kind)
{
    return audit_kind_begins(kind, "link.") || slice_is_text(kind, "member.ask") ||
           slice_is_text(kind, "member.answer");
}

enum conclave_code audit_open_link_apply(struct audit_case *command)
{
    const struct slice kind = command->envelope->kind;
    return slice_is_text(kind, "link.open")    ? open_link(command)
           : slice_is_text(kind, "link.close") ? close_link(command)
           : slice_is_text(kind, "member.ask") ? ask(command)
                                               : answer(command);
}

/* The auditor's own rules for leaving and for departures. See recovery.h. */
#include "proof/audit/recovery.h"

#define DAY_MS UINT64_C(86400000)

static msgpack_object text_of(const char *text)
{
    return (msgpack_object){.type = MSGPACK_OBJECT_STR, .via.str = {(uint32_t)strlen(text), text}};
}

/* Records the end of a membership as the member.update or member.revoke that it amounts to. */
static enum conclave_code end_membership(struct audit *audit, struct audit_person *person)
{
    msgpack_object_kv fields[] = {{text_of("id"), text_of(person->id)},
                                  {text_of("status"), text_of("retired")}};
    const msgpack_object body = {.type = MSGPACK_OBJECT_MAP, .via.map = {2, fields}};
    const struct envelope envelope = {
        .kind = slice_of_text(person->active ? "member.update" : "member.revoke"), .body = &body};
    struct audit_case change = {.audit = audit, .envelope = &envelope, .author = person};
    audit_people_set_out(&audit->people, person, true);
    return audit->constitution.file != NULL ? audit_holders_apply(&change)
                                            : audit_record_member(&change);
}

static bool is_officer(const struct audit *audit, const struct audit_person *person)
{
    const uint64_t now_ms = audit->times.now_ms;
    return audit->constitution.file != NULL && !audit_recovery_guards(person, now_ms) &&
           audit_has_power(&audit->constitution, person, "depart", slice_of("", 0), now_ms);
}

static void begin_wait(const struct audit *audit, struct audit_departure *departure)
{
    departure->index = audit->summary.last_index;
    departure->until_ms = audit->times.now_ms + 14 * DAY_MS;
}

/* Applies departure.record or departure.object. Returns the rule that it breaks, or NULL. */
static const char *apply(const struct audit_case *command, struct audit_person *person)
{
    const struct audit *audit = command->audit;
    const uint64_t now_ms = audit->times.now_ms;
    struct audit_departure *departure = &person->departure;
    const bool waits = departure->second != NULL;
    const bool is_begun = waits || (departure->first != NULL && now_ms <= departure->until_ms);
    if (slice_is_text(command->envelope->kind, "departure.object")) {
        *departure = (struct audit_departure){.barred_until_ms = now_ms + 365 * DAY_MS};
        return is_begun ? NULL : "no departure was under way";
    }
    if (!is_officer(audit, command->author) || person == command->author) {
        return "its author could not record this departure";
    }
    if (now_ms <= departure->barred_until_ms) {
        return "a member had objected less than a year before";
    }
    if (waits || (is_begun && departure->first == command->author)) {
        return "it was recorded already";
    }
    if (is_begun && is_officer(audit, departure->first)) {
        departure->second = command->author;
        begin_wait(audit, departure);
    } else {
        *departure =
            (struct audit_departure){.first = command->author, .until_ms = now_ms + 7 * DAY_MS};
    }
    return NULL;
}

enum conclave_code audit_departure_apply(struct audit_case *command)
{
    struct audit *audit = command->audit;
    const struct audit_action action = audit_case_action(command);
    const bool is_noticed = audit->constitution.file != NULL && command->author->active;
    struct audit_person *person =
        audit_people_find(&audit->people, value_bytes(value_get(action.body, "id")));
    const char *objection = NULL;
    if (!audit_action_is(&action, "member.leave")) {
        objection = person != NULL && person->active ? apply(command, person)
                                                     : "it names no active member";
    } else if (audit_recovery_guards(command->author, audit->times.now_ms)) {
        objection = "older keys could still stop the author's recovery";
    } else {
        TRY(end_membership(audit, command->author));
    }
    if (objection != NULL) {
        return audit_action_wrong(&action, "%s", objection);
    }
    const struct audit_notice notice = {
        .kind = "act", .by = command->author->id, .command = action.kind};
    return is_noticed ? audit_expect_notice(audit, notice) : CONCLAVE_OK;
}

/* Returns what the timer must do with a departure now, in the words of its event. */
static const char *due_change(const struct audit *audit, const struct audit_departure *departure)
{
    if (departure->second == NULL) {
        return "lapsed"; /* an effect has changed the member's status */
    }
    if (audit->times.now_ms <= departure->until_ms) {
        return "unchanged";
    }
    if (!is_officer(audit, departure->first) || !is_officer(audit, departure->second)) {
        return "lapsed";
    }
    return audit_wait_was_interrupted(audit, departure->index, departure->until_ms) ? "waiting"
                                                                                    : "departed";
}

enum conclave_code audit_departure_follow(struct audit *audit, const struct audit_event *event)
{
    struct audit_person *person = audit_people_find(&audit->people, slice_of_text(event->member));
    if (person == NULL || strcmp(event->word, due_change(audit, &person->departure)) != 0) {
        return audit_break(
            audit, AUDIT_INVARIANT_CAUSE,
            "the departure of \"%s\" is `%s`, which its officers and its wait rule out",
            event->member, event->word);
    }
    if (strcmp(event->word, "waiting") == 0) {
        begin_wait(audit, &person->departure);
        return CONCLAVE_OK;
    }
    person->departure.first = person->departure.second = NULL;
    return strcmp(event->word, "departed") == 0 ? end_membership(audit, person) : CONCLAVE_OK;
}

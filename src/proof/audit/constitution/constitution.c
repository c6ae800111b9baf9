/* The parts of a log entry with their events, and adopting a file. See constitution.h. */
#include <stdarg.h>
#include <stdio.h>

#include "proof/audit/constitution/floor.h"
#include "proof/audit/core.h"
#include "proof/audit/joining.h"
#include "proof/audit/recovery.h"
#include "proof/audit/replaced.h"
#include "proof/audit/trustees.h"

void audit_constitution_close(struct audit_constitution *constitution)
{
    audit_groups_close(&constitution->groups);
    audit_notices_close(&constitution->notices);
    while (constitution->first != NULL) {
        struct audit_file *file = constitution->first;
        constitution->first = file->later;
        audit_file_free(constitution->groups.heap, file);
    }
}

enum conclave_code audit_break(struct audit *audit, enum audit_invariant invariant,
                               const char *format, ...)
{
    const struct audit_constitution *constitution = &audit->constitution;
    char text[AUDIT_FAULT_BYTES - sizeof " (rule least_time)"];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    enum conclave_code code = audit_fault_at(audit, audit->summary.last_index, "%s (rule %s)", text,
                                             audit_invariant_name(invariant));
    audit->fault.invariant = invariant;
    audit->fault.has_position = constitution->part.kind == PART_COMMAND;
    audit->fault.position = constitution->part.number;
    return code;
}

enum conclave_code audit_expect_notice(struct audit *audit, struct audit_notice notice)
{
    return audit_notices_expect(&audit->constitution.notices, notice);
}

/* --- Events --- */

static const struct audit_event *event_at(const struct audit *audit, size_t at)
{
    const struct audit_events *events = &audit->replay.events;
    return at < events->count && part_equal(events->all[at].part, audit->constitution.part)
               ? &events->all[at]
               : NULL;
}

const struct audit_event *audit_part_find(const struct audit *audit, enum audit_event_type type,
                                          const char *subject)
{
    const struct audit_event *event;
    for (size_t at = audit->replay.events.taken; (event = event_at(audit, at)) != NULL; at++) {
        if (event->type == type && (subject == NULL || strcmp(event->subject, subject) == 0)) {
            break;
        }
    }
    return event;
}

static enum conclave_code follow_member(struct audit *audit, const struct audit_event *event,
                                        bool by_term)
{
    struct audit_person *person = audit_people_find(&audit->people, slice_of_text(event->member));
    if (person == NULL) {
        return audit_break(audit, AUDIT_INVARIANT_CAUSE, "member \"%s\" was admitted by nobody",
                           event->member);
    }
    audit_touch(audit, person);
    if (event->type != AUDIT_EVENT_GROUP || !by_term) {
        return CONCLAVE_OK;
    }
    return strcmp(event->word, "absent") == 0 ? audit_absences_follow(audit, event)
                                              : audit_terms_follow(audit, event);
}

static enum conclave_code follow_adoption(struct audit *audit, const struct audit_event *event)
{
    struct audit_constitution *constitution = &audit->constitution;
    if (constitution->adoptions == 0 || event->number != constitution->file->version) {
        return audit_break(audit, AUDIT_INVARIANT_CAUSE,
                           "version %llu of the constitution was adopted by no command and no vote",
                           (unsigned long long)event->number);
    }
    constitution->adoptions--;
    return memcmp(event->sha256, constitution->file->sha256, sizeof event->sha256) == 0
               ? CONCLAVE_OK
               : audit_break(audit, AUDIT_INVARIANT_AMENDABLE,
                             "the file in force does not have the hash of the one that was sent");
}

static enum conclave_code follow_closing(struct audit *audit, const struct audit_event *event)
{
    const struct audit_poll *poll = audit_polls_find(&audit->polls, slice_of_text(event->subject));
    return poll != NULL && poll->state != AUDIT_POLL_OPEN
               ? CONCLAVE_OK
               : audit_break(audit, AUDIT_INVARIANT_LEAST_TIME,
                             "poll \"%s\" was closed before its time", event->subject);
}

static enum conclave_code follow_replacing(struct audit *audit, const struct audit_event *event)
{
    const struct audit_proposal *old =
        audit_index_find(&audit->links.proposals, slice_of_text(event->subject));
    return old != NULL && old->replaced_by != NULL && strcmp(old->replaced_by->id, event->name) == 0
               ? CONCLAVE_OK
               : audit_break(audit, AUDIT_INVARIANT_CAUSE,
                             "proposal \"%s\" was replaced without an enactment of \"%s\"",
                             event->subject, event->name);
}

/* Checks one event. `by_term`: only the ends of terms can change groups in this part. */
static enum conclave_code follow(struct audit *audit, const struct audit_event *event, bool by_term)
{
    if (audit->constitution.powerless && event->type != AUDIT_EVENT_NOTICE &&
        event->type != AUDIT_EVENT_CLOSED) {
        return audit_break(audit, AUDIT_INVARIANT_NO_FORCE,
                           "a straw poll or a restore changed \"%s\"",
                           event->subject[0] != '\0' ? event->subject : event->member);
    }
    switch (event->type) {
    case AUDIT_EVENT_ADOPTED:
        return follow_adoption(audit, event);
    case AUDIT_EVENT_GROUP:
    case AUDIT_EVENT_MEMBER:
        return follow_member(audit, event, by_term);
    case AUDIT_EVENT_OPENED:
        return audit_votes_opened(audit, event);
    case AUDIT_EVENT_CLOSED:
        return follow_closing(audit, event);
    case AUDIT_EVENT_STAGE:
    case AUDIT_EVENT_STEP:
    case AUDIT_EVENT_LATE:
    case AUDIT_EVENT_STUCK:
        return audit_steps_follow(audit, event);
    case AUDIT_EVENT_FLOOR:
        return audit_floor_follow(audit, event);
    case AUDIT_EVENT_REPLACED:
        return follow_replacing(audit, event);
    case AUDIT_EVENT_DEPART:
        return audit_departure_follow(audit, event);
    case AUDIT_EVENT_RECOVERY:
        return audit_recovery_follow(audit, event);
    case AUDIT_EVENT_ENACTED: /* before all others */
    case AUDIT_EVENT_NOTICE:  /* after all others */
        return CONCLAVE_OK;
    }
    UNREACHABLE("type of event");
}

/* Compares the notices among the events from `first` on with those that the part needs. */
static enum conclave_code check_notices(struct audit *audit, size_t first)
{
    struct audit_notices *notices = &audit->constitution.notices;
    for (size_t at = first; at < audit->replay.events.taken; at++) {
        const struct audit_event *event = event_at(audit, at);
        if (event->type == AUDIT_EVENT_NOTICE &&
            (event->number != ++audit->summary.notices + audit->replay.events.earlier_notices ||
             !audit_notices_match(notices, event))) {
            return audit_break(audit, AUDIT_INVARIANT_NOTICES,
                               "notice %llu, of the kind `%s`, tells of nothing that was done here",
                               (unsigned long long)event->number, event->word);
        }
    }
    const struct audit_notice *missing = audit_notices_finish(notices);
    return missing == NULL ? CONCLAVE_OK
                           : audit_break(audit, AUDIT_INVARIANT_NOTICES,
                                         "a notice of the kind `%s` is missing", missing->kind);
}

/* --- Parts --- */

void audit_part_begin(struct audit *audit, enum part_kind kind, uint32_t number)
{
    audit_secrecy_follow(audit);
    audit->constitution.part = (struct part){kind, number};
    audit->constitution.powerless = false;
}

/* Runs the enactments of the part. Their effects send events before the enactment does. */
static enum conclave_code enact_all(struct audit *audit, bool *enacted)
{
    const struct audit_event *event;
    for (size_t at = audit->replay.events.taken; (event = event_at(audit, at)) != NULL; at++) {
        if (event->type == AUDIT_EVENT_ENACTED) {
            *enacted = true;
            TRY(audit_enact(audit, event));
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_part_end(struct audit *audit)
{
    struct audit_constitution *constitution = &audit->constitution;
    struct audit_events *events = &audit->replay.events;
    const size_t first = events->taken;
    const struct audit_event *event;
    bool enacted = false;
    if (constitution->file == NULL) {
        return CONCLAVE_OK;
    }
    TRY(enact_all(audit, &enacted));
    /* The event of a closing comes after those of its consequences, which it explains. */
    if ((event = audit_part_find(audit, AUDIT_EVENT_CLOSED, NULL)) != NULL) {
        TRY(follow_closing(audit, event));
    }
    const bool by_term = constitution->part.kind == PART_TIMER && !enacted &&
                         audit_part_find(audit, AUDIT_EVENT_DEPART, NULL) == NULL;
    while ((event = event_at(audit, events->taken)) != NULL) {
        events->taken++;
        TRY(follow(audit, event, by_term));
    }
    if (constitution->adoptions > 0) {
        return audit_break(audit, AUDIT_INVARIANT_EFFECTS,
                           "version %u of the constitution did not come into force",
                           constitution->file->version);
    }
    TRY(audit_steps_finish(audit));
    return check_notices(audit, first);
}

enum conclave_code audit_parts_of_timers(struct audit *audit)
{
    const struct audit_events *events = &audit->replay.events;
    while (events->taken < events->count && events->all[events->taken].part.kind != PART_COMMAND) {
        struct part part = events->all[events->taken].part;
        audit_part_begin(audit, part.kind, part.number);
        TRY(audit_part_end(audit));
    }
    return CONCLAVE_OK;
}

/* --- Adopting a file --- */

static enum conclave_code check_file(struct audit *audit, const struct audit_file *file,
                                     const struct audit_file *earlier, struct slice replaces)
{
    struct slice name;
    if (!slice_equal(replaces, earlier == NULL
                                   ? slice_of("", 0)
                                   : slice_of(earlier->sha256, sizeof earlier->sha256))) {
        return audit_break(
            audit, AUDIT_INVARIANT_AMENDABLE,
            "version %u of the constitution does not name the hash of the one before",
            file->version);
    }
    const char *objection = audit_file_object(file, &name);
    if (objection == NULL) {
        objection = audit_file_object_to_keys(file, audit->links.rules, &name);
    }
    return objection == NULL ? CONCLAVE_OK
                             : audit_break(audit, AUDIT_INVARIANT_AMENDABLE,
                                           "version %u of the constitution, at \"%.*s\": %s",
                                           file->version, SHOWN(name), objection);
}

static void put_in_force(const struct audit_case *command, struct audit_file *file)
{
    struct audit_constitution *constitution = &command->audit->constitution;
    file->earlier = constitution->file;
    file->version = file->earlier == NULL ? 1 : file->earlier->version + 1;
    file->index = command->index;
    file->time_ms = command->audit->times.now_ms;
    if (command->enacted != NULL) {
        memcpy(file->proposal, command->enacted->id, sizeof file->proposal);
    } else {
        memcpy(file->by, command->author->id, sizeof file->by);
    }
    *(file->earlier == NULL ? &constitution->first : &file->earlier->later) = file;
    constitution->file = file;
    constitution->adoptions++;
    command->audit->people.rules = command->audit->links.rules; /* see raise_to in raise.c */
    audit_people_adopt(&command->audit->people);
    command->audit->rights.constitution = constitution;
}

enum conclave_code audit_constitution_apply(struct audit_case *command)
{
    struct audit *audit = command->audit;
    const msgpack_object *body = command->envelope->body;
    const struct audit_action action = audit_case_action(command);
    struct audit_file *file;
    const struct audit_file *base = audit->constitution.file;
    while (command->enacted != NULL && audit->links.rules >= AUDIT_RULES_LIFE &&
           base->earlier != NULL &&
           base->version > value_u64(value_get(body, "base"), UINT64_MAX)) {
        base = base->earlier;
    }
    const struct audit_matter *vote = command->enacted == NULL ? NULL
                                                               : command->enacted->run.passed;
    if (base != audit->constitution.file && vote != NULL &&
        vote->opened_index < audit->constitution.file->index) {
        return audit_break(audit, AUDIT_INVARIANT_AMENDABLE,
                           "an amendment was merged with a file that its voters had not seen");
    }
    TRY(base == audit->constitution.file
            ? audit_file_read(audit->people.heap, value_get(body, "file"), &file)
            : audit_carry_file(audit, base, value_get(body, "file"), &file));
    put_in_force(command, file);
    audit_joining_set(&audit->people, NULL, file->map);
    TRY(check_file(audit, file, base, value_bytes(value_get(body, "replaces"))));
    TRY(audit_trustees_name(&action, audit, file->map));
    TRY(audit_holders_adopt(audit, file->earlier));
    TRY(audit_meetings_adopt(&action, value_get(file->map, "meetings")));
    if (command->enacted == NULL && audit->links.rules >= AUDIT_RULES_LIFE) {
        TRY(audit_turns_by_hand(command));
    }
    const struct audit_notice notice = {
        .kind = "constitution", .by = file->by, .proposal = file->proposal};
    return audit_expect_notice(audit, notice);
}

enum conclave_code audit_constitution_restored(struct audit *audit, const struct audit_person *by)
{
    if (audit->constitution.file == NULL) {
        return CONCLAVE_OK;
    }
    audit->constitution.powerless = true;
    audit->constitution.restores++;
    return audit_expect_notice(audit, (struct audit_notice){.kind = "restore", .by = by->id});
}

/* Checks how options are added, sponsored and withdrawn. See slate.h. */
#include "proof/audit/constitution/attached.h"
#include "proof/audit/constitution/slate.h"
#include "proof/audit/core.h"
#include "proof/audit/notes.h"

bool audit_option_is_fixed(const struct audit_authorship *proposal)
{
    return proposal->attachment.main != NULL &&
           audit_slate_has(proposal->attachment.main->slate, proposal);
}

const char *audit_option_object(const struct audit *audit, const struct audit_authorship *option)
{
    const struct audit_authorship *decides = option->attachment.main;
    struct slice candidate = audit_candidate(option);
    const struct audit_person *person = audit_people_find(&audit->people, candidate);
    uint32_t of_author = 1;
    if (candidate.size > 0 && (person == NULL || !person->active)) {
        return "its candidate was not an active member";
    }
    for (const struct audit_authorship *other = decides->debate.newest; other != NULL;
         other = other->attachment.earlier) {
        paged_enforce_limit(audit->rights.heap);
        bool same = candidate.size > 0 && slice_equal(audit_candidate(other), candidate);
        if (other == option) {
            continue;
        }
        if (same && other->run.state == AUDIT_RUN_ACTIVE) {
            return "its candidate had been nominated already";
        }
        if (same && other->attachment.declined && person->number != option->author) {
            return "its candidate had withdrawn";
        }
        of_author += other->author == option->author &&
                     other->attachment.kind == AUDIT_ATTACHES_OPTION &&
                     audit_attached_is_open(other);
    }
    bool is_own = person != NULL && person->number == option->author;
    return of_author > audit_slate_seats(decides)
               ? "its author had added an option for each seat"
               : audit_eligibility_object(audit, decides->election.group, person,
                                          is_own ? AUDIT_WAY_STANDS : AUDIT_WAY_NOMINATED);
}

static const char *object_to_sponsor(const struct audit_case *command,
                                     const struct audit_authorship *option)
{
    const struct audit *audit = command->audit;
    const msgpack_object *track = audit_steps_track(option);
    if (option->attachment.main->slate != NULL) {
        return "the vote had opened";
    }
    bool may = audit_groups_include_any(&audit->constitution.groups, audit_file_from(track),
                                        command->author, audit->times.now_ms) &&
               command->author != option->attachment.recused &&
               command->author->number != option->author;
    return may ? NULL : "this member may not sponsor it";
}

static const char *object_to_change(const struct audit_case *command,
                                    const struct audit_authorship *option)
{
    struct slice candidate = audit_candidate(option);
    if (audit_option_is_fixed(option)) {
        return "the vote had opened";
    }
    bool by_nominator = candidate.size > 0 && command->author->number == option->author &&
                        !slice_is_text(candidate, command->author->id);
    bool stands = option->attachment.sponsors > 0 || audit_attached_is_qualified(option);
    return by_nominator && stands && option->run.state == AUDIT_RUN_ACTIVE
               ? "the nomination had qualified, or had sponsors"
               : NULL;
}

enum conclave_code audit_option_check_command(struct audit_case *command)
{
    struct slice kind = command->envelope->kind;
    struct audit_authorship *option = audit_authorship_find(
        &command->audit->rights, value_bytes(value_get(command->envelope->body, "id")));
    bool withdraws = slice_is_text(kind, "proposal.withdraw");
    bool revises = slice_is_text(kind, "proposal.revise");
    const char *objection = NULL;
    if (option == NULL || option->attachment.kind != AUDIT_ATTACHES_OPTION) {
        return CONCLAVE_OK;
    }
    if (withdraws || revises) {
        objection = object_to_change(command, option);
    } else if (slice_is_text(kind, "proposal.review") && audit_attached_is_qualified(option)) {
        objection = object_to_sponsor(command, option);
    } else if (slice_is_text(kind, "proposal.reject") && audit_option_is_fixed(option)) {
        objection = "the vote had opened";
    }
    option->attachment.sponsors = revises ? 0 : option->attachment.sponsors;
    option->attachment.declined |= withdraws &&
                                   slice_is_text(audit_candidate(option), command->author->id);
    return objection == NULL
               ? CONCLAVE_OK
               : audit_break(command->audit, AUDIT_INVARIANT_STEPS,
                             "a %.*s of the option \"%s\" by \"%s\" was accepted, but %s",
                             SHOWN(kind), option->id, command->author->id, objection);
}

/* Returns the key of the note which is not empty if the member sponsors the newest revision. */
static struct audit_note_key sponsor_key(const struct audit_authorship *option, uint32_t member)
{
    const uint32_t revision[] = {option->number, option->revision};
    return audit_note_key_of(AUDIT_SPACE_REVIEWER, slice_of(revision, sizeof revision), member);
}

static enum conclave_code set_sponsor(struct kv *store, struct audit_authorship *option,
                                      uint32_t member, bool approves)
{
    struct buffer earlier;
    buffer_init(&earlier, 1);
    enum conclave_code code = audit_note_read(store, sponsor_key(option, member), &earlier);
    bool approved = earlier.size > 0;
    buffer_close(&earlier);
    if ((code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) || approves == approved) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    option->attachment.sponsors += approves;
    option->attachment.sponsors -= approved;
    return audit_note_write(store, sponsor_key(option, member), slice_of("y", approves));
}

enum conclave_code audit_option_revoke(struct audit *audit, uint32_t member)
{
    if (!audit->people.all[member]->has_sponsored) {
        return CONCLAVE_OK;
    }
    for (struct audit_authorship *each = audit->rights.first_proposal; each != NULL;
         each = each->next) {
        paged_enforce_limit(audit->rights.heap);
        if (each->attachment.sponsors > 0 && audit_attached_is_open(each)) {
            TRY(set_sponsor(audit->replay.kv, each, member, false));
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_option_review(struct audit_case *command,
                                       struct audit_authorship *proposal)
{
    bool approves = value_is(value_get(command->envelope->body, "verdict"), "approve");
    uint32_t member = command->author->number;
    if (proposal->attachment.kind != AUDIT_ATTACHES_OPTION || proposal->author == member) {
        return CONCLAVE_OK;
    }
    command->audit->people.all[member]->has_sponsored = true;
    return set_sponsor(command->audit->replay.kv, proposal, member, approves);
}

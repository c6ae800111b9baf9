/* See fitting_bound.h.
 *
 * The names in a file follow from the positions of its entries: the policies are p0, p1 and so on,
 * and the tracks t0, t1. The position of a track also says what it is for. */
#include "generator/fitting_bound.h"

#include <inttypes.h>

#include "common/base/numbers.h"
#include "common/base/state_version.h"
#include "generator/debates.h"
#include "generator/fitting.h"
#include "generator/queries.h"
#include "governance/effect/effect.h"

#define PICK(array_) (array_)[below(draft, COUNT_OF(array_))]

#define GROUPS         5u /* the last one has a new name for each seed */
#define ALL_MEMBERS    GROUPS
#define TRACK_POLICIES 3u /* the first policies can decide about a proposal */

enum purpose {
    FOR_AMENDMENTS,
    FOR_TEXTS,
    FOR_TEXTS_AND_EFFECTS,
    FOR_EFFECTS,
    FOR_ELECTIONS,
    FOR_RECALLS,
    FOR_APPLICATIONS,
    FOR_FIXED_EFFECTS,
    PURPOSES /* from here on: only a category */
};

/* The alternatives of the part `file_step`. */
enum step {
    A_VOTE,
    A_REVIEW,
    A_DISCUSSION,
    A_WORK,
    AN_ENACT
};

/* The labels that members have before the first adoption (fitting_label). */
static const char *const group_names[GROUPS - 1] = {"council", "general", "chair",
                                                    "expert:technical"};

static const char *const powers[] = {"rules",
                                     "membership",
                                     "nodes",
                                     "register",
                                     "recover",
                                     "polls",
                                     "meetings",
                                     "moderate",
                                     "group:general",
                                     "group:council",
                                     "polls:council",
                                     "group:chair",
                                     "meetings:general",
                                     "group:expert:technical"};

/* The usual numbers of entries. */
static const uint32_t section_sizes[FILES_SECTIONS][2] = {
    [FILES_GROUPS] = {GROUPS - 1, GROUPS},
    [FILES_POWERS] = {7, COUNT_OF(powers)},
    [FILES_POLICIES] = {TRACK_POLICIES, TRACK_POLICIES + 2},
    [FILES_TRACKS] = {FOR_RECALLS, PURPOSES},
    [FILES_MEETINGS] = {1, 3}};

static uint32_t below(struct draft *draft, size_t limit)
{
    return (uint32_t)sim_random_below(&draft->random, limit);
}

static bool is_in(const struct draft *draft, enum files_section section)
{
    return draft->place.in_file && draft->place.section == section;
}

/* Returns whether the draft is in the amending track and keeps its rules, as it usually does. */
static bool keeps_amendable(struct draft *draft)
{
    return is_in(draft, FILES_TRACKS) && draft->place.entry == FOR_AMENDMENTS &&
           chance(&draft->random, 96);
}

/* Returns the section whose part is being written, or FILES_SECTIONS. */
static enum files_section section_of(const struct draft *draft)
{
    enum files_section section = strncmp(draft->owner, "file ", 5) == 0 ? 0 : FILES_SECTIONS;
    while (section < FILES_SECTIONS && !same(draft->owner + 5, files_section_names[section])) {
        section++;
    }
    return section;
}

/* Returns what a proposal is meant for. */
static enum purpose purpose_of(const struct draft *draft)
{
    static const enum purpose purposes[] = {
        FOR_AMENDMENTS, FOR_AMENDMENTS, FOR_TEXTS,   FOR_TEXTS,        FOR_TEXTS_AND_EFFECTS,
        FOR_EFFECTS,    FOR_EFFECTS,    FOR_EFFECTS, FOR_EFFECTS,      FOR_EFFECTS,
        FOR_ELECTIONS,  FOR_ELECTIONS,  FOR_RECALLS, FOR_APPLICATIONS, FOR_FIXED_EFFECTS};
    return purposes[draft->aim % COUNT_OF(purposes)];
}

static bool is_bound_submission(const struct draft *draft)
{
    return draft->history->times.has_constitution && same(draft->owner, "proposal.submit");
}

bool bound_has_file(const struct draft *draft)
{
    return same(draft->name, "constitution.apply") ||
           (draft->history->times.has_constitution && same(draft->name, "proposal.submit") &&
            purpose_of(draft) == FOR_AMENDMENTS);
}

/* --- Seeds --- */

bool bound_begin_part(struct draft *draft)
{
    const struct files_seeds *seeds = &draft->history->file;
    enum files_section section = section_of(draft);
    if (section == FILES_SECTIONS && !same(draft->owner, "file")) {
        return false;
    }
    draft->place = (struct draft_place){.in_file = true, .section = section};
    draft->random.state = section == FILES_SECTIONS ? seeds->head : seeds->sizes[section];
    draft->rich = false;
    draft->full = false;
    return true;
}

void bound_begin_item(struct draft *draft)
{
    static const uint32_t voters[] = {0, 0, 1, 1, 2, 4, ALL_MEMBERS, ALL_MEMBERS, ALL_MEMBERS};
    enum files_section section = section_of(draft);
    if (section == FILES_SECTIONS) {
        return;
    }
    draft->random.state = draft->history->file.entries[section][draft->position % FILES_ENTRIES];
    draft->plain = draft->position >= section_sizes[section][1];
    draft->rich = chance(&draft->random, 10);
    draft->full = !draft->plain && chance(&draft->random, 2);
    draft->place.entry = draft->position;
    draft->place.vote = draft->plain ? 0 : below(draft, 3);
    draft->place.voters = PICK(voters);
}

/* --- Shapes --- */

static bool track_presence(struct draft *draft, const char *field, unsigned *percent)
{
    static const struct {
        const char *field;
        unsigned percents[PURPOSES + 1];
    } table[] = {{"categories", {10, 100, 100, 5, 0, 0, 10, 10, 100}},
                 {"may", {100, 0, 100, 100, 0, 0, 0, 0, 0}},
                 {"effects", {0, 0, 0, 2, 100, 100, 30, 100, 0}},
                 {"admits", {0, 0, 0, 2, 0, 0, 100, 0, 0}},
                 {"recuse", {0, 0, 0, 2, 20, 80, 0, 20, 0}},
                 {"managers", {3, 70, 70, 60, 30, 30, 60, 50, 0}},
                 {"from", {60, 20, 20, 20, 20, 20, 10, 20, 0}},
                 {"repeal", {5, 25, 10, 0, 0, 0, 0, 0, 0}},
                 {"routes", {8, 60, 60, 60, 30, 40, 40, 40, 0}},
                 {"meeting", {1, 35, 25, 15, 10, 10, 10, 10, 0}},
                 {"attempts", {5, 25, 25, 25, 10, 10, 10, 10, 0}},
                 {"policies", {5, 50, 30, 0, 0, 0, 0, 0, 0}}};
    for (size_t i = 0; i < COUNT_OF(table); i++) {
        if (same(table[i].field, field)) {
            *percent =
                table[i].percents[draft->place.entry < PURPOSES ? draft->place.entry : PURPOSES];
            return true;
        }
    }
    if (same(field, "takes")) {
        *percent = debates_are_held(draft->history) ? 50 : 1;
        return true;
    }
    bool names_voters = same(field, "by") && draft->place.voters != ALL_MEMBERS;
    bool is_needed = (same(field, "objections") || same(field, "late")) && keeps_amendable(draft);
    *percent = 100;
    return names_voters || is_needed;
}

static bool submission_presence(const struct draft *draft, const char *field, unsigned *percent)
{
    static const struct {
        const char *field;
        unsigned percents[PURPOSES];
    } table[] = {{"category", {3, 85, 90, 3, 3, 3, 3, 3}},
                 {"track", {30, 10, 10, 10, 100, 100, 100, 100}},
                 {"effects", {100, 2, 100, 100, 2, 2, 2, 2}},
                 {"member", {2, 2, 2, 2, 95, 95, 10, 60}},
                 {"replaces", {5, 35, 10, 5, 2, 2, 2, 2}}};
    for (size_t i = 0; i < COUNT_OF(table); i++) {
        if (same(table[i].field, field)) {
            *percent = table[i].percents[purpose_of(draft)];
            return true;
        }
    }
    return false;
}

bool bound_presence(struct draft *draft, const struct schema_field *field, unsigned *percent)
{
    bool is_bound = draft->history->times.has_constitution;
    const char *name = field->name;
    if (same(draft->owner, "file_track") || same(draft->owner, "file_step")) {
        return track_presence(draft, name, percent);
    }
    /* These often make a file invalid. debates.c has groups in which they fit. */
    if (same(name, "requires") || same(name, "excludes") || same(name, "max_terms") ||
        same(name, "member_for")) {
        *percent = draft->history->version >= STATE_VERSION_6 ? 2 : 0;
        return true;
    }
    if (is_bound_submission(draft)) {
        return submission_presence(draft, name, percent);
    }
    if (same(draft->owner, "constitution.apply") && same(name, "replaces")) {
        *percent = is_bound ? 97 : 3;
        return true;
    }
    if (same(draft->owner, "constitution.apply") && same(name, "base")) {
        *percent = is_bound ? 60 : 3;
        return true;
    }
    /* Under a constitution, these need further powers or are refused. */
    bool is_rare = same(draft->owner, "question")
                       ? same(name, "proposal") || same(name, "supersedes")
                       : same(draft->owner, "member.admit") &&
                             (same(name, "classes") || same(name, "roles"));
    bool is_revised = same(draft->owner, "proposal.revise") &&
                      (same(name, "effects") || same(name, "member"));
    *percent = 15;
    return is_bound && (is_rare || is_revised);
}

bool bound_list_size(struct draft *draft, uint32_t *size)
{
    enum files_section section = section_of(draft);
    if (section < FILES_SECTIONS) {
        const uint32_t *sizes = section_sizes[section];
        *size = chance(&draft->random, 60) ? sizes[1]
                                           : sizes[0] + below(draft, sizes[1] - sizes[0]);
    } else if (same(draft->owner, "file_track steps")) {
        *size = draft->place.vote + 1 + (draft->plain ? 0 : below(draft, 3));
    } else if (same(draft->owner, "routes")) {
        *size = 1u + (draft->place.step_kind == A_VOTE) + chance(&draft->random, 20);
    } else if (same(draft->owner, "takes")) {
        *size = 1 + below(draft, 2);
    } else if (same(draft->owner, "initial")) {
        *size = 1 + below(draft, 4);
    } else if (same(draft->owner, "may") && draft->place.entry != FOR_AMENDMENTS) {
        *size = 1 + below(draft, 5);
    } else if (is_in(draft, FILES_TRACKS) && same(draft->owner, "categories")) {
        *size = draft->place.entry == FOR_TEXTS ? 2 : 1;
    } else if (keeps_amendable(draft) || same(draft->owner, "members") ||
               same(draft->owner, "effects")) {
        *size = 1u + (!is_in(draft, FILES_TRACKS) && chance(&draft->random, 20));
    } else {
        return false;
    }
    return true;
}

static enum step choose_step(struct draft *draft)
{
    static const enum step before[] = {A_REVIEW, A_REVIEW, A_DISCUSSION, A_DISCUSSION};
    static const enum step after[] = {A_WORK, A_WORK, A_REVIEW, A_DISCUSSION};
    if (draft->position == draft->place.vote) {
        bool may_lack_vote = !draft->plain && draft->place.entry != FOR_AMENDMENTS;
        return may_lack_vote && chance(&draft->random, 15) ? A_REVIEW : A_VOTE;
    }
    if (draft->position < draft->place.vote && chance(&draft->random, 20)) {
        return A_VOTE;
    }
    if (draft->position < draft->place.vote) {
        return chance(&draft->random, 5) ? A_WORK : PICK(before);
    }
    return draft->position == draft->place.vote + 1 && chance(&draft->random, 75) ? AN_ENACT
                                                                                  : PICK(after);
}

bool bound_alternative(struct draft *draft, const char *part, size_t *chosen)
{
    if (same(part, "file_step")) {
        draft->place.step = draft->position;
        draft->place.step_kind = choose_step(draft);
        *chosen = draft->place.step_kind;
    } else if (same(part, "objections") && keeps_amendable(draft)) {
        *chosen = 0;
    } else if (same(part, "policy") && is_in(draft, FILES_POLICIES) &&
               draft->place.entry < TRACK_POLICIES) {
        *chosen = chance(&draft->random, 25); /* yesno or score */
    } else {
        return false;
    }
    return true;
}

/* --- Effects --- */

/* Returns one of the kinds that an author can write, except an amendment. */
static const char *written_kind(uint64_t number)
{
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    for (struct sim_random random = {number};;) {
        const char *kind = commands[sim_random_below(&random, count)].rule.name;
        if (effect_may_be_written(STATE_VERSION_MAX, slice_of_text(kind)) &&
            !same(kind, "constitution.apply")) {
            return kind;
        }
    }
}

static const char *effect_kind(struct draft *draft)
{
    static const char *const recalls[] = {"group.remove", "group.remove", "member.update",
                                          "member.revoke"};
    static const char *const forbidden[] = {"ballot.cast", "cluster.upgrade", "group.elect"};
    bool is_fixed = draft->place.in_file;
    if (draft->plain || (is_fixed && draft->place.entry == FOR_APPLICATIONS)) {
        return "group.add";
    }
    if (chance(&draft->random, 2)) {
        return PICK(forbidden);
    }
    if (is_fixed) {
        return draft->place.entry == FOR_ELECTIONS ? "group.elect"
               : draft->place.entry == FOR_RECALLS ? PICK(recalls)
                                                   : written_kind(sim_random_next(&draft->random));
    }
    if (draft->position > 0) {
        return written_kind(sim_random_next(&draft->random));
    }
    return purpose_of(draft) == FOR_AMENDMENTS ? "constitution.apply" : written_kind(draft->aim);
}

const struct schema_command *bound_effect(struct draft *draft)
{
    return schema_find_command(slice_of_text(effect_kind(draft)));
}

/* --- Names --- */

static void append_group(const struct draft *draft, uint32_t number, struct buffer *text)
{
    if (number < COUNT_OF(group_names)) {
        fitting_append(text, "%s", group_names[number]);
    } else {
        uint64_t seed = draft->history->file.entries[FILES_GROUPS][GROUPS - 1];
        fitting_append(text, "g%" PRIu32 "-%" PRIu64, number, seed % 100000);
    }
}

/* Appends a group for a list of a file, or for a command. */
static void append_named_group(struct draft *draft, struct buffer *text)
{
    const char *owner = draft->owner;
    bool is_list = same(owner, "holders") || same(owner, "from") || same(owner, "managers") ||
                   same(owner, "file_step by");
    uint32_t number = chance(&draft->random, 60) ? below(draft, 2) : below(draft, GROUPS);
    if (is_list && (keeps_amendable(draft) || chance(&draft->random, 30))) {
        number = draft->place.voters;
    } else if (same(owner, "holders") && chance(&draft->random, 70)) {
        number = chance(&draft->random, 60) ? 2 : ALL_MEMBERS;
    } else if (is_list && chance(&draft->random, 20)) {
        fitting_append(text, "%s", same(owner, "managers") ? "author" : "applicants");
        return;
    }
    if (number == ALL_MEMBERS) {
        fitting_append(text, "members");
    } else {
        append_group(draft, number, text);
    }
}

static void append_key(const struct draft *draft, struct buffer *text)
{
    const uint32_t entry = draft->place.entry;
    if (is_in(draft, FILES_GROUPS)) {
        append_group(draft, entry, text);
    } else if (is_in(draft, FILES_POWERS)) {
        /* Some files begin after `rules` and `membership`, and so give these powers to nobody. */
        uint32_t first = draft->history->file.sizes[FILES_POWERS] % 3 == 0 ? 2 : 0;
        uint32_t depart = draft->history->version >= STATE_VERSION_6 ? 5 : UINT32_MAX;
        uint32_t number = first + entry - (entry > depart ? 1 : 0);
        if (entry == depart) {
            fitting_append(text, "depart");
        } else if (number < COUNT_OF(powers)) {
            fitting_append(text, "%s", powers[number]);
        } else {
            fitting_append(text, "%s:", number % 2 == 0 ? "polls" : "meetings");
            append_group(draft, (uint32_t)(number - COUNT_OF(powers) + 4) / 2, text);
        }
    } else {
        fitting_append(text, "%c%" PRIu32, files_section_names[draft->place.section][0], entry);
    }
}

static void append_category(const struct draft *draft, struct buffer *text)
{
    const uint32_t entry = draft->place.entry;
    if (entry == FOR_TEXTS && draft->position < 2) {
        fitting_append(text, "%s", draft->position == 0 ? "technical" : "docs");
    } else if (entry == FOR_TEXTS_AND_EFFECTS && draft->position == 0) {
        fitting_append(text, "Process");
    } else {
        fitting_append(text, "c%" PRIu32 "-%" PRIu32, entry, draft->position);
    }
}

static void append_allowed(struct draft *draft, struct buffer *text)
{
    if (draft->place.entry == FOR_AMENDMENTS && draft->position == 0) {
        fitting_append(text, "rules");
    } else if (chance(&draft->random, 70)) {
        fitting_append(text, "%s", powers[1 + below(draft, COUNT_OF(powers) - 1)]);
    } else {
        fitting_append(text, "%s", written_kind(sim_random_next(&draft->random)));
    }
}

/* Appends one of the likely ends of the step that is being written. */
static void append_end(struct draft *draft, struct buffer *text)
{
    static const char *const usual[] = {"no_quorum", "failed"};
    static const char *const rare[] = {"passed", "to_revision", "rejected_by_veto"};
    static const char *const of_reviews[] = {"objected", "objected", "late", "done"};
    const char *end = draft->position == 0 ? "late" : "done";
    if (draft->place.step_kind == A_VOTE) {
        end = draft->position < COUNT_OF(usual) ? usual[draft->position] : PICK(rare);
    } else if (draft->place.step_kind == A_REVIEW) {
        end = PICK(of_reviews);
    }
    fitting_append(text, "%s", end);
}

/* Appends the target of a route, which is on the same side of `enact` as its step. */
static void append_target(struct draft *draft, struct buffer *text)
{
    static const char *const others[] = {"author",   "reject",   "postpone",
                                         "postpone", "postpone", "enact"};
    if (draft->place.step > draft->place.vote) {
        fitting_append(text, "s%" PRIu32, draft->place.step + 1);
    } else if (chance(&draft->random, 35)) {
        fitting_append(text, "%s", PICK(others));
    } else {
        fitting_append(text, "s%" PRIu32, below(draft, draft->place.vote + 1));
    }
}

static bool names_member(const struct draft *draft, const struct schema_field *field)
{
    return field->type == SCHEMA_ID &&
           (same(field->name, "member") || same(draft->owner, "holder") ||
            (same(field->name, "id") && strncmp(draft->owner, "member.", 7) == 0));
}

static void append_active(struct draft *draft, struct buffer *text)
{
    fitting_append(text, "%s",
                   people_pick(&draft->history->people, ROLES_MEMBERS, &draft->random)->id);
}

static bool append_in_file(struct draft *draft, const struct schema_field *field,
                           struct buffer *text)
{
    const char *name = field->name;
    if (same(name, "key") && section_of(draft) < FILES_SECTIONS) {
        append_key(draft, text);
    } else if (same(name, "default_category")) {
        fitting_append(text, "technical");
    } else if (same(name, "category")) {
        append_category(draft, text);
    } else if (same(draft->owner, "routes")) {
        (same(name, "end") ? append_end : append_target)(draft, text);
    } else if (same(draft->owner, "file_step") && same(name, "name") && !draft->full) {
        fitting_append(text, "s%" PRIu32, draft->place.step);
    } else if (same(name, "taken")) {
        fitting_append(text, "%s", draft->position == 0 ? "change" : "rest");
    } else if (same(draft->owner, "file_track conditions")) {
        fitting_append(text, "yes > no");
    } else if (same(name, "allowed")) {
        append_allowed(draft, text);
    } else if (same(name, "policy")) {
        fitting_append(text, "p%" PRIu32, below(draft, TRACK_POLICIES));
    } else if (same(name, "track")) {
        fitting_append(text, "t%" PRIu32, below(draft, FOR_ELECTIONS));
    } else if (same(name, "late") && keeps_amendable(draft) && chance(&draft->random, 70)) {
        fitting_append(text, "next");
    } else if (names_member(draft, field) && is_in(draft, FILES_TRACKS)) {
        bool is_author = draft->place.entry == FOR_APPLICATIONS || chance(&draft->random, 10);
        fitting_append(text, "%s", is_author ? "$author" : "$member");
    } else if (names_member(draft, field)) {
        append_active(draft, text);
    } else {
        return false;
    }
    return true;
}

static void append_hash_in_force(struct history *history, struct buffer *bytes)
{
    struct query_answer answer;
    const msgpack_object *cluster = queries_get(history, "cluster.get", NULL, &answer);
    struct slice hash = value_bytes(value_get(value_get(cluster, "constitution"), "sha256"));
    buffer_append(bytes, hash.data, hash.size);
    queries_close(&answer);
}

bool bound_slice(struct draft *draft, const struct schema_field *field, struct buffer *text)
{
    bool is_bound = draft->history->times.has_constitution;
    if (same(field->name, "group") && same(draft->owner, "group.call-election") &&
        debates_are_held(draft->history)) {
        buffer_append(text, "elected", strlen("elected"));
    } else if (same(field->name, "group") || same(field->name, "stand_in")) {
        append_named_group(draft, text);
    } else if (draft->place.in_file) {
        return append_in_file(draft, field, text);
    } else if (is_bound && same(field->name, "replaces")) {
        append_hash_in_force(draft->history, text);
    } else if (is_bound_submission(draft) && same(field->name, "track")) {
        fitting_append(text, "t%d", (int)purpose_of(draft));
    } else if (is_bound && same(field->name, "member") && chance(&draft->random, 80)) {
        append_active(draft, text);
    } else {
        return false;
    }
    return true;
}

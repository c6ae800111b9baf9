/* See roll.h. */
#include "proof/audit/roll.h"

#include <stdio.h>

#include "proof/audit/hidden/hidden.h"
#include "proof/audit/measures.h"
#include "proof/audit/notes.h"
#include "common/base/sha256.h"

#define CHUNK_MEMBERS 256u

/* First state machine version in which the roll of an imported poll that names a class includes
 * members of any status. */
#define RULES_ANY_STATUS 4u

/* A run of the run-length encoded roll: voters with consecutive member numbers and equal rights. A
 * run lies within one chunk. The struct has no padding, because its bytes are hashed. */
struct run {
    uint32_t member; /* member number of the first voter */
    uint16_t count, elector;
    uint64_t weight, vetoer, expert;
    uint64_t groups; /* as in struct audit_standing (measures.h) */
};

static_assert(sizeof(struct run) == 40, "no padding");

/* Returns the run at a byte offset. Stored values are not aligned. */
static struct run run_at(struct slice runs, size_t offset)
{
    struct run run;
    ASSERT(offset + sizeof run <= runs.size);
    memcpy(&run, runs.data + offset, sizeof run);
    return run;
}

static struct audit_voter voter_of(const struct run *run, uint32_t member)
{
    return (struct audit_voter){.member = member,
                                .elector = run->elector != 0,
                                .weight = run->weight,
                                .vetoer = run->vetoer,
                                .expert = run->expert};
}

/* --- Freezing --- */

static bool has_class(const struct audit_person *person, const msgpack_object *classes)
{
    for (uint32_t i = 0; i < value_count(classes); i++) {
        if (audit_labels_have(&person->classes, "", value_bytes(value_item(classes, i)))) {
            return true;
        }
    }
    return value_count(classes) == 0;
}

/* Returns a run that consists of this one person, with their weight and rights. */
static struct run place_of(const struct audit_poll *poll, const struct audit_person *person,
                           const msgpack_object *classes)
{
    struct run place = {.member = person->number,
                        .count = 1,
                        .weight = person->weight,
                        .elector = has_class(person, classes)};
    for (unsigned q = 0; q < poll->question_count; q++) {
        const struct audit_rule *rule = &poll->questions[q].rule;
        if (rule->veto && place.elector &&
            audit_labels_have(&person->classes, "", slice_of_text(rule->veto_class))) {
            place.vetoer |= UINT64_C(1) << q;
        }
        if (rule->experts &&
            audit_labels_have(&person->roles, "expert:", slice_of_text(rule->domain))) {
            place.expert |= UINT64_C(1) << q;
        }
    }
    return place;
}

static bool continues(const struct run *run, const struct run *place)
{
    return run->count > 0 && place->member == run->member + run->count &&
           place->member % CHUNK_MEMBERS != 0 && place->elector == run->elector &&
           place->weight == run->weight && place->vetoer == run->vetoer &&
           place->expert == run->expert && place->groups == run->groups;
}

/* Adds a voter to the current run, or appends that run and begins the next. */
static void add_voter(struct audit_poll *poll, struct buffer *runs, struct run *run,
                      const struct run *place)
{
    poll->voter_count++;
    if (continues(run, place)) {
        run->count++;
    } else {
        buffer_append(runs, run, run->count == 0 ? 0 : sizeof *run);
        *run = *place;
    }
}

/* Appends the runs of the roll, and counts its voters. */
static void list_voters(const struct audit_people *people, struct audit_poll *poll,
                        const msgpack_object *classes, bool any_status, struct buffer *runs)
{
    struct run run = {.count = 0};
    for (size_t i = 0; i < people->count; i++) {
        paged_enforce_limit(people->heap);
        struct run place = place_of(poll, people->all[i], classes);
        bool active = people->all[i]->active || (any_status && place.elector);
        if (active && (place.elector || place.expert != 0)) {
            add_voter(poll, runs, &run, &place);
        }
    }
    buffer_append(runs, &run, run.count == 0 ? 0 : sizeof run);
}

static enum conclave_code write_chunks(struct kv *store, uint32_t roll, struct slice runs)
{
    for (size_t from = 0, to = 0; from < runs.size; from = to) {
        uint32_t chunk = run_at(runs, from).member / CHUNK_MEMBERS;
        while (to < runs.size && run_at(runs, to).member / CHUNK_MEMBERS == chunk) {
            to += sizeof(struct run);
        }
        TRY(audit_note_write(store, audit_note_key(AUDIT_SPACE_ROLL, roll, chunk),
                             slice_of(runs.data + from, to - from)));
    }
    return CONCLAVE_OK;
}

/* Sets poll->roll to an equal roll that is stored already, or stores a new one. */
static enum conclave_code share_or_write(struct kv *store, struct audit_poll *poll,
                                         struct slice runs)
{
    uint8_t hash[SHA256_BYTES];
    struct buffer found;
    buffer_init(&found, sizeof poll->roll);
    sha256(runs, hash);
    struct audit_note_key key =
        audit_note_key_of(AUDIT_SPACE_ROLL_HASH, slice_of(hash, sizeof hash), 0);
    enum conclave_code code = audit_note_read(store, key, &found);
    if (code == CONCLAVE_OK) {
        ASSERT(found.size == sizeof poll->roll);
        memcpy(&poll->roll, found.data, sizeof poll->roll);
    }
    buffer_close(&found);
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    poll->roll = poll->number;
    TRY(write_chunks(store, poll->roll, runs));
    return audit_note_write(store, key, slice_of(&poll->roll, sizeof poll->roll));
}

enum conclave_code audit_roll_freeze(const struct audit_polls *polls, struct audit_poll *poll,
                                     const msgpack_object *body, uint64_t rules)
{
    const msgpack_object *classes = value_get(body, "classes");
    bool any_status = rules >= RULES_ANY_STATUS && value_get(body, "imported") != NULL &&
                      value_count(classes) > 0;
    struct buffer runs;
    buffer_init(&runs, (polls->people->count + 1) * sizeof(struct run));
    list_voters(polls->people, poll, classes, any_status, &runs);
    enum conclave_code code = runs.status;
    if (code == CONCLAVE_OK) {
        code = share_or_write(polls->store, poll, buffer_slice(&runs));
    }
    buffer_close(&runs);
    return code;
}

/* --- Freezing under a constitution --- */

/* The groups with a veto, and the experts, of each question. A name is "" if the question has no
 * such group, or the group cannot vote. */
struct gates {
    char veto[LIMIT_QUESTIONS][LIMIT_LABEL_BYTES + 1];
    char experts[LIMIT_QUESTIONS][sizeof "expert:" + LIMIT_LABEL_BYTES];
};

static void find_gates(const struct audit_poll *poll, const struct audit_electorate *electorate,
                       struct gates *gates)
{
    for (unsigned q = 0; q < poll->question_count; q++) {
        const struct audit_rule *rule = &poll->questions[q].rule;
        memcpy(gates->veto[q], rule->veto_class, sizeof gates->veto[q]);
        (void)snprintf(gates->experts[q], sizeof gates->experts[q], "expert:%s", rule->domain);
        if (!rule->veto || !audit_groups_have_say(electorate->groups, slice_of_text(gates->veto[q]),
                                                  electorate->body, electorate->now_ms)) {
            gates->veto[q][0] = '\0';
        }
        if (!rule->experts ||
            !audit_groups_have_say(electorate->groups, slice_of_text(gates->experts[q]),
                                   electorate->body, electorate->now_ms)) {
            gates->experts[q][0] = '\0';
        }
    }
}

static bool holds(const struct audit_electorate *electorate, const char *group,
                  const struct audit_person *person)
{
    return group[0] != '\0' && audit_groups_include(electorate->groups, slice_of_text(group),
                                                    person, electorate->now_ms);
}

bool audit_roll_elects(const struct audit_electorate *electorate, const struct audit_person *person)
{
    bool elects = electorate->voting.count == 0;
    for (uint32_t i = 0; !elects && i < electorate->voting.count; i++) {
        elects = holds(electorate, electorate->voting.items[i], person);
    }
    return elects;
}

static struct run place_in_groups(const struct audit_poll *poll,
                                  const struct audit_electorate *electorate,
                                  const struct gates *gates, const struct audit_person *person)
{
    struct run place = {.member = person->number,
                        .count = 1,
                        .weight = person->weight,
                        .elector = audit_roll_elects(electorate, person),
                        .groups = audit_circles_of(poll, electorate, person)};
    for (unsigned q = 0; q < poll->question_count; q++) {
        place.vetoer |= (uint64_t)(place.elector && holds(electorate, gates->veto[q], person)) << q;
        place.expert |= (uint64_t)holds(electorate, gates->experts[q], person) << q;
    }
    return place;
}

enum conclave_code audit_roll_freeze_groups(const struct audit_polls *polls,
                                            struct audit_poll *poll,
                                            const struct audit_electorate *electorate)
{
    const struct audit_people *people = polls->people;
    struct gates gates;
    struct run run = {.count = 0};
    struct buffer runs;
    find_gates(poll, electorate, &gates);
    buffer_init(&runs, (people->count + 1) * sizeof run);
    for (size_t i = 0; i < people->count; i++) {
        const struct audit_person *person = people->all[i];
        paged_enforce_limit(people->heap);
        const struct run place = place_in_groups(poll, electorate, &gates, person);
        if (person->active && person != electorate->recused &&
            (place.elector || place.expert != 0)) {
            poll->roll_heads += place.elector;
            poll->roll_weight += place.elector ? place.weight : 0;
            add_voter(poll, &runs, &run, &place);
        }
    }
    buffer_append(&runs, &run, run.count == 0 ? 0 : sizeof run);
    enum conclave_code code = runs.status;
    if (code == CONCLAVE_OK) {
        code = share_or_write(polls->store, poll, buffer_slice(&runs));
    }
    buffer_close(&runs);
    return code;
}

/* --- Voters --- */

static bool find_voter(struct slice runs, uint32_t member, struct audit_voter *voter)
{
    for (size_t offset = 0; offset < runs.size; offset += sizeof(struct run)) {
        struct run run = run_at(runs, offset);
        if (member >= run.member && member < run.member + run.count) {
            *voter = voter_of(&run, member);
            return true;
        }
    }
    return false;
}

enum conclave_code audit_roll_voter(const struct audit_polls *polls, const struct audit_poll *poll,
                                    uint32_t member, struct audit_voter *voter)
{
    struct buffer runs;
    buffer_init(&runs, CHUNK_MEMBERS * sizeof(struct run));
    enum conclave_code code = audit_note_read(
        polls->store, audit_note_key(AUDIT_SPACE_ROLL, poll->roll, member / CHUNK_MEMBERS), &runs);
    if (code == CONCLAVE_OK && !find_voter(buffer_slice(&runs), member, voter)) {
        code = CONCLAVE_NOT_FOUND;
    }
    buffer_close(&runs);
    return code;
}

/* --- Ballots --- */

/* Returns the size of a stored ballot's answers. Its marks follow them. */
static size_t answers_bytes(const struct audit_poll *poll)
{
    return poll->question_count * sizeof(struct audit_answer);
}

enum conclave_code audit_roll_put_ballot(const struct audit_polls *polls, struct audit_poll *poll,
                                         uint32_t member, const struct audit_ballot *ballot)
{
    uint8_t value[sizeof *ballot];
    size_t marks_bytes = poll->contest_count * sizeof ballot->marks[0];
    memcpy(value, ballot->answers, answers_bytes(poll));
    memcpy(value + answers_bytes(poll), ballot->marks, marks_bytes);
    size_t size = answers_bytes(poll) + marks_bytes;
    memcpy(value + size, &ballot->index, sizeof ballot->index);
    poll->cast_count++;
    return audit_note_write(polls->store, audit_note_key(AUDIT_SPACE_BALLOT, poll->number, member),
                            slice_of(value, size + sizeof ballot->index));
}

enum conclave_code audit_roll_ballot(const struct audit_polls *polls, const struct audit_poll *poll,
                                     uint32_t member, struct audit_ballot *ballot)
{
    struct buffer value;
    buffer_init(&value, sizeof(struct audit_ballot));
    enum conclave_code code = audit_note_read(
        polls->store, audit_note_key(AUDIT_SPACE_BALLOT, poll->number, member), &value);
    if (code == CONCLAVE_OK) {
        ASSERT(value.size >= answers_bytes(poll) + sizeof ballot->index);
        size_t size = value.size - sizeof ballot->index;
        memcpy(ballot->answers, value.data, answers_bytes(poll));
        memcpy(ballot->marks, value.data + answers_bytes(poll), size - answers_bytes(poll));
        memcpy(&ballot->index, value.data + size, sizeof ballot->index);
    }
    buffer_close(&value);
    return code;
}

/* --- Sheets --- */

/* The state of loading a sheet (roll.h). */
struct loading {
    struct audit_sheet *sheet;
    const struct audit_poll *poll;
    unsigned questions, contests; /* how many of each are on the sheet */
    size_t ballots, ballots_max;
    size_t place; /* index on the roll of the voter whose ballot was loaded last */
};

/* Chooses the questions of the sheet: `first`, and as many after it as fit into `bytes_max`. */
static void choose_questions(struct loading *loading, unsigned first, size_t bytes_max)
{
    struct audit_sheet *sheet = loading->sheet;
    const struct audit_poll *poll = loading->poll;
    size_t bytes = 0;
    sheet->first = first;
    for (unsigned q = 0; q < first; q++) {
        sheet->first_contest += poll->questions[q].contest.options > 0;
    }
    for (sheet->end = first; sheet->end < poll->question_count; sheet->end++) {
        bool has_options = poll->questions[sheet->end].contest.options > 0;
        bytes += loading->ballots_max *
                 (sizeof(struct audit_answer) + (has_options ? sizeof(struct audit_marks) : 0));
        if (bytes > bytes_max && sheet->end > first) {
            break;
        }
        loading->questions++;
        loading->contests += has_options;
    }
}

static void load_chunk(void *context, uint32_t chunk, struct slice runs)
{
    const struct loading *loading = context;
    struct audit_roll *roll = &loading->sheet->roll;
    (void)chunk;
    for (size_t offset = 0; offset < runs.size; offset += sizeof(struct run)) {
        struct run run = run_at(runs, offset);
        run.vetoer >>= loading->sheet->first;
        run.expert >>= loading->sheet->first;
        ASSERT(roll->count + run.count <= loading->poll->voter_count);
        const struct audit_voter first = voter_of(&run, run.member);
        struct audit_voter *voters = &roll->voters[roll->count];
        for (uint32_t i = 0; i < run.count; i++) {
            voters[i] = first;
            voters[i].member += i;
        }
        for (uint32_t i = 0; loading->sheet->standings != NULL && i < run.count; i++) {
            loading->sheet->standings[roll->count + i].groups = run.groups;
        }
        roll->count += run.count;
    }
}

static void load_ballot(void *context, uint32_t member, struct slice ballot)
{
    struct loading *loading = context;
    const struct audit_sheet *sheet = loading->sheet;
    /* Ballots come in the order of the roll, so the search continues at the previous voter. */
    while (loading->place < sheet->roll.count &&
           audit_roll_at(&sheet->roll, loading->place)->member != member) {
        loading->place++;
    }
    ASSERT(loading->place < sheet->roll.count && loading->ballots < loading->ballots_max);
    struct audit_voter *voter = &sheet->roll.voters[loading->place];
    voter->answers = &sheet->answers[loading->ballots * loading->questions];
    voter->marks = &sheet->marks[loading->ballots * loading->contests];
    memcpy(voter->answers, ballot.data + sheet->first * sizeof *voter->answers,
           loading->questions * sizeof *voter->answers);
    memcpy(voter->marks,
           ballot.data + answers_bytes(loading->poll) + sheet->first_contest * sizeof *voter->marks,
           loading->contests * sizeof *voter->marks);
    loading->ballots++;
}

static void load_expert(void *context, uint32_t member, struct slice is_author)
{
    struct audit_voter *voter = audit_roll_find(context, member);
    if (voter != NULL && voter->expert != 0) {
        voter->is_author = is_author.data[0] != 0;
        voter->approved = !voter->is_author;
    }
}

static void follow_delegations(struct audit_sheet *sheet, const struct audit_polls *polls,
                               const struct audit_poll *poll)
{
    struct audit_closing closing = audit_polls_closing(polls, poll, poll->closed_ms);
    if (poll->hidden != NULL) {
        closing.revocations = poll->hidden->revocations;
    }
    audit_delegations_resolve(poll->hidden != NULL ? &poll->hidden->work->delegations
                                                   : &polls->delegations,
                              &closing, &sheet->roll);
}

/* Allocates the arrays of the sheet. They are in polls->heap, which a temporary file backs, if a
 * single question may need more than polls->sheet_bytes. Smaller rolls are counted faster in
 * ordinary memory. */
static enum conclave_code allocate_sheet(const struct loading *loading,
                                         const struct audit_polls *polls)
{
    struct audit_sheet *sheet = loading->sheet;
    size_t voter_count = loading->poll->voter_count;
    size_t voter_bytes = sizeof *sheet->roll.voters + sizeof *sheet->answers + sizeof *sheet->marks;
    struct paged *heap = voter_count * voter_bytes > polls->sheet_bytes ? polls->heap : NULL;
    sheet->roll.heap = heap;
    /* Each array has one more item, because an allocation must not be empty. */
    sheet->roll.voters = paged_resize(heap, NULL, (voter_count + 1) * sizeof *sheet->roll.voters);
    sheet->answers = paged_resize(
        heap, NULL, (loading->ballots_max * loading->questions + 1) * sizeof *sheet->answers);
    sheet->marks = paged_resize(
        heap, NULL, (loading->ballots_max * loading->contests + 1) * sizeof *sheet->marks);
    if (audit_measures_needed(loading->poll) ||
        (loading->poll->may_overrule && loading->poll->questions[0].rule.veto)) {
        sheet->standings = paged_resize(heap, NULL, (voter_count + 1) * sizeof *sheet->standings);
        if (sheet->standings == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
    }
    return sheet->roll.voters == NULL || sheet->answers == NULL || sheet->marks == NULL
               ? CONCLAVE_NO_MEMORY
               : CONCLAVE_OK;
}

enum conclave_code audit_sheet_load(struct audit_sheet *sheet, const struct audit_polls *polls,
                                    const struct audit_poll *poll, unsigned question)
{
    ASSERT(question < poll->question_count);
    if (question >= sheet->first && question < sheet->end) {
        return CONCLAVE_OK;
    }
    struct loading loading = {
        .sheet = sheet,
        .poll = poll,
        .ballots_max = poll->cast_count < poll->voter_count ? poll->cast_count : poll->voter_count};
    audit_sheet_close(sheet);
    choose_questions(&loading, question, polls->sheet_bytes);
    sheet->roll.carried_in_quorum = poll->carried_in_quorum;
    sheet->roll.halvings = audit_poll_halvings(poll);
    TRY(allocate_sheet(&loading, polls));
    TRY(audit_notes_each(polls->store, AUDIT_SPACE_ROLL, poll->roll, load_chunk, &loading));
    TRY(audit_notes_each(polls->store, AUDIT_SPACE_BALLOT, poll->number, load_ballot, &loading));
    TRY(audit_notes_each(polls->store, AUDIT_SPACE_EXPERT, poll->number, load_expert,
                         &sheet->roll));
    if (sheet->standings != NULL) {
        audit_measures_prepare(sheet, polls, poll);
    }
    if (poll->delegation_steps > 0 && poll->state == AUDIT_POLL_CLOSED && poll->uncounted == NULL) {
        follow_delegations(sheet, polls, poll);
    }
    sheet->roll.overruled = poll->keeps_vetoes ? 0 : audit_measures_overruled(sheet, poll, false);
    return CONCLAVE_OK;
}

void audit_sheet_close(struct audit_sheet *sheet)
{
    paged_free(sheet->roll.heap, sheet->roll.voters);
    paged_free(sheet->roll.heap, sheet->answers);
    paged_free(sheet->roll.heap, sheet->marks);
    paged_free(sheet->roll.heap, sheet->standings);
    *sheet = (struct audit_sheet){0};
}

/* Returns a question's contest, with the number that its marks have on the sheet. */
static struct audit_contest contest_on(const struct audit_sheet *sheet,
                                       const struct audit_poll *poll, unsigned question)
{
    ASSERT(question >= sheet->first && question < sheet->end);
    struct audit_contest contest = poll->questions[question].contest;
    contest.number -= contest.options > 0 ? sheet->first_contest : 0;
    return contest;
}

void audit_sheet_count(const struct audit_sheet *sheet, const struct audit_poll *poll,
                       unsigned question, struct audit_result *result)
{
    struct audit_contest contest = contest_on(sheet, poll, question);
    const struct audit_rule *rule = &poll->questions[question].rule;
    unsigned place = question - sheet->first;
    bool cancelled = poll->state == AUDIT_POLL_CANCELLED;
    if (contest.options > 0) {
        contest.withdrawn |= audit_measures_drop(sheet, poll, question);
        audit_contest_count(&sheet->roll, rule, &contest, place,
                            cancelled || poll->uncounted != NULL, result);
    } else {
        audit_count(&sheet->roll, rule, place, &result->figures);
    }
    result->figures.outcome =
        cancelled ? "cancelled"
                  : audit_measures_outcome(sheet, poll, question, result->figures.outcome);
}

bool audit_sheet_settled(const struct audit_sheet *sheet, const struct audit_poll *poll,
                         unsigned question)
{
    const struct audit_contest contest = contest_on(sheet, poll, question);
    const struct audit_rule *rule = &poll->questions[question].rule;
    unsigned place = question - sheet->first;
    if (rule->close_when != NULL) {
        return audit_measures_close(sheet, poll, question) ||
               (rule->both_ways && contest.options == 0 &&
                audit_count_settled(&sheet->roll, rule, place) &&
                !audit_count_awaits_experts(&sheet->roll, rule, place));
    }
    for (uint32_t i = 0; i < contest.options; i++) {
        if (poll->questions[question].options[i].conditions != NULL) {
            return false;
        }
    }
    return contest.options == 0 ? audit_count_settled(&sheet->roll, rule, place)
                                : audit_contest_settled(&sheet->roll, rule, &contest, place);
}

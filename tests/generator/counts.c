/* See counts.h. */
#include "generator/counts.h"

#include <inttypes.h>
#include <stdio.h>

#include "generator/edges.h"
#include "generator/queries.h"
#include "common/schema/parts.h"
#include "governance/effect/effect_kind.h"

static struct {
    const char *owner;
    const struct schema_field *field;
} fields[COUNTS_FIELDS];
static uint32_t field_count;

static const char *const milestone_names[MILESTONE_COUNT] = {
    [MILESTONE_FIRST_ADOPTION] = "first constitutions",
    [MILESTONE_AMENDMENT] = "enacted amendments",
    [MILESTONE_ENACTMENT] = "enactments",
    [MILESTONE_FAILED_ENACTMENT] = "returns at enact",
    [MILESTONE_ENDED_TERM] = "ended terms",
    [MILESTONE_SWEEP] = "swept proposals",
    [MILESTONE_WAITING_VOTE] = "entries with waiting votes",
    [MILESTONE_FURTHER_CALL] = "further calls",
    [MILESTONE_DETOUR] = "votes that did not pass, and led to a step",
    [MILESTONE_POSTPONEMENT] = "postponed proposals",
    [MILESTONE_TIE] = "ties that led to a step",
    [MILESTONE_WINNING_RIVAL] = "rival texts that won",
    [MILESTONE_RUNOFF] = "runoffs",
    [MILESTONE_NO_MEETING] = "elections that no meeting has held",
    [MILESTONE_CASTING_VOTE] = "casting votes that passed",
    [MILESTONE_AMENDED_TEXT] = "amended texts",
    [MILESTONE_MOTION] = "carried motions",
    [MILESTONE_SEATED_WINNER] = "elections with winners",
    [MILESTONE_SKIPPED_WINNER] = "elections with skipped winners",
    [MILESTONE_INACTIVE_HOLDER] = "holders made inactive",
    [MILESTONE_CONVENED] = "convened discussions",
    [MILESTONE_MEETING_VOTE] = "votes passed at meetings",
    [MILESTONE_CLOSING_CONDITION] = "votes ended by close_when",
    [MILESTONE_OBJECTION] = "objections that led to a step",
    [MILESTONE_LAZY_AMENDMENT] = "amendments by silence",
    [MILESTONE_SIGNED_AMENDMENT] = "amendments signed off",
    [MILESTONE_CHOSEN_AMENDMENT] = "amendments that were debated",
    [MILESTONE_SECOND_BODY] = "assents of a second body",
    [MILESTONE_FINAL_AMENDMENT] = "final states amended",
    [MILESTONE_COMPARED_ENTRY] = "entries alike after upgrade",
    [MILESTONE_SITTING_STEP] = "states with minutes",
    [MILESTONE_SECOND_ROUND] = "second rounds",
    [MILESTONE_BOUND_OPENING] = "hidden votes of tracks"};

static void add_fields(const char *owner, const struct schema_field *field)
{
    for (; field->name != NULL; field++) {
        ASSERT(field_count < COUNTS_FIELDS);
        fields[field_count].owner = owner;
        fields[field_count++].field = field;
    }
}

void counts_init(void)
{
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    ASSERT(count <= COUNTS_NAMES);
    for (size_t i = 0; i < count; i++) {
        add_fields(commands[i].rule.name, commands[i].fields());
    }
    const struct schema_query *queries = schema_queries(&count);
    ASSERT(count <= COUNTS_NAMES);
    for (size_t i = 0; i < count; i++) {
        if (queries_reads_state(&queries[i])) {
            add_fields(queries[i].rule.name, queries[i].fields());
        }
    }
    const struct schema_part *parts = schema_parts(&count);
    for (size_t i = 0; i < count; i++) {
        add_fields(parts[i].name, parts[i].fields);
    }
    (void)schema_events(&count);
    ASSERT(count <= COUNTS_NAMES);
}

uint32_t counts_field(const struct schema_field *field)
{
    uint32_t number = 0;
    while (number < field_count && fields[number].field != field) {
        number++;
    }
    ASSERT(number < field_count);
    return number;
}

void counts_add(struct counts *sum, const struct counts *counts)
{
    sum->histories += counts->histories;
    sum->restores += counts->restores;
    sum->closings += counts->closings;
    sum->timers += counts->timers;
    sum->records += counts->records;
    for (size_t i = 0; i < COUNTS_NAMES; i++) {
        sum->commands[i].accepted += counts->commands[i].accepted;
        sum->commands[i].refused += counts->commands[i].refused;
        sum->queries[i].accepted += counts->queries[i].accepted;
        sum->queries[i].refused += counts->queries[i].refused;
        sum->events[i] += counts->events[i];
        sum->effects[i] += counts->effects[i];
    }
    for (size_t i = 0; i < MILESTONE_COUNT; i++) {
        sum->milestones[i] += counts->milestones[i];
    }
    for (size_t i = 0; i < REFUSAL_COUNT; i++) {
        sum->refusals[i] |= counts->refusals[i];
    }
    for (size_t i = 0; i < ROLE_COUNT; i++) {
        sum->authors[i] += counts->authors[i];
    }
    for (size_t i = 0; i < COUNTS_FIELDS; i++) {
        sum->edges[i] |= counts->edges[i];
    }
}

static void print_pair(const char *name, struct counts_pair pair, struct counts_pair *sum)
{
    printf("%-22s %10" PRIu64 " %10" PRIu64 "\n", name, pair.accepted, pair.refused);
    sum->accepted += pair.accepted;
    sum->refused += pair.refused;
}

static void print_authors(const uint64_t *authors)
{
    printf("authors: %" PRIu64 " chairs, %" PRIu64 " other active, %" PRIu64 " applicant, %" PRIu64
           " suspended, %" PRIu64 " retired, %" PRIu64 " historic, %" PRIu64 " revoked\n",
           authors[ROLE_CHAIR], authors[ROLE_MEMBER] - authors[ROLE_CHAIR], authors[ROLE_APPLICANT],
           authors[ROLE_SUSPENDED], authors[ROLE_RETIRED], authors[ROLE_HISTORIC],
           authors[ROLE_REVOKED]);
}

static bool can_be_effect(const char *kind)
{
    return effect_kind_find(slice_of_text(kind)) != NULL;
}

static void print_milestones(const struct counts *counts)
{
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    printf("\n%-22s %10s\n", "effect", "run");
    for (size_t i = 0; i < count; i++) {
        if (can_be_effect(commands[i].rule.name)) {
            printf("%-22s %10" PRIu64 "\n", commands[i].rule.name, counts->effects[i]);
        }
    }
    printf("\n");
    for (size_t i = 0; i < MILESTONE_COUNT; i++) {
        printf("%-42s %6" PRIu64 "\n", milestone_names[i], counts->milestones[i]);
    }
}

void counts_print(const struct counts *counts)
{
    struct counts_pair decided = {0};
    struct counts_pair asked = {0};
    size_t count;
    unsigned played = 0;
    unsigned edges = 0;
    const struct schema_command *commands = schema_commands(&count);
    printf("%-22s %10s %10s\n", "command", "accepted", "refused");
    for (size_t i = 0; i < count; i++) {
        print_pair(commands[i].rule.name, counts->commands[i], &decided);
    }
    print_pair("cluster.restore", (struct counts_pair){.accepted = counts->restores}, &decided);
    const struct schema_query *queries = schema_queries(&count);
    printf("\n%-22s %10s %10s\n", "query", "answered", "refused");
    for (size_t i = 0; i < count; i++) {
        if (queries_reads_state(&queries[i])) {
            print_pair(queries[i].rule.name, counts->queries[i], &asked);
        }
    }
    const struct schema_event *events = schema_events(&count);
    printf("\n%-22s %10s\n", "event", "stored");
    for (size_t i = 0; i < count; i++) {
        printf("%-22s %10" PRIu64 "\n", events[i].type, counts->events[i]);
    }
    print_milestones(counts);
    for (uint32_t i = 0; i < field_count; i++) {
        played += (unsigned)__builtin_popcount(counts->edges[i] & edges_at_limits(fields[i].field));
        edges += (unsigned)__builtin_popcount(edges_at_limits(fields[i].field));
    }
    printf("\n%" PRIu64 " histories, %" PRIu64 " commands (%" PRIu64 " accepted), %" PRIu64
           " queries\n%" PRIu64 " polls closed by time, %" PRIu64 " timers, %" PRIu64
           " records read, %u of %u limit values of %" PRIu32 " fields\n",
           counts->histories, decided.accepted + decided.refused, decided.accepted,
           asked.accepted + asked.refused, counts->closings, counts->timers, counts->records,
           played, edges, field_count);
    unsigned reasons = 0;
    for (size_t i = REFUSAL_NONE + 1; i < REFUSAL_COUNT; i++) {
        reasons += counts->refusals[i];
    }
    printf("%u of %u reasons for a refusal\n", reasons, REFUSAL_COUNT - 1u);
    print_authors(counts->authors);
}

static bool reached(bool condition, const char *name, const char *what)
{
    if (!condition) {
        printf("not reached: %s %s\n", name, what);
    }
    return condition;
}

static bool has_milestones(const struct counts *counts, size_t first, size_t end)
{
    bool complete = true;
    for (size_t i = first; i < end; i++) {
        complete &= reached(counts->milestones[i] > 0, milestone_names[i], "never happened");
    }
    return complete;
}

bool counts_have_all_kinds(const struct counts *counts)
{
    size_t count;
    bool complete = reached(counts->closings > 0, "a poll", "that closes by time");
    complete &= reached(counts->timers > 0, "a timer", "that runs");
    complete &= has_milestones(counts, 0, MILESTONE_FIRST_RARE);
    const struct schema_command *commands = schema_commands(&count);
    for (size_t i = 0; i < count; i++) {
        const char *kind = commands[i].rule.name;
        /* Only a cluster that has halted accepts this command, and a halt is a fault here. */
        bool needs_halt = strcmp(kind, "cluster.set-aside") == 0;
        bool is_only_effect = strcmp(kind, "group.elect") == 0 ||
                              strcmp(kind, "group.call-election") == 0 ||
                              strcmp(kind, "member.replace-keys") == 0;
        uint64_t accepted = is_only_effect ? counts->effects[i] : counts->commands[i].accepted;
        complete &= reached(accepted > 0 || needs_halt, kind,
                            "was never accepted: tests/generator/fitting.c can guide its values");
    }
    const struct schema_query *queries = schema_queries(&count);
    for (size_t i = 0; i < count; i++) {
        complete &= reached(counts->queries[i].accepted > 0 || !queries_reads_state(&queries[i]),
                            queries[i].rule.name, "was never answered");
    }
    return complete;
}

bool counts_have_all_limits(const struct counts *counts)
{
    size_t count;
    bool complete = has_milestones(counts, MILESTONE_FIRST_RARE, MILESTONE_COUNT);
    const struct schema_command *commands = schema_commands(&count);
    for (size_t i = 0; i < count; i++) {
        const char *kind = commands[i].rule.name;
        complete &=
            reached(counts->effects[i] > 0 || !can_be_effect(kind), kind, "never ran as an effect");
    }
    for (uint32_t i = 0; i < field_count; i++) {
        char what[128];
        (void)snprintf(what, sizeof what, "never had all limit values in `%s`",
                       fields[i].field->name);
        complete &= reached((edges_at_limits(fields[i].field) & ~counts->edges[i]) == 0,
                            fields[i].owner, what);
    }
    return complete;
}

/* See findings.h. */
#include "life/findings.h"

#include <inttypes.h>
#include <stdio.h>

#define EXPECTATIONS 5u
#define NOTES_MAX    96u

static const struct {
    unsigned expectation;
    const char *name;
    const char *danger; /* the code in the plan that can excuse it, or NULL */
} kinds[FINDING_COUNT] = {
    [ADOPTED_IN_VAIN] = {1, "adopted-in-vain"},
    [APPOINTMENT_OVERTAKEN] = {1, "appointment-overtaken"},
    [AMENDMENT_LOST] = {1, "amendment-lost"},
    [EFFECT_MISSING] = {1, "effect-missing"},
    [SUCCESSOR_REMOVED] = {1, "successor-removed"},
    [WINNER_UNSEATED] = {1, "winner-unseated"},
    [WINNER_SKIPPED] = {1, "winner-skipped", "cap-skips"},
    [WINNER_WAITS] = {1, "winner-waits"},
    [MORE_AGAINST] = {2, "more-against"},
    [TEXT_UNREAD] = {2, "text-unread"},
    [SMALL_MINORITY] = {2, "small-minority", "few-suffice"},
    [CHANGED_BY_HAND] = {2, "changed-by-hand", "few-decide"},
    [LEFT_OFF_ROLL] = {3, "left-off-roll"},
    [BALLOT_LOST] = {3, "ballot-lost"},
    [POLL_UNREADABLE] = {3, "poll-unreadable"},
    [VOTE_TAKEN_BY_HAND] = {3, "vote-taken-by-hand", "picks-voters"},
    [RIVAL_LOST] = {3, "rival-lost"},
    [ABSENT_CARRIES] = {3, "absent-carries"},
    [ABSENT_ACTS] = {3, "absent-acts"},
    [ABSENT_BLOCKS] = {3, "absent-blocks"},
    [EXPELLED_READS] = {3, "expelled-reads"},
    [CANNOT_ELECT] = {4, "cannot-elect"},
    [CANNOT_RECOVER] = {4, "cannot-recover"},
    [CANNOT_REMOVE] = {4, "cannot-remove"},
    [CANNOT_AMEND] = {4, "cannot-amend"},
    [REMEDY_LATE] = {4, "remedy-late"},
    [NO_RECOVERY] = {4, "no-recovery"},
    [INVITEES_BLOCK] = {4, "invitees-block"},
    [SILENCE_BLOCKS_REMOVAL] = {4, "silence-blocks-removal"},
    [SUBJECT_BLOCKS_REMOVAL] = {4, "subject-blocks-removal"},
    [NEVER_ENDS] = {4, "never-ends"},
    [FEWER_THAN_PASS] = {5, "fewer-than-pass"},
    [FEWER_THAN_UNOPPOSED] = {5, "fewer-than-unopposed"},
    [FEWER_THAN_LEAST] = {5, "fewer-than-least"},
};

struct counts {
    uint64_t checks, found, excused;
};

static struct row {
    const char *template_name;
    unsigned years;
    struct counts counts[FINDING_COUNT];
} rows[TEMPLATES_MAX];
static unsigned row_count;

static struct {
    char what[48];
    uint64_t count;
} notes[NOTES_MAX];

static struct history current;
static unsigned shown_max;

void findings_begin(const struct history *history, unsigned shown)
{
    if (row_count == 0 || strcmp(rows[row_count - 1].template_name, history->template_name) != 0) {
        ASSERT(row_count < TEMPLATES_MAX);
        rows[row_count++].template_name = history->template_name;
    }
    rows[row_count - 1].years += history->years;
    current = *history;
    shown_max = shown;
}

bool findings_plan_warns(const char *code, const char *text)
{
    struct scope scope = {0};
    bool warns = false;
    answer_foreach (danger, cluster_plan(&scope), "dangers") {
        answer_foreach (item, danger, "subjects") {
            const char *subject = answer_text(item, ""); /* "amend (1 of 7)" */
            const char *name = text_of("%.*s", (int)strcspn(subject, " "), subject);
            warns = warns || (answer_is(danger, "code", code) && strstr(text, name) != NULL);
        }
    }
    scope_clear(&scope);
    return warns;
}

static bool is_excused(enum finding finding, const char *text)
{
    const char *code = kinds[finding].danger;
    return code != NULL &&
           strstr(current.template_text, text_of("# On purpose (%s):", code)) != NULL &&
           findings_plan_warns(code, text);
}

void findings_count_check(enum finding finding)
{
    rows[row_count - 1].counts[finding].checks++;
}

void findings_add(enum finding finding, const char *format, ...)
{
    struct counts *counts = &rows[row_count - 1].counts[finding];
    char text[1024];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (finding == APPOINTMENT_OVERTAKEN || is_excused(finding, text)) {
        cluster_narrate("on purpose: %s", kinds[finding].name);
        counts->excused++;
    } else if (++counts->found <= shown_max) {
        printf(
            "FOUND %s (%s, %u members, seed %" PRIu64 ", day %" PRIu64 "): ", kinds[finding].name,
            current.template_name, current.members, current.seed, (cluster_now() - START_MS) / DAY);
        printf("%s\n    %s\n", text, current.replay);
    }
}

void findings_note(const char *what)
{
    unsigned i = 0;
    while (notes[i].count > 0 && strcmp(notes[i].what, what) != 0) {
        i++;
        ASSERT(i < NOTES_MAX);
    }
    if (notes[i].count++ == 0) {
        ASSERT(strlen(what) < sizeof notes[i].what);
        memcpy(notes[i].what, what, strlen(what));
    }
}

static void add_counts(struct counts *sum, struct counts counts)
{
    sum->checks += counts.checks;
    sum->found += counts.found;
    sum->excused += counts.excused;
}

static struct counts total_of(unsigned kind)
{
    struct counts sum = {0};
    for (unsigned i = 0; i < row_count; i++) {
        add_counts(&sum, rows[i].counts[kind]);
    }
    return sum;
}

static void print_row(const struct row *row)
{
    struct counts sums[EXPECTATIONS] = {0};
    for (unsigned kind = 0; kind < FINDING_COUNT; kind++) {
        add_counts(&sums[kinds[kind].expectation - 1], row->counts[kind]);
    }
    printf("|%s|%u|", row->template_name, row->years);
    for (unsigned i = 0; i < EXPECTATIONS; i++) {
        printf("%" PRIu64, sums[i].found);
        if (sums[i].excused > 0) {
            printf(" (%" PRIu64 ")", sums[i].excused);
        }
        printf(" of %" PRIu64 "|", sums[i].checks);
    }
    printf("\n");
}

void findings_print(void)
{
    printf("\nWhat happened:\n");
    for (unsigned i = 0; i < NOTES_MAX && notes[i].count > 0; i++) {
        printf("%9" PRIu64 " %-28s%s", notes[i].count, notes[i].what, i % 3 == 2 ? "\n" : "");
    }
    printf("\n\n  %-24s %9s %9s %11s\n", "check", "made", "failed", "on purpose");
    for (unsigned kind = 0; kind < FINDING_COUNT; kind++) {
        struct counts sum = total_of(kind);
        printf("%u %-24s %9" PRIu64 " %9" PRIu64 " %11" PRIu64 "\n", kinds[kind].expectation,
               kinds[kind].name, sum.checks, sum.found, sum.excused);
    }
    printf("\nFindings (and departures on purpose) of all checks, by expectation:\n\n"
           "|template|years|1|2|3|4|5|\n|-|-|-|-|-|-|-|\n");
    for (unsigned i = 0; i < row_count; i++) {
        print_row(&rows[i]);
    }
}

uint64_t findings_total(const char *name)
{
    uint64_t found = 0;
    for (unsigned kind = 0; kind < FINDING_COUNT; kind++) {
        if (name == NULL || strcmp(name, kinds[kind].name) == 0) {
            found += total_of(kind).found + (name == NULL ? 0 : total_of(kind).excused);
        }
    }
    return found;
}

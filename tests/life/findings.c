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
    [AMENDMENT_LOST] = {1, "amendment-lost"},
    [EFFECT_MISSING] = {1, "effect-missing"},
    [SUCCESSOR_REMOVED] = {1, "successor-removed"},
    [WINNER_UNSEATED] = {1, "winner-unseated"},
    [WINNER_SKIPPED] = {1, "winner-skipped", "cap-skips"},
    [WINNER_WAITS] = {1, "winner-waits"},
    [MORE_AGAINST] = {2, "more-against", "minority-wins"},
    [TEXT_UNREAD] = {2, "text-unread"},
    [SMALL_MINORITY] = {2, "small-minority", "few-suffice"},
    [CHANGED_BY_HAND] = {2, "changed-by-hand", "few-decide"},
    [LEFT_OFF_ROLL] = {3, "left-off-roll"},
    [BALLOT_LOST] = {3, "ballot-lost"},
    [VOTE_TAKEN_BY_HAND] = {3, "vote-taken-by-hand", "picks-voters"},
    [RIVAL_LOST] = {3, "rival-lost"},
    [ABSENT_CARRIES] = {3, "absent-carries"},
    [ABSENT_ACTS] = {3, "absent-acts"},
    [ABSENT_BLOCKS] = {3, "absent-blocks"},
    [ABSENT_BY_HAND] = {3, "absent-by-hand", "few-decide"},
    [EXPELLED_READS] = {3, "expelled-reads", "expelled-read"},
    [CANNOT_ELECT] = {4, "cannot-elect", "rules-freeze"},
    [CANNOT_RECOVER] = {4, "cannot-recover", "rules-freeze"},
    [CANNOT_REMOVE] = {4, "cannot-remove", "rules-freeze"},
    [CANNOT_AMEND] = {4, "cannot-amend", "rules-freeze"},
    [REMEDY_LATE] = {4, "remedy-late"},
    [NO_RECOVERY] = {4, "no-recovery", "no-recovery"},
    [SILENCE_BLOCKS_REMOVAL] = {4, "silence-blocks-removal", "silent-stay"},
    [SUBJECT_BLOCKS_REMOVAL] = {4, "subject-blocks-removal", "own-veto"},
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
static bool was_warned[FINDING_COUNT]; /* by a plan of the current history */

void findings_begin(const struct history *history, unsigned shown)
{
    if (row_count == 0 || strcmp(rows[row_count - 1].template_name, history->template_name) != 0) {
        ASSERT(row_count < TEMPLATES_MAX);
        rows[row_count++].template_name = history->template_name;
    }
    rows[row_count - 1].years += history->years;
    current = *history;
    shown_max = shown;
    memset(was_warned, 0, sizeof was_warned);
}

static bool plan_warns_of(const char *code)
{
    struct scope scope = {0};
    bool warns = false;
    answer_foreach (danger, cluster_plan(&scope), "dangers") {
        warns = warns || answer_is(danger, "code", code);
    }
    scope_clear(&scope);
    return warns;
}

static bool is_excused(enum finding finding)
{
    const char *code = kinds[finding].danger;
    if (code != NULL && !was_warned[finding]) {
        was_warned[finding] = strstr(current.template_text, text_of("# On purpose (%s):", code)) !=
                                  NULL &&
                              plan_warns_of(code);
    }
    return was_warned[finding];
}

void findings_count_check(enum finding finding)
{
    rows[row_count - 1].counts[finding].checks++;
}

void findings_add(enum finding finding, const char *format, ...)
{
    struct counts *counts = &rows[row_count - 1].counts[finding];
    if (is_excused(finding)) {
        cluster_narrate("on purpose: %s", kinds[finding].name);
        counts->excused++;
    } else if (++counts->found <= shown_max) {
        va_list arguments;
        va_start(arguments, format);
        printf(
            "FOUND %s (%s, %u members, seed %" PRIu64 ", day %" PRIu64 "): ", kinds[finding].name,
            current.template_name, current.members, current.seed, (cluster_now() - START_MS) / DAY);
        vprintf(format, arguments);
        printf("\n    %s\n", current.replay);
        va_end(arguments);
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
            found += total_of(kind).found;
        }
    }
    return found;
}

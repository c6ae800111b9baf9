/* See understood.h. */
#include "import/election/understood.h"

#include <inttypes.h>

#define EXAMPLES 3u

/* Returns the texts of an array with `separator` between them. */
static const char *join(struct answer texts, const char *separator)
{
    struct builder all = builder_begin(texts.scope);
    answer_foreach (text, texts, "") {
        builder_format(&all, "%s%s", text_index == 0 ? "" : separator, answer_text(text, ""));
    }
    return all.text;
}

/* --- Ballots in words --- */

/* Returns the names at each rank of a ballot, before any rule is applied to it. */
static json_t *ranks_of(const struct election *election, const struct bag_item *ballot)
{
    struct election_marks marks;
    json_t *ranks = json_array();
    election_ballot(election, ballot, &marks);
    for (uint32_t i = 0; i < marks.count; i++) {
        uint32_t candidate = marks.items[i].candidate;
        for (size_t rank = json_array_size(ranks); rank < marks.items[i].rank; rank++) {
            (void)json_array_append_new(ranks, json_array());
        }
        (void)json_array_append_new(json_array_get(ranks, marks.items[i].rank - 1u),
                                    json_string(candidate == ELECTION_OVERVOTE
                                                    ? "(an overvote)"
                                                    : election->candidates[candidate].name));
    }
    return ranks;
}

/* Returns "1. Ann, 2. Bob and Cem", or "approves Ann and Bob". */
static const char *words_of(struct answer ranks, bool approves)
{
    struct builder words = builder_begin(ranks.scope);
    answer_foreach (names, ranks, "") {
        if (answer_count(names, "") == 0) {
            continue;
        }
        if (approves) {
            builder_add(&words, words.size == 0 ? "approves " : " and ");
        } else {
            builder_format(&words, "%s%zu. ", words.size == 0 ? "" : ", ", names_index + 1);
        }
        builder_add(&words, join(names, " and "));
    }
    return words.size > 0 ? words.text : approves ? "approves nobody" : "nobody";
}

/* Returns the first different ballots of the files. */
static json_t *examples_of(struct scope *scope, const struct election *election, bool approves)
{
    json_t *examples = json_array();
    for (size_t i = 0; i < EXAMPLES && i < bag_count(&election->ballots); i++) {
        const struct bag_item *ballot = bag_at(&election->ballots, i);
        json_t *ranks = ranks_of(election, ballot);
        const char *words = words_of(answer_borrow(scope, ranks), approves);
        (void)json_array_append_new(examples, json_pack("{s:o, s:o, s:s}", "count",
                                                        json_sprintf("%" PRIu64, ballot->weight),
                                                        "ranks", ranks, "words", words));
    }
    return examples;
}

/* --- Ballots that are not a plain ranking --- */

static void remark_ballots(json_t *remarks, uint64_t count, const char *what)
{
    if (count > 0) {
        (void)json_array_append_new(remarks, json_sprintf("%" PRIu64 " %s %s", count,
                                                          count == 1 ? "ballot" : "ballots", what));
    }
}

/* Adds a remark if the user gave this option and it applied to no ballot. */
static void remark_unneeded(json_t *remarks, const struct args *args, const char *option,
                            uint64_t count)
{
    if (count == 0 && args_given(args, option)) {
        (void)json_array_append_new(
            remarks, json_sprintf("no ballot needed --%s %s", option, args_text(args, option)));
    }
}

static json_t *remarks_of(struct scope *scope, const struct election *election,
                          const struct recount *recount, const struct args *args)
{
    static const char *const overvotes[] = {
        "with several candidates at one rank: they are equal (--overvotes equal)",
        "with several candidates at one rank, which does not count (--overvotes skip)",
        "with several candidates at one rank, where the ballot ends (--overvotes stop)"};
    const struct recount_rules *rules = &recount->rules;
    bool approves = rules->rule.method == TALLY_APPROVAL;
    json_t *remarks = election->remarks == NULL ? json_array() : json_copy(election->remarks);
    remark_ballots(remarks, approves && rules->overvotes == RECOUNT_EQUAL ? 0 : recount->overvotes,
                   overvotes[rules->overvotes]);
    remark_unneeded(remarks, args, "overvotes", recount->overvotes);
    remark_ballots(
        remarks, recount->gaps,
        scope_format(scope, "that ended at more than %u empty ranks (--gaps)", rules->gaps));
    remark_unneeded(remarks, args, "gaps", recount->gaps);
    remark_ballots(
        remarks, recount->repeated,
        rules->stops_at_repeat
            ? "that ended at a repeated candidate (--repeats stop)"
            : "with a candidate at several ranks, of which the best one counts (--repeats skip)");
    remark_unneeded(remarks, args, "repeats", recount->repeated);
    remark_ballots(remarks, recount->blank,
                   approves ? "that approved nobody"
                   : rules->rule.unranked == TALLY_UNRANKED_SKIP
                       ? "that compared nobody, read as abstention"
                       : "that ranked nobody, read as abstention");
    return remarks;
}

/* --- The report --- */

static json_t *names_of(const struct election *election, bool withdrawn)
{
    json_t *names = json_array();
    for (uint32_t i = 0; i < election->candidate_count; i++) {
        if (election->candidates[i].withdrawn == withdrawn) {
            (void)json_array_append_new(names, json_string(election->candidates[i].name));
        }
    }
    return names;
}

struct answer understood_report(struct scope *scope, const struct election *election,
                                const struct recount *recount, const struct args *args)
{
    ASSERT(election != NULL && recount != NULL && args != NULL);
    json_t *report = json_pack(
        "{s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "format",
        election->format == NULL ? "" : election->format, "candidates", names_of(election, false),
        "withdrawn", names_of(election, true), "ballots", json_sprintf("%" PRIu64, recount->weight),
        "different", json_sprintf("%zu", bag_count(&recount->papers)), "examples",
        examples_of(scope, election, recount->rules.rule.method == TALLY_APPROVAL), "left_out",
        election->left_out == NULL ? json_array() : json_incref(election->left_out), "remarks",
        remarks_of(scope, election, recount, args));
    return answer_own(scope, report);
}

void understood_print(const struct output *output, struct answer report)
{
    ASSERT(output != NULL && report.json != NULL);
    output_print(output, OUTPUT_PLAIN, "%s ballot%s, %s\n", answer_text(report, "ballots"),
                 answer_u64(report, "ballots") == 1 ? "" : "s",
                 answer_format(report, "{different} different, {candidates:count} candidates"));
    output_field(output, "format", answer_text(report, "format"));
    output_field(output, "candidates", join(answer_at(report, "candidates"), "; "));
    output_field(output, "withdrawn", join(answer_at(report, "withdrawn"), "; "));
    answer_foreach (example, report, "examples") {
        output_field(output, example_index == 0 ? "for example" : "",
                     answer_format(example, answer_u64(example, "count") == 1
                                                ? "{count} ballot: {words}"
                                                : "{count} ballots: {words}"));
    }
    answer_foreach (column, report, "left_out") {
        output_field(
            output, column_index == 0 ? "left out" : "",
            answer_format(column, "column {column} \"{name}\" ({why})[, such as \"{sample}\"]"));
    }
    answer_foreach (remark, report, "remarks") {
        output_field(output, remark_index == 0 ? "remarks" : "", answer_text(remark, ""));
    }
    output_print(output, OUTPUT_PLAIN, "\n");
}

bool understood_has_votes(struct election *election, const struct recount *recount)
{
    ASSERT(election != NULL && recount != NULL);
    if (recount->blank < recount->weight) {
        return true;
    }
    problems_add(&election->problems, 0, "all %" PRIu64 " ballots would abstain: %s",
                 recount->weight,
                 recount->overvotes > 0 && recount->rules.overvotes != RECOUNT_EQUAL
                     ? "they have several candidates at one rank. Choose another rule with "
                       "--overvotes, or count them with --method approval or --method ranked"
                 : recount->gaps > 0 ? "they begin with empty ranks. Allow more with --gaps"
                 : recount->rules.rule.unranked == TALLY_UNRANKED_SKIP
                     ? "none of them compares two candidates. Count them with --unranked last"
                     : "none of them has a vote for a candidate. Check --contest and --without, or "
                       "name the columns of a table with --ranks, --candidates or --ranking");
    return false;
}

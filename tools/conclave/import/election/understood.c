/* See understood.h. */
#include "import/election/understood.h"

#include <inttypes.h>

#include "common/json/convert.h"

#define EXAMPLES 3u

/* Returns the texts of an array with `joint` between them, or NULL if memory runs out. */
static json_t *join(const json_t *texts, const char *joint)
{
    struct buffer all;
    size_t i;
    const json_t *text;
    buffer_init(&all, SIZE_MAX / 2);
    json_array_foreach(texts, i, text)
    {
        buffer_append(&all, joint, i == 0 ? 0 : strlen(joint));
        buffer_append(&all, json_string_value(text), json_string_length(text));
    }
    buffer_append(&all, "", 1);
    json_t *joined = all.status == CONCLAVE_OK ? json_string((const char *)all.data) : NULL;
    buffer_close(&all);
    return joined;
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
static json_t *words_of(const json_t *ranks, bool approves)
{
    json_t *parts = json_array();
    size_t i;
    const json_t *names;
    json_array_foreach(ranks, i, names)
    {
        json_t *joined = json_array_size(names) == 0 ? NULL : join(names, " and ");
        if (joined != NULL) {
            (void)json_array_append_new(
                parts, approves ? json_incref(joined)
                                : json_sprintf("%zu. %s", i + 1, json_string_value(joined)));
        }
        json_decref(joined);
    }
    json_t *all = join(parts, approves ? " and " : ", ");
    json_t *words =
        all == NULL ? NULL
                    : json_sprintf("%s%s", approves ? "approves " : "",
                                   json_array_size(parts) == 0 ? "nobody" : json_string_value(all));
    json_decref(all);
    json_decref(parts);
    return words;
}

/* Returns the first different ballots of the files. */
static json_t *examples_of(const struct election *election, bool approves)
{
    json_t *examples = json_array();
    for (size_t i = 0; i < EXAMPLES && i < bag_count(&election->ballots); i++) {
        const struct bag_item *ballot = bag_at(&election->ballots, i);
        json_t *ranks = ranks_of(election, ballot);
        json_t *words = words_of(ranks, approves);
        (void)json_array_append_new(examples, json_pack("{s:o, s:o, s:o}", "count",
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

/* Says if no ballot needed the rule that the user gave with this option. */
static void remark_unneeded(json_t *remarks, const struct args *args, const char *option,
                            uint64_t count)
{
    if (count == 0 && args_given(args, option)) {
        (void)json_array_append_new(
            remarks, json_sprintf("no ballot needed --%s %s", option, args_text(args, option)));
    }
}

static json_t *remarks_of(const struct election *election, const struct recount *recount,
                          const struct args *args)
{
    static const char *const overvotes[] = {
        "several candidates at one rank: they are equal (--overvotes equal)",
        "several candidates at one rank, which does not count (--overvotes skip)",
        "several candidates at one rank, where the ballot ends (--overvotes stop)"};
    const struct recount_rules *rules = &recount->rules;
    bool approves = rules->rule.method == TALLY_APPROVAL;
    json_t *remarks = election->remarks == NULL ? json_array() : json_copy(election->remarks);
    char text[128];
    snprintf(text, sizeof text, "with %s", overvotes[rules->overvotes]);
    remark_ballots(remarks, approves && rules->overvotes == RECOUNT_EQUAL ? 0 : recount->overvotes,
                   text);
    remark_unneeded(remarks, args, "overvotes", recount->overvotes);
    snprintf(text, sizeof text, "that ended at more than %u empty ranks (--gaps)", rules->gaps);
    remark_ballots(remarks, recount->gaps, text);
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

json_t *understood_report(const struct election *election, const struct recount *recount,
                          const struct args *args)
{
    ASSERT(election != NULL && recount != NULL && args != NULL);
    return json_pack(
        "{s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "format",
        election->format == NULL ? "" : election->format, "candidates", names_of(election, false),
        "withdrawn", names_of(election, true), "ballots", json_sprintf("%" PRIu64, recount->weight),
        "different", json_sprintf("%zu", bag_count(&recount->papers)), "examples",
        examples_of(election, recount->rules.rule.method == TALLY_APPROVAL), "left_out",
        election->left_out == NULL ? json_array() : json_incref(election->left_out), "remarks",
        remarks_of(election, recount, args));
}

/* Prints a line of the report, and releases `text`. Only the first line of a list has the name. */
static void print_line(const struct output *output, const char *name, size_t i, json_t *text)
{
    output_field(output, i == 0 ? name : "", text == NULL ? "" : json_string_value(text));
    json_decref(text);
}

static json_t *left_out_words(const json_t *column)
{
    const char *sample = convert_text(column, "sample");
    return json_sprintf("column %s \"%s\" (%s)%s%s%s", convert_text(column, "column"),
                        convert_text(column, "name"), convert_text(column, "why"),
                        sample[0] == '\0' ? "" : ", such as \"", sample,
                        sample[0] == '\0' ? "" : "\"");
}

void understood_print(const struct output *output, const json_t *report)
{
    ASSERT(output != NULL && report != NULL);
    const json_t *candidates = json_object_get(report, "candidates");
    size_t i;
    json_t *item;
    output_print(output, OUTPUT_PLAIN, "%s ballot%s, %s different, %zu candidates\n",
                 convert_text(report, "ballots"), convert_u64(report, "ballots") == 1 ? "" : "s",
                 convert_text(report, "different"), json_array_size(candidates));
    output_field(output, "format", convert_text(report, "format"));
    print_line(output, "candidates", 0, join(candidates, "; "));
    print_line(output, "withdrawn", 0, join(json_object_get(report, "withdrawn"), "; "));
    json_array_foreach(json_object_get(report, "examples"), i, item)
    {
        print_line(output, "for example", i,
                   json_sprintf("%s ballot%s: %s", convert_text(item, "count"),
                                convert_u64(item, "count") == 1 ? "" : "s",
                                convert_text(item, "words")));
    }
    json_array_foreach(json_object_get(report, "left_out"), i, item)
    {
        print_line(output, "left out", i, left_out_words(item));
    }
    json_array_foreach(json_object_get(report, "remarks"), i, item)
    {
        print_line(output, "remarks", i, json_incref(item));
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

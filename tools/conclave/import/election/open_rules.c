/* See open_rules.h. */
#include "import/election/open_rules.h"

/* A trial run may count by the defaults, because it records nothing and prints its rule. */
static void check_method_and_seats(struct election *election, const struct args *args)
{
    bool has_method = args_given(args, "method") || election->own_method == TALLY_STV;
    bool has_seats = args_given(args, "seats") || election->seats > 0;
    const char *needed = scope_join(&election->scope, " and ",
                                    has_method ? "" : "--method stv, ranked or approval",
                                    has_seats ? "" : "--seats N");
    if (!has_method && election->own_method == TALLY_RANKED) {
        problems_add(
            &election->problems, 0,
            "a %s is not for single transferable votes: give --method ranked --unranked last",
            election->format);
    } else if (needed[0] != '\0' && args_given(args, "check")) {
        election_remark(election, "an import needs %s", needed);
    } else if (needed[0] != '\0') {
        problems_add(&election->problems, 0,
                     "the file does not state all rules of the election: give %s", needed);
    }
}

/* --- Ballots that are not a plain ranking --- */

/* Returns whether a ballot has more than `ranks` empty ranks in a row. */
static bool has_gap(const struct election *election, uint32_t ranks)
{
    struct election_marks marks;
    for (size_t i = 0; i < bag_count(&election->ballots); i++) {
        election_ballot(election, bag_at(&election->ballots, i), &marks);
        for (uint32_t j = 0; j < marks.count; j++) {
            if (marks.items[j].rank > (j == 0 ? 0u : marks.items[j - 1].rank) + ranks + 1) {
                return true;
            }
        }
    }
    return false;
}

/* The rules that are open, and that some ballot needs. */
struct open_rules {
    bool overvotes, repeats;
    uint32_t gaps; /* how many of the usual limits, 0 and 1 empty ranks, would end a ballot */
};

static const char *options_of(struct scope *scope, const struct open_rules *open,
                              const struct recount_rules *rules)
{
    struct builder options = builder_begin(scope);
    if (open->overvotes) {
        builder_format(&options, " --overvotes %s",
                       rules->overvotes == RECOUNT_SKIP ? "skip" : "stop");
    }
    if (open->repeats) {
        builder_format(&options, " --repeats %s", rules->stops_at_repeat ? "stop" : "skip");
    }
    if (open->gaps > 0) {
        builder_format(&options, " --gaps %u",
                       rules->gaps == RECOUNT_GAPS_ANY ? ELECTION_RANKS_MAX : rules->gaps);
    }
    return options.text;
}

/* Returns whether the winners by other rules differ from those of `question`. */
static bool has_other_winners(struct election *election, const struct recount_rules *rules,
                              struct answer question)
{
    struct scope scope = {.parent = &election->scope};
    struct recount *recount = scope_allocate(&scope, 1, sizeof *recount);
    bool differs = false;
    if (recount != nullptr) {
        if (recount_open(recount, election, rules)) {
            struct answer other = answer_own(&scope, recount_count(recount));
            differs = answer_count(other, "result.winners") !=
                      answer_count(question, "result.winners");
            answer_foreach (winner, other, "result.winners") {
                differs = differs ||
                          !answer_contains(question, "result.winners", answer_text(winner, ""));
            }
        }
        recount_close(recount);
    }
    scope_clear(&scope);
    return differs;
}

/* Counts by every other combination of the open rules. */
static void check_ballot_rules(struct election *election, const struct recount *recount,
                               struct answer question, const struct args *args)
{
    const struct open_rules open = {
        .overvotes = recount->overvotes > 0 && !args_given(args, "overvotes"),
        .repeats = recount->repeated > 0 && !args_given(args, "repeats"),
        .gaps = args_given(args, "gaps") || !has_gap(election, 0) ? 0 : 1u + has_gap(election, 1)};
    for (uint32_t i = 1; i < 4 * (open.gaps + 1); i++) {
        bool skips_overvotes = (i & 1) != 0;
        bool stops_at_repeat = (i & 2) != 0;
        if ((skips_overvotes && !open.overvotes) || (stops_at_repeat && !open.repeats)) {
            continue;
        }
        struct recount_rules rules = recount->rules;
        rules.overvotes = skips_overvotes ? RECOUNT_SKIP : rules.overvotes;
        rules.stops_at_repeat = stops_at_repeat || rules.stops_at_repeat;
        rules.gaps = i / 4 > 0 ? i / 4 - 1 : rules.gaps;
        if (has_other_winners(election, &rules, question)) {
            problems_add(&election->problems, 0,
                         "some ballots are not a plain ranking, and the winners with%s differ from "
                         "those with%s: give the rules of this election",
                         options_of(&election->scope, &open, &recount->rules),
                         options_of(&election->scope, &open, &rules));
            return;
        }
    }
}

void open_rules_check(struct election *election, const struct recount *recount,
                      struct answer question, const struct args *args)
{
    ASSERT(election != nullptr && recount != nullptr && args != nullptr);
    check_method_and_seats(election, args);
    /* The other methods count equal ranks and gaps as the voter wrote them. */
    if (recount->rules.rule.method == TALLY_STV && problems_count(&election->problems) == 0) {
        check_ballot_rules(election, recount, question, args);
    }
}

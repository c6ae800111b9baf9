/* See election.h. */
#include "client/words/election.h"

#include "client/words/name.h"
#include "client/words/time.h"

const char *words_next_election(struct answer group)
{
    struct scope *scope = group.scope;
    struct answer election = answer_at(group, "election");
    uint64_t next_ms = answer_u64(election, "next");
    if (!answer_has(election, "track")) {
        return "";
    }
    if (answer_has(election, "proposal")) {
        return words_say(scope, "election.running", "proposal",
                         words_name(scope, WORDS_PROPOSAL, answer_text(election, "proposal")));
    }
    if (next_ms == 0) {
        return words_say(scope, "election.on_vacancies");
    }
    return words_say(scope, "election.next", "time",
                     words_have_names() ? words_date(scope, next_ms) : scope_time(scope, next_ms));
}

/* Returns a phrase about the members in a list, or "" if it is empty. */
static const char *about_members(struct answer election, const char *list, const char *id)
{
    struct scope *scope = election.scope;
    struct answer names = words_list(scope);
    answer_foreach (member, election, list) {
        words_add(names, words_name(scope, WORDS_SUBJECT, answer_text(member, "")));
    }
    return answer_count(names, "") == 0 ? ""
                                        : words_say(scope, id, "members", words_and_all(names));
}

const char *words_skipped(struct answer election)
{
    struct scope *scope = election.scope;
    struct builder text = builder_begin(scope);
    if (!answer_has(election, "reasons")) {
        return about_members(election, "skipped", "election.skipped");
    }
    for (size_t i = 0; i < answer_count(election, "skipped"); i++) {
        const char *member = answer_text(election, scope_format(scope, "skipped.%zu", i));
        const char *id = words_id(scope, "election.skipped.",
                                  answer_text(election, scope_format(scope, "reasons.%zu", i)));
        builder_add_item(&text, "; ",
                         words_say(scope, id != NULL ? id : "election.skipped", "members",
                                   words_name(scope, WORDS_MEMBER, member)));
    }
    return text.text;
}

const char *words_elected(struct answer election)
{
    return scope_join(election.scope, "; ", about_members(election, "seated", "election.seated"),
                      words_skipped(election));
}

const char *words_seated_instead(struct answer tally)
{
    struct answer election = answer_at(tally, "election");
    bool differs = answer_is(tally, "verdict.outcome", "passed")
                       ? answer_count(election, "skipped") > 0
                       : answer_is(tally, "verdict.outcome", "tied") &&
                             answer_count(tally, "result.sure") > 0;
    return differs ? scope_join(tally.scope, "; ", words_skipped(election),
                                about_members(election, "seated", "election.seated"))
                   : "";
}

const char *words_seated_in_all(struct answer tally)
{
    bool has_earlier_winners =
        answer_is(tally, "verdict.outcome", "passed") && !answer_has(tally, "to_runoff") &&
        answer_count(tally, "election.skipped") == 0 &&
        answer_count(tally, "election.seated") > answer_count(tally, "result.winners");
    if (!has_earlier_winners) {
        return "";
    }
    return about_members(answer_at(tally, "election"), "seated", "election.seated_in_all");
}

struct answer words_chosen(struct answer tally)
{
    return answer_at(tally,
                     words_seated_instead(tally)[0] != '\0' ? "election.seated" : "result.winners");
}

bool words_election_is_uncounted(struct answer proposal)
{
    static const char *const reasons[] = {"hidden_no_trustees", "hidden_roll_large",
                                          "secret_roll_small",  "secret_weights",
                                          "vote_not_opened",    "vote_too_few"};
    for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++) {
        if (answer_is(proposal, "step.reason", reasons[i])) {
            return true;
        }
    }
    return false;
}

const char *words_election(struct answer proposal)
{
    struct scope *scope = proposal.scope;
    struct answer election = answer_at(proposal, "election");
    if (!answer_has(election, "group")) {
        return "";
    }
    const char *about =
        words_say(scope, answer_has(election, "called") ? "election.called" : "election.about",
                  "seats", words_count(scope, "holders.seats", answer_u64(election, "seats")),
                  "group", words_name(scope, WORDS_GROUP, answer_text(election, "group")));
    bool has_empty_seats = answer_is(proposal, "stage", "rejected") ||
                           (answer_is(proposal, "stage", "accepted") &&
                            answer_count(election, "seated") < answer_u64(election, "seats"));
    return words_sentences(
        scope, about,
        answer_has(election, "rest") && answer_has(election, "vacant")
            ? words_say(scope, "election.rest")
            : "",
        about_members(election, "seated", "election.seated"), words_skipped(election),
        has_empty_seats ? words_say(scope, "election.repeated") : "",
        words_election_is_uncounted(proposal) ? words_say(scope, "election.way_out") : "");
}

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
        words_add(names, words_name(scope, WORDS_MEMBER, answer_text(member, "")));
    }
    return answer_count(names, "") == 0 ? ""
                                        : words_say(scope, id, "members", words_and_all(names));
}

const char *words_seated_instead(struct answer tally)
{
    struct answer election = answer_at(tally, "election");
    return answer_count(election, "skipped") == 0 || !answer_is(tally, "verdict.outcome", "passed")
               ? ""
               : scope_join(tally.scope, "; ",
                            about_members(election, "skipped", "election.skipped"),
                            about_members(election, "seated", "election.seated"));
}

const char *words_election(struct answer proposal)
{
    struct scope *scope = proposal.scope;
    struct answer election = answer_at(proposal, "election");
    if (!answer_has(election, "group")) {
        return "";
    }
    const char *about =
        words_say(scope, "election.about", "seats",
                  words_count(scope, "holders.seats", answer_u64(election, "seats")), "group",
                  words_name(scope, WORDS_GROUP, answer_text(election, "group")));
    bool has_empty_seats = answer_is(proposal, "stage", "rejected") ||
                           (answer_is(proposal, "stage", "accepted") &&
                            answer_count(election, "seated") < answer_u64(election, "seats"));
    return words_sentences(scope, about, about_members(election, "seated", "election.seated"),
                           about_members(election, "skipped", "election.skipped"),
                           has_empty_seats ? words_say(scope, "election.repeated") : "");
}

/* See force.h. */
#include "commands/voting/force.h"

#include <string.h>
#include <strings.h>

#include "client/answer/pager.h"
#include "client/words/election.h"
#include "common/base/sha256.h"
#include "common/base/state_version.h"

enum conclave_code force_of_decision(struct source *source, struct answer decision, bool *in_force)
{
    *in_force = answer_has(decision, "in_force");
    if (answer_at(decision, "in_force").json != NULL || !answer_is(decision, "outcome", "passed")) {
        return CONCLAVE_OK;
    }
    /* Without a constitution the answer has no `in_force`. Search the list of decisions in force,
     * because `superseded_by` is unreliable for options and for votes before version 4. */
    uint64_t time_ms = answer_u64(decision, "time");
    struct pager listed =
        pager_open(source, "id", "decision.list",
                   PARAMS(param_flag("in_force", true), param_number("since", time_ms),
                          param_number("until", time_ms + 1)),
                   .is_quiet = true);
    pager_foreach (item, &listed) {
        if (answer_is(item, "id", answer_text(decision, "id"))) {
            *in_force = true;
            return CONCLAVE_OK;
        }
    }
    return listed.code;
}

struct finder {
    struct source *source;
    const struct force_wish *wish;
    struct force *force;
    enum conclave_code code; /* of the first query that failed */
};

static struct answer ask(struct finder *finder, const char *method, const struct param *params)
{
    struct answer answer = source_ask(finder->source, method, params);
    finder->code = finder->code == CONCLAVE_OK ? finder->source->code : finder->code;
    return answer;
}

static void conclude(struct finder *finder, enum force_state state, const char *reason)
{
    finder->force->state = state;
    finder->force->reason = reason;
}

/* --- What is in force --- */

/* Returns whether the title has the wanted hash. Uses its size, because it may contain NUL. */
static bool has_wanted_title(const struct finder *finder, struct answer object)
{
    const json_t *text = answer_at(object, "title").json;
    uint8_t digest[SHA256_BYTES];
    if (json_string_length(text) == 0) {
        return false;
    }
    sha256(slice_of(json_string_value(text), json_string_length(text)), digest);
    return strcmp(scope_hex(object.scope, slice_of(digest, sizeof digest)), finder->wish->sha256) ==
           0;
}

/* Concludes for the accepted revision of a proposal. Its `sha256` covers text and effects. */
static void compare_revision(struct finder *finder, const char *id, uint64_t revision)
{
    const struct force_wish *wish = finder->wish;
    struct answer proposal = ask(finder, "proposal.get",
                                 PARAMS(param_text("id", id), param_number("revision", revision)));
    finder->force->proposal = answer_text(proposal, "id");
    finder->force->track = answer_text(proposal, "track");
    finder->force->category = answer_text(proposal, "category");
    finder->force->revision = revision;
    if (wish->sha256 != NULL && !answer_is(proposal, "sha256", wish->sha256)) {
        conclude(finder, FORCE_DIFFERENT,
                 answer_format(proposal, "is in force with another text: revision {revision} of "
                                         "{id} has the SHA-256 {sha256}"));
    } else if (!answer_is(proposal, "standing.state", "in_force")) {
        conclude(finder, FORCE_SUPERSEDED,
                 answer_format(proposal, "is superseded in part: {id} is no longer in force"));
    } else if (wish->track != NULL && !answer_is(proposal, "track", wish->track)) {
        conclude(finder, FORCE_DIFFERENT,
                 answer_has(proposal, "track")
                     ? answer_format(proposal, "is in force, but by the track {track}")
                     : "is in force, but by no track");
    } else if (wish->category != nullptr &&
               strcasecmp(finder->force->category, wish->category) != 0) {
        conclude(finder, FORCE_DIFFERENT, "is in force, but in another category");
    } else {
        conclude(finder, FORCE_IN_FORCE, "is in force");
    }
}

/* Concludes for a question or a winning option of a decision in force. */
static void compare_subject(struct finder *finder, struct answer subject)
{
    const char *id = answer_text(subject, "proposal");
    if (id[0] != '\0') {
        compare_revision(finder, id, answer_u64(subject, "proposal_revision"));
    } else if (finder->wish->sha256 != NULL && !has_wanted_title(finder, subject)) {
        conclude(finder, FORCE_DIFFERENT, "is in force with another text");
    } else if (finder->wish->track != NULL) {
        conclude(finder, FORCE_DIFFERENT, "is in force, but by no track");
    } else if (finder->wish->category != nullptr) {
        conclude(finder, FORCE_DIFFERENT, "is in force, but in no category");
    } else {
        conclude(finder, FORCE_IN_FORCE, "is in force");
    }
}

static bool has_won(struct answer tally, struct answer option)
{
    answer_foreach (winner, tally, "result.winners") {
        if (answer_is(option, "id", answer_text(winner, ""))) {
            return true;
        }
    }
    return false;
}

/* Returns whether the wish says which of the decision's options must have won. */
static bool names_winner(const struct force_wish *wish, struct answer decision)
{
    if (wish->winner != nullptr || answer_has(decision, "tally.options.0.member")) {
        return wish->winner != nullptr;
    }
    answer_foreach (option, decision, "tally.options") {
        if (answer_is(option, "proposal", answer_text(decision, "question"))) {
            return true;
        }
    }
    return wish->sha256 != nullptr;
}

/* Concludes for a decision in force. With options, the wanted winner decides. If only the question
 * names it, all winners must be in force, because each can be replaced alone. */
static void compare_decision(struct finder *finder, struct answer decision)
{
    struct answer tally = answer_at(decision, "tally");
    const char *winner = finder->wish->winner;
    if (answer_count(tally, "options") > 0 && !names_winner(finder->wish, decision)) {
        conclude(finder, FORCE_DIFFERENT,
                 "is decided, but has options: name the one that must have won with --winner");
        return;
    }
    /* In an election the election's own proposal is in force, and never a nomination. */
    if (answer_count(tally, "options") == 0 || answer_has(tally, "options.0.member")) {
        compare_subject(finder, tally);
        return;
    }
    conclude(finder, FORCE_DIFFERENT, "is in force with another text");
    answer_foreach (option, tally, "options") {
        /* A track names the question after its main proposal, but any member can add a rival. */
        if (finder->wish->sha256 == NULL && winner == nullptr && !has_won(tally, option) &&
            answer_is(option, "proposal", answer_text(decision, "question"))) {
            conclude(finder, FORCE_DIFFERENT,
                     answer_format(option, "is in force, but {proposal} has lost to a rival text"));
            return;
        }
        if (!has_won(tally, option) || (winner != nullptr && !answer_is(option, "id", winner))) {
            continue;
        }
        compare_subject(finder, option);
        enum force_state state = finder->force->state;
        if (finder->wish->sha256 != NULL ? state != FORCE_DIFFERENT : state != FORCE_IN_FORCE) {
            return;
        }
    }
}

/* --- Decisions --- */

static bool is_undecided(struct answer proposal)
{
    return answer_is(proposal, "stage", "submitted") || answer_is(proposal, "stage", "voting") ||
           answer_is(proposal, "stage", "revision");
}

/* Concludes for a decision that passed under a constitution, and was never enacted. */
static void judge_not_enacted(struct finder *finder, struct answer decision)
{
    const char *id = answer_text(decision, "tally.proposal");
    struct answer proposal = id[0] == '\0'
                                 ? answer_borrow(decision.scope, NULL)
                                 : ask(finder, "proposal.get", PARAMS(param_text("id", id)));
    if (is_undecided(proposal) &&
        answer_u64(proposal, "revision") == answer_u64(decision, "tally.proposal_revision")) {
        conclude(finder, FORCE_OPEN, "has passed, but is not enacted yet");
    } else {
        conclude(finder, FORCE_FAILED,
                 "has passed, but no proposal was enacted by this vote: check the proposal itself");
    }
}

static void judge_decision(struct finder *finder, struct answer decision)
{
    struct force *force = finder->force;
    bool in_force;
    force->outcome = answer_text(decision, "outcome");
    force->proposal = answer_text(decision, "tally.proposal");
    force->policy = answer_text(decision, "tally.policy");
    force->winners = words_chosen(answer_at(decision, "tally"));
    finder->code = force_of_decision(finder->source, decision, &in_force);
    if (in_force) {
        compare_decision(finder, decision);
    } else if (!answer_is(decision, "outcome", "passed")) {
        conclude(finder, FORCE_FAILED,
                 answer_format(decision, "did not pass: its outcome is {outcome}"));
    } else if (!answer_is(decision, "replaced_by", "")) {
        conclude(finder, FORCE_SUPERSEDED,
                 answer_format(decision, "is superseded by {replaced_by}"));
    } else if (!answer_is(decision, "superseded_by", "")) {
        conclude(finder, FORCE_SUPERSEDED,
                 answer_format(decision, "is superseded by {superseded_by}"));
    } else if (!answer_has(decision, "constitution") || answer_has(decision, "enacted_index")) {
        conclude(finder, FORCE_SUPERSEDED, "is superseded");
    } else {
        judge_not_enacted(finder, decision);
    }
}

/* Asks for the decision "POLL/QUESTION". */
static struct answer ask_decision(struct finder *finder, const char *id)
{
    size_t size = strcspn(id, "/");
    return ask(finder, "decision.get",
               PARAMS(param_text("poll", scope_copy(finder->source->scope, slice_of(id, size))),
                      param_text("question", id + size + 1)));
}

static void find_decision(struct finder *finder)
{
    const char *id = finder->wish->id;
    size_t size = strcspn(id, "/");
    struct answer poll =
        ask(finder, "poll.get",
            PARAMS(param_text("id", scope_copy(finder->source->scope, slice_of(id, size)))));
    bool has_question = false;
    answer_foreach (question, poll, "questions") {
        has_question = has_question || answer_is(question, "question", id + size + 1);
    }
    finder->force->decision = id;
    if (!has_question) {
        finder->code = finder->code == CONCLAVE_OK ? CONCLAVE_NOT_FOUND : finder->code;
    } else if (answer_has(poll, "straw")) {
        conclude(finder, FORCE_FAILED, "is a straw poll, which is never in force");
    } else if (answer_is(poll, "state", "open")) {
        conclude(finder, FORCE_OPEN,
                 answer_is(poll, "hidden.phase", "opening")
                     ? "is open: the trustees are counting its ballots"
                     : "is open: its poll has not closed");
    } else {
        struct answer decision = ask_decision(finder, id);
        if (decision.json != NULL) {
            judge_decision(finder, decision);
        }
    }
}

/* --- Proposals --- */

/* Returns the revision of a proposal that a decision has accepted, or 0. */
static uint64_t find_revision(struct answer decision, const char *proposal)
{
    answer_foreach (option, decision, "tally.options") {
        if (answer_is(option, "proposal", proposal)) {
            return answer_u64(option, "proposal_revision");
        }
    }
    return answer_is(decision, "tally.proposal", proposal)
               ? answer_u64(decision, "tally.proposal_revision")
               : 0;
}

static void find_proposal(struct finder *finder)
{
    struct force *force = finder->force;
    const char *id = finder->wish->id;
    struct answer proposal = ask(finder, "proposal.get", PARAMS(param_text("id", id)));
    force->proposal = id;
    force->track = answer_text(proposal, "track");
    force->category = answer_text(proposal, "category");
    force->decision = answer_text(proposal, "standing.decision");
    force->outcome = force->decision[0] == '\0' ? "" : "passed";
    struct answer decision = force->decision[0] == '\0' ? answer_borrow(proposal.scope, nullptr)
                                                        : ask_decision(finder, force->decision);
    force->policy = answer_text(decision, "tally.policy");
    force->winners = words_chosen(answer_at(decision, "tally"));
    if (answer_is(proposal, "standing.state", "in_force")) {
        /* A later revision may wait for another vote, while the accepted one stays in force. */
        compare_revision(finder, id,
                         force->decision[0] == '\0' ? answer_u64(proposal, "revision")
                                                    : find_revision(decision, id));
    } else if (answer_has(proposal, "standing")) {
        conclude(finder, FORCE_SUPERSEDED,
                 answer_format(proposal, "is superseded by {standing.superseded_by}"));
    } else if (is_undecided(proposal)) {
        conclude(
            finder, FORCE_OPEN,
            answer_format(proposal, "is open: its stage is {stage}[, in the step {step.name}]"));
    } else if (answer_is(proposal, "stage", "accepted")) {
        conclude(finder, FORCE_FAILED, "has only acted on another proposal, and is never in force");
    } else {
        conclude(finder, FORCE_FAILED, answer_format(proposal, "was {stage}"));
    }
}

/* Returns the log time of the vote, or of the enactment if that came later. */
static uint64_t find_since(struct finder *finder)
{
    const struct force *force = finder->force;
    uint64_t since_ms = 0;
    if (force->decision[0] != '\0') {
        since_ms = answer_u64(ask_decision(finder, force->decision), "time");
    }
    if (force->proposal[0] == '\0') {
        return since_ms;
    }
    const struct param *params = PARAMS(param_text("id", force->proposal));
    uint64_t enacted_ms = answer_u64(ask(finder, "proposal.get", params), "standing.enacted");
    struct pager steps =
        pager_open(finder->source, "id", "proposal.steps", params, .is_quiet = true);
    pager_foreach (step, &steps) {
        if (answer_is(step, "kind", "enact") && answer_is(step, "end", "done")) {
            enacted_ms = answer_u64(step, "until");
        }
    }
    finder->code = finder->code == CONCLAVE_OK ? steps.code : finder->code;
    return enacted_ms > since_ms ? enacted_ms : since_ms;
}

struct force force_blank(struct scope *scope)
{
    return (struct force){.state = FORCE_FAILED,
                          .reason = "",
                          .decision = "",
                          .outcome = "",
                          .proposal = "",
                          .track = "",
                          .category = "",
                          .policy = "",
                          .winners = answer_borrow(scope, NULL)};
}

enum conclave_code force_find(struct source *source, const struct force_wish *wish,
                              struct force *force)
{
    ASSERT(source != NULL && wish != NULL && force != NULL);
    struct finder finder = {.source = source, .wish = wish, .force = force};
    *force = force_blank(source->scope);
    if (answer_u64(ask(&finder, "cluster.get", NULL), "rules") < STATE_VERSION_4) {
        return finder.code == CONCLAVE_OK ? CONCLAVE_NOT_SUPPORTED : finder.code;
    }
    if (strchr(wish->id, '/') != NULL) {
        find_decision(&finder);
    } else {
        find_proposal(&finder);
    }
    bool is_decided = force->state == FORCE_IN_FORCE || force->state == FORCE_DIFFERENT;
    if (is_decided && wish->winner != nullptr &&
        !answer_contains(force->winners, "", wish->winner)) {
        conclude(&finder, FORCE_DIFFERENT,
                 scope_format(source->scope, "is decided, but %s has not won", wish->winner));
    }
    if (force->state == FORCE_IN_FORCE) {
        force->since_ms = find_since(&finder);
    }
    return source->scope->failed ? CONCLAVE_NO_MEMORY : finder.code;
}

/* The motions in the minutes. A motion is a proposal whose discussion or vote began in the sitting,
 * together with its attached proposals. Its result is its state at the end of the sitting, so later
 * meetings do not change the minutes. */
#include <string.h>

#include <conclave/limits.h>

#include "client/answer/fields.h"
#include "client/answer/pager.h"
#include "client/constitution/planner.h"
#include "client/report/compose.h"
#include "client/report/minutes/minutes_parts.h"
#include "client/report/minutes/passages.h"
#include "client/words/account.h"
#include "client/words/effect.h"
#include "client/words/election.h"
#include "client/words/name.h"
#include "client/words/outcome.h"
#include "client/words/result.h"

#define REVIEWS_MAX  1000u
#define STEPS_MAX    5000u
#define ATTACHED_MAX 500u
#define VOTES_MAX    200u
#define VOTERS_MAX   2000u
/* A step that ends within this time after the last vote still belongs to the sitting. */
#define CONSEQUENCE_MS 60000u

struct motion {
    struct minute_taker *taker;
    struct answer proposal; /* the revision that first came before the meeting */
    struct answer latest;   /* its last wording in the sitting, or the rival text that has won */
    struct answer entries;
    struct answer voted; /* the ids of the attached proposals that came to a vote */
    uint64_t step;       /* the number of the last step that began in the sitting, or 0 */
    const char *round;   /* of an election: the id of the message for its next vote */
    uint64_t first_ms;   /* when the motion first came up */
    uint64_t end_ms;     /* a step that ends after this time does not belong to the sitting */
};

/* Returns a revision of a proposal. If the text is archived, returns the proposal without it. */
static struct answer ask_proposal(struct minute_taker *taker, const char *id, uint64_t revision)
{
    struct answer found = answer_borrow(taker->scope, NULL);
    for (int brief = 0; brief <= 1 && !taker->has_failed && found.json == NULL; brief++) {
        found = source_ask(taker->source, "proposal.get",
                           PARAMS(param_text("id", id), param_number("revision", revision),
                                  param_flag("brief", brief == 1)),
                           .may_be_archived = brief == 0);
        taker->is_cut = taker->is_cut || brief == 1;
        taker->has_failed = found.json == NULL &&
                            (brief == 1 || taker->source->code != CONCLAVE_ARCHIVED);
    }
    return found;
}

/* Says who submitted a proposal, and who had approved its first review by `until_ms`. */
static const char *movers_of(struct minute_taker *taker, struct answer proposal, uint64_t until_ms)
{
    struct scope *scope = taker->scope;
    const char *author = answer_text(proposal, "history.0.author");
    struct answer ids = words_list(scope);
    struct answer names = words_list(scope);
    struct answer reviews = minute_taker_list(taker, "proposal.reviews", "id",
                                              PARAMS(param_text("id", answer_text(proposal, "id"))),
                                              REVIEWS_MAX);
    answer_foreach (review, reviews, "") {
        const char *member = answer_text(review, "member");
        if (answer_is(review, "verdict", "approve") && answer_u64(review, "time") <= until_ms &&
            answer_is(review, "step", answer_text(reviews, "0.step")) &&
            !answer_contains(ids, "", member)) {
            words_add(ids, member);
            words_add(names, words_name(scope, WORDS_MEMBER, member));
        }
    }
    return words_commas(scope,
                        author[0] == '\0' ? ""
                                          : words_say(scope, "minutes.moved", "name",
                                                      words_name(scope, WORDS_MEMBER, author)),
                        answer_count(names, "") == 0
                            ? ""
                            : words_say(scope, "minutes.seconded", "names", words_and(names)));
}

/* Returns the effects of a proposal as sentences. Omits the first effect of an amendment or
 * option, which only attaches it. */
static struct answer effects_of(struct minute_taker *taker, struct answer proposal)
{
    struct answer lines = words_list(proposal.scope);
    bool skips_first = answer_has(proposal, "attachment") && !answer_has(proposal, "attachment.to");
    answer_foreach (effect, proposal, "effects") {
        if (effect_index > 0 || !skips_first) {
            words_add(lines,
                      words_sentence(proposal.scope, words_say(proposal.scope, "minutes.effect",
                                                               "effect", words_effect(effect))));
        }
    }
    struct answer changes = planner_changes(taker->source, answer_at(proposal, "effects"));
    taker->has_failed = taker->has_failed || changes.json == NULL;
    words_add_all(lines, changes);
    return lines;
}

static const char *title_line(struct scope *scope, const char *id, const char *title)
{
    const char *quoted = words_say(scope, "text.title", "title", title);
    return words_sentence(scope, words_say(scope, id, "title", quoted));
}

static struct answer last_of(struct answer entries)
{
    return answer_item(entries, answer_count(entries, "") - 1);
}

/* Appends an entry, and returns its list of details. */
static struct answer add_entry(struct motion *motion, uint64_t time_ms, const char *text)
{
    return minute_taker_entry(motion->taker, motion->entries, time_ms,
                              words_sentence(motion->taker->scope, text), "");
}

/* Lets the last entry show only the passage that `after` changes, so that a preamble stands once.
 */
static void quote_change(struct motion *motion, struct answer before, struct answer after)
{
    struct scope *scope = motion->taker->scope;
    struct passages passages =
        passages_that_differ(scope, answer_text(before, "body"), answer_text(after, "body"));
    compose_set(last_of(motion->entries),
                PARAMS(compose_value("struck", minute_taker_quote(scope, passages.before)),
                       param_text("struck_label", words_say(scope, "minutes.struck")),
                       compose_value("quote", minute_taker_quote(scope, passages.after)),
                       param_text("quote_label", words_say(scope, "minutes.inserted"))));
}

/* --- Votes --- */

/* Returns when a poll stopped taking ballots, or 0 if it is open. */
static uint64_t end_of(struct answer poll)
{
    uint64_t deadline_ms = answer_u64(poll, "closes_at");
    uint64_t counted_ms = answer_u64(poll, "closed_at");
    return counted_ms < deadline_ms ? counted_ms : deadline_ms;
}

/* The entry of a vote has the time of its opening, so its end needs a line. */
static const char *describe_end(const struct minute_taker *taker, struct answer poll)
{
    return words_say(taker->scope, "minutes.open_until", "time",
                     minute_taker_time(taker, end_of(poll)));
}

/* Adds a line for each delegate, with the members whose votes that delegate carried. */
static void add_represented(struct minute_taker *taker, struct answer texts, struct answer poll)
{
    struct scope *scope = taker->scope;
    if (answer_u64(poll, "delegation.carried.0") == 0) {
        return;
    }
    struct answer by_delegate = compose_object(scope, NULL);
    struct answer roll = minute_taker_list(taker, "poll.roll", "member",
                                           PARAMS(param_text("id", answer_text(poll, "id"))),
                                           VOTERS_MAX);
    answer_foreach (voter, roll, "") {
        if (answer_has(voter, "carried_by")) {
            words_add(answer_field_array(by_delegate, answer_text(voter, "carried_by")),
                      words_name(scope, WORDS_MEMBER, answer_text(voter, "member")));
        }
    }
    answer_foreach_field (delegate, names, by_delegate, "") {
        words_add(texts, words_say(scope, "minutes.represented", "name",
                                   words_name(scope, WORDS_MEMBER, delegate), "names",
                                   words_and_all(names)));
    }
}

/* Adds the figures of a vote, and what was unusual. Omits them while they can still change. */
static void add_tally(struct minute_taker *taker, struct answer lines, struct answer poll,
                      struct answer tally)
{
    const struct account account = account_of(poll, tally, WORDS_TITLES);
    if (!answer_is(poll, "state", "closed")) {
        return;
    }
    struct answer texts = account_figures(&account);
    words_add_all(texts, words_stages(account.question));
    words_add(texts, describe_end(taker, poll));
    words_add_all(texts, account_remarks(&account));
    add_represented(taker, texts, poll);
    answer_foreach (line, texts, "") {
        words_add(lines, words_sentence(lines.scope, answer_text(line, "")));
    }
}

static void add_figures(struct minute_taker *taker, struct answer lines, struct answer poll)
{
    add_tally(taker, lines, poll, answer_at(poll, "questions.0"));
}

static struct answer ask_poll(struct minute_taker *taker, struct answer item)
{
    if (taker->has_failed || answer_is(item, "poll", "")) {
        return answer_borrow(taker->scope, NULL);
    }
    struct answer poll =
        source_ask(taker->source, "poll.get", PARAMS(param_text("id", answer_text(item, "poll"))));
    taker->has_failed = poll.json == NULL;
    words_add(taker->polls, answer_text(item, "poll"));
    return poll;
}

/* Returns the poll of an item of the sitting, which lasts until that poll has ended. */
static struct answer follow_poll(struct motion *motion, struct answer item)
{
    struct minute_taker *taker = motion->taker;
    struct answer poll = ask_poll(taker, item);
    uint64_t begin_ms = answer_u64(item, "time");
    if (begin_ms >= answer_u64(taker->sitting, "until")) {
        taker->overtime_ms = end_of(poll) > begin_ms ? end_of(poll) : begin_ms;
    }
    uint64_t end_ms = answer_u64(poll, "closed_at") + CONSEQUENCE_MS;
    motion->end_ms = end_ms > motion->end_ms ? end_ms : motion->end_ms;
    return poll;
}

static const char *verdict_on(struct answer poll, struct answer tally)
{
    const char *outcome = answer_text(tally, "verdict.outcome");
    return answer_is(poll, "state", "open") || outcome[0] == '\0'
               ? words_say(poll.scope, "minutes.vote_open")
               : words_verdict(tally, outcome);
}

static const char *verdict_of(struct answer poll)
{
    return verdict_on(poll, answer_at(poll, "questions.0"));
}

static bool is_theirs(const struct minute_taker *taker, struct answer poll)
{
    return answer_has(taker->sitting, "group")
               ? answer_contains(poll, "electorate", answer_text(taker->sitting, "group"))
               : answer_count(poll, "electorate") == 0;
}

/* Adds an entry with the result of a question that came before no meeting. */
static void add_other_result(struct minute_taker *taker, struct answer entries, struct answer poll,
                             struct answer tally)
{
    struct scope *scope = taker->scope;
    struct account account = account_of(poll, tally, WORDS_TITLES);
    if (!answer_is(tally, "proposal", "")) {
        account.proposal = ask_proposal(taker, answer_text(tally, "proposal"),
                                        answer_u64(tally, "proposal_revision"));
    }
    const char *text = words_say(scope, "mail.result.line", "question", account_title(&account),
                                 "outcome",
                                 words_verdict(tally, answer_text(tally, "verdict.outcome")));
    struct answer lines =
        minute_taker_entry(taker, entries, answer_u64(poll, "opened_at"), text, "");
    compose_set(last_of(entries), PARAMS(compose_text_at("wording", account.proposal, "body")));
    words_add_all(lines, effects_of(taker, account.proposal));
    add_tally(taker, lines, poll, tally);
}

static void add_other_vote(struct minute_taker *taker, struct answer entries, struct answer listed)
{
    struct scope *scope = taker->scope;
    if (answer_is(listed, "state", "open") ||
        answer_u64(listed, "closed_at") > answer_u64(taker->sitting, "until")) {
        bool is_over = answer_is(taker->sitting, "state", "over");
        const char *title = words_note(scope, words_of_title(scope, answer_text(listed, "title")),
                                       account_notes_of(listed));
        words_add(minute_taker_entry(taker, entries, answer_u64(listed, "opened_at"), title, ""),
                  words_sentence(scope, words_say(scope, is_over ? "minutes.undecided"
                                                                 : "minutes.vote_open")));
        return;
    }
    struct answer poll =
        ask_poll(taker, compose_object(scope, PARAMS(compose_text_at("poll", listed, "id"))));
    answer_foreach (tally, poll, "questions") {
        add_other_result(taker, entries, poll, tally);
    }
}

struct answer minute_taker_other_votes(struct minute_taker *taker)
{
    struct answer entries = compose_array(taker->scope);
    uint64_t at_ms = answer_u64(taker->sitting, "at");
    struct answer found = compose_array(taker->scope);
    /* A poll has at most two rounds, so one that ended later was not open in the meeting. */
    uint64_t latest_ms = at_ms + LIMIT_MEETING_MS +
                         2 * (LIMIT_POLL_DURATION_MS + LIMIT_OPEN_WITHIN_MOST_MS);
    struct pager polls =
        pager_open(taker->source, "id", "poll.list",
                   PARAMS(param_number("since", at_ms), param_number("until", latest_ms),
                          param_flag("recent", true), param_flag("binding", true)));
    if (taker->has_failed) {
        return entries;
    }
    pager_foreach (poll, &polls) {
        if (answer_u64(poll, "opened_at") >= answer_u64(taker->sitting, "until") ||
            answer_u64(poll, "closes_at") <= at_ms || !is_theirs(taker, poll) ||
            answer_contains(taker->polls, "", answer_text(poll, "id"))) {
            continue;
        }
        if (answer_count(found, "") == VOTES_MAX) {
            taker->is_cut = true;
            break;
        }
        compose_add_value(found, poll);
    }
    compose_sort(found, "", "id");
    answer_foreach (poll, found, "") {
        add_other_vote(taker, entries, poll);
    }
    taker->has_failed = taker->has_failed || polls.code != CONCLAVE_OK;
    compose_sort(entries, "time", "");
    return entries;
}

void minute_taker_straw_poll(struct minute_taker *taker, struct answer entries, struct answer event)
{
    struct scope *scope = taker->scope;
    struct answer poll = ask_poll(taker, event);
    if (!answer_has(poll, "straw") || !is_theirs(taker, poll)) {
        return;
    }
    answer_foreach (tally, poll, "questions") {
        const char *text =
            words_say(scope, "minutes.asked", "name",
                      words_name(scope, WORDS_MEMBER, answer_text(poll, "author")), "title",
                      answer_text(answer_is(tally, "title", "") ? poll : tally, "title"), "verdict",
                      verdict_on(poll, tally));
        add_tally(taker,
                  minute_taker_entry(taker, entries, answer_u64(event, "time"),
                                     words_sentence(scope, text), ""),
                  poll, tally);
    }
}

/* --- Entries --- */

/* Adds an attached proposal, with the seconders that it had at `seconded_ms`. */
static struct answer add_attached(struct motion *motion, struct answer attached, uint64_t time_ms,
                                  uint64_t seconded_ms, const char *verdict)
{
    struct scope *scope = attached.scope;
    const char *kind = answer_text(attached, "attachment.kind");
    const char *text = words_say(scope, "minutes.attached", "kind",
                                 words_lookup(scope, "minutes.attached_kind.", kind, kind), "title",
                                 answer_text(attached, "title"), "verdict", verdict);
    struct answer lines = add_entry(motion, time_ms, text);
    if (strcmp(kind, "amendment") == 0) {
        quote_change(motion,
                     ask_proposal(motion->taker, answer_text(attached, "attachment.main"),
                                  answer_u64(attached, "attachment.revision")),
                     attached);
    } else {
        compose_set(last_of(motion->entries),
                    PARAMS(compose_value(
                        "quote", minute_taker_quote(scope, answer_text(attached, "body")))));
    }
    struct answer amends = answer_field(answer_at(attached, "effects.0"), "proposal.amend");
    if (answer_has(amends, "title")) {
        words_add(lines, title_line(scope, "minutes.new_title", answer_text(amends, "title")));
    }
    words_add(lines, words_sentence(scope, movers_of(motion->taker, attached, seconded_ms)));
    words_add_all(lines, effects_of(motion->taker, attached));
    return lines;
}

static void add_nomination(struct motion *motion, struct answer nomination, uint64_t time_ms)
{
    struct scope *scope = nomination.scope;
    const char *author = answer_text(nomination, "history.0.author");
    const char *candidate = answer_has(nomination, "member") ? answer_text(nomination, "member")
                                                             : author;
    const char *id = strcmp(candidate, author) == 0 ? "minutes.stood" : "minutes.nominated";
    (void)add_entry(motion, time_ms,
                    words_say(scope, id, "name", words_name(scope, WORDS_MEMBER, author),
                              "candidate", words_name(scope, WORDS_SUBJECT, candidate)));
}

static void add_attached_vote(struct motion *motion, struct answer item, struct answer attached)
{
    struct answer poll = follow_poll(motion, item);
    uint64_t time_ms = answer_u64(item, "time");
    add_figures(motion->taker, add_attached(motion, attached, time_ms, time_ms, verdict_of(poll)),
                poll);
    words_add(motion->voted, answer_text(attached, "id"));
}

/* Returns the sentence for a step of an election. `poll` is missing for its nominations. */
static const char *election_step(struct motion *motion, struct answer poll)
{
    struct scope *scope = motion->taker->scope;
    struct answer tally = answer_at(poll, "questions.0");
    if (poll.json == NULL) {
        return words_say(scope, "minutes.nominations");
    }
    const char *id = motion->round;
    if (answer_has(tally, "to_runoff") || answer_is(tally, "verdict.outcome", "tied")) {
        motion->round = "minutes.runoff";
    }
    const struct account account = account_of(poll, tally, WORDS_TITLES);
    struct answer winners = account_chosen(&account);
    const char *verdict = verdict_of(poll);
    if (answer_is(poll, "state", "closed") && answer_count(winners, "") > 0) {
        verdict = words_say(scope, "decided.chosen", "winners", words_and_all(winners));
    }
    return words_say(scope, id, "verdict", verdict);
}

/* Adds a step of the motion itself. `proposal` is its revision then. */
static void add_own_step(struct motion *motion, struct answer item, struct answer proposal)
{
    struct scope *scope = motion->taker->scope;
    struct answer before = motion->latest;
    bool is_changed = answer_u64(proposal, "revision") != answer_u64(before, "revision");
    bool is_amended = answer_has(proposal, "amended");
    motion->latest = proposal;
    motion->step = answer_u64(item, "step");
    struct answer poll = follow_poll(motion, item);
    const char *text = words_say(scope, is_changed ? "minutes.debate_revised" : "minutes.debate");
    if (answer_has(proposal, "election")) {
        text = election_step(motion, poll);
    } else if (!answer_is(item, "poll", "")) {
        text = words_say(scope, is_changed || is_amended ? "minutes.vote_amended" : "minutes.vote",
                         "verdict", verdict_of(poll));
    }
    add_figures(motion->taker, add_entry(motion, answer_u64(item, "time"), text), poll);
    if (is_changed && !is_amended) { /* an amendment has an entry of its own */
        quote_change(motion, before, proposal);
    }
    struct answer tally = answer_at(poll, "questions.0");
    if (answer_has(tally, "chosen")) {
        motion->latest = ask_proposal(motion->taker, answer_text(tally, "proposal"),
                                      answer_u64(tally, "proposal_revision"));
    }
}

/* Takes the text that an amendment has written in the sitting, if no step of the motion followed.
 */
static void take_last_amendment(struct motion *motion)
{
    uint64_t revision = 0;
    answer_foreach (each, motion->proposal, "history") {
        if (answer_u64(each, "time") <= motion->end_ms) {
            revision = answer_u64(each, "revision");
        }
    }
    if (!answer_has(motion->latest, "attachment") &&
        revision > answer_u64(motion->latest, "revision")) {
        struct answer later =
            ask_proposal(motion->taker, answer_text(motion->proposal, "id"), revision);
        if (answer_has(later, "amended")) {
            motion->latest = later;
        }
    }
}

/* Adds the other proposals that were attached during the sitting. If the vote on one needed no
 * meeting, it can still have ended during the sitting. */
static void add_other_attached(struct motion *motion)
{
    struct minute_taker *taker = motion->taker;
    struct answer all = minute_taker_list(
        taker, "proposal.list", "id",
        PARAMS(param_text("main", answer_text(motion->proposal, "id"))), ATTACHED_MAX);
    answer_foreach (listed, all, "") {
        uint64_t time_ms = answer_u64(listed, "time");
        uint64_t until_ms = minute_taker_end_ms(taker);
        if (time_ms < answer_u64(taker->sitting, "at") || time_ms >= until_ms ||
            answer_contains(motion->voted, "", answer_text(listed, "id"))) {
            continue;
        }
        struct answer attached = ask_proposal(taker, answer_text(listed, "id"), 1);
        struct answer poll = ask_poll(taker, listed);
        if (answer_is(attached, "attachment.kind", "nomination")) {
            add_nomination(motion, attached, time_ms);
        } else if (answer_is(poll, "state", "closed") && answer_u64(poll, "closed_at") < until_ms) {
            add_figures(motion->taker,
                        add_attached(motion, attached, time_ms, until_ms, verdict_of(poll)), poll);
        } else {
            const char *id = poll.json == NULL ? "minutes.not_voted" : "minutes.undecided";
            (void)add_attached(motion, attached, time_ms, until_ms, words_say(taker->scope, id));
        }
    }
}

/* --- The result --- */

/* Says what became of a motion that has passed its vote. `enact` is the step after that vote. */
static const char *enactment_of(const struct motion *motion, struct answer enact, const char **tone)
{
    struct scope *scope = motion->taker->scope;
    if (answer_is(enact, "end", "done")) {
        *tone = "good";
        if (answer_has(motion->proposal, "election")) {
            return words_elected(answer_at(motion->proposal, "election"));
        }
        return words_say(scope, "minutes.carried_out", "time",
                         minute_taker_time(motion->taker, answer_u64(enact, "until")));
    }
    bool waits = answer_is(enact, "end", "") || answer_is(enact, "end", "restarted");
    *tone = waits ? "good" : "bad";
    return words_say(scope, waits ? "outcome.waits" : "outcome.void");
}

/* Returns the index of the motion's last step in the sitting. If only attached proposals came up,
 * returns the step that the motion was in at that time. */
static size_t last_step_of(const struct motion *motion, struct answer steps)
{
    size_t last = 0;
    answer_foreach (step, steps, "") {
        last = answer_u64(step, "since") <= motion->first_ms ? step_index : last;
    }
    if (motion->step > 0) {
        last = (size_t)motion->step - 1;
    }
    /* The vote of an election can end without a poll, for example if nobody stands. */
    struct answer next = answer_item(steps, last + 1);
    if (answer_has(motion->proposal, "election") && answer_is(next, "kind", "vote") &&
        !answer_is(next, "end", "") && answer_u64(next, "until") <= motion->end_ms) {
        return last + 1;
    }
    return last;
}

static const char *result_of(const struct motion *motion, const char **tone)
{
    struct minute_taker *taker = motion->taker;
    struct scope *scope = taker->scope;
    struct answer steps =
        minute_taker_list(taker, "proposal.steps", "id",
                          PARAMS(param_text("id", answer_text(motion->proposal, "id"))), STEPS_MAX);
    size_t last = last_step_of(motion, steps);
    struct answer step = answer_item(steps, last);
    struct answer next = answer_item(steps, last + 1);
    const char *end = answer_text(step, "end");
    *tone = "plain";
    if (end[0] == '\0' || answer_u64(step, "until") > motion->end_ms ||
        strcmp(end, "repeated") == 0 || strcmp(end, "revised") == 0) {
        return words_say(scope, answer_is(taker->sitting, "state", "over") ? "minutes.undecided"
                                                                           : "minutes.pending");
    }
    const char *id = words_id(scope, "minutes.end.", end);
    if (answer_has(motion->proposal, "election") && strcmp(end, "rejected") == 0) {
        id = "minutes.nobody_elected";
    }
    if (id != NULL) {
        *tone = strcmp(end, "rejected") == 0 ? "bad" : "warn";
        return words_say(scope, id);
    }
    return answer_is(next, "kind", "enact")
               ? enactment_of(motion, next, tone)
               : words_say(scope, "minutes.goes_on", "step",
                           words_of_name(scope, answer_text(next, "step")));
}

/* --- Motions --- */

/* `items` has the motion's items of meeting.business, each with its proposal in `shown`. */
static struct answer motion_of(struct minute_taker *taker, const char *id, struct answer items)
{
    struct scope *scope = taker->scope;
    struct answer first = answer_item(items, 0);
    struct motion motion = {.taker = taker,
                            .proposal = answer_at(first, "shown"),
                            .entries = compose_array(scope),
                            .voted = words_list(scope),
                            .round = "minutes.ballot",
                            .first_ms = answer_u64(first, "time"),
                            .end_ms = answer_u64(taker->sitting, "until")};
    if (!answer_is(first, "proposal", id)) {
        motion.proposal = ask_proposal(taker, id, answer_u64(first, "shown.attachment.revision"));
    }
    motion.latest = motion.proposal;
    answer_foreach (item, items, "") {
        if (answer_is(item, "proposal", id)) {
            add_own_step(&motion, item, answer_at(item, "shown"));
        } else if (!answer_is(item, "poll", "")) {
            add_attached_vote(&motion, item, answer_at(item, "shown"));
        }
    }
    add_other_attached(&motion);
    take_last_amendment(&motion);
    compose_sort(motion.entries, "time", "");
    const char *tone;
    const char *result = words_sentence(scope, result_of(&motion, &tone));
    const char *movers = words_sentence(scope, movers_of(taker, motion.proposal, motion.first_ms));
    bool is_rival = !answer_is(motion.latest, "id", id);
    const char *announced = answer_text(motion.proposal, "title");
    const char *name = answer_text(is_rival ? motion.proposal : motion.latest, "title");
    if (strcmp(name, announced) != 0) {
        movers = scope_join(scope, " ", title_line(scope, "minutes.announced", announced), movers);
    }
    const char *title = words_note(scope, name,
                                   is_rival ? words_say(scope, "minutes.rival_won", "title",
                                                        answer_text(motion.latest, "title"))
                                            : account_notes_of(motion.latest));
    bool is_as_moved = answer_is(motion.latest, "sha256", answer_text(motion.proposal, "sha256"));
    const char *label = is_as_moved ? "" : words_say(scope, "minutes.final_wording");
    return compose_object(
        scope,
        PARAMS(
            param_text("proposal", id), param_text("title", title), param_text("movers", movers),
            compose_value("quote", minute_taker_quote(scope, answer_text(motion.latest, "body"))),
            param_text("wording_label", label), compose_text_at("wording", motion.latest, "body"),
            compose_value("lines", effects_of(taker, motion.latest)),
            compose_value("entries", motion.entries), param_text("result", result),
            param_text("tone", tone)));
}

struct answer minute_taker_motions(struct minute_taker *taker, struct answer business)
{
    struct answer by_motion = compose_object(taker->scope, NULL);
    struct answer motions = compose_array(taker->scope);
    answer_foreach (item, business, "") {
        struct answer shown =
            ask_proposal(taker, answer_text(item, "proposal"), answer_u64(item, "revision"));
        const char *id = answer_has(shown, "attachment") ? answer_text(shown, "attachment.main")
                                                         : answer_text(item, "proposal");
        if (answer_field(by_motion, id).json == NULL) {
            compose_set(by_motion, PARAMS(compose_value(id, compose_array(taker->scope))));
        }
        compose_set(item, PARAMS(compose_value("shown", shown)));
        compose_add_value(answer_field(by_motion, id), item);
    }
    answer_foreach_field (id, items, by_motion, "") {
        compose_add_value(motions, motion_of(taker, id, items));
    }
    return motions;
}

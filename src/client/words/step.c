/* See step.h. */
#include "client/words/step.h"

#include <string.h>

#include "client/words/attached.h"
#include "client/words/condition.h"
#include "client/words/delegation.h"
#include "client/words/flow.h"
#include "client/words/group.h"
#include "client/words/meeting.h"
#include "client/words/name.h"
#include "client/words/option.h"
#include "client/words/review.h"
#include "client/words/time.h"

/* Returns the groups of a step of a constitution. A file has them in `by`, and an answer in `path`.
 */
static struct answer groups_of(struct answer step, const char *path)
{
    return answer_at(step, json_is_array(answer_at(step, "by").json) ? "by" : path);
}

static bool is_for_sponsors(struct answer step)
{
    return answer_has(step, "sponsors") || answer_is(step, "objections", "ignore");
}

/* Names the reviewers of a step: "a chair", "technical experts". */
static const char *reviewers(struct answer step)
{
    static const char expert[] = "expert:";
    struct answer groups = groups_of(step, "groups");
    if (answer_count(groups, "") == 1 && answer_is(groups, "0", "members")) {
        return words_say(step.scope, "step.by_members"); /* "all" would mean that each must */
    }
    if (answer_count(groups, "") > 0) {
        return words_holders(groups);
    }
    const char *by = words_label(answer_text(step, "by"));
    if (strncmp(by, expert, strlen(expert)) == 0) {
        return words_say(step.scope, "step.by_experts", "domain", by + strlen(expert));
    }
    return words_say(step.scope, strcmp(by, "chair") == 0 ? "step.by_chair" : "step.by_role",
                     "role", by);
}

/* Returns a message with the number at `path`, or "" if the number is 0. */
static const char *unless_zero(struct answer step, const char *path, const char *id)
{
    uint64_t count = answer_u64(step, path);
    return count == 0 ? "" : words_count(step.scope, id, count);
}

/* --- The step of a proposal --- */

const char *words_step_name(struct answer step)
{
    return words_of_name(step.scope, answer_text(step, "name"));
}

bool words_step_is_bound(struct answer step)
{
    return answer_has(step, "managers");
}

bool words_author_repeats(struct answer step)
{
    return answer_has(step, "repeats") &&
           (answer_is(step, "stuck", "absent") || answer_is(step, "stuck", "no_poll") ||
            ((answer_is(step, "stuck", "no_quorum") || answer_is(step, "stuck", "tied")) &&
             answer_u64(step, "repeats") > 0));
}

const char *words_helper(struct answer step)
{
    bool has_managers = answer_count(step, "managers") > 0 && !words_author_repeats(step);
    return words_say(step.scope, !words_step_is_bound(step) ? "step.by_chair"
                                 : has_managers             ? "step.by_manager"
                                                            : "step.by_author");
}

const char *words_stuck(struct answer step)
{
    const char *stuck = answer_text(step, "stuck");
    if (answer_is(step, "reason", "vote_blocked")) {
        return words_say(step.scope, "step.stuck.blocked");
    }
    if (stuck[0] != '\0' && answer_has(step, "open_ballots") && answer_has(step, "why")) {
        return words_say(step.scope, "step.stuck.hidden");
    }
    if (answer_is(step, "stuck", "no_quorum") && answer_has(step, "why")) {
        return words_say(step.scope, "hidden.reason.not_opened");
    }
    return words_lookup(step.scope, "step.stuck.", stuck, words_label(stuck));
}

static const char *detail_number(struct answer details, const char *key)
{
    return words_number(answer_field(details, key), "");
}

const char *words_step_why(struct answer step)
{
    struct scope *scope = step.scope;
    struct answer details = answer_at(step, "details");
    /* The catalogue would take an id that ends with `_few` for a plural form. */
    const char *id = answer_is(step, "reason", "vote_too_few")
                         ? "step.too_few_ballots"
                         : words_id(scope, "why.", answer_text(step, "reason"));
    if (id == NULL) {
        return answer_has(step, "why")
                   ? words_say(scope, "step.check_failed", "text", answer_text(step, "why"))
                   : "";
    }
    return words_say(scope, id, "proposal",
                     words_name(scope, WORDS_PROPOSAL, answer_text(details, "proposal")), "step",
                     words_of_name(scope, words_label(answer_text(details, "step"))), "field",
                     words_label(answer_text(step, "details.field")), "track",
                     words_name(scope, WORDS_TRACK, answer_text(details, "track")), "expected",
                     detail_number(details, "expected"), "entry", detail_number(details, "entry"),
                     "got", detail_number(details, "got"), "least", detail_number(details, "least"),
                     "limit", detail_number(details, "limit"));
}

/* Says why a step waits: with the message `turn_id` if another amendment goes first. */
static const char *queue_words(struct answer step, const char *turn_id, const char *poll_id)
{
    return words_say(step.scope, answer_has(step, "waits_for") ? turn_id : poll_id, "proposal",
                     words_name(step.scope, WORDS_PROPOSAL, answer_text(step, "waits_for")));
}

static const char *ready_voters(struct answer step)
{
    return answer_has(step, "ready") && answer_is(step, "kind", "discussion")
               ? words_say(step.scope, "step.ready", "said", words_number(step, "ready.said"), "of",
                           words_number(step, "ready.of"))
               : "";
}

static const char *active_step(struct answer step, uint64_t now_ms)
{
    struct scope *scope = step.scope;
    struct answer parts = words_list(scope);
    uint64_t due_ms = answer_u64(step, "due");
    if (answer_has(step, "option.place")) {
        return words_option_step(step);
    }
    words_add(parts, words_say(scope, now_ms == 0 ? "step.active" : "step.active_since", "step",
                               words_step_name(step), "day",
                               words_day(scope, answer_u64(step, "since"), now_ms, false)));
    if (answer_u64(step, "needed") > 0) {
        words_add(parts, words_count(scope, "step.approvals", answer_u64(step, "needed"), "have",
                                     words_number(step, "approvals")));
    }
    words_add(parts, words_list_join(words_review_conditions(step, true), "; "));
    words_add(parts, unless_zero(step, "objections", "step.objections"));
    words_add(parts, ready_voters(step));
    words_add(parts, unless_zero(step, "concerns", "step.concerns"));
    words_add(parts, unless_zero(step, "tasks", "step.tasks"));
    if (!answer_is(step, "poll", "") && !words_have_names()) {
        words_add(parts, words_say(scope, "step.poll", "poll", answer_text(step, "poll")));
    }
    words_add(parts, words_option_step(step));
    if (answer_u64(step, "call") > 1) {
        words_add(parts, words_say(scope, "step.call", "call", words_number(step, "call")));
    }
    if (answer_has(step, "meeting")) {
        words_add(parts,
                  words_say(scope, "meeting.step_waits", "meeting", words_awaited_meeting(step)));
    }
    if (answer_has(step, "waits")) {
        words_add(parts, queue_words(step, "step.turn", "step.queued"));
    }
    words_add(parts, words_step_earliest(step, now_ms));
    if (due_ms > 0 && now_ms > 0 && !words_passes_by_silence(step)) {
        bool is_late = answer_has(step, "late") || due_ms < now_ms;
        words_add(parts, words_say(scope, is_late ? "time.was_due" : "time.due", "time",
                                   words_day(scope, due_ms, now_ms, true)));
    }
    const char *text = words_list_join(parts, words_comma());
    return answer_is(step, "stuck", "")
               ? text
               : words_say(scope, "step.needs_help", "text", text, "helper", words_helper(step),
                           "reason", words_stuck(step));
}

const char *words_step(struct answer step, uint64_t now_ms)
{
    if (!answer_has(step, "")) {
        return "";
    }
    const char *id = words_id(step.scope, "step.state.", answer_text(step, "state"));
    const char *text = id == NULL ? active_step(step, now_ms)
                                  : words_say(step.scope, id, "step", words_step_name(step));
    uint64_t lapses_ms = answer_u64(step, "lapses");
    if (lapses_ms == 0 || now_ms == 0) {
        return text;
    }
    return words_say(step.scope, "step.lapses", "text", text, "day",
                     words_day(step.scope, lapses_ms, now_ms, false));
}

static const char *waits_for_reviews(struct answer step)
{
    struct scope *scope = step.scope;
    uint64_t approvals = answer_u64(step, "approvals");
    uint64_t needed = answer_u64(step, "needed");
    uint64_t objections = answer_u64(step, "objections");
    if (answer_has(step, "conditions") || words_passes_by_silence(step)) {
        return words_sentences(scope,
                               words_say(scope, "waits.reviews", "reviewers", reviewers(step)),
                               words_list_join(words_review_conditions(step, false), "; "),
                               words_step_earliest(step, 0));
    }
    return words_sentences(
        scope,
        words_count(scope, approvals == 0 ? "waits.approvals" : "waits.more_approvals",
                    needed > approvals ? needed - approvals : 0, "reviewers", reviewers(step)),
        objections == 0 ? ""
                        : words_count(scope, "waits.objections", objections, "allowed",
                                      words_number(step, "allowed")));
}

/* Says what an active step waits for. The caller handles review steps itself. */
static const char *waits_in_step(struct answer step, const char *author)
{
    struct scope *scope = step.scope;
    if (answer_has(step, "meeting") ||
        (answer_has(step, "floor") && answer_is(step, "kind", "discussion"))) {
        return words_awaited_meeting(step);
    }
    if (answer_has(step, "waits")) {
        return queue_words(step, "waits.turn", "waits.queue");
    }
    if (words_option_step(step)[0] != '\0') {
        return words_option_step(step);
    }
    if (answer_is(step, "kind", "vote")) {
        return words_say(scope, "waits.votes");
    }
    if (answer_is(step, "kind", "enact")) {
        return words_say(scope, "waits.enactment");
    }
    if (answer_is(step, "kind", "discussion")) {
        return answer_u64(step, "concerns") > 0
                   ? unless_zero(step, "concerns", "waits.concerns")
                   : words_note(scope, words_say(scope, "waits.discussion"), ready_voters(step));
    }
    if (answer_has(step, "ready")) {
        return words_say(scope, "waits.ready");
    }
    return answer_u64(step, "tasks") > 0 ? unless_zero(step, "tasks", "waits.tasks")
                                         : words_say(scope, "waits.plan", "author", author);
}

bool words_is_undecided(struct answer proposal)
{
    return answer_is(proposal, "stage", "submitted") || answer_is(proposal, "stage", "voting") ||
           answer_is(proposal, "stage", "revision");
}

const char *words_waits_for(struct answer proposal)
{
    struct scope *scope = proposal.scope;
    struct answer step = answer_at(proposal, "step");
    const char *author = words_name(proposal.scope, WORDS_MEMBER, answer_text(proposal, "author"));
    bool is_active = answer_is(step, "state", "active");
    bool is_voting = answer_is(proposal, "stage", "voting");
    if (answer_is(proposal, "stage", "revision") || answer_is(step, "state", "returned")) {
        return words_sentence(scope, words_say(scope, "waits.revision", "author", author));
    }
    if (answer_is(step, "state", "postponed")) {
        return words_sentence(scope, words_say(scope, "waits.postponed"));
    }
    if (answer_is(proposal, "stage", "rejected") || answer_is(proposal, "stage", "withdrawn") ||
        !(is_active || is_voting || answer_is(proposal, "stage", "submitted"))) {
        return "";
    }
    if (!answer_is(step, "stuck", "")) {
        return words_sentence(scope, words_say(scope, "waits.help", "helper", words_helper(step),
                                               "reason", words_stuck(step)));
    }
    if (words_debate_awaits(proposal)[0] != '\0') {
        return words_sentence(scope, words_debate_awaits(proposal));
    }
    if (!is_active) {
        return words_sentence(scope, words_say(scope, is_voting ? "waits.votes" : "waits.poll"));
    }
    return answer_is(step, "kind", "review") ? waits_for_reviews(step)
                                             : words_sentence(scope, waits_in_step(step, author));
}

/* --- A step of a track, in sentences --- */

static const char *length_at(struct answer step, const char *path)
{
    return words_length(step.scope, answer_u64(step, path));
}

/* Returns a policy's id as a title: “Simple majority”. */
static const char *policy_title(struct scope *scope, const char *id)
{
    return words_have_names()
               ? words_name(scope, WORDS_POLICY, id)
               : words_say(scope, "text.title", "title",
                           words_capital(scope, words_of_name(scope, words_label(id))));
}

static const char *vote_step(struct answer step)
{
    struct scope *scope = step.scope;
    struct answer others = words_list(scope);
    const char *category;
    json_t *policy;
    json_object_foreach(answer_at(step, "policies").json, category, policy)
    {
        const char *id = answer_text(answer_borrow(scope, policy), "");
        words_add(others,
                  words_say(scope, "track.category", "policy", policy_title(scope, id), "category",
                            words_have_names() ? words_of_name(scope, words_label(category))
                                               : words_label(category)));
    }
    words_add(others, words_with_length(step, "extend", "track.extend"));
    return words_note(scope,
                      words_say(scope, "track.vote", "length", length_at(step, "open_for"),
                                "policy", policy_title(scope, answer_text(step, "policy"))),
                      words_list_join(others, words_comma()));
}

/* Returns phrases about what a vote hides, apart from what its policy says. */
static struct answer hiding(struct answer step)
{
    struct scope *scope = step.scope;
    struct answer phrases = words_list(scope);
    if (answer_has(step, "hidden")) {
        words_add(phrases,
                  words_say(scope, answer_is(step, "hidden", "secret")   ? "rule.secret"
                                   : answer_is(step, "hidden", "sealed") ? "rule.sealed"
                                                                         : "rule.if_possible"));
    }
    words_add(phrases, words_with_length(step, "second", "track.second"));
    if (answer_has(step, "least")) {
        words_add(phrases, words_say(scope, "hidden.least", "least", words_number(step, "least")));
    }
    words_add(phrases, words_with_length(step, "open_within", "track.open_within"));
    return phrases;
}

static const char *voters(struct answer step)
{
    struct answer groups = groups_of(step, "classes");
    return words_say(step.scope, "track.voters", "holders",
                     answer_count(groups, "") > 0 ? words_holders(groups)
                                                  : words_say(step.scope, "holders.of.members"));
}

static const char *proxies(struct answer step)
{
    if (!answer_has(step, "delegation")) {
        return "";
    }
    return words_note(step.scope, words_say(step.scope, "track.cell_delegation"),
                      words_proxy_cap(answer_at(step, "delegation")));
}

static const char *enact_step(struct answer step)
{
    return answer_u64(step, "after") == 0
               ? words_say(step.scope, "track.enact")
               : words_say(step.scope, "track.enact_after", "length", length_at(step, "after"));
}

/* Returns whether a review needs no approval (lazy consensus). */
static bool is_lazy(struct answer step)
{
    return answer_u64(step, "approvals") == 0 && !answer_has(step, "conditions");
}

static const char *review_step(struct answer step)
{
    struct scope *scope = step.scope;
    const char *within = length_at(step, answer_has(step, "within") ? "within" : "at_least");
    if (answer_has(step, "conditions")) {
        return words_say(scope, "track.review_conditions", "reviewers", reviewers(step), "length",
                         within, "conditions",
                         words_condition_rules(answer_at(step, "conditions")));
    }
    if (is_for_sponsors(step)) {
        return words_count(scope, "track.sponsors", answer_u64(step, "approvals"), "reviewers",
                           reviewers(step), "length", within);
    }
    const char *objections = answer_u64(step, "objections") == 0
                                 ? words_say(scope, "track.no_objection")
                                 : unless_zero(step, "objections", "track.objections");
    return is_lazy(step)
               ? words_say(scope, "track.lazy", "reviewers", reviewers(step), "length",
                           length_at(step, "at_least"), "objections", objections)
               : words_count(scope, "track.review", answer_u64(step, "approvals"), "reviewers",
                             reviewers(step), "length", within, "objections", objections);
}

/* Describes what a step does, but not where it leads. */
static const char *step_sentences(struct answer step, bool is_bound)
{
    struct scope *scope = step.scope;
    if (answer_is(step, "kind", "vote")) {
        struct answer sentences = words_list(scope);
        words_add(sentences, words_sentences(scope, vote_step(step), is_bound ? voters(step) : "",
                                             is_bound ? proxies(step) : ""));
        answer_foreach (phrase, hiding(step), "") {
            words_add(sentences, words_sentence(scope, answer_text(phrase, "")));
        }
        return words_list_join(sentences, " ");
    }
    if (answer_is(step, "kind", "enact")) {
        return words_sentence(scope, enact_step(step));
    }
    if (answer_is(step, "kind", "review")) {
        return words_sentence(scope, review_step(step));
    }
    if (answer_has(step, "notice")) {
        return words_sentence(scope, words_with_length(step, "notice", "track.notice"));
    }
    if (answer_is(step, "kind", "discussion")) {
        if (answer_u64(step, "at_least") == answer_u64(step, "at_most")) {
            return words_sentence(scope, words_say(scope, "track.discussion_fixed", "length",
                                                   length_at(step, "at_most")));
        }
        return words_sentence(scope, words_say(scope, "track.discussion", "least",
                                               length_at(step, "at_least"), "most",
                                               length_at(step, "at_most")));
    }
    return words_sentences(scope,
                           words_say(scope, answer_has(step, "ready") ? "track.plan" : "track.work",
                                     "length", length_at(step, "within")),
                           words_with_length(step, "report_every", "track.reports"));
}

static const char *late_sentence(struct answer step, bool is_bound)
{
    struct scope *scope = step.scope;
    return words_sentence(scope,
                          is_bound && answer_is(step, "late", "escalate")
                              ? words_say(scope, "track.late_manager")
                              : words_lookup(scope, "track.late.", answer_text(step, "late"), ""));
}

const char *words_step_rule(struct answer step)
{
    return scope_join(step.scope, " ", step_sentences(step, true),
                      answer_is(step, "late", "escalate") ? late_sentence(step, true) : "");
}

static const char *stand_in(struct answer step)
{
    struct answer groups = words_list(step.scope);
    if (!answer_has(step, "stand_in")) {
        return "";
    }
    words_add(groups, answer_text(step, "stand_in"));
    return words_say(step.scope, "track.stand_in", "holders", words_holders(groups));
}

static const char *meeting_terms(struct answer step)
{
    struct scope *scope = step.scope;
    struct answer terms = words_list(scope);
    if (answer_has(step, "meeting.name")) {
        words_add(terms,
                  words_say(scope, "track.meeting_named", "name",
                            words_name(scope, WORDS_MEETING, answer_text(step, "meeting.name"))));
    }
    if (answer_has(step, "meeting.group")) {
        words_add(terms, words_say(scope, "track.meeting_of", "meeting",
                                   words_meeting_of(scope, answer_text(step, "meeting.group"))));
    }
    if (answer_has(step, "meeting") && answer_count(terms, "") == 0) {
        words_add(terms, words_say(scope, "track.meeting"));
    }
    words_add(terms, words_with_length(step, "meeting.notice", "track.meeting_notice"));
    return words_list_join(terms, words_comma());
}

const char *words_step_terms(struct answer step)
{
    struct scope *scope = step.scope;
    struct answer tracks = words_list(scope);
    answer_foreach (id, step, "takes") {
        words_add(tracks, words_name(scope, WORDS_TRACK, answer_text(id, "")));
    }
    bool is_timed = answer_is(step, "kind", "review") && !is_lazy(step);
    return words_sentences(
        scope, meeting_terms(step),
        is_timed ? words_with_length(step, "at_least", "track.review_least") : "",
        answer_has(step, "self_review") ? words_say(scope, "track.self_review") : "",
        stand_in(step),
        answer_has(step, "concerns") ? words_say(scope, "track.concerns", "holders",
                                                 words_holders(answer_at(step, "concerns")))
                                     : "",
        answer_has(step, "ready") && answer_is(step, "kind", "discussion")
            ? words_say(scope, "track.ready")
            : "",
        words_with_length(step, "quiet", "track.quiet"),
        answer_count(tracks, "") > 0
            ? words_say(scope, "track.takes", "tracks", words_and_all(tracks))
            : "",
        answer_has(step, "attempts")
            ? words_say(scope, "track.attempts", "attempts", words_number(step, "attempts"))
            : "");
}

const char *words_track_step(struct answer step, bool is_bound)
{
    return scope_join(step.scope, " ", step_sentences(step, is_bound), words_step_terms(step),
                      late_sentence(step, is_bound), words_routes_of(step));
}

/* --- A step of a track, for a table --- */

static const char *vote_cell(struct answer step)
{
    struct scope *scope = step.scope;
    struct builder policies = builder_begin(scope);
    const char *classes = answer_format(groups_of(step, "classes"), "{:list}");
    const char *category;
    json_t *policy;
    builder_add(&policies, answer_text(step, "policy"));
    json_object_foreach(answer_at(step, "policies").json, category, policy)
    {
        builder_format(&policies, "%s%s: %s", words_comma(), category,
                       answer_text(answer_borrow(scope, policy), ""));
    }
    return scope_join(
        scope, "; ", words_say(scope, "track.cell_vote", "policies", policies.text),
        classes[0] == '\0' ? "" : words_say(scope, "track.cell_voters", "classes", classes),
        proxies(step), words_list_join(hiding(step), "; "));
}

const char *words_track_step_short(struct answer step)
{
    struct scope *scope = step.scope;
    uint64_t every_ms = answer_u64(step, "report_every");
    if (answer_is(step, "kind", "vote")) {
        return vote_cell(step);
    }
    if (answer_is(step, "kind", "enact")) {
        return enact_step(step);
    }
    if (answer_is(step, "kind", "review")) {
        const char *by = answer_count(groups_of(step, "groups"), "") > 0 ? reviewers(step)
                                                                         : answer_text(step, "by");
        if (answer_has(step, "conditions")) {
            return words_note(scope, words_condition_rules(answer_at(step, "conditions")), by);
        }
        if (is_for_sponsors(step)) {
            return words_count(scope, "track.cell_sponsors", answer_u64(step, "approvals"), "by",
                               by);
        }
        const char *objections = answer_u64(step, "objections") == 0
                                     ? words_say(scope, "track.cell_no_objection")
                                     : unless_zero(step, "objections", "track.cell_objections");
        return is_lazy(step)
                   ? words_say(scope, "track.cell_lazy", "length", length_at(step, "at_least"),
                               "by", by, "objections", objections)
                   : words_count(scope, "track.cell_review", answer_u64(step, "approvals"), "by",
                                 by, "objections", objections);
    }
    if (answer_has(step, "notice")) {
        return words_with_length(step, "notice", "track.notice");
    }
    if (answer_is(step, "kind", "discussion")) {
        return words_say(scope,
                         answer_has(step, "ready") ? "track.cell_ready" : "track.cell_discussion",
                         "length", words_length_short(scope, answer_u64(step, "at_least")));
    }
    return scope_join(
        scope, "; ",
        words_say(scope, answer_has(step, "ready") ? "track.cell_plan" : "track.cell_work"),
        every_ms == 0 ? ""
                      : words_say(scope, "track.cell_reports", "length",
                                  words_length_short(scope, every_ms)));
}

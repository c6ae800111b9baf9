/* conclave change check: the gate.
 *
 * The happy path is: list the proposals of the proven state by the identity that they claim -> find
 * one in force for the change -> compare its text with the repository -> check its vote, its
 * category, and that it has not served before. With --merged, that is repeated from each approved
 * commit to the next one. */
#include <string.h>

#include "commands/change/change.h"
#include "commands/change/rules.h"
#include "commands/change/text.h"
#include "commands/voting/decision_check.h"

struct gate {
    struct git git;
    struct git_change range;
    bool is_merged;
};

/* The result for one change. */
struct verdict {
    const char *id; /* nullptr: nobody has proposed it */
    struct force force;
};

/* The functions below return as decision_question.judge does. */
static int failure_of(enum conclave_code code)
{
    return -(int)code;
}

/* Fills a map from the ends of titles to the ids of their proposals. */
static int list_claims(struct source *source, struct answer claims)
{
    struct pager proposals = pager_open(source, "id", "proposal.list", .is_quiet = true);
    pager_foreach (proposal, &proposals) {
        const char *title = answer_text(proposal, "title");
        const char *tag = title + strlen(title) - min_u64(strlen(title), TEXT_TAG_BYTES);
        if (tag[0] != ' ') {
            continue;
        }
        if ((answer_field(claims, tag).json == nullptr &&
             json_object_set_new(claims.json, tag, json_array()) != 0) ||
            json_array_append(answer_field(claims, tag).json, answer_at(proposal, "id").json) !=
                0) {
            return failure_of(CONCLAVE_NO_MEMORY);
        }
    }
    return failure_of(proposals.code);
}

/* --- One proposal --- */

static bool ends_with(const char *text, const char *end)
{
    return strlen(text) >= strlen(end) && strcmp(text + strlen(text) - strlen(end), end) == 0;
}

/* Sets `fault` unless the proposal has passed a vote of its own under a constitution, unamended. */
static int check_vote(struct source *source, struct answer proposal, const struct force *force,
                      const char **fault)
{
    size_t size = strcspn(force->decision, "/");
    if (size == 0 || !answer_has(proposal, "constitution") || answer_has(proposal, "imported") ||
        answer_has(proposal, "attachment")) {
        *fault = "it has passed no vote of its own under the constitution";
        return 0;
    }
    struct answer decision = source_ask(
        source, "decision.get",
        PARAMS(param_text("poll", scope_copy(source->scope, slice_of(force->decision, size))),
               param_text("question", force->decision + size + 1)));
    TRY(failure_of(source->code));
    if (!answer_has(decision, "constitution") || answer_has(decision, "imported")) {
        *fault = "its vote is older than the constitution";
        return 0;
    }
    struct pager attached = pager_open(source, "id", "proposal.list",
                                       PARAMS(param_text("main", force->proposal)),
                                       .is_quiet = true);
    pager_foreach (item, &attached) {
        if (answer_is(item, "attachment.kind", "amendment") &&
            answer_is(item, "stage", "accepted") &&
            answer_u64(item, "attachment.revision") + 1 == force->revision) {
            *fault = "an amendment has changed its text";
        }
    }
    return failure_of(attached.code);
}

/* Sets `fault` to the reason why a proposal in force does not approve the change, if there is one.
 */
static int check_proposal(const struct git *git, struct source *source, struct git_change *change,
                          const struct force *force, const char **fault)
{
    struct text_commits commits;
    struct rules rules;
    bool is_untouched;
    const char *text;
    struct answer proposal = source_ask(
        source, "proposal.get",
        PARAMS(param_text("id", force->proposal), param_number("revision", force->revision)),
        .scope = git->scope);
    TRY(failure_of(source->code));
    TRY(proven_state_change_text(source, proposal, &text));
    if (text == nullptr || answer_count(proposal, "effects") > 0) {
        *fault = "it has effects, or its text was taken down or cannot be had";
        return 0;
    }
    TRY(git_read_contents(git, change));
    if (!text_read(git->scope, text, change, &commits)) {
        *fault = "its text does not show this change truthfully";
        return 0;
    }
    if (!ends_with(answer_text(proposal, "title"),
                   scope_join(git->scope, "", text_title_note(git->scope, change),
                              text_title_tag(git->scope, change)))) {
        *fault = "its title does not name the files that are not shown";
        return 0;
    }
    TRY(rules_read(git, change->base, &rules));
    if (!rules_cover(&rules, force->category, change)) {
        *fault = scope_format(source->scope, "this change needs the category %s",
                              rules_choose(&rules, change));
        return 0;
    }
    TRY(git_is_untouched(git, change, commits.base, &is_untouched));
    if (!is_untouched) {
        *fault = scope_format(source->scope,
                              "the branch lacks its base %.12s, or has changed its files since",
                              commits.base);
        return 0;
    }
    return check_vote(source, proposal, force, fault);
}

/* --- One change --- */

/* Keeps the verdict that is nearer to success. Any member can propose the same change again, and
 * must not block it by that. */
static void keep_better(struct verdict *best, const struct verdict *other)
{
    static const int ranks[] = {[FORCE_FAILED] = 0,
                                [FORCE_DIFFERENT] = 1,
                                [FORCE_SUPERSEDED] = 2,
                                [FORCE_OPEN] = 3,
                                [FORCE_IN_FORCE] = 4};
    if (best->id == nullptr || ranks[other->force.state] > ranks[best->force.state]) {
        *best = *other;
    }
}

static int judge_change(const struct git *git, struct source *source, struct answer claims,
                        struct git_change *change, struct verdict *best)
{
    answer_foreach (claim, answer_field(claims, text_title_tag(git->scope, change)), "") {
        struct verdict verdict = {.id = answer_text(claim, "")};
        const char *fault = nullptr;
        TRY(failure_of(force_find(source, &(struct force_wish){.id = verdict.id}, &verdict.force)));
        if (verdict.force.state == FORCE_IN_FORCE) {
            TRY(check_proposal(git, source, change, &verdict.force, &fault));
        }
        if (fault != nullptr) {
            verdict.force.state = FORCE_DIFFERENT;
            verdict.force.reason = scope_format(source->scope, "is in force, but %s", fault);
        }
        keep_better(best, &verdict);
    }
    return 0;
}

/* --- The range --- */

/* The walk from the range's base to its head. */
struct walk {
    const char *approved;   /* the last commit up to which all is approved */
    struct verdict verdict; /* the best for the commits after it, or else the last success */
    struct builder ids;     /* of the proposals that have approved something */
    uint64_t since_ms;      /* when the newest of them came into force */
};

/* Moves the walk to `commit`, if the change up to there is approved or empty. A change that was
 * merged by a rebase has several commits, of which only the last succeeds. */
static int try_commit(const struct gate *gate, struct source *source, struct answer claims,
                      struct walk *walk, const char *commit)
{
    struct scope round = {.parent = source->scope};
    struct git git = gate->git;
    struct git_change change = {.base = walk->approved, .head = commit};
    struct verdict verdict = {};
    git.scope = &round;
    int status = git_list_files(&git, &change);
    if (status == 0 && change.count > 0) {
        status = judge_change(&git, source, claims, &change, &verdict);
    }
    scope_clear(&round);
    TRY(status);
    bool is_approved = verdict.id != nullptr && verdict.force.state == FORCE_IN_FORCE;
    if (is_approved) {
        builder_add_item(&walk->ids, ", ", verdict.id);
        walk->since_ms = max_u64(walk->since_ms, verdict.force.since_ms);
    }
    if (is_approved || change.count == 0) {
        walk->approved = commit;
    }
    if (verdict.id != nullptr) {
        walk->verdict = verdict;
    }
    return 0;
}

static int walk_range(const struct gate *gate, struct source *source, struct walk *walk)
{
    struct answer claims = answer_own(source->scope, json_object());
    struct slice commits = slice_of_text(gate->range.head);
    TRY(list_claims(source, claims));
    if (gate->is_merged) {
        TRY(git_first_parents(&gate->git, &gate->range, &commits));
    }
    while (commits.size > 0) {
        struct slice line = git_take_line(&commits);
        const char *commit = scope_copy(source->scope, slice_of(line.data, strlen(walk->approved)));
        TRY(try_commit(gate, source, claims, walk, commit));
    }
    return source->scope->failed ? failure_of(CONCLAVE_NO_MEMORY) : 0;
}

static int judge(void *context, struct source *source, const char **id, struct force *force)
{
    const struct gate *gate = context;
    struct walk walk = {.approved = gate->range.base, .ids = builder_begin(source->scope)};
    *id = args_word(&gate->git.cli->args, 0);
    TRY(walk_range(gate, source, &walk));
    bool is_approved = strcmp(walk.approved, gate->range.head) == 0;
    bool is_refused = walk.verdict.id != nullptr && walk.verdict.force.state != FORCE_IN_FORCE;
    if (!is_approved && !is_refused) {
        return cli_error(gate->git.cli, CONCLAVE_UNKNOWN_PROPOSAL,
                         "`conclave change propose` proposes it, or revises its proposal",
                         "no proposal has the change from %.12s to %.12s", walk.approved,
                         gate->range.head);
    }
    if (!is_approved || !gate->is_merged) {
        *id = walk.verdict.id;
        *force = walk.verdict.force;
        return 0;
    }
    *force = force_blank(source->scope);
    force->state = FORCE_IN_FORCE;
    force->since_ms = walk.since_ms;
    force->reason = walk.ids.size == 0
                        ? "changes no file"
                        : scope_format(source->scope, "is approved by %s", walk.ids.text);
    return 0;
}

int change_run_check(struct cli *cli)
{
    struct gate gate = {.is_merged = args_given(&cli->args, "merged")};
    struct decision_question question = {.is_strict = true, .judge = judge, .context = &gate};
    struct rules rules;
    TRY(git_open(&gate.git, cli, args_word(&cli->args, 0), &gate.range));
    TRY(git_list_files(&gate.git, &gate.range));
    /* A job that has checked out the branch instead of the change must not succeed. */
    if (gate.range.count == 0 && !gate.is_merged) {
        return cli_error(cli, CONCLAVE_USAGE, "", "these commits change no file");
    }
    TRY(rules_read(&gate.git, gate.range.base, &rules));
    TRY(git_read_file(&gate.git, gate.range.base, RULES_ANCHOR_FILE, &question.trust.anchor));
    question.trust.cluster = rules.cluster;
    question.trust.anchor_name = RULES_ANCHOR_FILE;
    return decision_check_ask(cli, &question);
}

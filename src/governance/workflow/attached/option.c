/* See option.h. */
#include "governance/workflow/attached/option.h"

#include "common/base/mutant.h"
#include "governance/effect/effect_store.h"
#include "governance/member/member.h"
#include "governance/poll/poll.h"
#include "governance/roster/eligibility.h"
#include "governance/run/option_record.h"
#include "governance/run/slate.h"
#include "governance/state/query.h"
#include "governance/state/timer.h"
#include "governance/workflow/attached/attached.h"
#include "governance/workflow/election/election.h"
#include "governance/workflow/placement.h"

static void candidate_key(struct key *key, enum option_part part, uint32_t main_number,
                          const char *candidate)
{
    option_key(key, part, main_number);
    key_bytes(key, slice_of_text(candidate));
}

/* --- Reading an option --- */

/* Reads the candidate from the first of an option's effects. */
static enum conclave_code read_candidate(struct slice effects, char candidate[LIMIT_ID_BYTES + 1])
{
    struct codec_tree tree;
    struct slice id = slice_of("", 0);
    enum conclave_code code = codec_parse(&tree, effects);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_CORRUPT;
    }
    bool has_first = tree.root.type == MSGPACK_OBJECT_ARRAY && tree.root.via.array.size > 0;
    const msgpack_object *body =
        has_first ? query_map_value(&tree.root.via.array.ptr[0], "option.add") : NULL;
    const msgpack_object *member = body == NULL ? NULL : query_map_value(body, "member");
    if (member != NULL &&
        (codec_get_string(member, &id) != CONCLAVE_OK || id.size > LIMIT_ID_BYTES)) {
        code = CONCLAVE_CORRUPT;
        id.size = 0;
    }
    memcpy(candidate, id.data, id.size);
    candidate[id.size] = '\0';
    codec_tree_close(&tree);
    return code;
}

enum conclave_code option_candidate(struct kv_transaction *transaction, struct slice option,
                                    char candidate[LIMIT_ID_BYTES + 1])
{
    struct proposal proposal;
    struct slice effects = {0};
    candidate[0] = '\0';
    enum conclave_code code = proposal_load(transaction, option, &proposal);
    if (code == CONCLAVE_OK) {
        code = effects_load(transaction, option, proposal.revision, &effects);
    }
    code = code == CONCLAVE_OK ? read_candidate(effects, candidate) : code;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

enum conclave_code option_was_nominated(struct kv_transaction *transaction, uint32_t main_number,
                                        struct slice member, bool *was)
{
    struct key key;
    option_key(&key, OPTION_NOMINATION, main_number);
    key_bytes(&key, member);
    return store_has(transaction, &key, was);
}

enum conclave_code option_effects(struct kv_transaction *transaction, struct slice proposal,
                                  uint32_t revision, bool is_main, struct buffer *effects)
{
    struct slice stored;
    TRY(effects_load(transaction, proposal, revision, &stored));
    if (stored.size == 0) {
        return CONCLAVE_OK;
    }
    if (!is_main) {
        return attached_carried(stored, effects);
    }
    buffer_append(effects, stored.data, stored.size);
    return effects->status;
}

enum conclave_code option_is_fixed(struct kv_transaction *transaction,
                                   const struct workflow_run *run, bool *is_fixed)
{
    struct slate slate;
    *is_fixed = false;
    if (!option_is_qualified(run)) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = slate_load(transaction, run->main, &slate);
    *is_fixed = code == CONCLAVE_OK && slate_find(&slate, run->id) < slate.count;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code refuse_closed(struct machine_context *context, uint32_t main_number)
{
    struct workflow_run run;
    enum conclave_code code = workflow_run_load(context->transaction, main_number, NULL, &run);
    return code == CONCLAVE_OK ? refuse(context, REFUSAL_OPTIONS_CLOSED, .proposal = run.id)
           : code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT
                                        : code;
}

enum conclave_code option_check_unfixed(struct machine_context *context,
                                        const struct workflow_run *run)
{
    bool is_fixed;
    enum conclave_code code = option_is_fixed(context->transaction, run, &is_fixed);
    return is_fixed && !MUTANT(option_leaves_ballot) ? refuse_closed(context, run->main) : code;
}

/* --- Adding an option --- */

/* Refuses the request if its author has one undecided option for each seat, apart from this one. */
static enum conclave_code check_share(struct machine_context *context, uint32_t main_number,
                                      const struct placement_request *request)
{
    struct kv_transaction *transaction = context->transaction;
    struct workflow_run run;
    struct scan scan;
    uint32_t seats = 0;
    TRY(election_seats(transaction, main_number, &seats));
    attached_scan_author(&scan, main_number, request->author, true);
    for (uint32_t count = 0; count < seats + (MUTANT(extra_option_allowed) ? 1u : 0u);) {
        enum conclave_code code = workflow_run_next(transaction, &scan, &run);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
        }
        count += slice_equal(run.id, request->proposal) ? 0 : 1;
    }
    return refuse(context, REFUSAL_OPTIONS_OF_MEMBER_FULL, .proposal = request->main,
                  .limit = seats);
}

/* Refuses a candidate who already has an active nomination. A returned nomination does not count,
 * because its author might never revise it. */
static enum conclave_code check_once(struct machine_context *context, uint32_t main_number,
                                     struct slice own, const char *candidate, uint32_t member)
{
    struct key key;
    struct workflow_run other;
    uint32_t number;
    candidate_key(&key, OPTION_NOMINATION, main_number, candidate);
    enum conclave_code code = store_get_u32(context->transaction, &key, &number);
    code = code == CONCLAVE_OK ? workflow_run_load(context->transaction, number, NULL, &other)
                               : code;
    if (code != CONCLAVE_OK || other.state != RUN_ACTIVE || slice_equal(other.id, own)) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    /* A revision of the other nomination may have named another candidate. */
    return other.nominee == member && !MUTANT(candidate_stands_twice)
               ? refuse(context, REFUSAL_CANDIDATE_NOMINATED, .member = slice_of_text(candidate),
                        .proposal = other.id)
               : code;
}

static enum conclave_code check_candidate(struct machine_context *context, uint32_t main_number,
                                          const struct placement_request *request,
                                          const char *candidate)
{
    struct slice id = slice_of_text(candidate);
    struct member member;
    struct key key;
    uint32_t number;
    bool key_ended;
    bool declined = false;
    enum conclave_code code = member_find(context->transaction, id, &number, &key_ended);
    code = code == CONCLAVE_OK ? member_load(context->transaction, number, &member) : code;
    if (code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && member.status != MEMBER_ACTIVE)) {
        return refuse(context, REFUSAL_CANDIDATE_NOT_ACTIVE, .member = id);
    }
    TRY(code);
    TRY(election_check_candidate(context, main_number, &member));
    TRY(eligibility_check_candidate(context, main_number, number,
                                    number == request->author ? ELIGIBILITY_STANDS
                                                              : ELIGIBILITY_NOMINATED));
    candidate_key(&key, OPTION_DECLINED, main_number, candidate);
    TRY(store_has(context->transaction, &key, &declined));
    if (declined && number != request->author) {
        return refuse(context, REFUSAL_CANDIDATE_DECLINED, .member = id, .proposal = request->main);
    }
    return check_once(context, main_number, request->proposal, candidate, number);
}

enum conclave_code option_check(struct machine_context *context, uint32_t main_number,
                                const struct placement_request *request, struct slice effects)
{
    char candidate[LIMIT_ID_BYTES + 1];
    TRY(read_candidate(effects, candidate));
    if (candidate[0] != '\0') {
        TRY(check_candidate(context, main_number, request, candidate));
    }
    return check_share(context, main_number, request);
}

enum conclave_code option_check_replaces(struct machine_context *context, uint32_t main_number,
                                         const struct replaces *replaces)
{
    struct workflow_view view;
    const struct track *track = &view.version.track;
    TRY(workflow_view_load(context->transaction, main_number, &view));
    if (replaces->count == 0) {
        return CONCLAVE_OK;
    }
    return track->effects.size > 0 || track->elects_group.size > 0
               ? refuse(context, REFUSAL_TRACK_REPLACES_NOTHING, .track = view.run.track)
               : placement_check_replaces(context, view.run.track, view.proposal.category,
                                          replaces);
}

enum conclave_code option_set_sponsors(struct workflow *workflow, uint32_t sponsors)
{
    struct workflow_run *run = &workflow->run;
    enum conclave_code code = run->sponsors == sponsors ? CONCLAVE_OK
                                                        : attached_unindex(workflow->context, run);
    run->sponsors = sponsors;
    return code;
}

enum conclave_code option_record(struct workflow *workflow)
{
    struct kv_transaction *transaction = workflow->context->transaction;
    struct workflow_run *run = &workflow->run;
    char candidate[LIMIT_ID_BYTES + 1];
    struct key key;
    uint32_t nominee = 0;
    bool key_ended;
    if (run->attaches != ATTACHES_OPTION) {
        return CONCLAVE_OK;
    }
    TRY(option_candidate(transaction, run->id, candidate));
    if (candidate[0] != '\0') {
        candidate_key(&key, OPTION_NOMINATION, run->main, candidate);
        TRY(member_find(transaction, slice_of_text(candidate), &nominee, &key_ended));
        TRY(store_put_u32(transaction, &key, run->number));
    }
    return workflow_run_nominate(workflow->context, run, nominee);
}

/* --- Withdrawing --- */

/* Loads the workflow run and the candidate of a proposal. Returns NOT_FOUND if it is no option. */
static enum conclave_code load_option(struct machine_context *context,
                                      const struct proposal *proposal, struct workflow_run *run,
                                      char candidate[LIMIT_ID_BYTES + 1])
{
    if (!has_constitution(context)) {
        return CONCLAVE_NOT_FOUND;
    }
    TRY(workflow_run_load(context->transaction, proposal->number, NULL, run));
    if (run->attaches != ATTACHES_OPTION) {
        return CONCLAVE_NOT_FOUND;
    }
    return option_candidate(context->transaction, proposal->id, candidate);
}

enum conclave_code option_check_change(struct machine_context *context,
                                       const struct command *command,
                                       const struct proposal *proposal, bool *declines)
{
    struct workflow_run run;
    char candidate[LIMIT_ID_BYTES + 1];
    *declines = false;
    enum conclave_code code = load_option(context, proposal, &run, candidate);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    bool is_candidate = slice_is_text(command->envelope->author, candidate);
    *declines = is_candidate && slice_is_text(command->envelope->kind, "proposal.withdraw");
    TRY(option_check_unfixed(context, &run));
    /* Nobody else can nominate this candidate meanwhile. So the author could otherwise keep the
     * candidate off the ballot, by withdrawing just before the vote. */
    if (candidate[0] != '\0' && !is_candidate && (run.sponsors > 0 || option_is_qualified(&run)) &&
        run.state == RUN_ACTIVE && run.author == command->author) {
        return refuse(context, REFUSAL_CANDIDATE_SPONSORED, .member = slice_of_text(candidate),
                      .proposal = proposal->id);
    }
    return CONCLAVE_OK;
}

enum conclave_code option_withdrawn(struct machine_context *context, const struct command *command,
                                    const struct proposal *proposal)
{
    struct workflow_run run;
    char candidate[LIMIT_ID_BYTES + 1];
    struct key key;
    enum conclave_code code = load_option(context, proposal, &run, candidate);
    if (code != CONCLAVE_OK || !slice_is_text(command->envelope->author, candidate)) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    candidate_key(&key, OPTION_DECLINED, run.main, candidate);
    return store_put_empty(context->transaction, &key);
}

/* --- Sponsors --- */

enum conclave_code option_check_sponsor(const struct workflow *workflow,
                                        const struct command *command)
{
    struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    struct slate slate;
    struct member member;
    bool may = false;
    if (run->author == command->author) {
        return refuse(context, REFUSAL_REVIEW_OWN, .proposal = run->id);
    }
    if (run->recused == command->author) {
        return refuse(context, REFUSAL_REVIEW_RECUSED, .proposal = run->id);
    }
    enum conclave_code code = slate_load(context->transaction, run->main, &slate);
    if (code != CONCLAVE_NOT_FOUND) {
        return code == CONCLAVE_OK ? refuse_closed(context, run->main) : code;
    }
    TRY(member_load(context->transaction, command->author, &member));
    TRY(placement_may_submit(context, &workflow->version.track, &member, &may));
    return may ? CONCLAVE_OK
               : refuse(context, REFUSAL_OPTION_NOT_FOR_SPONSOR, .member = member.id,
                        .track = run->track);
}

enum conclave_code option_reviewed(struct workflow *workflow, uint32_t member, uint32_t revision,
                                   bool approves)
{
    struct kv_transaction *transaction = workflow->context->transaction;
    const struct workflow_run *run = &workflow->run;
    struct key key;
    bool sponsored = false;
    if (run->attaches != ATTACHES_OPTION || run->author == member) {
        return CONCLAVE_OK;
    }
    option_key(&key, OPTION_SPONSOR, run->number);
    key_u32(&key, revision);
    key_u32(&key, member);
    TRY(store_has(transaction, &key, &sponsored));
    if (sponsored == approves && !MUTANT(sponsor_counts_twice)) {
        return CONCLAVE_OK;
    }
    TRY(approves ? store_put_empty(transaction, &key) : store_remove(transaction, &key));
    option_key(&key, OPTION_SPONSORED, member);
    TRY(store_put_empty(transaction, &key));
    return option_set_sponsors(workflow, approves ? run->sponsors + 1 : run->sponsors - 1);
}

enum conclave_code option_has_sponsored(struct kv_transaction *transaction, uint32_t member,
                                        bool *has)
{
    struct key key;
    option_key(&key, OPTION_SPONSORED, member);
    return store_has(transaction, &key, has);
}

/* Counts the sponsors of the newest revision of an option who are not revoked. */
static enum conclave_code count_sponsors(const struct workflow *workflow, uint32_t *sponsors)
{
    struct kv_transaction *transaction = workflow->context->transaction;
    struct proposal proposal;
    struct member member;
    struct key prefix;
    struct scan scan;
    struct slice rest;
    TRY(workflow_proposal(workflow, &proposal));
    option_key(&prefix, OPTION_SPONSOR, proposal.number);
    key_u32(&prefix, proposal.revision);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    while ((code = scan_next(transaction, &scan, &rest, NULL)) == CONCLAVE_OK) {
        code = rest.size == 4 ? member_load(transaction, load_be32(rest.data), &member)
                              : CONCLAVE_CORRUPT;
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
        *sponsors += member.status != MEMBER_REVOKED ? 1 : 0;
        timer_add_load(workflow->context, 1);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code option_drop_revoked(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    uint32_t sponsors = 0;
    if (run->sponsors > 0) {
        TRY(count_sponsors(workflow, &sponsors));
    }
    if (sponsors == run->sponsors) {
        return CONCLAVE_OK;
    }
    TRY(option_set_sponsors(workflow, sponsors));
    return workflow_run_save(workflow->context, run);
}

/* --- Ties --- */

#define TIE_VERSION 1u
#define TIE_FIELDS(FIELD) \
    FIELD(SLICE, next)    \
    FIELD(SLICE, step)
RECORD_FUNCTIONS(option_tie, TIE_FIELDS)

enum conclave_code option_record_tie(struct workflow *workflow)
{
    struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    struct key key;
    const char *next = run->state != RUN_ACTIVE   ? workflow_run_state_name(run->state)
                       : run->stuck == STUCK_TIED ? "stuck"
                       : run->kind == STEP_VOTE   ? "vote"
                                                  : "step";
    option_tie_encode(record_begin(context, TIE_VERSION),
                      &(struct option_tie){slice_of_text(next), run->name});
    option_key(&key, OPTION_TIE, context->poll->number);
    return store_put(context->transaction, &key, &context->record);
}

enum conclave_code option_load_tie(struct kv_transaction *transaction, uint32_t poll,
                                   struct option_tie *tie)
{
    struct key key;
    struct slice value;
    option_key(&key, OPTION_TIE, poll);
    TRY(store_get(transaction, &key, &value));
    return option_tie_unpack(value, TIE_VERSION, tie);
}

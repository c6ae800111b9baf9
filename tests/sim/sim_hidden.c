/* The model of sealed and secret polls. See sim_hidden.h. */
#include "sim/sim_hidden.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/sim_ballot.h"
#include "sim/sim_constitution.h"
#include "sim/sim_options.h"
#include "sim/sim_policy.h"
#include "sim/sim_replay.h"
#include "sim/sim_unpack.h"

#define PLAYED_ONE_IN 10u
#define BALLOTS_MAX   16u
#define AHEAD_MS      60000u /* log time stands still after a wrong clock has moved it this far */
#define KEY_IN_TERMS  8u

void sim_hidden_open(struct sim *sim, uint64_t seed)
{
    struct sim_hidden *all = sim->hidden = sim_checked(calloc(1, sizeof *all));
    all->random.state = seed;
    all->is_played = (sim_random_below(&all->random, PLAYED_ONE_IN) == 0 || sim->options.hidden) &&
                     !sim->constitution->is_played && !sim->options.tokens;
    buffer_init(&all->body, LIMIT_COMMAND_BYTES);
    if (all->is_played) {
        hidden_play_seed(sim_random_next(&all->random));
        sim_replay_open(sim);
        sim_hidden_players_open(sim);
    }
}

void sim_hidden_close(struct sim *sim)
{
    struct sim_hidden *all = sim->hidden;
    for (unsigned i = 0; i < all->poll_count; i++) {
        free(all->polls[i].poll.moments);
    }
    for (size_t i = 0; i < all->intent_count; i++) {
        buffer_close(&all->intents[i].answers);
    }
    for (unsigned i = 0; i < SIM_TRUSTEES; i++) {
        sim_op_free(all->trustees[i].errand.op);
        for (unsigned j = 0; j < SIM_HIDDEN_POLLS; j++) {
            trustee_counting_close(&all->trustees[i].countings[j]);
        }
    }
    for (unsigned i = 0; i < SIM_HIDDEN_VOTERS; i++) {
        sim_op_free(all->voters[i].op);
    }
    sim_op_free(all->chair.op);
    buffer_close(&all->body);
    free(all->intents);
    free(all);
}

unsigned sim_hidden_author(struct sim *sim, struct slice id)
{
    for (unsigned i = 0; i < sim->hidden->trustee_count; i++) {
        if (slice_is_text(id, sim_op_actor(sim, SIM_ACTORS + i)->id)) {
            return SIM_NOBODY + 1 + i;
        }
    }
    return SIM_NOBODY;
}

static struct sim_hidden_poll *poll_of(const struct sim *sim, const msgpack_object *id)
{
    for (unsigned i = 0; i < sim->hidden->poll_count; i++) {
        if (unpack_is(id, sim->hidden->polls[i].poll.id)) {
            return &sim->hidden->polls[i];
        }
    }
    return NULL;
}

static void expect(struct sim *sim, const struct sim_hidden_poll *hidden, bool holds,
                   const char *fault)
{
    if (!holds) {
        sim_break(sim, "%s: poll %s, round %" PRIu64 ", entry %" PRIu64, fault, hidden->poll.id,
                  hidden->round, sim->model->index);
    }
}

static unsigned size_of(unsigned set)
{
    return (unsigned)__builtin_popcount(set);
}

static unsigned honest_trustees(const struct sim_hidden *all)
{
    unsigned set = 0;
    for (unsigned i = 0; i < all->trustee_count; i++) {
        set |= all->trustees[i].is_faulty ? 0 : 1u << i;
    }
    return set;
}

/* --- Counting --- */

/* Gives the voters of `poll` the answers of this round's ballots, and returns their number. Void
 * ballots change nothing, unless `with_void`. */
static unsigned open_ballots(const struct sim *sim, const struct sim_hidden_poll *hidden,
                             struct sim_poll *poll, bool with_void)
{
    unsigned opened = 0;
    for (unsigned i = 0; i < poll->voter_count; i++) {
        struct sim_voter *voter = &poll->voters[i];
        const struct sim_cast *cast = &hidden->casts[voter->member];
        const struct sim_intent *intent = &sim->hidden->intents[cast->intent];
        if (cast->number == 0 || (intent->is_false && !with_void)) {
            continue;
        }
        struct sim_answer answers[SIM_QUESTIONS] = {0};
        msgpack_unpacked list;
        msgpack_unpacked_init(&list);
        ASSERT(msgpack_unpack_next(&list, (const char *)intent->answers.data, intent->answers.size,
                                   NULL) == MSGPACK_UNPACK_SUCCESS);
        if (sim_ballot_read(poll, voter, &list.data, answers)) {
            memcpy(voter->answers, answers, sizeof answers);
            voter->ballots++;
            opened++;
        }
        msgpack_unpacked_destroy(&list);
    }
    return opened;
}

static unsigned count_casts(const struct sim_hidden_poll *hidden)
{
    unsigned count = 0;
    for (unsigned i = 0; i < SIM_MEMBERS; i++) {
        count += hidden->casts[i].number > 0;
    }
    return count;
}

/* Returns true if a secret poll must not be decrypted: it has fewer than `least` valid ballots, or
 * too few ballots for the quorum of any question. */
static bool has_too_few(const struct sim *sim, const struct sim_hidden_poll *hidden, bool with_void)
{
    struct sim_poll *trial = sim_checked(malloc(sizeof *trial));
    *trial = hidden->poll;
    bool below_least = open_ballots(sim, hidden, trial, with_void) < hidden->least;
    bool has_quorum = false;
    (void)open_ballots(sim, hidden, trial, true);
    for (unsigned q = 0; q < trial->question_count; q++) {
        struct sim_figures figures;
        sim_recount(trial, q, &figures);
        has_quorum = has_quorum || strcmp(figures.outcome, "no_quorum") != 0;
    }
    free(trial);
    return below_least || !has_quorum;
}

static void count_round(struct sim *sim, struct sim_hidden_poll *hidden)
{
    unsigned opened = open_ballots(sim, hidden, &hidden->poll, false);
    SOMETIMES(sim, opened < count_casts(hidden) && !hidden->is_secret, sealed_ballot_void);
    SOMETIMES(sim, opened < count_casts(hidden) && hidden->is_secret, secret_ballot_void);
    SOMETIMES(sim, opened < count_casts(hidden) && hidden->round == 2, revision_void);
    SOMETIMES(sim, opened > 0 && hidden->round == 2, revision_counted);
    SOMETIMES(sim, opened > 0, hidden_poll_counted);
    SOMETIMES(sim, hidden->is_secret, secret_poll_counted);
    for (unsigned q = 0; hidden->is_secret && q < hidden->poll.question_count; q++) {
        SOMETIMES(sim, hidden->poll.rules[q].ranked || hidden->poll.rules[q].stv,
                  secret_ranking_counted);
    }
}

/* Notes the present count, which is complete even if the poll stays open for a second round. */
static void publish(struct sim *sim, struct sim_hidden_poll *hidden, const char *state)
{
    hidden->public_index = hidden->public_index == 0 ? sim->model->index : hidden->public_index;
    hidden->poll.state = "closed";
    sim_model_note_moment(sim, &hidden->poll);
    hidden->poll.state = hidden->poll.moments[hidden->poll.moment_count - 1].state = state;
}

/* --- Events --- */

static void follow_ready(struct sim *sim, struct sim_hidden_poll *hidden,
                         const msgpack_object *event)
{
    expect(sim, hidden,
           hidden->phase == SIM_PREPARING && hidden->confirmed == hidden->joined &&
               size_of(hidden->confirmed) >= sim->hidden->need,
           "H5: a key is ready without the confirms that it needs");
    hidden->phase = SIM_TAKING_BALLOTS;
    hidden->ready_ms = sim->now_ms;
    if (hidden->round == 2) {
        hidden->poll.closes_ms = sim->model->time_ms + hidden->second_for_ms;
        hidden->poll.beyond_ms = 0;
    }
    expect(sim, hidden, unpack_u64(unpack_get(event, "closes_at"), 0) == hidden->poll.closes_ms,
           "H1: a round has another deadline");
    SOMETIMES(sim, size_of(hidden->confirmed) < sim->hidden->trustee_count, trustee_left_out);
}

static void close_round(struct sim *sim, struct sim_hidden_poll *hidden)
{
    hidden->phase = SIM_OPENING;
    hidden->closed_rounds = hidden->round;
    hidden->waits_since_ms = sim->model->time_ms;
}

/* Closes a round that no chair has closed. */
static void follow_deadline(struct sim *sim, struct sim_hidden_poll *hidden)
{
    if (hidden->phase == SIM_TAKING_BALLOTS) {
        expect(sim, hidden, sim->model->time_ms > hidden->poll.closes_ms,
               "H4: a round closes before its deadline");
        close_round(sim, hidden);
    }
}

static void follow_revealed(struct sim *sim, struct sim_hidden_poll *hidden)
{
    expect(sim, hidden,
           hidden->phase == SIM_OPENING && hidden->round == 1 && hidden->second_for_ms > 0 &&
               size_of(hidden->helped) >= sim->hidden->need,
           "H3: the first ballots are public too early");
    count_round(sim, hidden);
    publish(sim, hidden, "open");
    hidden->phase = SIM_PREPARING;
    hidden->round = 2;
    hidden->is_closed_by_chair = false;
    hidden->waits_since_ms = sim->model->time_ms;
    hidden->joined = hidden->confirmed = hidden->helped = 0;
    memset(hidden->casts, 0, sizeof hidden->casts);
}

/* Returns true after the deadline, or after both ten minutes and half of the poll's time. */
static bool is_late_for_key(const struct sim_poll *poll, uint64_t now_ms)
{
    return now_ms > poll->closes_ms ||
           (now_ms > poll->opened_ms + 600000 && 2 * now_ms > poll->opened_ms + poll->closes_ms);
}

/* Ends a poll whose present round was not opened. */
static void give_up(struct sim *sim, struct sim_hidden_poll *hidden, const msgpack_object *by)
{
    const uint64_t now_ms = sim->model->time_ms;
    bool is_first_key = hidden->phase == SIM_PREPARING && hidden->round == 1;
    bool is_late = is_first_key ? is_late_for_key(&hidden->poll, now_ms)
                                : now_ms > hidden->waits_since_ms + hidden->open_within_ms;
    expect(sim, hidden, is_late || (is_first_key && unpack_is(by, "chair")),
           "H2: a poll ends without the shares or results of a majority, and before its time");
    hidden->uncounted = hidden->round == 1 ? "not_opened" : NULL;
    SOMETIMES(sim, hidden->round == 1 && !is_first_key, poll_not_opened);
    SOMETIMES(sim, is_first_key, poll_without_key);
    SOMETIMES(sim, hidden->round == 2, first_round_decided);
}

static void follow_end(struct sim *sim, struct sim_hidden_poll *hidden, const msgpack_object *by)
{
    if (unpack_is(by, "cancelled")) {
        expect(sim, hidden, hidden->closed_rounds == 0, "H4: a poll is cancelled after its close");
        hidden->uncounted = "cancelled";
        sim_count(sim, SIM_hidden_poll_cancelled);
    } else {
        follow_deadline(sim, hidden);
        bool is_opened = size_of(hidden->helped) >= sim->hidden->need;
        bool needs_nobody = hidden->is_secret ? has_too_few(sim, hidden, true)
                                              : count_casts(hidden) == 0;
        if (hidden->phase != SIM_OPENING || (!is_opened && !needs_nobody)) {
            give_up(sim, hidden, by);
        } else if (hidden->is_secret && has_too_few(sim, hidden, false)) {
            hidden->uncounted = "no_quorum";
            sim_count(sim, SIM_secret_too_few);
        } else {
            count_round(sim, hidden);
        }
    }
    hidden->phase = SIM_ENDED;
    hidden->ended_index = sim->model->index;
    if (hidden->uncounted == NULL) {
        publish(sim, hidden, "closed");
    }
}

/* Returns true if the event has only fields that tell nothing about answers. */
static bool shows_only_turnout(const msgpack_object *event)
{
    static const char *const names[] = {"type",   "index",     "position", "time",  "poll",
                                        "member", "ballot",    "ballots",  "round", "trustee",
                                        "kind",   "closes_at", "title",    "by"};
    uint32_t known = 0;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        known += unpack_get(event, names[i]) != NULL;
    }
    return known == event->via.map.size;
}

void sim_hidden_follow(struct sim *sim, const msgpack_object *event)
{
    struct sim_hidden_poll *hidden = poll_of(sim, unpack_get(event, "poll"));
    const msgpack_object *type = unpack_get(event, "type");
    if (hidden == NULL) {
        return;
    }
    if (unpack_is(type, "poll.ready")) {
        follow_ready(sim, hidden, event);
    } else if (unpack_is(type, "poll.opening")) {
        follow_deadline(sim, hidden);
    } else if (unpack_is(type, "poll.revealed")) {
        follow_revealed(sim, hidden);
    } else if (unpack_is(type, "poll.closed")) {
        follow_end(sim, hidden, unpack_get(event, "by"));
    } else if (unpack_is(type, "poll.extended")) {
        expect(sim, hidden, unpack_u64(unpack_get(event, "closes_at"), 0) == hidden->poll.closes_ms,
               "H1: an outage gives a round another deadline");
    }
    expect(sim, hidden, hidden->phase == SIM_ENDED || shows_only_turnout(event),
           "H3: an event shows more than turnout");
}

/* --- Commands --- */

/* The command that is being decided. */
struct deciding {
    struct sim *sim;
    struct sim_hidden_poll *hidden;
    const struct sim_intent *intent;
    const msgpack_object *kind, *body;
    bool is_accepted; /* by the state machine */
};

static void read_questions(struct sim *sim, struct sim_hidden_poll *hidden,
                           const msgpack_object *questions)
{
    struct sim_poll *poll = &hidden->poll;
    poll->question_count = unpack_size(questions);
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const msgpack_object *question = unpack_item(questions, i);
        sim_model_name(poll->questions[i], unpack_get(question, "id"));
        sim_model_name(poll->policies[i], unpack_get(question, "policy"));
        poll->rules[i] = sim_policy_of(sim->model, slice_of_text(poll->policies[i]))->rule;
        hidden->is_final = hidden->is_final || poll->rules[i].final;
        ASSERT(sim_options_open(poll, i, question));
    }
}

static void add_poll(struct sim *sim, const msgpack_object *body)
{
    ASSERT(sim->hidden->poll_count < SIM_HIDDEN_POLLS);
    struct sim_hidden_poll *hidden = &sim->hidden->polls[sim->hidden->poll_count++];
    struct sim_poll *poll = &hidden->poll;
    sim_model_name(poll->id, unpack_get(body, "id"));
    sim_model_name(poll->electorate, unpack_item(unpack_get(body, "classes"), 0));
    poll->state = "open";
    poll->opened_ms = sim->model->time_ms;
    poll->closes_ms = poll->opened_ms + unpack_u64(unpack_get(body, "open_for_ms"), 0);
    hidden->round = 1;
    hidden->first_index = sim->model->index;
    hidden->is_secret = unpack_is(unpack_get(body, "hidden"), "secret");
    poll->is_secret = hidden->is_secret;
    poll->has_rules_8 = sim->model->rules >= 8;
    hidden->least = unpack_u64(unpack_get(body, "least"), 3);
    hidden->open_within_ms = unpack_u64(unpack_get(body, "open_within_ms"), 7 * DAY_MS);
    hidden->second_for_ms = unpack_u64(unpack_get(unpack_get(body, "second"), "for_ms"), 0);
    read_questions(sim, hidden, unpack_get(body, "questions"));
    sim_model_freeze_roll(sim->model, poll);
    for (unsigned i = 0; hidden->is_secret && i < poll->voter_count; i++) {
        expect(sim, hidden, poll->voters[i].weight == poll->voters[0].weight,
               "H3: a secret poll has unequal weights");
    }
}

static bool may_cast(const struct deciding *deciding, unsigned author)
{
    const struct sim_hidden_poll *hidden = deciding->hidden;
    const struct sim_voter *voter = sim_model_voter(&hidden->poll, author);
    const uint64_t last = hidden->casts[author].number;
    const uint64_t number = unpack_u64(unpack_get(deciding->body, "number"), 0);
    return hidden->phase == SIM_TAKING_BALLOTS &&
           deciding->sim->model->time_ms <= hidden->poll.closes_ms && voter != NULL &&
           (hidden->round == 1 || voter->ballots > 0) && !deciding->intent->is_refused &&
           slice_equal(unpack_bytes(unpack_get(deciding->body, "key")),
                       slice_of(hidden->key, sizeof hidden->key)) &&
           number > last && number <= BALLOTS_MAX && (last == 0 || !hidden->is_final);
}

static void decide_ballot(const struct deciding *deciding, unsigned author)
{
    struct sim *sim = deciding->sim;
    struct sim_hidden_poll *hidden = deciding->hidden;
    expect(sim, hidden, unpack_get(deciding->body, "answers") == NULL,
           "H6: the log has an open ballot");
    expect(sim, hidden,
           !hidden->is_secret || !deciding->intent->by_port || !deciding->intent->is_false,
           "H6: a client port has let a false proof into the log");
    expect(sim, hidden, deciding->is_accepted == may_cast(deciding, author),
           deciding->is_accepted ? "H1: a ballot is accepted against the rules"
                                 : "H1: a ballot is refused against the rules");
    if (deciding->is_accepted) {
        SOMETIMES(sim, hidden->casts[author].number > 0, hidden_ballot_replaced);
        hidden->casts[author] =
            (struct sim_cast){.number = unpack_u64(unpack_get(deciding->body, "number"), 0),
                              .intent = (size_t)(deciding->intent - sim->hidden->intents)};
        sim->model->ballots++;
    }
}

static void take_key(struct sim_hidden_poll *hidden, struct slice packed_terms)
{
    msgpack_unpacked terms;
    msgpack_unpacked_init(&terms);
    ASSERT(msgpack_unpack_next(&terms, (const char *)packed_terms.data, packed_terms.size, NULL) ==
           MSGPACK_UNPACK_SUCCESS);
    struct slice key = unpack_bytes(unpack_item(&terms.data, KEY_IN_TERMS));
    ASSERT(key.size == sizeof hidden->key);
    memcpy(hidden->key, key.data, key.size);
    msgpack_unpacked_destroy(&terms);
}

/* Checks that a complaint has cost a liar its seat, and no honest trustee. */
static void check_complaint(const struct deciding *deciding)
{
    struct sim *sim = deciding->sim;
    struct sim_hidden_poll *hidden = deciding->hidden;
    struct sim_answered answer;
    const unsigned honest = honest_trustees(sim->hidden);
    const msgpack_object *map = sim_replay_get(sim, "poll.ceremony", hidden->poll.id, &answer);
    const msgpack_object *seats = unpack_get(map, "seats");
    unsigned seated = 0;
    for (uint32_t i = 0; i < unpack_size(seats); i++) {
        struct slice id = unpack_bytes(unpack_get(unpack_item(seats, i), "trustee"));
        seated |= 1u << (sim_hidden_author(sim, id) - SIM_NOBODY - 1);
    }
    bool is_next = unpack_u64(unpack_get(map, "attempt"), 0) == hidden->attempt + 1;
    expect(sim, hidden, !is_next || (hidden->joined & honest & ~seated) == 0,
           "H5: a complaint has unseated an honest trustee");
    expect(sim, hidden, ++hidden->complaints <= sim->hidden->trustee_count - size_of(honest),
           "H5: a proven liar has got a seat again");
    sim_query_close(&answer);
    sim_count(sim, deciding->intent->is_false ? SIM_false_complaint_judged : SIM_false_deal_proven);
}

static void follow_ceremony(const struct deciding *deciding, unsigned trustee)
{
    struct sim_hidden_poll *hidden = deciding->hidden;
    const uint64_t attempt = unpack_u64(unpack_get(deciding->body, "attempt"), 0);
    expect(deciding->sim, hidden, hidden->phase == SIM_PREPARING && attempt >= hidden->attempt,
           "H5: a step of a key is accepted too late");
    if (attempt > hidden->attempt) {
        hidden->attempt = attempt;
        hidden->joined = hidden->confirmed = 0;
    }
    if (unpack_is(deciding->kind, "trustee.join")) {
        hidden->joined |= 1u << trustee;
    } else if (unpack_is(deciding->kind, "trustee.complain")) {
        check_complaint(deciding);
    } else if (unpack_is(deciding->kind, "trustee.confirm")) {
        expect(deciding->sim, hidden, !deciding->intent->is_false,
               "H5: a false confirm is accepted");
        hidden->confirmed |= 1u << trustee;
        if (!deciding->intent->is_false) {
            take_key(hidden, unpack_bytes(unpack_get(deciding->body, "terms")));
        }
    }
}

static void decide_opening(const struct deciding *deciding, unsigned trustee)
{
    struct sim *sim = deciding->sim;
    struct sim_hidden_poll *hidden = deciding->hidden;
    const uint64_t round = unpack_u64(unpack_get(deciding->body, "round"), 1);
    const bool is_share = unpack_is(deciding->kind, "trustee.share");
    const bool is_false = deciding->intent->is_false;
    expect(sim, hidden, !deciding->intent->by_port || hidden->closed_rounds >= round,
           "H6: a client port has let a share or part into the log before the close");
    SOMETIMES(sim, hidden->closed_rounds < round, early_share_refused);
    SOMETIMES(sim, is_share && is_false, false_share_sent);
    if (!deciding->is_accepted) {
        return;
    }
    expect(sim, hidden, hidden->phase == SIM_OPENING && round == hidden->round,
           "H4: a share or part is accepted while the poll is not opening");
    expect(sim, hidden, !is_share || !is_false, "H1: a false share is accepted");
    SOMETIMES(sim, is_false && unpack_is(deciding->kind, "trustee.mix"), false_mix_stored);
    SOMETIMES(sim, is_false && unpack_is(deciding->kind, "trustee.part"), false_part_stored);
    SOMETIMES(sim, is_false && unpack_is(deciding->kind, "trustee.result"), false_result_stored);
    if (!is_false && (is_share || unpack_is(deciding->kind, "trustee.result"))) {
        hidden->helped |= 1u << trustee;
    }
    if (hidden->opened_index == 0 && size_of(hidden->helped) >= sim->hidden->need) {
        hidden->opened_index = sim->model->index;
    }
}

static void decide_close(const struct deciding *deciding)
{
    struct sim_hidden_poll *hidden = deciding->hidden;
    if (deciding->is_accepted && hidden->phase == SIM_TAKING_BALLOTS) {
        expect(deciding->sim, hidden,
               !hidden->is_secret || count_casts(hidden) == hidden->poll.voter_count ||
                   deciding->sim->model->time_ms > hidden->poll.closes_ms,
               "H3: a chair closes a secret poll before all have voted");
        close_round(deciding->sim, hidden);
        hidden->is_closed_by_chair = true;
    }
}

static void decide_in_poll(const struct deciding *deciding, unsigned author)
{
    if (unpack_is(deciding->kind, "ballot.cast")) {
        decide_ballot(deciding, author);
    } else if (unpack_is(deciding->kind, "poll.close")) {
        decide_close(deciding);
    } else if (unpack_get(deciding->body, "attempt") != NULL) {
        if (deciding->is_accepted) {
            follow_ceremony(deciding, author - SIM_NOBODY - 1);
        }
    } else if (author > SIM_NOBODY) {
        decide_opening(deciding, author - SIM_NOBODY - 1);
    }
}

const char *sim_hidden_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                              const msgpack_object *body)
{
    struct sim_hidden *all = sim->hidden;
    const uint64_t hash = sim->model->decisions[sim->model->decision_count - 1].hash;
    struct deciding deciding = {.sim = sim, .kind = kind, .body = body};
    for (size_t i = 0; i < all->intent_count; i++) {
        deciding.intent = all->intents[i].hash == hash ? &all->intents[i] : deciding.intent;
    }
    if (deciding.intent == NULL || unpack_is(kind, "policy.put")) {
        return NULL;
    }
    const char *code = sim_constitution_code(sim);
    deciding.is_accepted = strcmp(code, "ok") == 0;
    deciding.hidden = poll_of(sim, unpack_get(body, unpack_begins(kind, "poll.") ? "id" : "poll"));
    if (deciding.hidden != NULL) {
        decide_in_poll(&deciding, author);
    } else if (deciding.is_accepted && unpack_is(kind, "poll.open")) {
        add_poll(sim, body);
    } else if (deciding.is_accepted && unpack_is(kind, "trustee.add")) {
        unsigned added = sim_hidden_author(sim, unpack_bytes(unpack_get(body, "id")));
        all->added |= 1u << (added - SIM_NOBODY - 1);
    } else if (deciding.is_accepted) {
        all->is_named = true;
    }
    return code;
}

/* --- For other files --- */

void sim_hidden_check_step(struct sim *sim, struct sim_hidden_poll *hidden,
                           const struct hidden_step *step)
{
    bool is_part = strcmp(step->kind, "trustee.part") == 0;
    if (is_part || strcmp(step->kind, "trustee.share") == 0) {
        expect(sim, hidden, hidden->closed_rounds >= step->round,
               "H4: a trustee makes a share or part before the close");
        expect(sim, hidden,
               hidden->is_closed_by_chair || sim_wall_ms(sim) >= hidden->poll.closes_ms,
               "H4: a trustee believes a clock that is ahead");
    }
    expect(sim, hidden, !is_part || !has_too_few(sim, hidden, false),
           "H4: a trustee decrypts too few ballots");
}

bool sim_hidden_awaits_close(const struct sim *sim)
{
    bool awaits = false;
    for (unsigned i = 0; i < sim->hidden->poll_count; i++) {
        const struct sim_hidden_poll *hidden = &sim->hidden->polls[i];
        bool has_deadline = hidden->phase == SIM_TAKING_BALLOTS ||
                            (hidden->phase == SIM_PREPARING && hidden->round == 1);
        awaits = awaits || (has_deadline && sim->model->time_ms > hidden->poll.closes_ms);
    }
    return awaits;
}

const struct sim_hidden_poll *sim_hidden_unfinished(const struct sim *sim)
{
    const struct sim_hidden *all = sim->hidden;
    if (sim->model->time_ms > sim_wall_ms(sim) + AHEAD_MS) {
        return NULL;
    }
    for (unsigned i = 0; i < all->poll_count; i++) {
        const struct sim_hidden_poll *hidden = &all->polls[i];
        unsigned able = honest_trustees(all);
        able &= hidden->phase == SIM_OPENING ? hidden->confirmed : able;
        bool needs_trustees = hidden->phase == SIM_PREPARING || hidden->phase == SIM_OPENING;
        bool gives_up_soon = hidden->open_within_ms < DAY_MS && hidden->closed_rounds > 0;
        /* A clock that was an hour behind looks like an outage, and no run lasts so long. */
        bool is_far = hidden->closed_rounds < hidden->round &&
                      hidden->poll.closes_ms > sim_wall_ms(sim) + HOUR_MS / 2;
        if (hidden->phase != SIM_ENDED && !is_far &&
            (!needs_trustees || gives_up_soon || size_of(able) >= all->need)) {
            return hidden;
        }
    }
    return NULL;
}

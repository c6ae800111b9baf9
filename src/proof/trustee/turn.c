/* See turn.h. */
#include "proof/trustee/turn.h"

#include <sodium.h>

#include "common/base/mutant.h"
#include "common/codec/writer.h"
#include "common/hidden/secret_batch.h"
#include "proof/audit/value.h"

#define CELLS_A_TURN 48u  /* for each thread; checking one takes 1 to 2 ms */
#define PAGE_BALLOTS 100u /* a turn may use only the first few of a page */
#define PAGES_A_TURN 64u  /* reading one takes 1 ms at most */

/* --- Queries --- */

struct query {
    const char *method;
    const char *key, *id; /* the required param */
    const char *after;    /* NULL or "": none */
    uint64_t limit;       /* 0: none */
};

struct reply {
    struct buffer bytes;
    struct codec_tree tree;
};

/* The caller closes the reply in any case. */
static enum conclave_code ask(const struct trustee_state *state, struct query query,
                              struct reply *reply)
{
    struct buffer params;
    *reply = (struct reply){.tree = {.zone = NULL}};
    buffer_init(&reply->bytes, LIMIT_ANSWER_BYTES);
    buffer_init(&params, LIMIT_FRAME_BYTES);
    struct codec_map map = codec_map_begin(&params);
    codec_write_text(&params, query.key);
    codec_write_text(&params, query.id);
    if (query.after != NULL && query.after[0] != '\0') {
        codec_write_text(&params, "after");
        codec_write_text(&params, query.after);
    }
    if (query.limit > 0) {
        codec_write_text(&params, "limit");
        codec_write_u64(&params, query.limit);
    }
    codec_map_end(map);
    enum conclave_code code = params.status;
    if (code == CONCLAVE_OK) {
        code = state->query(state->context, query.method, buffer_slice(&params), &reply->bytes);
    }
    buffer_close(&params);
    return code == CONCLAVE_OK ? codec_parse(&reply->tree, buffer_slice(&reply->bytes)) : code;
}

static void reply_close(struct reply *reply)
{
    codec_tree_close(&reply->tree);
    buffer_close(&reply->bytes);
}

static struct slice bytes_of(const msgpack_object *map, const char *key)
{
    return value_bytes(value_get(map, key));
}

/* --- Tasks --- */

static bool read_task(const msgpack_object *item, struct trustee_task *task)
{
    static const char *const dues[] = {[TRUSTEE_DUE_JOIN] = "join",
                                       [TRUSTEE_DUE_DEAL] = "deal",
                                       [TRUSTEE_DUE_CONFIRM] = "confirm",
                                       [TRUSTEE_DUE_SHARE] = "share",
                                       [TRUSTEE_DUE_COUNT] = "count"};
    *task =
        (struct trustee_task){.secret = value_is(value_get(item, "mode"), "secret"),
                              .closed_by_chair = value_is(value_get(item, "closed_by"), "chair"),
                              .round = value_u64(value_get(item, "round"), 0),
                              .attempt = value_u64(value_get(item, "attempt"), 0),
                              .closes_at_ms = value_u64(value_get(item, "closes_at"), UINT64_MAX)};
    for (enum trustee_due due = TRUSTEE_DUE_JOIN; due <= TRUSTEE_DUE_COUNT; due++) {
        if (dues[due] != NULL && value_is(value_get(item, "due"), dues[due])) {
            task->due = due;
        }
    }
    if (task->due == TRUSTEE_DUE_NOTHING && task->secret &&
        value_is(value_get(item, "phase"), "open") && value_true(value_get(item, "seated"))) {
        task->due = TRUSTEE_DUE_CHECK;
    }
    task->has_sealed_share = !task->secret && value_true(value_get(item, "seated")) &&
                             !value_is(value_get(item, "phase"), "preparing");
    return value_copy_id(task->poll, bytes_of(item, "poll"));
}

enum conclave_code trustee_tasks(const struct trustee_state *state, const char *trustee,
                                 enum conclave_code (*each)(void *context,
                                                            const struct trustee_task *task),
                                 void *context)
{
    ASSERT(state != NULL && trustee != NULL && each != NULL);
    struct trustee_task task = {.poll = ""};
    enum conclave_code code = CONCLAVE_OK;
    for (bool more = true; more && code == CONCLAVE_OK;) {
        struct reply page;
        code = ask(state, (struct query){"trustee.work", "trustee", trustee, task.poll, 0}, &page);
        const msgpack_object *items = value_get(&page.tree.root, "items");
        for (uint32_t i = 0; code == CONCLAVE_OK && i < value_count(items); i++) {
            code = read_task(value_item(items, i), &task) ? each(context, &task)
                                                          : CONCLAVE_BAD_VALUE;
        }
        more = value_true(value_get(&page.tree.root, "more"));
        if (more && !value_copy_id(task.poll, bytes_of(&page.tree.root, "next")) &&
            value_count(items) == 0) {
            code = CONCLAVE_BAD_VALUE;
        }
        reply_close(&page);
    }
    return code;
}

/* --- The ceremony --- */

/* The latest attempt at the poll's key, as this trustee sees it. */
struct attempt {
    struct reply reply;
    struct pedersen ceremony;
    uint32_t seat;
    struct slice salt, terms;
};

static const char *const stage_fields[] = {"join", "deal", "confirm"};
static const char *const stage_kinds[] = {"trustee.join", "trustee.deal", "trustee.confirm"};

/* The state machine has checked the words in the trustee's own replay. */
static enum conclave_code read_attempt(const struct trustee_turn *turn, struct attempt *attempt)
{
    TRY(ask(turn->state, (struct query){"poll.ceremony", "id", turn->task->poll, NULL, 0},
            &attempt->reply));
    const msgpack_object *answer = &attempt->reply.tree.root;
    const msgpack_object *seats = value_get(answer, "seats");
    bool valid = value_u64(value_get(answer, "attempt"), 0) == turn->task->attempt &&
                 value_u64(value_get(answer, "round"), 0) == turn->task->round &&
                 pedersen_init(&attempt->ceremony, value_count(seats),
                               (uint32_t)value_u64(value_get(answer, "need"), 0));
    const char *owner = turn->task->former[0] != '\0' ? turn->task->former : turn->trustee;
    attempt->seat = UINT32_MAX;
    attempt->terms = bytes_of(answer, "terms");
    for (uint32_t i = 0; valid && i < value_count(seats); i++) {
        const msgpack_object *seat = value_item(seats, i);
        if (value_is(value_get(seat, "trustee"), owner)) {
            attempt->seat = i;
            attempt->salt = bytes_of(seat, "salt");
        }
        for (enum pedersen_stage stage = PEDERSEN_JOIN; valid && stage < PEDERSEN_DONE; stage++) {
            struct slice words = bytes_of(seat, stage_fields[stage]);
            valid = words.size == 0 || pedersen_restore(&attempt->ceremony, i, stage, words);
        }
    }
    return valid && attempt->seat != UINT32_MAX ? CONCLAVE_OK : CONCLAVE_BAD_VALUE;
}

/* Notes the input of a step. Returns false if the step has had another one. */
static bool pin(uint8_t noted[TRUSTEE_HASH_BYTES], const uint8_t hash[TRUSTEE_HASH_BYTES])
{
    if (sodium_is_zero(noted, TRUSTEE_HASH_BYTES)) {
        memcpy(noted, hash, TRUSTEE_HASH_BYTES);
    }
    return memcmp(noted, hash, TRUSTEE_HASH_BYTES) == 0;
}

/* Pins the words of all seats in one stage, together with `terms`. */
static bool pin_stage(uint8_t noted[TRUSTEE_HASH_BYTES], const struct attempt *attempt,
                      enum pedersen_stage stage, struct slice terms)
{
    const msgpack_object *seats = value_get(&attempt->reply.tree.root, "seats");
    struct transcript inputs = transcript_begin("");
    uint8_t hash[TRUSTEE_HASH_BYTES];
    transcript_number(&inputs, attempt->ceremony.need, "/");
    transcript_number(&inputs, attempt->ceremony.size, "|");
    for (uint32_t i = 0; i < value_count(seats); i++) {
        transcript_bytes(&inputs, bytes_of(value_item(seats, i), stage_fields[stage]));
    }
    transcript_bytes(&inputs, terms);
    transcript_digest(inputs, hash);
    return pin(noted, hash);
}

/* Begins the body of a command with the poll. The caller adds its fields and ends the map. */
static struct codec_map begin_command(struct trustee_turn *turn, const char *kind)
{
    turn->outcome = TRUSTEE_SENDS;
    turn->kind = kind;
    struct codec_map map = codec_map_begin(turn->body);
    codec_write_text(turn->body, "poll");
    codec_write_text(turn->body, turn->task->poll);
    return map;
}

static void write_number(struct trustee_turn *turn, const char *key, uint64_t number)
{
    codec_write_text(turn->body, key);
    codec_write_u64(turn->body, number);
}

static void write_bytes(struct trustee_turn *turn, const char *key, const void *bytes, size_t size)
{
    codec_write_text(turn->body, key);
    codec_write_bytes(turn->body, slice_of(bytes, size));
}

/* Brings the notes to this stage. Returns TRUSTEE_SENDS if they allow it. */
static enum trustee_outcome note_stage(const struct trustee_turn *turn,
                                       const struct attempt *attempt, enum pedersen_stage stage)
{
    struct trustee_notes *notes = turn->notes;
    if (notes->attempt > turn->task->attempt) {
        return TRUSTEE_REFUSES;
    }
    if (notes->attempt < turn->task->attempt) {
        /* The salt in the log would give the seed, but not what was already sent from it. */
        if (stage != PEDERSEN_JOIN) {
            return TRUSTEE_HAS_NO_SEED;
        }
        *notes = (struct trustee_notes){.attempt = turn->task->attempt};
        memcpy(notes->random, turn->random, sizeof notes->random);
    }
    /* Whether it confirms or complains follows from the deals, so it can never do both. */
    bool same = (stage < PEDERSEN_DEAL ||
                 pin_stage(notes->joins, attempt, PEDERSEN_JOIN, slice_of("", 0))) &&
                (stage < PEDERSEN_CONFIRM ||
                 pin_stage(notes->deals, attempt, PEDERSEN_DEAL, attempt->terms));
    return same ? TRUSTEE_SENDS : TRUSTEE_REFUSES;
}

static enum conclave_code make_stage(struct trustee_turn *turn, const struct attempt *attempt,
                                     enum pedersen_stage stage)
{
    const uint8_t *random = turn->notes->random;
    uint8_t seed[PEDERSEN_SEED_BYTES];
    uint8_t words[PEDERSEN_WORDS_BYTES_MAX];
    turn->outcome = note_stage(turn, attempt, stage);
    if (turn->outcome != TRUSTEE_SENDS) {
        return CONCLAVE_OK;
    }
    if (turn->task->secret) {
        memcpy(seed, random, sizeof seed);
    } else {
        pedersen_seed(seed, turn->secret, random);
    }
    enum conclave_code code = pedersen_make(&attempt->ceremony, attempt->seat, stage, seed, words);
    if (code == CONCLAVE_OK) {
        struct codec_map map = begin_command(turn, stage_kinds[stage]);
        write_number(turn, "attempt", turn->task->attempt);
        write_bytes(turn, "words", words, pedersen_words_size(&attempt->ceremony, stage));
        if (stage == PEDERSEN_JOIN && !turn->task->secret) {
            write_bytes(turn, "salt", random, PEDERSEN_SEED_BYTES);
        } else if (stage == PEDERSEN_CONFIRM) {
            write_bytes(turn, "terms", attempt->terms.data, attempt->terms.size);
        }
        codec_map_end(map);
    } else if (code == CONCLAVE_NOT_PROVEN) {
        struct codec_map map = begin_command(turn, "trustee.complain");
        write_number(turn, "attempt", turn->task->attempt);
        write_bytes(turn, "seed", seed, sizeof seed);
        codec_map_end(map);
    } else {
        turn->outcome = TRUSTEE_HAS_NO_SEED;
    }
    sodium_memzero(seed, sizeof seed);
    return code == CONCLAVE_WRONG_STAGE ? CONCLAVE_BAD_VALUE : CONCLAVE_OK;
}

/* --- Opening a sealed poll --- */

/* Needs no notes, so that a copy of the secret brings a lost trustee back. */
static enum conclave_code find_share(const struct trustee_turn *turn, const struct attempt *attempt,
                                     struct scalar *share)
{
    if (turn->task->secret || attempt->salt.size != PEDERSEN_SEED_BYTES) {
        return CONCLAVE_BAD_VALUE;
    }
    if (turn->task->former[0] != '\0') {
        *share = turn->task->share;
        return pedersen_share_valid(&attempt->ceremony, attempt->seat, share) ? CONCLAVE_OK
                                                                              : CONCLAVE_NOT_FOUND;
    }
    uint8_t seed[PEDERSEN_SEED_BYTES];
    pedersen_seed(seed, turn->secret, attempt->salt.data);
    enum conclave_code code = pedersen_share(&attempt->ceremony, attempt->seat, seed, share);
    sodium_memzero(seed, sizeof seed);
    return code == CONCLAVE_OK ? CONCLAVE_OK : CONCLAVE_NOT_FOUND;
}

enum conclave_code trustee_sealed_share(const struct trustee_state *state, const char *trustee,
                                        const uint8_t *secret, const struct trustee_task *task,
                                        struct scalar *share)
{
    ASSERT(secret != nullptr || task->former[0] != '\0');
    const struct trustee_turn turn = {
        .state = state, .trustee = trustee, .secret = secret, .task = task};
    struct attempt attempt = {.seat = 0};
    enum conclave_code code = read_attempt(&turn, &attempt);
    if (code == CONCLAVE_OK) {
        code = find_share(&turn, &attempt, share);
    }
    reply_close(&attempt.reply);
    return code;
}

static enum conclave_code make_share(struct trustee_turn *turn, const struct attempt *attempt)
{
    struct scalar share;
    enum conclave_code code = find_share(turn, attempt, &share);
    if (code == CONCLAVE_OK) {
        struct codec_map map = begin_command(turn, "trustee.share");
        write_number(turn, "round", turn->task->round);
        write_bytes(turn, "share", share.bytes, sizeof share.bytes);
        codec_map_end(map);
    } else if (code == CONCLAVE_NOT_FOUND) {
        turn->outcome = TRUSTEE_HAS_NO_SEED;
        code = CONCLAVE_OK;
    }
    sodium_memzero(&share, sizeof share);
    return code;
}

/* --- Checking secret ballots --- */

static enum conclave_code ask_box(const struct trustee_turn *turn, const char *after,
                                  struct reply *page)
{
    return ask(turn->state, (struct query){"poll.box", "id", turn->task->poll, after, PAGE_BALLOTS},
               page);
}

/* Reads the next page of this pass, and adds ballots without a verdict until the batch has `most`.
 * Sets `ends_pass` if it has reached the end of the box. */
static enum conclave_code collect_unchecked(const struct trustee_turn *turn,
                                            const struct secret_election *election, size_t most,
                                            struct secret_batch *batch, bool *ends_pass)
{
    struct trustee_counting *counting = turn->counting;
    struct reply page;
    uint32_t read = 0;
    enum conclave_code code = ask_box(turn, counting->checked_after, &page);
    const msgpack_object *items = value_get(&page.tree.root, "items");
    for (; code == CONCLAVE_OK && read < value_count(items) && batch->count < most; read++) {
        struct slice member = bytes_of(value_item(items, read), "member");
        struct slice ballot = bytes_of(value_item(items, read), "hidden");
        if (!value_copy_id(counting->checked_after, member)) {
            code = CONCLAVE_BAD_VALUE;
        } else if (trustee_verdicts_find(&counting->verdicts, election, member, ballot) ==
                   TRUSTEE_UNCHECKED) {
            code = secret_batch_add(batch, member, ballot);
        }
    }
    *ends_pass = read == value_count(items) && !value_true(value_get(&page.tree.root, "more"));
    reply_close(&page);
    return code;
}

/* Goes on with the pass through the box, and checks as many new ballots as a turn has time for. */
static enum conclave_code check_ballots(const struct trustee_turn *turn,
                                        const struct secret_election *election, unsigned threads,
                                        bool *ends_pass)
{
    struct trustee_counting *counting = turn->counting;
    struct secret_batch batch = {.count = 0};
    size_t most = (1 + CELLS_A_TURN / (election->cells + 1)) * (size_t)(threads > 0 ? threads : 1);
    most = most < SECRET_BATCH_BALLOTS ? most : SECRET_BATCH_BALLOTS;
    enum conclave_code code = CONCLAVE_OK;
    *ends_pass = false;
    for (unsigned pages = 0;
         code == CONCLAVE_OK && !*ends_pass && batch.count < most && pages < PAGES_A_TURN;
         pages++) {
        code = collect_unchecked(turn, election, most, &batch, ends_pass);
    }
    secret_batch_check(&batch, election, threads);
    for (size_t i = 0; code == CONCLAVE_OK && i < batch.count; i++) {
        const struct secret_check *check = &batch.checks[i];
        code = trustee_verdicts_add(&counting->verdicts, election, check->member, check->ballot,
                                    check->valid);
    }
    secret_batch_clear(&batch);
    if (*ends_pass) {
        counting->checked_after[0] = '\0';
    }
    return code;
}

/* Checks the next ballots of an open poll. It takes one thread, because the node on this host needs
 * the processors for the voters. */
static enum conclave_code check_ahead(struct trustee_turn *turn, const struct attempt *attempt)
{
    struct terms terms;
    struct secret_election election;
    bool ends_pass;
    TRY(terms_read(&terms, attempt->terms));
    if (!terms.secret) {
        return CONCLAVE_BAD_VALUE;
    }
    secret_election_init(&election, &terms);
    TRY(check_ballots(turn, &election, 1, &ends_pass));
    turn->outcome = ends_pass ? TRUSTEE_WAITS : TRUSTEE_BUSY;
    return CONCLAVE_OK;
}

/* --- Counting a secret poll --- */

void trustee_counting_restart(struct trustee_counting *counting)
{
    secret_count_close(counting->count);
    *counting = (struct trustee_counting){.verdicts = counting->verdicts};
}

void trustee_counting_close(struct trustee_counting *counting)
{
    trustee_counting_restart(counting);
    trustee_verdicts_close(&counting->verdicts);
}

/* Adds up the next ballots of the box. */
static enum conclave_code add_ballots(const struct trustee_turn *turn)
{
    struct trustee_counting *counting = turn->counting;
    const struct secret_election *election = secret_count_election(counting->count);
    struct reply page;
    enum conclave_code code = ask_box(turn, counting->after, &page);
    const msgpack_object *items = value_get(&page.tree.root, "items");
    for (uint32_t i = 0; code == CONCLAVE_OK && i < value_count(items); i++) {
        struct slice member = bytes_of(value_item(items, i), "member");
        struct slice ballot = bytes_of(value_item(items, i), "hidden");
        enum trustee_verdict verdict =
            trustee_verdicts_find(&counting->verdicts, election, member, ballot);
        if (verdict == TRUSTEE_UNCHECKED || !value_copy_id(counting->after, member)) {
            code = CONCLAVE_BAD_VALUE; /* the count begins again, with a whole pass */
        } else {
            code =
                secret_count_add_ballot(counting->count, member, ballot, verdict == TRUSTEE_VALID);
        }
    }
    if (code == CONCLAVE_OK && !value_true(value_get(&page.tree.root, "more"))) {
        code = secret_count_end_ballots(counting->count, counting->box);
        counting->has_box = true;
        counting->after[0] = '\0';
    }
    reply_close(&page);
    return code;
}

/* Checks the next mix, part or result in the log. Sets `added` if there was one. */
static enum conclave_code add_step(struct trustee_turn *turn, bool *added)
{
    struct trustee_counting *counting = turn->counting;
    struct reply page;
    enum conclave_code code =
        ask(turn->state, (struct query){"poll.steps", "id", turn->task->poll, counting->after, 1},
            &page);
    const msgpack_object *item = value_item(value_get(&page.tree.root, "items"), 0);
    const msgpack_object *kind = value_get(item, "kind");
    struct slice author = bytes_of(item, "trustee");
    struct secret_step step = {.kind = value_is(kind, "mix")    ? SECRET_STEP_MIX
                                       : value_is(kind, "part") ? SECRET_STEP_PART
                                                                : SECRET_STEP_RESULT,
                               .number = (uint32_t)value_u64(value_get(item, "step"), 0)};
    enum secret_step_verdict verdict = SECRET_STEP_COUNTS;
    *added = item != NULL;
    if (code == CONCLAVE_OK && *added) {
        code = terms_find_seat(secret_count_terms(counting->count), author, &step.seat) &&
                       value_copy_id(counting->after, bytes_of(item, "id"))
                   ? secret_count_add_step(counting->count, step, bytes_of(item, "data"), &verdict)
                   : CONCLAVE_BAD_VALUE;
    }
    if (code == CONCLAVE_OK && verdict == SECRET_STEP_WRONG && !value_copy_id(turn->liar, author)) {
        code = CONCLAVE_BAD_VALUE;
    }
    reply_close(&page);
    return code;
}

static enum conclave_code make_step(struct trustee_turn *turn, const struct attempt *attempt,
                                    struct secret_step step)
{
    struct scalar share = {{0}};
    if (step.kind == SECRET_STEP_PART &&
        pedersen_share(&attempt->ceremony, attempt->seat, turn->notes->random, &share) !=
            CONCLAVE_OK) {
        turn->outcome = TRUSTEE_HAS_NO_SEED;
        return CONCLAVE_OK;
    }
    struct buffer data;
    buffer_init(&data, LIMIT_COMMAND_BYTES);
    enum conclave_code code =
        secret_count_make(turn->counting->count, attempt->seat, &share, &data);
    sodium_memzero(&share, sizeof share);
    if (code == CONCLAVE_OK) {
        const char *kind = step.kind == SECRET_STEP_MIX    ? "trustee.mix"
                           : step.kind == SECRET_STEP_PART ? "trustee.part"
                                                           : "trustee.result";
        struct codec_map map = begin_command(turn, kind);
        if (step.kind == SECRET_STEP_MIX) {
            write_number(turn, "step", step.number);
        }
        write_bytes(turn, step.kind == SECRET_STEP_RESULT ? "result" : "words", data.data,
                    data.size);
        codec_map_end(map);
    }
    buffer_close(&data);
    return code;
}

static enum conclave_code count(struct trustee_turn *turn, const struct attempt *attempt)
{
    struct trustee_counting *counting = turn->counting;
    bool added = false;
    turn->outcome = TRUSTEE_BUSY;
    if (counting->count == NULL) {
        counting->checked_after[0] = '\0'; /* a pass from before the close may miss ballots */
        return secret_count_open(&counting->count, attempt->terms, &attempt->ceremony);
    }
    if (!counting->has_verdicts) {
        return check_ballots(turn, secret_count_election(counting->count), turn->threads,
                             &counting->has_verdicts);
    }
    if (!counting->has_box) {
        return add_ballots(turn);
    }
    TRY(add_step(turn, &added));
    if (added) {
        return CONCLAVE_OK;
    }
    struct secret_step step = secret_count_due(counting->count, attempt->seat);
    if (step.kind == SECRET_STEP_NONE) {
        turn->outcome = TRUSTEE_WAITS;
    } else if (!turn->nodes_agree) {
        turn->outcome = TRUSTEE_ASKS_NODES;
    } else if (!pin(turn->notes->box, counting->box)) {
        turn->outcome =
            TRUSTEE_REFUSES; /* two counts would show the ballots in which they differ */
    } else {
        TRY(make_step(turn, attempt, step));
    }
    return CONCLAVE_OK;
}

/* --- Turns --- */

static enum conclave_code take_step(struct trustee_turn *turn, const struct attempt *attempt)
{
    switch (turn->task->due) {
    case TRUSTEE_DUE_JOIN:
        return make_stage(turn, attempt, PEDERSEN_JOIN);
    case TRUSTEE_DUE_DEAL:
        return make_stage(turn, attempt, PEDERSEN_DEAL);
    case TRUSTEE_DUE_CONFIRM:
        return make_stage(turn, attempt, PEDERSEN_CONFIRM);
    case TRUSTEE_DUE_CHECK:
        return check_ahead(turn, attempt);
    case TRUSTEE_DUE_SHARE:
        return make_share(turn, attempt);
    case TRUSTEE_DUE_COUNT:
        return count(turn, attempt);
    case TRUSTEE_DUE_NOTHING:
        break;
    }
    return CONCLAVE_OK;
}

enum conclave_code trustee_take_turn(struct trustee_turn *turn)
{
    ASSERT(turn != NULL && turn->task != NULL && turn->body->size == 0);
    const struct trustee_task *task = turn->task;
    turn->outcome = TRUSTEE_WAITS;
    turn->kind = NULL;
    turn->liar[0] = '\0';
    if (task->due == TRUSTEE_DUE_NOTHING) {
        return CONCLAVE_OK;
    }
    /* The leader's timestamps close a poll, and no signature proves them. */
    if (task->due >= TRUSTEE_DUE_SHARE && !task->closed_by_chair &&
        turn->now_ms < task->closes_at_ms && !MUTANT(trustee_trusts_log_time)) {
        turn->outcome = TRUSTEE_TOO_EARLY;
        return CONCLAVE_OK;
    }
    if (task->due == TRUSTEE_DUE_SHARE && !turn->nodes_agree) {
        turn->outcome = TRUSTEE_ASKS_NODES;
        return CONCLAVE_OK;
    }
    struct attempt attempt = {.seat = 0};
    enum conclave_code code = read_attempt(turn, &attempt);
    code = code == CONCLAVE_OK ? take_step(turn, &attempt) : code;
    code = code == CONCLAVE_OK ? turn->body->status : code;
    reply_close(&attempt.reply);
    if (code != CONCLAVE_OK) {
        trustee_counting_restart(turn->counting);
    }
    return code;
}

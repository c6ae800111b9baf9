/* The helper of `bench/run verify`:
 *
 *     conclave-verify-cost ceiling SECONDS
 *         prints how many signatures of ballots libsodium checks a second on all processors
 *     conclave-verify-cost export MEMBERS POLLS BALLOTS [QUESTIONS POLICY]
 *         prints an export. Its polls are open 1,000 at a time, and closed after their ballots.
 *         Members vote in random order. With QUESTIONS, the export needs the most memory to count:
 *         each question has as many options as it may, each ballot ranks them in a random order,
 *         and neighbours on the roll have different weights. */
#include <endian.h>
#include <pthread.h>
#include <sched.h>
#include <sodium.h>
#include <stdatomic.h>
#include <stdlib.h>

#include "common/base/clock.h"
#include "common/base/decimal.h"
#include "common/codec/envelope.h"
#include "common/codec/writer.h"
#include "support/export_maker.h"

#define BATCH_COMMANDS 32u
#define OPEN_FOR_MS    86400000u
#define POLLS_AT_ONCE  1000u
#define SIGNERS        64u
#define STRIDE         UINT64_C(2654435761) /* a prime: its multiples visit all members */

/* --- The ceiling --- */

static struct {
    struct actor actor;
    struct buffer command;
    struct envelope envelope;
} ballots[SIGNERS];
static uint64_t until_us;
static _Atomic uint64_t checks;

static void *check_signatures(void *context)
{
    while (clock_monotonic_us(&clock_system) < until_us) {
        for (unsigned i = 0; i < SIGNERS; i++) {
            const struct envelope *envelope = &ballots[i].envelope;
            ASSERT(crypto_sign_verify_detached(envelope->signature.data, envelope->bytes.data,
                                               envelope->bytes.size,
                                               ballots[i].actor.key.public_key) == 0);
        }
        checks += SIGNERS;
    }
    return context;
}

static void print_ceiling(uint64_t seconds)
{
    static const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    static pthread_t threads[CPU_SETSIZE];
    cpu_set_t allowed;
    struct codec_error error;
    for (unsigned i = 0; i < SIGNERS; i++) {
        char id[32];
        (void)snprintf(id, sizeof id, "voter-%07u", i);
        actor_init(&ballots[i].actor, id);
        buffer_init(&ballots[i].command, LIMIT_COMMAND_BYTES);
        actor_vote(&ballots[i].actor, &ballots[i].command, cluster_id, EXPORT_MAKER_START_MS,
                   "a-poll-of-usual-name", "yes");
        ASSERT(envelope_decode(&ballots[i].envelope, buffer_slice(&ballots[i].command), &error) ==
               CONCLAVE_OK);
    }
    ASSERT(sched_getaffinity(0, sizeof allowed, &allowed) == 0);
    uint64_t since_us = clock_monotonic_us(&clock_system);
    until_us = since_us + seconds * 1000000u;
    for (int i = 0; i < CPU_COUNT(&allowed); i++) {
        ASSERT(pthread_create(&threads[i], NULL, check_signatures, NULL) == 0);
    }
    for (int i = 0; i < CPU_COUNT(&allowed); i++) {
        ASSERT(pthread_join(threads[i], NULL) == 0);
    }
    printf("%llu\n", (unsigned long long)(checks * 1000000u /
                                          (clock_monotonic_us(&clock_system) - since_us)));
}

/* --- Exports --- */

static struct export_maker maker;

static void end_full_entry(void)
{
    if (maker.command_count == BATCH_COMMANDS) {
        export_maker_entry(&maker);
    }
}

static const char *poll_id(uint64_t number)
{
    static char id[32];
    (void)snprintf(id, sizeof id, "poll-%llu", (unsigned long long)number);
    return id;
}

/* The questions of each poll. Without them, a poll has one yes/no question. */
static struct {
    uint32_t count, options;
    const char *policy;
} questions;

/* Writes the id of a question or an option. */
static void write_id(struct buffer *body, uint32_t number)
{
    char id[16];
    (void)snprintf(id, sizeof id, "%u", number);
    codec_write_text(body, id);
}

/* Writes the start of a question or an option, which has `further` more pairs. */
static void write_titled(struct buffer *body, uint32_t number, uint32_t further)
{
    codec_write_map(body, 2 + further);
    codec_write_text(body, "id");
    write_id(body, number);
    codec_pair_text(body, "title", "A title");
}

/* Adds a command to the export, and closes `body`. */
static void add_command(struct actor *author, const char *kind, struct buffer *body)
{
    actor_command(author, export_maker_command(&maker), maker.cluster_id, maker.not_after_ms, kind,
                  buffer_slice(body));
    buffer_close(body);
}

static void admit_weighted(const struct actor *member, uint64_t weight)
{
    struct buffer body;
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    codec_write_map(&body, 3);
    codec_pair_text(&body, "id", member->id);
    codec_write_text(&body, "key");
    codec_write_bytes(&body, slice_of(member->key.public_key, sizeof member->key.public_key));
    codec_write_text(&body, "weight");
    codec_write_u64(&body, weight);
    add_command(&maker.chair, "member.admit", &body);
}

static void open_election(const char *poll)
{
    struct buffer body;
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    codec_write_map(&body, 4);
    codec_pair_text(&body, "id", poll);
    codec_pair_text(&body, "title", "An election");
    codec_write_text(&body, "open_for_ms");
    codec_write_u64(&body, OPEN_FOR_MS);
    codec_write_text(&body, "questions");
    codec_write_array(&body, questions.count);
    for (uint32_t question = 0; question < questions.count; question++) {
        write_titled(&body, question, 2);
        codec_pair_text(&body, "policy", questions.policy);
        codec_write_text(&body, "options");
        codec_write_array(&body, questions.options);
        for (uint32_t option = 0; option < questions.options; option++) {
            write_titled(&body, option, 0);
        }
    }
    add_command(&maker.chair, "poll.open", &body);
}

static void write_ranking(struct buffer *body)
{
    static unsigned seed;
    uint32_t order[LIMIT_OPTIONS] = {0};
    for (uint32_t i = 0; i < questions.options; i++) {
        uint32_t place = (uint32_t)rand_r(&seed) % (i + 1);
        order[i] = order[place];
        order[place] = i;
    }
    codec_write_array(body, questions.options);
    for (uint32_t i = 0; i < questions.options; i++) {
        write_id(body, order[i]);
    }
}

static void vote_in_election(struct actor *voter, const char *poll)
{
    struct buffer body;
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    codec_write_map(&body, 2);
    codec_pair_text(&body, "poll", poll);
    codec_write_text(&body, "answers");
    codec_write_array(&body, questions.count);
    for (uint32_t question = 0; question < questions.count; question++) {
        codec_write_map(&body, 2);
        codec_write_text(&body, "q");
        write_id(&body, question);
        codec_write_text(&body, "a");
        write_ranking(&body);
    }
    add_command(voter, "ballot.cast", &body);
}

/* Opens the polls from `first` up to `end`, casts ballots in them, and closes them. */
static void hold_polls(struct actor *members, uint64_t member_count, uint64_t first, uint64_t end,
                       uint64_t ballots_each)
{
    for (uint64_t poll = first; poll < end; poll++) {
        if (questions.count > 0) {
            open_election(poll_id(poll));
        } else {
            actor_open(&maker.chair, export_maker_command(&maker), maker.cluster_id,
                       maker.not_after_ms, poll_id(poll), "simple-majority", OPEN_FOR_MS);
        }
        end_full_entry();
    }
    for (uint64_t round = 0; round < ballots_each; round++) {
        for (uint64_t poll = first; poll < end; poll++) {
            struct actor *voter = &members[(round + poll * ballots_each) * STRIDE % member_count];
            /* Nonces ascend, like those of our clients, which begin with the time. */
            voter->nonces = htobe64(maker.command_total + maker.command_count) - 1;
            if (questions.count > 0) {
                vote_in_election(voter, poll_id(poll));
            } else {
                actor_vote(voter, export_maker_command(&maker), maker.cluster_id,
                           maker.not_after_ms, poll_id(poll),
                           (round + poll) % 3 == 0 ? "no" : "yes");
            }
            end_full_entry();
        }
    }
    for (uint64_t poll = first; poll < end; poll++) {
        export_maker_about(&maker, "poll.close", poll_id(poll));
        end_full_entry();
    }
}

static void print_export(uint64_t member_count, uint64_t poll_count, uint64_t ballot_count)
{
    struct actor *members = calloc(member_count, sizeof *members);
    ASSERT(members != NULL);
    export_maker_open(&maker, stdout);
    for (uint64_t i = 0; i < member_count; i++) {
        char id[32];
        (void)snprintf(id, sizeof id, "voter-%07llu", (unsigned long long)i);
        actor_init(&members[i], id);
        if (questions.count > 0) {
            admit_weighted(&members[i], 1 + i % 7);
        } else {
            actor_admit(&maker.chair, export_maker_command(&maker), maker.cluster_id,
                        maker.not_after_ms, &members[i]);
        }
        end_full_entry();
    }
    for (uint64_t first = 0; first < poll_count; first += POLLS_AT_ONCE) {
        uint64_t end = first + POLLS_AT_ONCE < poll_count ? first + POLLS_AT_ONCE : poll_count;
        hold_polls(members, member_count, first, end, ballot_count / poll_count);
    }
    export_maker_close(&maker);
    free(members);
}

int main(int argc, char **argv)
{
    uint64_t numbers[4] = {0};
    bool valid = auth_init() == CONCLAVE_OK;
    for (int i = 2; valid && i < argc && i < 6; i++) {
        valid = decimal_parse_u64(argv[i], &numbers[i - 2]) && numbers[i - 2] > 0;
    }
    if (valid && argc == 3 && strcmp(argv[1], "ceiling") == 0) {
        print_ceiling(numbers[0]);
    } else if (valid && argc == 5 && strcmp(argv[1], "export") == 0) {
        print_export(numbers[0], numbers[1], numbers[2]);
    } else if (valid && argc == 7 && strcmp(argv[1], "export") == 0 &&
               numbers[3] <= LIMIT_QUESTIONS) {
        questions.count = (uint32_t)numbers[3];
        questions.options = LIMIT_POLL_OPTIONS / questions.count;
        questions.options = questions.options < LIMIT_OPTIONS ? questions.options : LIMIT_OPTIONS;
        questions.policy = argv[6];
        print_export(numbers[0], numbers[1], numbers[2]);
    } else {
        fputs("usage: conclave-verify-cost ceiling SECONDS | export MEMBERS POLLS BALLOTS "
              "[QUESTIONS POLICY]\n",
              stderr);
        return 2;
    }
    return 0;
}

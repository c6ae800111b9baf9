/* The helper of bench/verify:
 *
 *     conclave-verify-cost ceiling SECONDS
 *         prints how many signatures of ballots libsodium checks a second on all processors
 *     conclave-verify-cost export MEMBERS POLLS BALLOTS
 *         prints an export. Its polls are open 1,000 at a time, and closed after their ballots.
 *         Members vote in random order. */
#include <endian.h>
#include <pthread.h>
#include <sched.h>
#include <sodium.h>
#include <stdatomic.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/decimal.h"
#include "codec/envelope.h"
#include "support/export_maker.h"

#define BATCH_COMMANDS 32u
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

/* Opens the polls from `first` up to `end`, casts ballots in them, and closes them. */
static void hold_polls(struct actor *members, uint64_t member_count, uint64_t first, uint64_t end,
                       uint64_t ballots_each)
{
    for (uint64_t poll = first; poll < end; poll++) {
        actor_open(&maker.chair, export_maker_command(&maker), maker.cluster_id, maker.not_after_ms,
                   poll_id(poll), "simple-majority", 86400000);
        end_full_entry();
    }
    for (uint64_t round = 0; round < ballots_each; round++) {
        for (uint64_t poll = first; poll < end; poll++) {
            struct actor *voter = &members[(round + poll * ballots_each) * STRIDE % member_count];
            /* Nonces ascend, like those of our clients, which begin with the time. */
            voter->nonces = htobe64(maker.command_total + maker.command_count) - 1;
            actor_vote(voter, export_maker_command(&maker), maker.cluster_id, maker.not_after_ms,
                       poll_id(poll), (round + poll) % 3 == 0 ? "no" : "yes");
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
        actor_admit(&maker.chair, export_maker_command(&maker), maker.cluster_id,
                    maker.not_after_ms, &members[i]);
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
    uint64_t numbers[3] = {0};
    bool valid = argc <= 5 && auth_init() == CONCLAVE_OK;
    for (int i = 2; valid && i < argc; i++) {
        valid = decimal_parse_u64(argv[i], &numbers[i - 2]) && numbers[i - 2] > 0;
    }
    if (valid && argc == 3 && strcmp(argv[1], "ceiling") == 0) {
        print_ceiling(numbers[0]);
    } else if (valid && argc == 5 && strcmp(argv[1], "export") == 0) {
        print_export(numbers[0], numbers[1], numbers[2]);
    } else {
        fputs("usage: conclave-verify-cost ceiling SECONDS | export MEMBERS POLLS BALLOTS\n",
              stderr);
        return 2;
    }
    return 0;
}

/* Measures the processor time that a node needs for the ballots of a poll and for closing it, by
 * method:
 *
 *     conclave-method-cost EMPTY_DIRECTORY VOTERS
 *
 * All members vote. With at most LIMIT_READ_ROLL voters, it also closes an stv question, and a poll
 * in which every other member has delegated instead of voting. Only the state machine with its
 * state in LMDB is measured, without signatures, network and log. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include <cmocka.h>

#include "common/codec/writer.h"
#include "unit/support/machine_fixture.h"

#define BATCH   64u   /* ballots in a log entry under load */
#define BULK    1000u /* commands in the other entries */
#define OPTIONS 20u

static struct machine_fixture fixture;
static struct buffer commands[BULK];
static struct buffer packed[BULK];
static unsigned command_count;
static uint64_t log_index, nonces;

struct method {
    const char *name, *policy;
    unsigned options, seats;
    bool delegates; /* every other member delegates */
};

static const struct method methods[] = {
    {"yes or no", "simple-majority", 0, 0, false},
    {"approval, 10 options", "approval", 10, 1, false},
    {"ranked, 10 options", "ranked", 10, 1, false},
    {"stv, 20 options, 5 seats", "seats", 20, 5, false},
    {"yes or no, half of them delegate", "simple-majority", 0, 0, true},
};

static double processor_ms(void)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return (double)now.tv_sec * 1e3 + (double)now.tv_nsec / 1e6;
}

/* --- Commands --- */

static void ignore_reply(void *context, const struct machine_decided *decided)
{
    (void)context;
    if (decided->code != CONCLAVE_OK) {
        (void)fprintf(stderr, "conclave-method-cost: refused: %s\n",
                      conclave_code_name(decided->code));
        exit(1);
    }
}

static void ignore_event(void *context, struct slice event)
{
    (void)context;
    (void)event;
}

/* Begins a command. The caller writes its body. */
static struct buffer *begin(const char *author, const char *kind)
{
    uint8_t nonce[ENVELOPE_NONCE_BYTES] = {0};
    uint64_t number = ++nonces;
    for (unsigned i = 0; i < 8; i++) {
        nonce[i] = (uint8_t)(number >> (8 * i));
    }
    const struct envelope head = {.cluster = slice_of(fixture.cluster, sizeof fixture.cluster),
                                  .author = slice_of_text(author),
                                  .nonce = slice_of(nonce, sizeof nonce),
                                  .not_after_ms = fixture.time_ms + HOUR_MS,
                                  .kind = slice_of_text(kind)};
    struct buffer *command = &commands[command_count++];
    buffer_clear(command);
    envelope_write_head(command, &head);
    return command;
}

/* Applies the waiting commands as one log entry. Returns the processor time. */
static double apply(void)
{
    static const uint8_t signature[64];
    struct slice items[BULK];
    struct buffer batch;
    struct kv_transaction *transaction;
    const struct machine_sink sink = {.reply = ignore_reply, .event = ignore_event};
    buffer_init(&batch, 64u * 1024u * 1024u);
    for (unsigned i = 0; i < command_count; i++) {
        buffer_clear(&packed[i]);
        envelope_write_command(&packed[i], buffer_slice(&commands[i]),
                               slice_of(signature, sizeof signature));
        items[i] = buffer_slice(&packed[i]);
    }
    const struct batch_parts parts = {.version = BATCH_WITH_INTERNAL_COMMANDS,
                                      .time_ms = ++fixture.time_ms,
                                      .commands = items,
                                      .command_count = command_count};
    batch_write_parts(&batch, &parts);
    assert_int_equal(batch.status, CONCLAVE_OK);
    double began_ms = processor_ms();
    assert_int_equal(kv_begin(fixture.stores[1], true, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_apply(transaction, ++log_index, buffer_slice(&batch), &sink),
                     CONCLAVE_OK);
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
    double took_ms = processor_ms() - began_ms;
    command_count = 0;
    buffer_close(&batch);
    return took_ms;
}

static const char *voter_id(unsigned long number)
{
    static char ids[2][32];
    char *id = ids[number % 2];
    (void)snprintf(id, sizeof ids[0], "voter-%07lu", number);
    return id;
}

static void admit(unsigned long voters)
{
    for (unsigned long i = 0; i < voters; i++) {
        uint8_t key[32] = {1};
        memcpy(key + 1, &i, sizeof i);
        struct buffer *command = begin("chair", "member.admit");
        codec_write_map(command, 2);
        codec_write_text(command, "id");
        codec_write_text(command, voter_id(i));
        codec_write_text(command, "key");
        codec_write_bytes(command, slice_of(key, sizeof key));
        if (command_count == BULK || i + 1 == voters) {
            (void)apply();
        }
    }
}

static void delegate(unsigned long voters)
{
    for (unsigned long i = 1; i < voters; i += 2) {
        struct buffer *command = begin(voter_id(i), "delegation.set");
        codec_write_map(command, 1);
        codec_write_text(command, "to");
        codec_write_text(command, voter_id(i - 1));
        if (command_count == BULK || i + 2 >= voters) {
            (void)apply();
        }
    }
}

/* --- A poll --- */

static void open_poll(const struct method *method, const char *id)
{
    struct buffer *command = begin("chair", "poll.open");
    codec_write_map(command, method->delegates ? 5 : 4);
    codec_write_text(command, "id");
    codec_write_text(command, id);
    codec_write_text(command, "title");
    codec_write_text(command, "A measurement");
    codec_write_text(command, "open_for_ms");
    codec_write_u64(command, HOUR_MS);
    if (method->delegates) {
        codec_write_text(command, "delegation");
        codec_write_map(command, 0);
    }
    codec_write_text(command, "questions");
    codec_write_array(command, 1);
    codec_write_map(command, method->options > 0 ? 5 : 3);
    codec_write_text(command, "id");
    codec_write_text(command, "q");
    codec_write_text(command, "title");
    codec_write_text(command, "Which?");
    codec_write_text(command, "policy");
    codec_write_text(command, method->policy);
    if (method->options > 0) {
        codec_write_text(command, "winners");
        codec_write_u64(command, method->seats);
        codec_write_text(command, "options");
        codec_write_array(command, method->options);
    }
    for (unsigned i = 0; i < method->options; i++) {
        char option[16];
        (void)snprintf(option, sizeof option, "o%u", i);
        codec_write_map(command, 2);
        codec_write_text(command, "id");
        codec_write_text(command, option);
        codec_write_text(command, "title");
        codec_write_text(command, option);
    }
    (void)apply();
}

/* Writes all options in a random order, which depends on the voter. */
static void write_ranking(struct buffer *command, unsigned options, unsigned long voter)
{
    unsigned order[OPTIONS];
    uint64_t chance = (voter + 1) * UINT64_C(0x9e3779b97f4a7c15);
    codec_write_array(command, options);
    for (unsigned i = 0; i < options; i++) {
        order[i] = i;
    }
    for (unsigned i = options; i > 0; i--) { /* Fisher and Yates */
        char option[16];
        unsigned chosen = (unsigned)((chance >> 33) % i);
        (void)snprintf(option, sizeof option, "o%u", order[chosen]);
        codec_write_text(command, option);
        order[chosen] = order[i - 1];
        chance = chance * UINT64_C(6364136223846793005) + 1;
    }
}

static void cast(const struct method *method, const char *poll, unsigned long voter)
{
    struct buffer *command = begin(voter_id(voter), "ballot.cast");
    codec_write_map(command, 2);
    codec_write_text(command, "poll");
    codec_write_text(command, poll);
    codec_write_text(command, "answers");
    codec_write_array(command, 1);
    codec_write_map(command, 2);
    codec_write_text(command, "q");
    codec_write_text(command, "q");
    codec_write_text(command, "a");
    if (method->options > 0) {
        write_ranking(command, method->options, voter);
    } else {
        codec_write_text(command, voter % 3 == 0 ? "no" : "yes");
    }
}

static void measure(const struct method *method, unsigned long voters)
{
    char poll[16];
    double cast_ms = 0;
    unsigned long ballots = 0;
    unsigned step = method->delegates ? 2 : 1;
    (void)snprintf(poll, sizeof poll, "poll%zu", (size_t)(method - methods));
    open_poll(method, poll);
    for (unsigned long i = 0; i < voters; i += step) {
        cast(method, poll, i);
        ballots++;
        if (command_count == BATCH || i + step >= voters) {
            cast_ms += apply();
        }
    }
    struct buffer *command = begin("chair", "poll.close");
    codec_write_map(command, 1);
    codec_write_text(command, "id");
    codec_write_text(command, poll);
    double closed_ms = apply();
    (void)printf("%-34s %6.1f us for each of %lu ballots; closed in %.1f ms\n", method->name,
                 cast_ms * 1e3 / (double)ballots, ballots, closed_ms);
    (void)fflush(stdout);
}

int main(int argc, char **argv)
{
    unsigned long voters = argc == 3 ? strtoul(argv[2], NULL, 10) : 0;
    if (voters < 2 || voters >= LIMIT_MEMBERS) {
        (void)fprintf(stderr, "usage: conclave-method-cost EMPTY_DIRECTORY VOTERS\n");
        return 2;
    }
    for (unsigned i = 0; i < BULK; i++) {
        buffer_init(&commands[i], LIMIT_COMMAND_BYTES);
        buffer_init(&packed[i], LIMIT_FRAME_BYTES);
    }
    machine_open_rules(&fixture, argv[1], 4);
    log_index = fixture.index;
    admit(voters);
    for (size_t i = 0; i < sizeof methods / sizeof methods[0]; i++) {
        bool reads = methods[i].delegates || strcmp(methods[i].policy, "seats") == 0;
        if (reads && voters >= LIMIT_READ_ROLL) { /* with the chair */
            continue;
        }
        if (methods[i].delegates) {
            delegate(voters);
        }
        measure(&methods[i], voters);
    }
    return 0;
}

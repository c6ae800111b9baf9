/* See described.h. */
#include "generator/described.h"

#include "common/codec/envelope.h"
#include "generator/milestones.h"
#include "support/shape_check.h"

struct applying {
    struct history *history;
    const struct batch_parts *parts;
};

static void expect_fit(const struct history *history, const char *what, const char *problem)
{
    if (problem != NULL) {
        history_fail(history, "%s differs from src/common/schema: %s", what, problem);
    }
}

void described_check_answer(const struct history *history, const char *method,
                            const msgpack_object *answer)
{
    expect_fit(history, "an answer", shape_check_answer(slice_of_text(method), answer));
}

static void check_reply(void *context, const struct machine_decided *decided)
{
    const struct applying *applying = context;
    const struct history *history = applying->history;
    struct slice command = applying->parts->commands[decided->position];
    struct slice kind = envelope_kind(command);
    struct codec_tree reply;
    struct envelope envelope;
    struct codec_error error;
    if (slice_is_text(kind, "cluster.restore")) { /* nobody submits it, so it has no description */
        return;
    }
    history_expect(history, codec_parse(&reply, decided->reply), "decoding a reply");
    expect_fit(history, "a reply", shape_check_reply(kind, &reply.root));
    codec_tree_close(&reply);
    if (decided->code == CONCLAVE_OK) {
        history_expect(history, envelope_decode(&envelope, command, &error), "decoding a command");
        expect_fit(history, "an accepted body", shape_check_body(kind, envelope.body));
        envelope_close(&envelope);
    }
}

static void check_event(void *context, struct slice packed)
{
    const struct applying *applying = context;
    struct history *history = applying->history;
    struct codec_tree event;
    if (history->options.verbose) {
        history_show("  event", packed);
    }
    history_expect(history, codec_parse(&event, packed), "decoding an event");
    expect_fit(history, "an event", shape_check_event(&event.root));
    milestones_note_event(history, applying->parts, &event.root);
    codec_tree_close(&event);
}

void described_check_batch(struct history *history, uint64_t index, const struct batch_parts *parts,
                           struct slice batch)
{
    struct applying applying = {history, parts};
    const struct machine_sink sink = {
        .context = &applying, .reply = check_reply, .event = check_event};
    struct kv_transaction *transaction;
    history_expect(history, kv_begin(history->replay.kv, true, &transaction), "trying an entry");
    history_expect(history, machine_apply(transaction, index, batch, &sink),
                   "every node would halt: applying an entry");
    kv_abort(transaction);
}

/* See upgraded.h. */
#include "generator/upgraded.h"

#include "common/codec/writer.h"
#include "generator/commands.h"
#include "governance/timer_command.h"
#include "proof/audit/kinds.h"

/* The replies and events of an entry. Each is stored after its size. */
struct output {
    struct buffer bytes;
    struct {
        size_t end; /* of the reply in `bytes`; the command's events come before it */
        struct outcome outcome;
    } commands[HISTORY_BATCH_COMMANDS];
    uint32_t event_count;
};

static void add(struct output *output, struct slice packed)
{
    buffer_append(&output->bytes, &packed.size, sizeof packed.size);
    buffer_append(&output->bytes, packed.data, packed.size);
}

static void add_reply(void *context, const struct machine_decided *decided)
{
    struct output *output = context;
    /* A later version may find another reason first. */
    add(output, decided->code == CONCLAVE_OK ? decided->reply : slice_of_text("\xa7refused"));
    output->commands[decided->position].end = output->bytes.size;
    output->commands[decided->position].outcome = history_outcome(decided);
}

static void add_event(void *context, struct slice event)
{
    struct output *output = context;
    add(output, event);
    output->event_count++;
}

static void apply(const struct history *history, struct kv_transaction *transaction, uint64_t index,
                  const struct batch_parts *parts, struct output *output)
{
    const struct machine_sink sink = {.context = output, .reply = add_reply, .event = add_event};
    buffer_clear(&output->bytes);
    output->event_count = 0;
    history_apply(history, transaction, index, parts, &sink);
}

/* Upgrades the state at its log time, and with the index of its last entry. Then runs the timers,
 * with which the later version counts open reviews again. Returns false if that changed a step. */
static bool upgrade(struct history *history, struct kv_transaction *transaction,
                    struct output *output)
{
    struct sim_random random = {history->index};
    struct buffer body, command, timers;
    buffer_init(&body, LIMIT_QUERY_BYTES);
    buffer_init(&command, LIMIT_COMMAND_BYTES);
    buffer_init(&timers, LIMIT_NOTICE_BYTES);
    codec_write_map(&body, 1);
    codec_write_text(&body, "rules");
    codec_write_u64(&body, STATE_VERSION_MAX);
    uint64_t now_ms = history->now_ms;
    history->now_ms = history->times.time_ms;
    commands_sign(history, people_pick(&history->people, ROLES_CHAIRS, &random), "cluster.upgrade",
                  buffer_slice(&body), &command);
    history->now_ms = now_ms;
    timer_write_internal_command(&timers, TIMER_RUN_MAX);
    const struct slice slices[] = {buffer_slice(&command), buffer_slice(&timers)};
    struct batch_parts parts = {.version = BATCH_WITH_INTERNAL_COMMANDS,
                                .time_ms = history->times.stamp_ms,
                                .commands = &slices[0],
                                .command_count = 1,
                                .internal_commands = &slices[1]};
    apply(history, transaction, history->index - 1, &parts, output);
    history_expect(history, output->commands[0].outcome.code, "upgrading on trial");
    parts.command_count = 0;
    parts.internal_count = 1;
    uint32_t due = 0;
    do {
        apply(history, transaction, history->index - 1, &parts, output);
        history_expect(history, machine_timers_due(transaction, history->times.time_ms, 1, &due),
                       "finding the timers that are due");
    } while (due > 0 && output->event_count == 0);
    buffer_close(&body);
    buffer_close(&command);
    buffer_close(&timers);
    return output->event_count == 0;
}

/* Returns whether a later version may decide this command in another way. */
static bool is_corrected(struct slice kind, struct outcome before, struct outcome after)
{
    static const struct {
        const char *kind;                  /* NULL: any */
        enum refusal_reason before, after; /* REFUSAL_NONE: accepted */
    } corrections[] = {
        /* New commands, fields and values. */
        {NULL, REFUSAL_KIND_UNKNOWN, REFUSAL_NONE},
        {NULL, REFUSAL_FIELD_UNKNOWN, REFUSAL_NONE},
        {NULL, REFUSAL_MEETING_REPEAT, REFUSAL_NONE},
        {NULL, REFUSAL_MEETING_REPETITION, REFUSAL_NONE},
        {"meeting.update", REFUSAL_MEETING_OF_CONSTITUTION, REFUSAL_NONE},
        /* The number 2^64-1 no longer stands for an absent field. */
        {NULL, REFUSAL_NONE, REFUSAL_FIELD_HIGH},
        /* Epochs are counted. */
        {"cluster.time", REFUSAL_NONE, REFUSAL_NONE},
        /* Repairs have an event. */
        {"cluster.restore", REFUSAL_NONE, REFUSAL_NONE},
        {"cluster.set-aside", REFUSAL_NONE, REFUSAL_NONE},
        {"cluster.signers", REFUSAL_NONE, REFUSAL_NONE},
        /* Mentions ignore letter case. */
        {"comment.add", REFUSAL_NONE, REFUSAL_NONE},
        {"comment.edit", REFUSAL_NONE, REFUSAL_NONE},
        /* The review of a revoked member stops counting. */
        {"proposal.review", REFUSAL_NONE, REFUSAL_NONE},
        /* A revision returns to the first review. */
        {"proposal.revise", REFUSAL_NONE, REFUSAL_NONE},
        /* A work step does not wait for a task that some other member added. */
        {"task.update", REFUSAL_NONE, REFUSAL_NONE},
        /* An application replaces nothing. */
        {NULL, REFUSAL_NONE, REFUSAL_APPLICATION_REPLACES},
        /* A reviewer cannot become the author. */
        {"proposal.transfer", REFUSAL_NONE, REFUSAL_TRANSFER_REVIEWER},
        /* A new site gives a notice, has a stricter form, and the former ones are limited. */
        {"cluster.describe", REFUSAL_NONE, REFUSAL_NONE},
        {"cluster.describe", REFUSAL_NONE, REFUSAL_SITE_FORM},
        {"cluster.describe", REFUSAL_NONE, REFUSAL_FORMER_SITES_FULL},
        /* An stv count can end in a tie. */
        {NULL, REFUSAL_POLICY_STV_TIE, REFUSAL_NONE},
        /* A poll cannot have another proposal's id, an inactive candidate or an uncounted "none".
         */
        {"poll.open", REFUSAL_NONE, REFUSAL_POLL_ID_OF_PROPOSAL},
        {"poll.open", REFUSAL_NONE, REFUSAL_CANDIDATE_NOT_ACTIVE},
        {"poll.open", REFUSAL_NONE, REFUSAL_NONE_UNCOUNTED},
        /* A file opens a private group only if it changes nothing else. */
        {NULL, REFUSAL_NONE, REFUSAL_FILE_OPENS},
        /* The trial has upgraded already, which is no error any more. */
        {"cluster.upgrade", REFUSAL_NONE, REFUSAL_NONE},
        {"cluster.upgrade", REFUSAL_VERSION_NOT_LATER, REFUSAL_NONE},
    };
    /* The role `operator` gives the power `nodes`. */
    if ((audit_kind_begins(kind, "node.") || audit_kind_begins(kind, "cluster.")) &&
        (before.reason == REFUSAL_AUTHOR_NOT_CHAIR || before.reason == REFUSAL_AUTHOR_APPLICANT)) {
        return true;
    }
    for (size_t i = 0; i < sizeof corrections / sizeof corrections[0]; i++) {
        if ((corrections[i].kind == NULL || slice_is_text(kind, corrections[i].kind)) &&
            corrections[i].before == before.reason && corrections[i].after == after.reason) {
            return true;
        }
    }
    return false;
}

/* Returns whether the event or reply at this offset has a field with this text. */
static bool item_has(const struct output *output, size_t offset, const char *key, const char *text)
{
    for (size_t at = 0, size; at < output->bytes.size; at += sizeof size + size) {
        memcpy(&size, output->bytes.data + at, sizeof size);
        if (offset < at + sizeof size + size) {
            struct codec_tree tree;
            struct slice item = slice_of(output->bytes.data + at + sizeof size, size);
            ASSERT(codec_parse(&tree, item) == CONCLAVE_OK);
            bool has = value_is(value_get(&tree.root, key), text);
            codec_tree_close(&tree);
            return has;
        }
    }
    return false;
}

static void show(const char *label, const struct output *output)
{
    for (size_t at = 0, size; at < output->bytes.size; at += sizeof size + size) {
        memcpy(&size, output->bytes.data + at, sizeof size);
        history_show(label, slice_of(output->bytes.data + at + sizeof size, size));
    }
}

static void compare(struct history *history, const struct batch_parts *parts,
                    const struct output *before, const struct output *after)
{
    size_t alike = 0;
    uint32_t position = 0;
    if (slice_equal(buffer_slice(&before->bytes), buffer_slice(&after->bytes))) {
        history->counts->milestones[MILESTONE_COMPARED_ENTRY]++;
        return;
    }
    while (alike < before->bytes.size && alike < after->bytes.size &&
           before->bytes.data[alike] == after->bytes.data[alike]) {
        alike++;
    }
    while (position < parts->command_count && before->commands[position].end <= alike) {
        position++;
    }
    if (position < parts->command_count &&
        is_corrected(envelope_kind(parts->commands[position]), before->commands[position].outcome,
                     after->commands[position].outcome)) {
        return;
    }
    /* Version 4 says only once that a review lacks reviewers. Version 5 notices new reviewers, and
     * says it again when they are no longer enough. */
    if (item_has(after, alike, "why", "no_reviewers")) {
        return;
    }
    /* Version 8 adds a version to this built-in policy, so later ones have another number. */
    if (item_has(after, alike, "policy", "seats")) {
        return;
    }
    /* Version 8 reports that a refused applicant has stopped reading. */
    if (item_has(after, alike, "type", "member.changed") &&
        item_has(after, alike, "status", "applicant")) {
        return;
    }
    show("before the upgrade:", before);
    show("after the upgrade: ", after);
    history_fail(history, "without a constitution, an upgrade changes how this entry is decided");
}

void upgraded_check_batch(struct history *history, const struct batch_parts *parts)
{
    struct kv_transaction *transaction;
    struct output before = {0};
    struct output after = {0};
    buffer_init(&before.bytes, LIMIT_ANSWER_BYTES);
    buffer_init(&after.bytes, LIMIT_ANSWER_BYTES);
    history_expect(history, kv_begin(history->replay.kv, true, &transaction), "trying an entry");
    apply(history, transaction, history->index, parts, &before);
    kv_abort(transaction);
    history_expect(history, kv_begin(history->replay.kv, true, &transaction), "trying an entry");
    if (upgrade(history, transaction, &after)) {
        apply(history, transaction, history->index, parts, &after);
        compare(history, parts, &before, &after);
    }
    kv_abort(transaction);
    buffer_close(&before.bytes);
    buffer_close(&after.bytes);
}

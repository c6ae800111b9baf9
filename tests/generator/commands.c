/* See commands.h. */
#include "generator/commands.h"

#include <inttypes.h>

#include "common/auth/genesis.h"
#include "common/auth/node_trustee.h"
#include "common/base/numbers.h"
#include "common/codec/writer.h"
#include "generator/fitting_bound.h"
#include "generator/fitting_hidden.h"
#include "generator/queries.h"
#include "common/json/convert.h"

#define USUAL_WEIGHT  4u
#define FIRST_MEMBERS 6u
#define TRIES         6u

struct weight {
    const char *kind;
    uint32_t weight;
};

/* Kinds that are sent more or less often than usual. */
static const struct weight weights[] = {
    {"ballot.cast", 36},        {"proposal.review", 24},  {"proposal.submit", 12},
    {"poll.open", 14},          {"comment.add", 10},      {"policy.put", 12},
    {"track.put", 6},           {"delegation.set", 8},    {"task.add", 6},
    {"task.update", 8},         {"proposal.revise", 8},   {"poll.cancel", 1},
    {"poll.close", 2},          {"member.revoke", 1},     {"proposal.withdraw", 2},
    {"cluster.time", 1},        {"cluster.archive", 1},   {"genesis", 4},
    {"node.lead", 2},           {"member.rotate-key", 2}, {"cluster.signers", 2},
    {"constitution.apply", 1},  {"group.add", 1},         {"group.elect", 1},
    {"group.call-election", 1}, {"group.remove", 1},      {"notice.acknowledge", 1},
    {"proposal.reject", 1},     {"proposal.repeat", 1},   {"member.join", 8},
    {"member.replace-keys", 1}, {"member.recover", 12},   {"member.ask", 8},
    {"member.answer", 6},       {"recovery.withdraw", 6}, {"member.stop", 5},
    {"link.open", 5},           {"link.close", 3},        {"trustee.add", 1},
    {"trustee.join", 2},        {"trustee.deal", 2},      {"trustee.confirm", 2},
    {"trustee.complain", 2},    {"trustee.share", 2},     {"trustee.mix", 2},
    {"trustee.part", 2},        {"trustee.result", 2},    {"group.pause", 1},
    {"group.return", 1},        {"member.affiliate", 1},  {"node.invite", 2},
    {"node.uninvite", 1},       {"node.join", 3},         {"node.announce", 2},
    {"member.leave", 1},        {"departure.record", 1},  {"departure.object", 1},
    {"proposal.share", 1},      {"proposal.join", 1},     {"proposal.decline", 1},
    {"member.describe", 2},     {"member.subscribe", 1}};

/* The differences under a constitution. */
static const struct weight bound_weights[] = {
    {"proposal.submit", 70},   {"policy.put", 1},      {"track.put", 1},
    {"poll.open", 6},          {"ballot.cast", 14},    {"proposal.review", 12},
    {"constitution.apply", 3}, {"group.add", 10},      {"group.remove", 4},
    {"notice.acknowledge", 3}, {"proposal.reject", 4}, {"proposal.repeat", 6},
    {"group.pause", 6},        {"group.return", 10},   {"member.affiliate", 8},
    {"meeting.attend", 12},    {"member.admit", 8},    {"member.update", 8},
    {"member.invite", 8},      {"member.join", 10},    {"member.confirm", 12},
    {"departure.record", 8},   {"departure.object", 3}};

static void learn_listed(struct history *history, const char *method)
{
    struct query_answer answer;
    const msgpack_object *items = value_get(queries_get(history, method, NULL, &answer), "items");
    for (uint32_t i = 0; i < value_count(items); i++) {
        names_note(&history->names, method, value_bytes(value_get(value_item(items, i), "id")), 0);
    }
    queries_close(&answer);
}

static void add_numbered(struct history *history, const char *topic, uint64_t number,
                         uint32_t author)
{
    char id[24];
    (void)snprintf(id, sizeof id, "%" PRIu64, number);
    names_note(&history->names, topic, slice_of_text(id), author);
}

/* Returns whether the history prefers the topic of this kind. A history gets deeper in a few topics
 * than it could in all of them. */
static bool is_favourite(const struct history *history, const char *kind)
{
    struct sim_random random = {history->options.seed};
    for (const char *at = kind; *at != '.' && *at != '\0'; at++) {
        random.state = sim_random_next(&random) + (uint8_t)*at;
    }
    return chance(&random, 25);
}

static void set_weights(struct history *history, const struct weight *table, size_t table_count)
{
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    for (size_t i = 0; i < table_count; i++) {
        history->weights[schema_find_command(slice_of_text(table[i].kind)) - commands] =
            table[i].weight * (is_favourite(history, table[i].kind) ? 5 : 1);
    }
}

void commands_begin(struct history *history)
{
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    for (size_t i = 0; i < count; i++) {
        history->weights[i] = USUAL_WEIGHT * (is_favourite(history, commands[i].rule.name) ? 5 : 1);
    }
    set_weights(history, weights, sizeof weights / sizeof weights[0]);
    for (uint64_t node_id = 1; node_id <= HISTORY_NODES; node_id++) {
        add_numbered(history, "node", node_id, 0);
    }
    learn_listed(history, "policy.list");
    learn_listed(history, "track.list");
}

void commands_learn_rules(struct history *history)
{
    set_weights(history, bound_weights, sizeof bound_weights / sizeof bound_weights[0]);
    learn_listed(history, "policy.list");
    learn_listed(history, "track.list");
    learn_listed(history, "meeting.list");
    learn_listed(history, "group.list");
    people_refresh_all(history);
}

/* --- Making --- */

/* Returns whether a chair could adopt the first constitution. */
static bool can_adopt(const struct history *history)
{
    return history->version >= STATE_VERSION_5 && !history->times.has_constitution;
}

static const struct schema_command *choose_kind(struct history *history)
{
    size_t count;
    uint64_t sum = 0;
    const struct schema_command *commands = schema_commands(&count);
    if (history->people.count < FIRST_MEMBERS && chance(&history->random, 70)) {
        return schema_find_command(slice_of_text("member.admit"));
    }
    const char *wanted = hiding_wanted_kind(history);
    if (wanted != NULL) {
        return schema_find_command(slice_of_text(wanted));
    }
    if (can_adopt(history) && history->drafted >= history->adoption_at &&
        chance(&history->random, 50)) {
        return schema_find_command(slice_of_text("constitution.apply"));
    }
    for (size_t i = 0; i < count; i++) {
        sum += history->weights[i];
    }
    size_t chosen = 0;
    for (uint64_t at = sim_random_below(&history->random, sum); at >= history->weights[chosen];) {
        at -= history->weights[chosen++];
    }
    return &commands[chosen];
}

static void set_author(struct draft *draft, const struct person *author)
{
    struct sim_random *random = &draft->history->random;
    draft->author = author;
    draft->signer = author->ended_key != NULL && chance(random, 4)
                        ? author->ended_key
                        : author->keys[sim_random_below(random, author->key_count)];
}

/* Writes a body, and chooses an author who usually has the right to send it. */
static void write_body(struct draft *draft, role_set allowed, struct buffer *body)
{
    struct history *history = draft->history;
    role_set roles = allowed == ROLES_VOTERS ? ROLES_MEMBERS : allowed;
    if (allowed == ROLES_CONTRIBUTORS && chance(&history->random, 20)) {
        roles = ROLE_SET(ROLE_APPLICANT);
    }
    set_author(draft, people_pick(&history->people, roles, &history->random));
    draft_make(draft, body);
    bool for_owners = allowed == ROLES_EDITORS || allowed == ROLES_CONTRIBUTORS;
    if (for_owners && draft->subject != NULL && chance(&history->random, 60)) {
        set_author(draft, &history->people.all[draft->subject->author]);
    }
}

static uint64_t choose_not_after(struct history *history)
{
    if (!chance(&history->random, 2)) {
        return history->now_ms + HOUR_MS;
    }
    enum edge edge = (enum edge)sim_random_below(&history->random, EDGE_OTHER + 1);
    return edges_number(edge, history->now_ms, history->now_ms + LIMIT_NOT_AFTER_AHEAD_MS,
                        &history->random);
}

/* What a command has besides its kind and its body. */
struct sender {
    const struct person *author;
    const struct auth_key *signer;
    uint64_t serial;
    bool names_epoch;
    uint64_t not_after_ms;
};

static void write_command(const struct history *history, const struct sender *sender,
                          const char *kind, struct slice body, struct buffer *command)
{
    uint8_t nonce[ENVELOPE_NONCE_BYTES] = {0};
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    struct buffer envelope;
    memcpy(nonce, &sender->serial, sizeof sender->serial);
    if (sender->names_epoch) {
        memcpy(nonce + sizeof nonce - MACHINE_EPOCH_BYTES, history->times.epoch,
               MACHINE_EPOCH_BYTES);
    }
    const struct envelope head = {.cluster = slice_of(history->cluster_id, ENVELOPE_CLUSTER_BYTES),
                                  .author = slice_of_text(sender->author->id),
                                  .nonce = slice_of(nonce, sizeof nonce),
                                  .not_after_ms = sender->not_after_ms,
                                  .kind = slice_of_text(kind)};
    buffer_init(&envelope, command->limit);
    envelope_write_head(&envelope, &head);
    buffer_append(&envelope, body.data, body.size);
    auth_sign(sender->signer, buffer_slice(&envelope), signature);
    buffer_clear(command);
    envelope_write_command(command, buffer_slice(&envelope), slice_of(signature, sizeof signature));
    buffer_close(&envelope);
    if (history->options.verbose) {
        printf("  draft by %s: ", sender->author->id);
        history_show(kind, body);
    }
}

void commands_sign(struct history *history, const struct person *author, const char *kind,
                   struct slice body, struct buffer *command)
{
    const struct sender sender = {.author = author,
                                  .signer = author->keys[0],
                                  .serial = ++history->serial,
                                  .names_epoch = true,
                                  .not_after_ms = history->now_ms + HOUR_MS};
    write_command(history, &sender, kind, body, command);
}

static void sign(const struct draft *draft, struct slice body, struct buffer *command)
{
    struct history *history = draft->history;
    struct sender sender = {.author = draft->author, .signer = draft->signer};
    sender.serial = chance(&history->random, 1) ? 0 : history->serial; /* 0 is used again */
    sender.names_epoch = chance(&history->random, 99);
    sender.not_after_ms = choose_not_after(history);
    write_command(history, &sender, draft->name, body, command);
    if (history->serial % 8 == 0 && history->restored == NULL) {
        queries_check_command(history, draft->author->id, draft->name, body);
    }
}

static bool is_forged(const struct history *history, const struct envelope *envelope)
{
    struct kv_transaction *transaction;
    enum machine_signer signer;
    history_expect(history, kv_begin(history->replay.kv, false, &transaction), "reading the state");
    history_expect(history, machine_signer(transaction, envelope, &signer), "finding the signer");
    kv_abort(transaction);
    return signer == MACHINE_SIGNER_NONE;
}

/* Returns whether nodes would let the command into the log. They refuse a forged one, one that
 * cannot be decoded, one that founds a cluster, and an upgrade to a version that they do not all
 * know. Log time goes back to 1970 only near the end of a history, because no deadline passes after
 * that. */
static bool is_admitted(const struct history *history, const struct buffer *command)
{
    struct envelope envelope;
    struct codec_error error;
    if (envelope_decode(&envelope, buffer_slice(command), &error) != CONCLAVE_OK) {
        return false;
    }
    uint64_t version = value_u64(value_get(envelope.body, "rules"), 0);
    bool admitted = !slice_is_text(envelope.kind, "cluster.upgrade") ||
                    version <= history->version_most || version > UINT32_MAX;
    admitted &= !slice_is_text(envelope.kind, "cluster.time") ||
                value_u64(value_get(envelope.body, "time"), UINT64_MAX) != 1 ||
                history->drafted > history->options.commands / 10 * 9;
    admitted &= !genesis_founds(&envelope) && !is_forged(history, &envelope);
    envelope_close(&envelope);
    return admitted;
}

/* Copies a command of a recent entry, as a client does that got no reply. */
static void copy_earlier(struct history *history, struct buffer *command)
{
    uint64_t first = history->index > 50 ? history->index - 47 : 3;
    uint64_t index = sim_random_between(&history->random, first, history->index);
    if (queries_read_command(history, index, 0, command) != CONCLAVE_OK) {
        buffer_clear(command); /* the entry has no commands */
    }
}

enum prospect {
    PROSPECT_DULL,
    PROSPECT_ACCEPTED,
    PROSPECT_NEW_REFUSAL /* no command of this kind was refused for this reason in the history */
};

struct outcome commands_try(const struct history *history, const struct buffer *command)
{
    struct kv_transaction *transaction;
    const struct slice bytes = buffer_slice(command);
    bool later_format = history->version >= STATE_VERSION_3 ||
                        slice_is_text(envelope_kind(bytes), "cluster.upgrade");
    const struct batch_parts parts = {.version = later_format ? BATCH_WITH_INTERNAL_COMMANDS
                                                              : BATCH_FIRST,
                                      .time_ms = history->now_ms + history->times.offset_ms,
                                      .commands = &bytes,
                                      .command_count = 1};
    history_expect(history, kv_begin(history->replay.kv, true, &transaction), "trying a command");
    struct outcome outcome = history_try(history, transaction, history->index + 1, &parts);
    kv_abort(transaction);
    return outcome;
}

static enum prospect try_command(struct history *history, const struct schema_command *schema,
                                 const struct buffer *command)
{
    size_t count;
    if (!is_admitted(history, command)) {
        return PROSPECT_DULL;
    }
    struct outcome outcome = commands_try(history, command);
    bool *met = &history->refusals[schema - schema_commands(&count)][outcome.reason];
    bool is_new = !*met;
    *met = true;
    return outcome.code == CONCLAVE_OK ? PROSPECT_ACCEPTED
           : is_new                    ? PROSPECT_NEW_REFUSAL
                                       : PROSPECT_DULL;
}

/* Tries several edges, and stops at a new refusal or an accepted value beyond the limits. Such a
 * value is the most likely to do harm later, so half of the commands search for a number of this
 * kind first. */
static void choose_edge(struct draft *draft, const struct schema_command *schema,
                        struct buffer *body, struct buffer *command)
{
    struct history *history = draft->history;
    bool searches = chance(&history->random, 50);
    for (unsigned i = 0; searches && i < 2 * TRIES && draft_move_number_beyond(draft, body); i++) {
        sign(draft, buffer_slice(body), command);
        if (try_command(history, schema, command) == PROSPECT_ACCEPTED) {
            return;
        }
    }
    for (unsigned i = 0; i < TRIES; i++) {
        draft_move_to_edge(draft, body);
        sign(draft, buffer_slice(body), command);
        enum prospect prospect = try_command(history, schema, command);
        if (prospect == PROSPECT_NEW_REFUSAL ||
            (prospect == PROSPECT_ACCEPTED && draft->edge > EDGE_LIMIT)) {
            return;
        }
    }
}

/* Makes a command of one kind. Most commands are drafted several times, until the state would
 * accept one or refuse it for a new reason. Some accepted ones then get an edge or another author.
 * Leaves `command` empty if the kind is better left out for now. */
static void make_of_kind(struct history *history, const struct schema_command *schema,
                         struct buffer *body, struct buffer *command)
{
    bool has_edge = chance(&history->random, 25);
    struct draft draft = {.history = history,
                          .name = schema->rule.name,
                          .described = schema->fields(),
                          .rich = chance(&history->random, has_edge ? 50 : 5)};
    draft.full = chance(&history->random, has_edge ? 12 : 2);
    draft.aim = (uint32_t)sim_random_next(&history->random);
    if (history->version >= STATE_VERSION_5 && bound_has_file(&draft)) {
        files_change(history);
    }
    bool is_picky = chance(&history->random, 90);
    enum prospect prospect = PROSPECT_DULL;
    for (unsigned i = 0; i < TRIES && prospect == PROSPECT_DULL; i++) {
        write_body(&draft, schema->rule.allowed, body);
        sign(&draft, buffer_slice(body), command);
        prospect = is_picky ? try_command(history, schema, command) : PROSPECT_ACCEPTED;
    }
    if (prospect == PROSPECT_DULL && chance(&history->random, 80)) {
        buffer_clear(command);
        return;
    }
    if (prospect != PROSPECT_NEW_REFUSAL && has_edge) {
        choose_edge(&draft, schema, body, command);
    } else if (prospect != PROSPECT_NEW_REFUSAL && chance(&history->random, 20)) {
        role_set status = ROLE_SET(sim_random_between(&history->random, ROLE_REVOKED, ROLE_MEMBER));
        set_author(&draft, people_pick(&history->people, status, &history->random));
        sign(&draft, buffer_slice(body), command);
    }
    people_use_keys(&history->people, draft.key_count);
    if (prospect == PROSPECT_ACCEPTED && same(draft.name, "ballot.cast") &&
        chance(&history->random, 15)) {
        history->rally = draft.subject;
        history->voters_left = history->people.count;
    }
}

static void make_rally_ballot(struct history *history, struct buffer *body, struct buffer *command)
{
    const struct schema_command *schema = schema_find_command(slice_of_text("ballot.cast"));
    const struct person *voter = &history->people.all[--history->voters_left];
    struct draft draft = {.history = history,
                          .name = schema->rule.name,
                          .described = schema->fields(),
                          .given = history->rally};
    if ((voter->roles & ROLES_MEMBERS) != 0 && chance(&history->random, 85)) {
        set_author(&draft, voter);
        draft_make(&draft, body);
        sign(&draft, buffer_slice(body), command);
    }
}

void commands_make(struct history *history, struct buffer *command)
{
    struct buffer body;
    buffer_init(&body, command->limit);
    do {
        buffer_clear(command);
        if (history->voters_left > 0) {
            make_rally_ballot(history, &body, command);
        } else if (chance(&history->random, 2)) {
            copy_earlier(history, command);
        } else {
            const struct schema_command *schema = choose_kind(history);
            if (!same(schema->rule.name, "constitution.apply") || !can_adopt(history) ||
                history->drafted >= history->adoption_at) {
                make_of_kind(history, schema, &body, command);
            }
        }
    } while (!is_admitted(history, command));
    buffer_close(&body);
}

/* --- Learning --- */

/* Remembers the trustee with a key that a node has announced. */
static void learn_trustee(struct history *history, struct slice key)
{
    char id[LIMIT_ID_BYTES + 1];
    if (key.size == AUTH_PUBLIC_KEY_BYTES) {
        people_note_announced(&history->people, key.data);
        trustee_id_of_key(key.data, id);
        people_refresh(history, slice_of_text(id));
        names_note(&history->names, "trustee", slice_of_text(id), 0);
    }
}

/* Remembers the object that an accepted command made. Its id is in the body, or its number is in
 * the result, under the name of the topic. */
static void learn_object(struct history *history, const struct schema_command *schema,
                         const struct envelope *envelope, const msgpack_object *result)
{
    const char *kind = schema->rule.name;
    char topic[LIMIT_ID_BYTES + 1];
    uint32_t author = people_place(&history->people, envelope->author);
    author = author == history->people.count ? 0 : author;
    ASSERT(value_copy_id(topic, slice_of(kind, strcspn(kind, "."))));
    uint64_t number = value_u64(value_get(result, topic), 0);
    if (same(kind, "member.invite")) {
        people_refresh_all(history);
    }
    if (same(kind, "trustee.add")) {
        people_refresh(history, value_bytes(value_get(envelope->body, "id")));
    }
    if (number > 0) {
        add_numbered(history, topic, number, author);
    }
    for (const struct schema_field *field = schema->fields(); field->name != NULL; field++) {
        const msgpack_object *value = value_get(envelope->body, field->name);
        if (value != NULL && same(topic, "member") && same(field->name, "id")) {
            people_refresh(history, value_bytes(value));
        } else if (value != NULL && field->type == SCHEMA_NEW_ID) {
            names_note(&history->names, topic, value_bytes(value), author);
        } else if (value != NULL && field->type == SCHEMA_NODE) {
            add_numbered(history, "node", value_u64(value, 0), author);
        }
    }
}

/* Loads the stored reply. It is empty if the command was refused before it got one. */
static void load_reply(const struct history *history, const struct envelope *envelope,
                       struct query_answer *reply)
{
    struct kv_transaction *transaction;
    *reply = (struct query_answer){0};
    buffer_init(&reply->bytes, LIMIT_ANSWER_BYTES);
    history_expect(history, kv_begin(history->replay.kv, false, &transaction), "reading the state");
    enum conclave_code code = machine_reply(transaction, envelope->author, envelope->nonce,
                                            envelope->bytes, &reply->bytes);
    kv_abort(transaction);
    if (code != CONCLAVE_NOT_FOUND) {
        history_expect(history, code, "reading a reply");
        history_expect(history, codec_parse(&reply->tree, buffer_slice(&reply->bytes)),
                       "decoding a reply");
    }
}

void commands_learn(struct history *history, struct slice command, enum conclave_code code)
{
    struct envelope envelope;
    struct codec_error error;
    struct query_answer reply;
    size_t count;
    history_expect(history, envelope_decode(&envelope, command, &error), "decoding a command");
    const struct schema_command *schema = schema_find_command(envelope.kind);
    if (schema == NULL) { /* cluster.restore has no description, because clients cannot send it */
        history_expect(history, code, "restoring the cluster within the history");
        history->counts->restores++;
        envelope_close(&envelope);
        return;
    }
    struct counts_pair *pair = &history->counts->commands[schema - schema_commands(&count)];
    ++*(code == CONCLAVE_OK ? &pair->accepted : &pair->refused);
    load_reply(history, &envelope, &reply);
    history->counts
        ->refusals[refusal_from_name(value_bytes(value_get(&reply.tree.root, "reason")))] = true;
    if (history->options.verbose) {
        json_t *body = convert_to_json(envelope.body);
        printf("  = %.*s: %s ", (int)envelope.author.size, (const char *)envelope.author.data,
               schema->rule.name);
        (void)json_dumpf(body, stdout, JSON_ENCODE_ANY);
        json_decref(body);
        printf(" -> ");
        history_show(conclave_code_name(code), buffer_slice(&reply.bytes));
    }
    if (code == CONCLAVE_OK && same(schema->rule.name, "node.announce")) {
        learn_trustee(history, value_bytes(value_get(envelope.body, "trustee")));
    }
    uint32_t place = people_place(&history->people, envelope.author);
    if (place < history->people.count) { /* otherwise this is genesis, or a node has signed */
        for (unsigned role = 0; role < ROLE_COUNT; role++) {
            history->counts->authors[role] += (history->people.all[place].roles & ROLE_SET(role)) !=
                                              0;
        }
        if (code == CONCLAVE_OK) {
            learn_object(history, schema, &envelope, value_get(&reply.tree.root, "result"));
        }
        people_refresh(history, envelope.author);
    }
    queries_close(&reply);
    envelope_close(&envelope);
}

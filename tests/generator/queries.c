/* See queries.h. */
#include "generator/queries.h"

#include "common/codec/writer.h"
#include "generator/described.h"
#include "generator/draft.h"
#include "generator/marked.h"
#include "governance/state/store.h"
#include "common/schema/all.h"
#include "support/world.h"

bool queries_reads_state(const struct schema_query *query)
{
#define METHOD(name_, FIELDS_, method_, ...) method_,
    static const char *const of_sessions[] = {SESSION_METHODS(METHOD)};
#undef METHOD
    for (size_t i = 0; i < sizeof of_sessions / sizeof of_sessions[0]; i++) {
        if (same(of_sessions[i], query->rule.name)) {
            return false;
        }
    }
    return true;
}

enum conclave_code queries_read_command(void *history, uint64_t index, uint32_t position,
                                        struct buffer *command)
{
    const struct history *played = history;
    struct batch batch;
    if (index < 2 || index > played->index) {
        return CONCLAVE_NOT_FOUND;
    }
    enum conclave_code code = batch_decode(&batch, buffer_slice(&played->batches[index]));
    if (code != CONCLAVE_OK) {
        return code;
    }
    if (position < batch.command_count) {
        struct slice bytes = value_bytes(&batch.commands[position]);
        buffer_append(command, bytes.data, bytes.size);
    }
    code = position < batch.command_count ? command->status : CONCLAVE_NOT_FOUND;
    batch_close(&batch);
    return code;
}

static enum conclave_code ask_state(struct history *history, const char *method,
                                    struct slice params, struct buffer *answer)
{
    const struct machine_log log = {
        .context = history, .read_command = queries_read_command, .now_ms = history->now_ms};
    struct kv_transaction *transaction = history->reading;
    struct codec_tree tree;
    struct codec_error error;
    history_expect(history, codec_parse(&tree, params), "decoding params");
    if (history->reading == NULL) {
        history_expect(history, kv_begin(history->replay.kv, false, &transaction),
                       "reading the state");
    }
    enum conclave_code code = machine_query(
        transaction, &log, slice_of_text(method), &tree.root, history->index,
        slice_of(history->replay.digest, sizeof history->replay.digest), answer, &error);
    if (history->reading == NULL) {
        kv_abort(transaction);
    }
    codec_tree_close(&tree);
    return code;
}

const msgpack_object *queries_ask(struct history *history, const char *method, struct slice params,
                                  struct query_answer *answer)
{
    *answer = (struct query_answer){0};
    buffer_init(&answer->bytes, LIMIT_ANSWER_BYTES);
    enum conclave_code code =
        history->restored == NULL
            ? ask_state(history, method, params, &answer->bytes)
            : world_query(history->restored, 1, method, params, &answer->bytes);
    if (store_failed(code) || code == CONCLAVE_TOO_LARGE ||
        (code == CONCLAVE_OK &&
         codec_parse(&answer->tree, buffer_slice(&answer->bytes)) != CONCLAVE_OK)) {
        history_show(method, params);
        history_fail(history, "the query %s failed: %s", method,
                     code == CONCLAVE_OK ? "its answer is malformed" : conclave_code_name(code));
    }
    if (code == CONCLAVE_OK) {
        described_check_answer(history, method, &answer->tree.root);
        marked_check_answer(history, method, &answer->tree.root, buffer_slice(&answer->bytes));
    }
    return code == CONCLAVE_OK ? &answer->tree.root : NULL;
}

const msgpack_object *queries_get(struct history *history, const char *method, const char *id,
                                  struct query_answer *answer)
{
    struct buffer params;
    buffer_init(&params, LIMIT_QUERY_BYTES);
    codec_write_map(&params, id != NULL);
    if (id != NULL) {
        codec_write_text(&params, "id");
        codec_write_text(&params, id);
    }
    const msgpack_object *object = queries_ask(history, method, buffer_slice(&params), answer);
    buffer_close(&params);
    return object;
}

void queries_check_command(struct history *history, const char *author, const char *kind,
                           struct slice body)
{
    const struct schema_query *query = schema_find_query(slice_of_text("command.check"));
    struct buffer params;
    struct query_answer answer;
    size_t count;
    buffer_init(&params, LIMIT_FRAME_BYTES);
    codec_write_map(&params, 3);
    codec_write_text(&params, "author");
    codec_write_text(&params, author);
    codec_write_text(&params, "kind");
    codec_write_text(&params, kind);
    codec_write_text(&params, "body");
    codec_write_bytes(&params, body);
    if (queries_ask(history, query->rule.name, buffer_slice(&params), &answer) != NULL) {
        history->counts->queries[query - schema_queries(&count)].accepted++;
    }
    queries_close(&answer);
    buffer_close(&params);
}

void queries_close(struct query_answer *answer)
{
    codec_tree_close(&answer->tree);
    buffer_close(&answer->bytes);
}

/* Chooses a query of the state machine, or on the restored node one about the log. */
static const struct schema_query *choose_query(struct history *history)
{
    size_t count;
    const struct schema_query *queries = schema_queries(&count);
    for (;;) {
        const struct schema_query *query = &queries[sim_random_below(&history->random, count)];
        if (queries_reads_state(query) &&
            machine_is_query(slice_of_text(query->rule.name)) == (history->restored == NULL)) {
            return query;
        }
    }
}

void queries_play(struct history *history)
{
    const struct schema_query *query = choose_query(history);
    const struct person *author = &history->people.all[0];
    struct draft draft = {.history = history,
                          .name = query->rule.name,
                          .is_query = true,
                          .author = author,
                          .signer = author->keys[0],
                          .described = query->fields(),
                          .rich = chance(&history->random, 30)};
    struct buffer params;
    struct query_answer answer;
    size_t count;
    buffer_init(&params, 2 * LIMIT_COMMAND_BYTES);
    draft_make(&draft, &params);
    if (chance(&history->random, 50)) {
        draft_move_to_edge(&draft, &params);
    }
    if (history->options.verbose) {
        printf("  ? ");
        history_show(draft.name, buffer_slice(&params));
    }
    const msgpack_object *object = queries_ask(history, draft.name, buffer_slice(&params), &answer);
    struct counts_pair *pair = &history->counts->queries[query - schema_queries(&count)];
    ++*(object != NULL ? &pair->accepted : &pair->refused);
    struct slice place = value_bytes(value_get(value_item(value_get(object, "items"), 0), "place"));
    if (place.size > 0 && place.size <= LIMIT_ID_BYTES) {
        names_note(&history->names, "place", place, 0);
    }
    queries_close(&answer);
    buffer_close(&params);
}

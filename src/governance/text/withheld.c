/* See withheld.h. */
#include "governance/text/withheld.h"

#include <stdio.h>

#include "common/auth/genesis.h"
#include "common/base/mutant.h"
#include "common/codec/object.h"
#include "common/schema/schema.h"
#include "common/schema/record.h"
#include "governance/hidden/unseal.h"
#include "governance/state/query.h"
#include "governance/text/protected.h"
#include "governance/text/withholding.h"

#define MARK_BYTES sizeof TEXTS_WITHHELD_PREFIX "4294967295]"
/* A refused command can have 100,000 values, and hashing all would slow down log.read. */
#define REFUSED_VALUES_MAX 256u
/* An officer can withhold the same text any number of times, and each reader would pay for it. */
#define HITS_MAX 32u

/* Replaces the withheld texts in one parsed value. */
struct filter {
    struct kv_transaction *transaction;
    struct codec_tree *tree; /* owns the value, and the texts that are put into it */
    struct slice author;     /* if the value is a command's body; otherwise empty */
    uint32_t number;         /* the withholding of the last replaced text; 0: none was replaced */
    uint32_t values;         /* of a refused command, so far */
};

enum conclave_code withheld_any(struct kv_transaction *transaction, bool *any)
{
    struct withholding_counts counts;
    enum conclave_code code = withholding_counts(transaction, &counts);
    *any = counts.in_force > 0;
    return code;
}

/* --- One text --- */

/* The search for a withholding that applies to one text. */
struct search {
    struct kv_transaction *transaction;
    const struct texts_place *judged; /* where the text is, if protected.h applies; or NULL */
    uint8_t digest[SHA256_BYTES];
    uint32_t number; /* 0: none was found so far */
};

/* Looks at the withholdings with exactly this `of`. A text that is protected from one officer may
 * be withheld by another. */
static enum conclave_code search_scope(struct search *search, struct slice of)
{
    struct scan scan;
    struct slice powerless = slice_of("", 0); /* the last officer from whom it is protected */
    withholding_scan_begin(&scan, search->digest, of);
    for (unsigned i = 0; i < HITS_MAX && search->number == 0; i++) {
        struct withholding_hit hit;
        TRY(withholding_scan_next(search->transaction, &scan, search->digest, &hit));
        if (hit.number == 0) {
            return CONCLAVE_OK;
        }
        bool shown = i > 0 && slice_equal(hit.by, powerless);
        if (!shown && search->judged != NULL) {
            TRY(protected_text(search->transaction, search->judged, hit.by, &shown));
        }
        powerless = hit.by;
        search->number = shown ? 0 : hit.number;
    }
    return CONCLAVE_OK;
}

static enum conclave_code search_member(struct search *search, struct slice member)
{
    return search->number == 0 && envelope_id_valid(member) ? search_scope(search, member)
                                                            : CONCLAVE_OK;
}

/* Finds the withholding of a text: one for all members, for `member`, or for a member whom a map
 * around the text names. `place` may be NULL. */
static enum conclave_code find(struct search *search, struct slice text, struct slice member,
                               const struct texts_place *place)
{
    static const char *const owners[] = {"id", "member", "author", "by"};
    bool any;
    sha256(text, search->digest);
    TRY(withholding_names(search->transaction, search->digest, &any));
    if (!any) {
        return CONCLAVE_OK;
    }
    TRY(search_scope(search, slice_of("", 0)));
    TRY(search_member(search, member));
    enum conclave_code code = CONCLAVE_OK;
    for (; code == CONCLAVE_OK && place != NULL; place = place->outer) {
        for (size_t i = 0; code == CONCLAVE_OK && i < sizeof owners / sizeof owners[0]; i++) {
            code = search_member(search, texts_bytes(texts_field(place->map, owners[i])));
        }
    }
    return code;
}

enum conclave_code query_withheld(const struct query *query, struct slice text, struct slice member,
                                  bool *withheld)
{
    struct search search = {.transaction = query->transaction};
    enum conclave_code code = query->withholds && text.size > 0 ? find(&search, text, member, NULL)
                                                                : CONCLAVE_OK;
    *withheld = search.number != 0;
    return code;
}

enum conclave_code withheld_at(struct kv_transaction *transaction, struct slice text,
                               struct slice author, const struct texts_place *place, bool *withheld)
{
    struct search search = {.transaction = transaction};
    enum conclave_code code = find(&search, text, author, place);
    *withheld = search.number != 0;
    return code;
}

/* Puts the mark of a withholding in the place of a str, and empties a bin. */
static enum conclave_code replace(struct filter *filter, msgpack_object *text, uint32_t number)
{
    filter->number = number;
    if (text->type == MSGPACK_OBJECT_BIN) {
        text->via.bin.size = 0;
        return CONCLAVE_OK;
    }
    char *mark = msgpack_zone_malloc(filter->tree->zone, MARK_BYTES);
    if (mark == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    (void)snprintf(mark, MARK_BYTES, TEXTS_WITHHELD_PREFIX "%u]", number);
    *text = codec_text_object(slice_of_text(mark));
    return CONCLAVE_OK;
}

/* Replaces the hashes in a text.withhold by zeros while they are in force, because a hash confirms
 * a guess of a name or a password. */
static enum conclave_code filter_digests(struct filter *filter, msgpack_object *value,
                                         const struct texts_place *place)
{
    static const char zeros[SHA256_BYTES * LIMIT_WITHHELD_TEXTS];
    struct slice digests = texts_bytes(value);
    struct slice of = texts_bytes(texts_field(place->map, "of"));
    struct search search = {.transaction = filter->transaction};
    enum conclave_code code = CONCLAVE_OK;
    if (value->type != MSGPACK_OBJECT_BIN || digests.size > sizeof zeros ||
        of.size > LIMIT_ID_BYTES) {
        return CONCLAVE_OK;
    }
    for (size_t at = 0;
         code == CONCLAVE_OK && search.number == 0 && at + SHA256_BYTES <= digests.size;
         at += SHA256_BYTES) {
        memcpy(search.digest, digests.data + at, SHA256_BYTES);
        code = search_scope(&search, slice_of("", 0));
        code = code == CONCLAVE_OK ? search_member(&search, of) : code;
    }
    if (search.number != 0) {
        filter->number = search.number;
        value->via.bin.ptr = zeros;
    }
    return code;
}

static enum conclave_code filter_text(void *context, msgpack_object *text,
                                      const struct texts_place *place)
{
    struct filter *filter = context;
    struct search search = {.transaction = filter->transaction, .judged = place};
    if (strcmp(place->field, "digests") == 0) {
        return filter_digests(filter, text, place);
    }
    TRY(find(&search, texts_bytes(text), filter->author, place));
    return search.number != 0 ? replace(filter, text, search.number) : CONCLAVE_OK;
}

/* --- Commands --- */

/* Looks at every value, because a refused command need not match any description. LIMIT_NESTING
 * bounds the recursion. */
static enum conclave_code search_refused(struct filter *filter, const msgpack_object *value,
                                         const struct texts_place *outer)
{
    const struct texts_place place = {.outer = outer, .map = value};
    enum conclave_code code = CONCLAVE_OK;
    if (value->type == MSGPACK_OBJECT_MAP) {
        for (uint32_t i = 0; i < value->via.map.size; i++) {
            TRY(search_refused(filter, &value->via.map.ptr[i].val, &place));
        }
    } else if (value->type == MSGPACK_OBJECT_ARRAY) {
        for (uint32_t i = 0; i < value->via.array.size; i++) {
            TRY(search_refused(filter, &value->via.array.ptr[i], outer));
        }
    } else if (filter->number == 0 && texts_bytes(value).size > 0 &&
               filter->values++ < REFUSED_VALUES_MAX) {
        struct search search = {.transaction = filter->transaction};
        code = find(&search, texts_bytes(value), filter->author, outer);
        filter->number = search.number;
    }
    return code;
}

/* A refused command can also be named as a whole, by the hash of its envelope. A refused
 * text.withhold, such as an author's own attempt, has the hashes of the texts. */
static enum conclave_code filter_refused(struct filter *filter, const struct envelope *envelope)
{
    struct search search = {.transaction = filter->transaction};
    enum conclave_code code = find(&search, envelope->bytes, filter->author, NULL);
    filter->number = search.number;
    TRY(code);
    if (slice_is_text(envelope->kind, "text.withhold")) {
        TRY(texts_of_command(envelope->kind, envelope->body, filter_text, filter));
    }
    return search_refused(filter, envelope->body, NULL);
}

enum conclave_code withheld_visit_sealed(struct kv_transaction *transaction,
                                         const struct envelope *envelope, texts_visitor *visit,
                                         void *context)
{
    struct poll_hidden hidden;
    struct sealed_ballot ballot = {0};
    enum conclave_code code =
        poll_hidden_load(transaction, texts_bytes(texts_field(envelope->body, "poll")), &hidden);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    code = CONCLAVE_BAD_VALUE;
    for (uint32_t round = 1; code == CONCLAVE_BAD_VALUE && round <= hidden.secret_count; round++) {
        code = unseal_command(&hidden, envelope, round, &ballot);
    }
    if (code == CONCLAVE_OK) {
        msgpack_object_kv pairs[] = {{codec_text_object(slice_of_text("answers")), *ballot.answers},
                                     {codec_text_object(slice_of_text("by")), {0}}};
        msgpack_object *answers = &pairs[0].val;
        if (answers->type == MSGPACK_OBJECT_ARRAY && answers->via.array.size > LIMIT_QUESTIONS) {
            answers->via.array.size = LIMIT_QUESTIONS; /* a void ballot can have thousands */
        }
        if (ballot.by != NULL) {
            pairs[1].val = *ballot.by;
        }
        const msgpack_object body = {.type = MSGPACK_OBJECT_MAP, .via.map = {2, pairs}};
        code = texts_of_command(envelope->kind, &body, visit, context);
    }
    sealed_ballot_close(&ballot);
    return code == CONCLAVE_BAD_VALUE ? CONCLAVE_OK : code;
}

msgpack_object *withheld_find_box(const struct envelope *envelope)
{
    const msgpack_object_map *body = &envelope->body->via.map;
    for (uint32_t i = 0; slice_is_text(envelope->kind, "ballot.cast") && i < body->size; i++) {
        if (body->ptr[i].val.type == MSGPACK_OBJECT_BIN &&
            codec_is_text(&body->ptr[i].key, slice_of_text("hidden"))) {
            return &body->ptr[i].val;
        }
    }
    return NULL;
}

/* Empties a file in a masked command, such as an imported ballot: it repeats the other fields. */
static enum conclave_code empty_file(void *context, msgpack_object *text,
                                     const struct texts_place *place)
{
    (void)context;
    if (text->type == MSGPACK_OBJECT_BIN && strcmp(place->field, "digests") != 0) {
        text->via.bin.size = 0;
    }
    return CONCLAVE_OK;
}

/* With the nonce and the leaf, anybody could test a guess of the text. The nonce is replaced by the
 * start of the hash in the leaf, so that readers can still tell copies from other commands. */
static enum conclave_code write_masked(const struct envelope *envelope, struct buffer *masked)
{
    static const uint8_t zeros[ENVELOPE_SIGNATURE_BYTES];
    uint8_t digest[SHA256_BYTES];
    struct envelope head = *envelope;
    struct buffer bytes;
    enum conclave_code code = texts_of_command(envelope->kind, envelope->body, empty_file, NULL);
    sha256(envelope->bytes, digest);
    head.nonce = slice_of(digest, ENVELOPE_NONCE_BYTES);
    buffer_init(&bytes, LIMIT_ANSWER_BYTES);
    envelope_write_head(&bytes, &head);
    codec_write_object(&bytes, envelope->body);
    envelope_write_command(masked, buffer_slice(&bytes), slice_of(zeros, sizeof zeros));
    code = code == CONCLAVE_OK ? bytes.status : code;
    buffer_close(&bytes);
    return code == CONCLAVE_OK ? masked->status : code;
}

enum conclave_code withheld_from_command(struct kv_transaction *transaction, struct slice command,
                                         bool accepted, uint32_t *number, struct buffer *masked)
{
    struct envelope envelope;
    struct codec_error error;
    *number = 0;
    enum conclave_code code = envelope_decode(&envelope, command, &error);
    if (code != CONCLAVE_OK) {
        return store_failed(code) ? code : CONCLAVE_OK; /* no node lets such bytes into the log */
    }
    struct filter filter = {
        .transaction = transaction, .tree = &envelope.tree, .author = envelope.author};
    if (!accepted) {
        code = filter_refused(&filter, &envelope);
    } else if (!genesis_founds(&envelope)) { /* every proof begins with the founding command */
        code = texts_of_command(envelope.kind, envelope.body, filter_text, &filter);
    }
    msgpack_object *box = withheld_find_box(&envelope);
    if (code == CONCLAVE_OK && box != NULL) {
        code = withheld_visit_sealed(transaction, &envelope, filter_text, &filter);
        box->via.bin.size = filter.number == 0 ? box->via.bin.size : 0;
    }
    *number = filter.number;
    if (code == CONCLAVE_OK && accepted && filter.number != 0 && masked != NULL) {
        code = write_masked(&envelope, masked);
    }
    envelope_close(&envelope);
    return code;
}

/* --- Answers and events --- */

static uint64_t number_in(const msgpack_object *map, const char *field)
{
    const msgpack_object *value = texts_field(map, field);
    return value != NULL && value->type == MSGPACK_OBJECT_POSITIVE_INTEGER ? value->via.u64 : 0;
}

/* Filters the answer to `request`. A refusal can quote a part of a text, which has another hash. So
 * it loses its sentence and details if its command has a withheld text. */
static enum conclave_code filter_reply(const struct query *query, struct filter *filter)
{
    const msgpack_object *reply = texts_field(&filter->tree->root, "reply");
    if (reply == NULL || slice_is_text(texts_bytes(texts_field(reply, "code")), "ok")) {
        return CONCLAVE_OK;
    }
    struct buffer command;
    uint32_t number = 0;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    enum conclave_code code =
        query->log->read_command(query->log->context, number_in(reply, "index"),
                                 (uint32_t)number_in(reply, "position"), &command);
    code = code == CONCLAVE_OK ? command.status : code;
    if (code == CONCLAVE_OK) {
        code = withheld_from_command(filter->transaction, buffer_slice(&command), false, &number,
                                     NULL);
    }
    buffer_close(&command);
    for (uint32_t i = 0; code == CONCLAVE_OK && number != 0 && i < reply->via.map.size; i++) {
        msgpack_object_kv *pair = &reply->via.map.ptr[i];
        if (codec_is_text(&pair->key, slice_of_text("message"))) {
            code = replace(filter, &pair->val, number);
        } else if (codec_is_text(&pair->key, slice_of_text("details"))) {
            pair->val = (msgpack_object){.type = MSGPACK_OBJECT_MAP};
        }
    }
    return code;
}

enum conclave_code withheld_from_answer(const struct query *query, size_t start)
{
    struct buffer *answer = query->answer;
    const char *method = query->schema->rule.name;
    struct codec_tree tree;
    if (MUTANT(withheld_text_shown) || schema_is_trial(method) ||
        strcmp(method, "text.original") == 0) {
        return CONCLAVE_OK; /* see command_check.c and query_find.c */
    }
    enum conclave_code code =
        codec_parse(&tree, slice_of(answer->data + start, answer->size - start));
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_INTERNAL;
    }
    struct filter filter = {.transaction = query->transaction, .tree = &tree};
    code = strcmp(method, "request") == 0
               ? filter_reply(query, &filter)
               : texts_of_answer(method, &tree.root, filter_text, &filter);
    if (code == CONCLAVE_OK && filter.number != 0) {
        struct buffer filtered; /* the tree points into the answer */
        buffer_init(&filtered, answer->limit);
        codec_write_object(&filtered, &tree.root);
        answer->size = start;
        buffer_append(answer, filtered.data, filtered.size);
        code = filtered.status == CONCLAVE_OK ? answer->status : filtered.status;
        buffer_close(&filtered);
    }
    codec_tree_close(&tree);
    return code;
}

enum conclave_code withheld_from_event(struct kv_transaction *transaction, struct slice event,
                                       struct buffer *filtered)
{
    /* Nearly all events are ballots, which have no text. An event begins with its type. */
    static const char ballot[] = "\xa4type\xa9"
                                 "ballot.in";
    struct codec_tree tree;
    if (event.size > sizeof ballot && memcmp(event.data + 1, ballot, sizeof ballot - 1) == 0) {
        codec_write_raw(filtered, event);
        return filtered->status;
    }
    enum conclave_code code = codec_parse(&tree, event);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_INTERNAL;
    }
    struct filter filter = {.transaction = transaction, .tree = &tree};
    code = texts_of_event(&tree.root, filter_text, &filter);
    codec_write_object(filtered, &tree.root);
    codec_tree_close(&tree);
    return code == CONCLAVE_OK ? filtered->status : code;
}

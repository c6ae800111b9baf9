/* Prints what a receipt proves. See receipt_print.h. */
#include "shared/receipts/receipt_print.h"

#include <inttypes.h>
#include <stdio.h>

#include "common/base/memory.h"
#include "common/base/plural.h"
#include "common/codec/reply.h"
#include "common/json/convert.h"
#include "common/schema/schema.h"
#include "shared/ballots/answer_line.h"
#include "shell/frame/warnings.h"

/* --- The command --- */

const char *receipt_poll(struct scope *scope, const struct audit_receipt *proven)
{
    ASSERT(scope != NULL && proven != NULL);
    struct ballot {
        struct slice poll;
    } ballot = {0};
    static const struct codec_field fields[] = {
        {"poll", CODEC_STRING, true, offsetof(struct ballot, poll), 1, LIMIT_ID_BYTES},
    };
    struct codec_error error;
    if (!proven->has_command || !slice_is_text(proven->envelope.kind, "ballot.cast") ||
        codec_decode_map(proven->envelope.body, fields, 1, false, &ballot, &error) != CONCLAVE_OK ||
        !envelope_id_valid(ballot.poll)) {
        return NULL;
    }
    return scope_copy(scope, ballot.poll);
}

const char *receipt_what(struct scope *scope, const struct audit_receipt *proven)
{
    ASSERT(proven != NULL);
    const char *copy = proven->leaf.kind == LEAF_COPY ? " (sent again)" : "";
    if (proven->leaf.kind == LEAF_CLOSING) {
        return scope_format(scope, "closing of " PLURAL_FORMAT,
                            PLURAL(proven->leaf.close_count, "poll", "polls"));
    }
    if (proven->leaf.kind == LEAF_INTERNAL_COMMANDS) {
        return scope_format(
            scope, PLURAL_FORMAT " of the leader",
            PLURAL(proven->leaf.internal_count, "internal command", "internal commands"));
    }
    if (!proven->has_command) {
        return scope_format(scope, "a command whose bytes are not in the receipt%s", copy);
    }
    /* The author of a member.ask is the officer whose link a stranger has used. */
    const char *by = schema_named_key(&proven->envelope) != NULL &&
                             !schema_is_by_node(&proven->envelope)
                         ? "by the holder of a link or key of"
                         : "by";
    return scope_format(scope, "%s %s %s%s", scope_copy(scope, proven->envelope.kind), by,
                        scope_copy(scope, proven->envelope.author), copy);
}

static json_t *text_json(struct slice text)
{
    json_t *value = json_stringn((const char *)text.data, text.size);
    return value == NULL ? json_string("") : value;
}

static json_t *hex_json(struct slice bytes)
{
    char *text = convert_hex(bytes);
    json_t *value = json_string(text == NULL ? "" : text);
    memory_free(text);
    return value;
}

static void set_number(json_t *object, const char *key, uint64_t number)
{
    (void)json_object_set_new(object, key, json_sprintf("%" PRIu64, number));
}

/* Returns the command's body as JSON, with the hash of each rationale. */
static json_t *signed_body_json(const struct audit_receipt *proven)
{
    json_t *body = convert_to_json(proven->envelope.body);
    size_t i;
    json_t *answer;
    json_array_foreach(json_object_get(body, "answers"), i, answer)
    {
        const json_t *why = json_object_get(answer, "why");
        if (json_is_string(why)) {
            uint8_t digest[AUTH_SHA256_BYTES];
            auth_sha256(slice_of(json_string_value(why), json_string_length(why)), digest);
            (void)json_object_set_new(answer, "why_sha256",
                                      hex_json(slice_of(digest, sizeof digest)));
        }
    }
    return body == NULL ? json_object() : body;
}

/* Writes why a rule refused the command. Returns false if none did, or the receipt has no reply. */
static bool find_refusal(const struct audit_receipt *proven, char text[REFUSAL_SENTENCE_BYTES])
{
    struct codec_tree reply;
    text[0] = '\0';
    if (proven->receipt.reply.size > 0 &&
        codec_parse(&reply, proven->receipt.reply) == CONCLAVE_OK) {
        reply_sentence(&reply.root, text);
        codec_tree_close(&reply);
    }
    return text[0] != '\0';
}

/* --- JSON --- */

static json_t *signers_json(const struct checkpoint_verdict *verdict)
{
    json_t *list = json_array();
    for (unsigned i = 0; i < verdict->cosigner_count; i++) {
        json_t *one = json_object();
        set_number(one, "node", verdict->cosigners[i]);
        set_number(one, "time", verdict->cosigned_s[i] * 1000);
        (void)json_array_append_new(list, one);
    }
    return list;
}

static void add_command_json(json_t *object, const struct audit_receipt *proven)
{
    char refusal[REFUSAL_SENTENCE_BYTES];
    (void)json_object_set_new(object, "position", json_sprintf("%" PRIu32, proven->leaf.position));
    (void)json_object_set_new(object, "code", text_json(proven->leaf.code));
    (void)json_object_set_new(object, "envelope", hex_json(proven->leaf.envelope));
    (void)json_object_set_new(object, "signature", hex_json(proven->leaf.signature));
    (void)json_object_set_new(object, "reply", hex_json(proven->leaf.reply));
    if (find_refusal(proven, refusal)) {
        (void)json_object_set_new(object, "message", json_string(refusal));
    }
    if (proven->has_command) {
        (void)json_object_set_new(object, "author", text_json(proven->envelope.author));
        (void)json_object_set_new(object, "command_kind", text_json(proven->envelope.kind));
        (void)json_object_set_new(object, "nonce", hex_json(proven->envelope.nonce));
        (void)json_object_set_new(object, "command", signed_body_json(proven));
    }
}

static void print_json(const struct output *output, const struct audit_receipt *proven,
                       const struct receipt_shown *shown)
{
    static const char *const kinds[] = {"", "command", "closing", "copy", "notices"};
    const struct checkpoint_verdict *verdict = &proven->verdict;
    json_t *object = json_object();
    (void)json_object_set_new(object, "file", json_string(shown->path));
    (void)json_object_set_new(object, "cluster",
                              hex_json(slice_of(proven->signers.nodes.cluster_id,
                                                sizeof proven->signers.nodes.cluster_id)));
    (void)json_object_set_new(object, "cluster_given", json_boolean(shown->pinned));
    if (shown->before_anchor) {
        (void)json_object_set_new(object, "before_anchor", json_true());
    }
    (void)json_object_set_new(object, "kind", json_string(kinds[proven->leaf.kind]));
    (void)json_object_set_new(object, "in_present_log",
                              shown->not_compared == NULL ? json_true() : json_null());
    set_number(object, "leaf", proven->receipt.number);
    set_number(object, "size", verdict->checkpoint.size);
    (void)json_object_set_new(
        object, "root", hex_json(slice_of(verdict->checkpoint.root.bytes, MERKLE_HASH_BYTES)));
    set_number(object, "index", proven->leaf.index);
    set_number(object, "time", proven->leaf.time_ms);
    if (proven->leaf.kind == LEAF_CLOSING) {
        json_t *polls = json_array();
        for (uint32_t i = 0; i < proven->leaf.close_count; i++) {
            (void)json_array_append_new(polls, convert_to_json(&proven->leaf.closes[i]));
        }
        (void)json_object_set_new(object, "closes", polls);
    } else if (proven->leaf.kind == LEAF_INTERNAL_COMMANDS) {
        json_t *internal_commands = json_array();
        for (uint32_t i = 0; i < proven->leaf.internal_count; i++) {
            (void)json_array_append_new(internal_commands,
                                        convert_to_json(&proven->leaf.internal_commands[i]));
        }
        (void)json_object_set_new(object, "notices", internal_commands);
    } else {
        add_command_json(object, proven);
    }
    (void)json_object_set_new(object, "signed_by",
                              shown->signed_by == NULL ? json_null()
                                                       : json_string(shown->signed_by));
    set_number(object, "issuer", verdict->issuer);
    (void)json_object_set_new(object, "cosigners", signers_json(verdict));
    set_number(object, "nodes", proven->signers.nodes.count);
    set_number(object, "signer_set", proven->signers.set.number);
    (void)json_object_set_new(
        object, "signers_by_chair",
        proven->signers.by_chair[0] == '\0' ? json_null() : json_string(proven->signers.by_chair));
    output_json_line(output, "receipt", object);
}

/* --- Text --- */

static void print_answers(const struct output *output, struct scope *scope,
                          const struct audit_receipt *proven)
{
    struct answer body = answer_own(scope, signed_body_json(proven));
    if (answer_has(body, "hidden")) {
        output_print(output, OUTPUT_PLAIN, "  encrypted: the receipt does not show them\n");
    }
    answer_foreach (answer, body, "answers") {
        output_print(output, OUTPUT_PLAIN, "  ");
        output_safe(output, OUTPUT_BOLD, answer_text(answer, "q"));
        output_print(output, OUTPUT_PLAIN, "  ");
        output_safe(output, OUTPUT_PLAIN, answer_line(answer));
        output_print(output, OUTPUT_PLAIN, "\n");
        if (answer_text(answer, "why_sha256")[0] != '\0') {
            output_block(output, 6, answer_text(answer, "why"));
            output_print(output, OUTPUT_DIM, "      sha256 %s\n",
                         answer_text(answer, "why_sha256"));
        }
    }
}

static void print_signers(const struct output *output, struct scope *scope,
                          const struct audit_receipt *proven)
{
    const struct checkpoint_verdict *verdict = &proven->verdict;
    struct builder text = builder_begin(scope);
    uint64_t last_s = 0;
    builder_format(&text, "by the log (node %" PRIu64 "), cosigned by node%s", verdict->issuer,
                   verdict->cosigner_count > 1 ? "s" : "");
    for (unsigned i = 0; i < verdict->cosigner_count; i++) {
        builder_format(&text, "%s %" PRIu64, i == 0 ? "" : ",", verdict->cosigners[i]);
        last_s = verdict->cosigned_s[i] > last_s ? verdict->cosigned_s[i] : last_s;
    }
    builder_format(&text, " of %u (%u needed)", proven->signers.nodes.count,
                   checkpoint_majority(&proven->signers.nodes));
    output_field(output, "signed", text.text);
    if (proven->signers.by_chair[0] != '\0') {
        output_field(
            output, "",
            scope_format(
                scope,
                "the signature of the member \"%s\" made these nodes the signers, not signatures "
                "of the former signers",
                proven->signers.by_chair));
    }
    output_field(output, "  last at",
                 scope_time(scope, last_s < UINT64_MAX / 1000 ? last_s * 1000 : 0));
}

static void print_place(const struct output *output, struct scope *scope,
                        const struct audit_receipt *proven)
{
    const struct leaf *leaf = &proven->leaf;
    const char *position =
        leaf_is_command(leaf) ? scope_format(scope, ", position %" PRIu32, leaf->position) : "";
    output_field(output, "log",
                 scope_format(scope, "%" PRIu64 "%s, at %s", leaf->index, position,
                              scope_time(scope, leaf->time_ms)));
}

static void print_command(const struct output *output, struct scope *scope,
                          const struct audit_receipt *proven, const struct receipt_shown *shown)
{
    const char *poll = receipt_poll(scope, proven);
    char refusal[REFUSAL_SENTENCE_BYTES];
    output_field(output, "decided", scope_copy(scope, proven->leaf.code));
    if (find_refusal(proven, refusal)) {
        output_field(output, "message", refusal);
    }
    if (poll != NULL) {
        output_field(output, "poll", poll);
        output_print(output, OUTPUT_PLAIN, "answers\n");
        print_answers(output, scope, proven);
    }
    output_field(output, "envelope", scope_hex(scope, proven->leaf.envelope));
    output_field(output, "signature",
                 shown->signed_by != NULL
                     ? scope_format(scope, "valid, with the key %s", shown->signed_by)
                     : "not checked: needs the author's key (--public-key)");
}

static void print_text(const struct output *output, struct scope *scope,
                       const struct audit_receipt *proven, const struct receipt_shown *shown)
{
    output_print(output, OUTPUT_GOOD, "proven");
    output_print(output, OUTPUT_PLAIN, "  ");
    output_safe(output, OUTPUT_PLAIN, shown->path);
    output_print(output, OUTPUT_PLAIN, "\n");
    output_field(output, "command", receipt_what(scope, proven));
    print_place(output, scope, proven);
    if (shown->not_compared != NULL) {
        output_field(output, "",
                     scope_format(scope, "not checked whether the log still has it: %s",
                                  shown->not_compared));
    }
    if (leaf_is_command(&proven->leaf)) {
        print_command(output, scope, proven, shown);
    }
    output_field(output, "cluster",
                 scope_hex(scope, slice_of(proven->signers.nodes.cluster_id,
                                           sizeof proven->signers.nodes.cluster_id)));
    if (!shown->pinned) {
        output_field(output, "",
                     "compare this id with the cluster id that you know, or use --cluster");
    }
    output_field(output, "anchor",
                 shown->before_anchor
                     ? "its signers were replaced since, so only the log confirms this receipt"
                     : "");
    const char *text = scope_format(scope, "%" PRIu64 ", in a tree of %" PRIu64 " leaves",
                                    proven->receipt.number, proven->verdict.checkpoint.size);
    output_field(output, "leaf", text);
    output_field(
        output, "root",
        scope_hex(scope, slice_of(proven->verdict.checkpoint.root.bytes, MERKLE_HASH_BYTES)));
    print_signers(output, scope, proven);
}

void receipt_print(struct cli *cli, const struct audit_receipt *proven,
                   const struct receipt_shown *shown)
{
    ASSERT(cli != NULL && proven != NULL && shown != NULL);
    uint64_t node = checkpoint_find_earlier(&proven->verdict, proven->leaf.time_ms);
    if (node != 0) {
        warnings_now(cli,
                     "this entry has the time %s, but node %" PRIu64 " cosigned it more than five "
                     "minutes before that: log time was ahead, or that node's clock was slow",
                     scope_time(&cli->scope, proven->leaf.time_ms), node);
    }
    if (cli->output.json) {
        print_json(&cli->output, proven, shown);
        return;
    }
    struct scope scope = {.parent = &cli->scope};
    print_text(&cli->output, &scope, proven, shown);
    scope_clear(&scope);
}

/* Prints what a verified log proves about its constitution, and under which version of the file
 * each decision was made: the one in force when its poll opened. See verify_lines.h. */
#include <inttypes.h>

#include "common/base/plural.h"
#include "common/json/convert.h"
#include "proof/audit/constitution/file.h"
#include "proof/audit/rights.h"
#include "commands/proof/verify_lines.h"

#define NAMED_MAX 20u /* decisions of one version that the text names */

/* The decisions of one version of the file. */
struct decisions {
    json_t *binding, *straw; /* their ids; owned by the scope */
};

/* Collects the decisions of a version, or those before the first if `version` is 0. Polls are in
 * the order of their versions, so `poll` is left at the first one of a later version. */
static struct decisions collect(struct scope *scope, struct paged *heap,
                                const struct audit_poll **poll, uint32_t version)
{
    const struct decisions found = {scope_json(scope, json_array()),
                                    scope_json(scope, json_array())};
    paged_enforce_limit(heap); /* the callers read each version of the file */
    for (; *poll != NULL && (*poll)->constitution == version; *poll = (*poll)->next) {
        const struct audit_poll *one = *poll;
        paged_enforce_limit(heap);
        for (unsigned q = 0; one->state != AUDIT_POLL_OPEN && q < one->question_count; q++) {
            if (json_array_append_new(one->straw ? found.straw : found.binding,
                                      json_sprintf("%s/%s", one->id, one->questions[q].id)) != 0) {
                scope_fail(scope);
            }
        }
    }
    return found;
}

/* Returns the ids of the proposals that followed this version, and were enacted without a vote. */
static json_t *collect_unvoted(const struct verify *verify, struct scope *scope,
                               const struct audit_file *file)
{
    json_t *ids = scope_json(scope, json_array());
    for (const struct audit_authorship *proposal = audit_first_proposal(verify->audit);
         proposal != NULL; proposal = proposal->next) {
        paged_enforce_limit(verify->scratch.heap);
        if (proposal->run.file == file && proposal->attachment.main == NULL &&
            proposal->accepted_by != NULL && proposal->accepted_by->id[0] == '\0' &&
            json_array_insert_new(ids, 0, json_string(proposal->id)) != 0) {
            scope_fail(scope);
        }
    }
    return ids;
}

static const char *title_of(struct scope *scope, const struct audit_file *file)
{
    return scope_copy(scope, value_bytes(value_get(file->map, "title")));
}

/* --- Text --- */

static void print_ids(const struct output *output, const json_t *ids, const char *one,
                      const char *many)
{
    size_t count = json_array_size(ids);
    if (count == 0) {
        return;
    }
    output_print(output, OUTPUT_PLAIN, "      " PLURAL_FORMAT ":", PLURAL(count, one, many));
    for (size_t i = 0; i < count && i < NAMED_MAX; i++) {
        output_print(output, OUTPUT_PLAIN, "%s %s", i == 0 ? "" : ",",
                     json_string_value(json_array_get(ids, i)));
    }
    if (count > NAMED_MAX) {
        output_print(output, OUTPUT_PLAIN, " and %zu more (--json lists all)", count - NAMED_MAX);
    }
    output_print(output, OUTPUT_PLAIN, "\n");
}

static void print_version(const struct verify *verify, struct scope *scope,
                          const struct audit_file *file, const struct audit_poll **poll)
{
    const struct output *output = &verify->cli->output;
    const struct decisions decisions = collect(scope, verify->scratch.heap, poll, file->version);
    bool by_hand = file->proposal[0] == '\0';
    output_print(output, OUTPUT_PLAIN, "    version %" PRIu32 ", \"", file->version);
    output_safe(output, OUTPUT_PLAIN, title_of(scope, file));
    output_print(output, OUTPUT_PLAIN, "\" (%s), %s %s in entry %" PRIu64 "\n",
                 scope_hex(scope, slice_of(file->sha256, 8)),
                 by_hand ? "applied by" : "enacted by proposal",
                 by_hand ? file->by : file->proposal, file->index);
    print_ids(output, decisions.binding, "decision", "decisions");
    print_ids(output, collect_unvoted(verify, scope, file), "proposal enacted without a vote",
              "proposals enacted without a vote");
    print_ids(output, decisions.straw, "result of a straw poll", "results of straw polls");
}

void verify_print_constitution(const struct verify *verify, const struct audit_summary *summary)
{
    const struct output *output = &verify->cli->output;
    const struct audit_poll *poll = audit_first_poll(verify->audit);
    if (!summary->has_constitution) {
        output_print(output, OUTPUT_NOTICE,
                     "  no constitution: the chairs can overrule everything, and this does not "
                     "prove that they kept to any rules\n");
        return;
    }
    if (verify->dispute != NULL) {
        output_print(output, OUTPUT_NOTICE,
                     "  not proven: that the cluster kept to its constitution\n");
        return;
    }
    output_print(output, OUTPUT_PLAIN,
                 "  the constitution was kept from entry %" PRIu64 " on, with " PLURAL_FORMAT
                 ", " PLURAL_FORMAT " and " PLURAL_FORMAT ":\n",
                 audit_first_file(verify->audit)->index,
                 PLURAL(summary->enacted, "enacted proposal", "enacted proposals"),
                 PLURAL(summary->effects, "effect", "effects"),
                 PLURAL(summary->notices, "notice", "notices"));
    for (unsigned i = AUDIT_INVARIANT_NONE + 1; i < AUDIT_INVARIANT_COUNT; i++) {
        output_print(output, OUTPUT_PLAIN, "    %s\n", audit_invariant_text(i));
    }
    output_print(output, OUTPUT_PLAIN,
                 "  the versions of the constitution, and their decisions:\n");
    struct scope *scope = scope_child(&verify->cli->scope);
    const struct decisions before = collect(scope, verify->scratch.heap, &poll, 0);
    if (json_array_size(before.binding) > 0) {
        output_print(output, OUTPUT_NOTICE,
                     "    before version 1, when the chairs could overrule everything\n");
        print_ids(output, before.binding, "decision", "decisions");
    }
    for (const struct audit_file *file = audit_first_file(verify->audit); file != NULL;
         file = file->later) {
        scope_clear(scope);
        print_version(verify, scope, file, &poll);
    }
}

/* --- JSON --- */

static json_t *version_json(const struct verify *verify, struct scope *scope,
                            const struct audit_file *file, const struct audit_poll **poll)
{
    const struct decisions decisions = collect(scope, verify->scratch.heap, poll, file->version);
    return json_pack("{s:o, s:s, s:s, s:o, s:s?, s:s?, s:O, s:O, s:O}", "version",
                     convert_number(file->version), "title", title_of(scope, file), "sha256",
                     scope_hex(scope, slice_of(file->sha256, sizeof file->sha256)), "index",
                     convert_number(file->index), "by", file->by[0] == '\0' ? NULL : file->by,
                     "proposal", file->proposal[0] == '\0' ? NULL : file->proposal, "decisions",
                     decisions.binding, "straw", decisions.straw, "unvoted",
                     collect_unvoted(verify, scope, file));
}

json_t *verify_constitution_json(const struct verify *verify, const struct audit_summary *summary)
{
    struct scope *scope = &verify->cli->scope;
    const struct audit_poll *poll = audit_first_poll(verify->audit);
    if (!summary->has_constitution) {
        return json_null();
    }
    json_t *proven = json_array();
    json_t *versions = json_array();
    for (unsigned i = AUDIT_INVARIANT_NONE + 1;
         verify->dispute == NULL && i < AUDIT_INVARIANT_COUNT; i++) {
        (void)json_array_append_new(proven, json_string(audit_invariant_name(i)));
    }
    const struct decisions before = collect(scope, verify->scratch.heap, &poll, 0);
    for (const struct audit_file *file = audit_first_file(verify->audit); file != NULL;
         file = file->later) {
        (void)json_array_append_new(versions, version_json(verify, scope, file, &poll));
    }
    return json_pack("{s:o, s:o, s:o, s:o, s:O, s:o}", "proven", proven, "enacted",
                     convert_number(summary->enacted), "effects", convert_number(summary->effects),
                     "notices", convert_number(summary->notices), "decisions_before",
                     before.binding, "versions", versions);
}

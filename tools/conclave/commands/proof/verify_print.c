/* Prints the result of verifying an export: how far it is proven, and what is not. See
 * verify_lines.h. */
#include <inttypes.h>

#include "common/base/plural.h"
#include "commands/proof/verify_lines.h"

/* Names of the unsigned fields of an entry's line, ended by NULL. */
static const char *const unsigned_of_entries[] = {
    "term", "type (of entries without commands: barrier or configuration)", NULL};

const char *const verify_unsigned_of_backups[] = {"taken",   "node",     "from_state",
                                                  "version", "recovery", NULL};

/* An export has the name from the time when it was written, which is not that of its last entry. */
const char *const verify_unsigned_of_exports[] = {"name", NULL};

static bool is_whole(const struct verify *verify, const struct audit_summary *summary)
{
    return summary->final_size == summary->leaves && verify->doubt_count == 0 &&
           verify->dispute == NULL && summary->false_results == 0;
}

/* Describes which entries a majority of the nodes has signed. */
static const char *describe_reach(const struct verify *verify, const struct audit_summary *summary)
{
    struct scope *scope = &verify->cli->scope;
    const char *time = scope_time(scope, summary->covered_time_ms);
    if (summary->covered_index == 0) {
        return "no checkpoint covers any entry, so no node is known to have signed this log. "
               "Commands may be missing";
    }
    if (summary->final_size < summary->leaves) {
        return scope_format(
            scope,
            "a majority of the nodes has signed the log up to entry %" PRIu64
            ", at %s; no majority is known to have signed the entries after it, up to %" PRIu64
            ". Commands may be missing there",
            summary->covered_index, time, summary->last_index);
    }
    return scope_format(scope, "%s, up to entry %" PRIu64 ", at %s",
                        is_whole(verify, summary) ? "all of it is proven"
                                                  : "a majority of the nodes has signed all of it",
                        summary->covered_index, time);
}

static void print_dispute(const struct verify *verify)
{
    const struct output *output = &verify->cli->output;
    output_print(output, OUTPUT_NOTICE,
                 "  the auditor's second opinion differs at entry %" PRIu64 ": ",
                 verify->dispute->index);
    output_safe(output, OUTPUT_NOTICE, verify->dispute->text);
    output_print(output, OUTPUT_PLAIN,
                 "\n  the nodes or the auditor have a bug: please report it. The rest has no "
                 "second opinion\n");
    if (verify->backup) {
        output_print(output, OUTPUT_PLAIN,
                     "  `conclave restore` accepts this backup only with --despite-entry %" PRIu64
                     "\n",
                     verify->dispute->index);
    }
}

static void print_counts(const struct verify *verify, const struct audit_summary *summary)
{
    const struct output *output = &verify->cli->output;
    output_print(output, OUTPUT_PLAIN,
                 "  " PLURAL_FORMAT ", " PLURAL_FORMAT " (%" PRIu64
                 " refused), each with the same result when replayed\n",
                 PLURAL(summary->entries, "entry", "entries"),
                 PLURAL(summary->commands, "command", "commands"), summary->refused);
    output_print(output, OUTPUT_PLAIN, "  " PLURAL_FORMAT " checked\n",
                 PLURAL(summary->signatures, "signature", "signatures"));
    if (verify->dispute != NULL) {
        print_dispute(verify);
        return;
    }
    if (verify->use == VERIFY_CACHE_CONTINUE) {
        output_print(output, OUTPUT_PLAIN,
                     "  verified earlier, and unchanged by their checksums: the parts up to %u\n"
                     "  the second opinion on rights, steps and counts ends at entry %" PRIu64
                     ", and is from %s. A restore may still dispute a later entry\n",
                     verify->kept.parts, verify->kept.whole_index,
                     scope_time(&verify->cli->scope, verify->kept.whole_ms));
        return;
    }
    output_print(
        output, OUTPUT_PLAIN,
        "  " PLURAL_FORMAT " in " PLURAL_FORMAT " recounted, " PLURAL_FORMAT "\n",
        PLURAL(summary->ballots, "ballot", "ballots"), PLURAL(summary->polls, "poll", "polls"),
        PLURAL(summary->decisions, "published decision agrees", "published decisions agree"));
    verify_print_hidden(verify, summary);
}

static void print_tree(const struct verify *verify, const struct audit_summary *summary)
{
    const struct output *output = &verify->cli->output;
    size_t receipts = verify->cli->args.word_count - verify->wish->first_receipt;
    output_print(output, OUTPUT_PLAIN, "  " PLURAL_FORMAT,
                 PLURAL(summary->leaves, "leaf", "leaves"));
    if (summary->final_size > 0) {
        output_print(output, OUTPUT_PLAIN,
                     "; a majority of the nodes has signed the root of the first %" PRIu64,
                     summary->final_size);
    }
    output_print(output, OUTPUT_PLAIN, "\n");
    if (receipts > 0) {
        output_print(output, OUTPUT_PLAIN, "  " PLURAL_FORMAT "\n",
                     PLURAL(receipts, "receipt agrees", "receipts agree"));
    }
    if (summary->recovered_index > 0) {
        const char *node = "an unknown node";
        if (summary->recovered_node != GENESIS_NODE_UNKNOWN) {
            node = scope_format(&verify->cli->scope, "node %" PRIu64, summary->recovered_node);
        }
        output_print(
            output, OUTPUT_NOTICE,
            "  log %" PRIu64
            ": here the cluster was recovered from the log of %s; the entries after %" PRIu64
            " are not known to have been on a majority\n",
            summary->recovered_index, node, summary->decided_index);
    }
}

static void print_not_proven(const struct verify *verify)
{
    const struct output *output = &verify->cli->output;
    size_t i;
    const json_t *doubt;
    json_array_foreach(verify->doubts, i, doubt)
    {
        output_print(output, OUTPUT_NOTICE, "  not proven: ");
        output_safe(output, OUTPUT_NOTICE, json_string_value(doubt));
        output_print(output, OUTPUT_PLAIN, "\n");
    }
    if (verify->doubt_count > VERIFY_DOUBTS_MAX) {
        output_print(output, OUTPUT_NOTICE, "  not proven: %" PRIu64 " more of this kind\n",
                     verify->doubt_count - VERIFY_DOUBTS_MAX);
    }
    output_print(output, OUTPUT_PLAIN,
                 "  never proven, because no signature covers these fields: in entries");
    for (i = 0; unsigned_of_entries[i] != NULL; i++) {
        output_print(output, OUTPUT_PLAIN, "%s %s", i == 0 ? "" : ",", unsigned_of_entries[i]);
    }
    const char *const *of_head = verify->backup ? verify_unsigned_of_backups
                                                : verify_unsigned_of_exports;
    for (i = 0; of_head[i] != NULL; i++) {
        output_print(output, OUTPUT_PLAIN, "%s %s", i == 0 ? "; in the first line" : ",",
                     of_head[i]);
    }
    output_print(output, OUTPUT_PLAIN, "\n");
}

static json_t *names_json(const char *const *names)
{
    json_t *list = json_array();
    for (; *names != NULL; names++) {
        (void)json_array_append_new(list, json_string(*names));
    }
    return list;
}

static void print_json(const struct verify *verify, const struct audit_summary *summary,
                       const char *cluster, const char *reach)
{
    static const char *const none[] = {NULL};
    const struct {
        const char *name;
        uint64_t value;
    } numbers[] = {
        {"entries", summary->entries},
        {"commands", summary->commands},
        {"refused", summary->refused},
        {"signatures", summary->signatures},
        {"ballots", summary->ballots},
        {"polls", summary->polls},
        {"decisions", summary->decisions},
        {"leaves", summary->leaves},
        {"final", summary->final_size},
        {"recovered", summary->recovered_index},
        {"receipts", verify->cli->args.word_count - verify->wish->first_receipt},
        {"index", summary->last_index},
        {"signed_index", summary->covered_index},
        {"signed_time", summary->covered_time_ms},
        {"doubts", verify->doubt_count},
    };
    json_t *object = json_pack("{s:s, s:s}", "file", verify->path, "cluster", cluster);
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        (void)json_object_set_new(object, numbers[i].name,
                                  json_sprintf("%" PRIu64, numbers[i].value));
    }
    (void)json_object_set_new(object, "whole", json_boolean(is_whole(verify, summary)));
    (void)json_object_set_new(object, "reach", json_string(reach));
    (void)json_object_set_new(object, "constitution", verify_constitution_json(verify, summary));
    if (summary->sealed_polls + summary->secret_polls > 0 && verify->use != VERIFY_CACHE_CONTINUE) {
        (void)json_object_set_new(object, "hidden", verify_hidden_json(verify, summary));
    }
    if (verify->dispute != NULL) {
        const char *rule = audit_invariant_name(verify->dispute->invariant);
        const char *safe = scope_safe(&verify->cli->scope, verify->dispute->text);
        (void)json_object_set_new(object, "disputed",
                                  json_pack("{s:o, s:s?, s:s*}", "index",
                                            json_sprintf("%" PRIu64, verify->dispute->index),
                                            "message", safe, "rule",
                                            rule[0] == '\0' ? NULL : rule));
    }
    if (verify->use == VERIFY_CACHE_CONTINUE) {
        (void)json_object_del(object, "polls"); /* only the second opinion knows these two */
        (void)json_object_del(object, "constitution");
        (void)json_object_set_new(object, "cached",
                                  json_pack("{s:o, s:o}", "parts",
                                            json_sprintf("%u", verify->kept.parts), "opinion_index",
                                            json_sprintf("%" PRIu64, verify->kept.whole_index)));
    }
    (void)json_object_set(object, "not_proven", verify->doubts);
    (void)json_object_set_new(
        object, "unsigned",
        json_pack("{s:o, s:o, s:o}", "entry", names_json(unsigned_of_entries), "backup",
                  names_json(verify->backup ? verify_unsigned_of_backups : none), "export",
                  names_json(verify->backup ? none : verify_unsigned_of_exports)));
    if (verify->wish->access != NULL) {
        backup_access_print(verify->cli, verify->wish->access, object);
    }
    output_json(&verify->cli->output, "verified", object);
}

int verify_print(const struct verify *verify)
{
    struct audit_summary summary;
    audit_summary(verify->audit, &summary);
    const char *reach = describe_reach(verify, &summary);
    bool whole = is_whole(verify, &summary);
    const char *cluster =
        scope_hex(&verify->cli->scope, slice_of(summary.cluster_id, sizeof summary.cluster_id));
    const struct output *output = &verify->cli->output;
    if (output->json) {
        print_json(verify, &summary, cluster, reach);
    } else if (!output->quiet) {
        output_print(output, whole ? OUTPUT_GOOD : OUTPUT_NOTICE, "%s",
                     whole                       ? "verified"
                     : summary.false_results > 0 ? "false result"
                     : verify->dispute != NULL   ? "disputed"
                                                 : "verified in part");
        output_print(output, OUTPUT_PLAIN, "  %s, cluster %s\n", verify->path, cluster);
        output_print(output, whole ? OUTPUT_PLAIN : OUTPUT_NOTICE, "  %s\n", reach);
        print_counts(verify, &summary);
        print_tree(verify, &summary);
        if (verify->use != VERIFY_CACHE_CONTINUE) {
            verify_print_constitution(verify, &summary);
        }
        print_not_proven(verify);
    }
    if (!output->json && verify->wish->access != NULL) {
        backup_access_print(verify->cli, verify->wish->access, NULL);
    }
    return whole                                                  ? 0
           : verify->dispute != NULL || summary.false_results > 0 ? VERIFY_DISPUTED
                                                                  : VERIFY_IN_PART;
}

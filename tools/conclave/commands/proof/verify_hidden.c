/* Prints what was checked of sealed and secret polls, and which trustees have lied. See
 * verify_lines.h. */
#include <inttypes.h>

#include "common/base/plural.h"
#include "proof/audit/hidden/hidden.h"
#include "commands/proof/verify_lines.h"

/* Returns the ids of a set of the poll's trustees, as a new array. */
static json_t *list_trustees(const struct audit_hidden *hidden, uint32_t set)
{
    json_t *ids = json_array();
    for (uint32_t i = 0; i < hidden->trustees.count; i++) {
        if (audit_set_has(set, i)) {
            (void)json_array_append_new(ids, json_string(hidden->trustees.all[i]->id));
        }
    }
    return ids;
}

/* Returns the hidden polls in which trustees have lied, as {poll, trustees, false_result_by}. */
static json_t *list_lies(const struct verify *verify)
{
    json_t *lies = json_array();
    for (const struct audit_poll *poll = audit_first_poll(verify->audit); poll != NULL;
         poll = poll->next) {
        const struct audit_hidden *hidden = poll->hidden;
        paged_enforce_limit(verify->scratch.heap);
        if (hidden != NULL && (hidden->liars | hidden->forgers) != 0) {
            (void)json_array_append_new(
                lies, json_pack("{s:s, s:o, s:o}", "poll", poll->id, "trustees",
                                list_trustees(hidden, hidden->liars | hidden->forgers),
                                "false_result_by", list_trustees(hidden, hidden->forgers)));
        }
    }
    return lies;
}

/* Returns the number of hidden polls that have not ended. */
static uint64_t count_undecided(const struct verify *verify)
{
    uint64_t count = 0;
    for (const struct audit_poll *poll = audit_first_poll(verify->audit); poll != NULL;
         poll = poll->next) {
        paged_enforce_limit(verify->scratch.heap);
        count += poll->hidden != NULL && poll->state == AUDIT_POLL_OPEN;
    }
    return count;
}

static void print_lies(const struct verify *verify)
{
    const struct output *output = &verify->cli->output;
    answer_foreach (lie, answer_own(&verify->cli->scope, list_lies(verify)), "") {
        if (answer_count(lie, "false_result_by") > 0) {
            output_print(output, OUTPUT_BAD, "%s",
                         answer_format(lie,
                                       "  the result of poll {poll} is false: it does not follow "
                                       "from the ballots. These trustees signed it: "
                                       "{false_result_by:list}\n"));
        } else {
            output_print(output, OUTPUT_NOTICE, "%s",
                         answer_format(lie,
                                       "  in poll {poll}, these trustees sent something false, "
                                       "which was not used: {trustees:list}\n"));
        }
    }
}

void verify_print_hidden(const struct verify *verify, const struct audit_summary *summary)
{
    const struct output *output = &verify->cli->output;
    if (summary->sealed_polls + summary->secret_polls == 0) {
        return;
    }
    output_print(output, OUTPUT_PLAIN,
                 "  " PLURAL_FORMAT " made by trustees, with all proofs and terms checked\n",
                 PLURAL(summary->keys, "key", "keys"));
    if (summary->sealed_polls > 0) {
        output_print(output, OUTPUT_PLAIN, "  " PLURAL_FORMAT ": " PLURAL_FORMAT " opened again\n",
                     PLURAL(summary->sealed_polls, "sealed poll", "sealed polls"),
                     PLURAL(summary->opened_ballots, "ballot", "ballots"));
    }
    if (summary->secret_polls > 0) {
        output_print(
            output, OUTPUT_PLAIN,
            "  " PLURAL_FORMAT ": the voters and proofs of " PLURAL_FORMAT
            " checked, and the proofs of " PLURAL_FORMAT "\n",
            PLURAL(summary->secret_polls, "secret poll", "secret polls"),
            PLURAL(summary->proven_ballots, "ballot", "ballots"),
            PLURAL(summary->proven_steps, "shuffle or decryption", "shuffles and decryptions"));
    }
    if (summary->void_ballots > 0) {
        output_print(output, OUTPUT_PLAIN, "  " PLURAL_FORMAT " void\n",
                     PLURAL(summary->void_ballots, "of these ballots is", "of these ballots are"));
    }
    uint64_t undecided = count_undecided(verify);
    if (undecided > 0) {
        output_print(output, OUTPUT_PLAIN,
                     "  " PLURAL_FORMAT " not ended: unopened ballots are not checked yet\n",
                     PLURAL(undecided, "of these polls has", "of these polls have"));
    }
    print_lies(verify);
}

json_t *verify_hidden_json(const struct verify *verify, const struct audit_summary *summary)
{
    const struct {
        const char *name;
        uint64_t value;
    } numbers[] = {
        {"sealed", summary->sealed_polls},           {"secret", summary->secret_polls},
        {"undecided", count_undecided(verify)},      {"keys", summary->keys},
        {"opened_ballots", summary->opened_ballots}, {"proven_ballots", summary->proven_ballots},
        {"void_ballots", summary->void_ballots},     {"proven_steps", summary->proven_steps},
        {"false_results", summary->false_results},
    };
    json_t *object = json_pack("{s:o}", "lies", list_lies(verify));
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        (void)json_object_set_new(object, numbers[i].name,
                                  json_sprintf("%" PRIu64, numbers[i].value));
    }
    return object;
}

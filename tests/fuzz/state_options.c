/* Questions with several options, delegations and votes of models, in the state of the harnesses.
 */
#include "fuzz/state_options.h"

#include "common/json/convert.h"

/* The poll `which` is open, and `chosen` is closed. Both have a question for each method. */
#define QUESTIONS                                                                           \
    "'category': 'art', 'delegation': {'steps': 2, 'quorum': true}, 'questions': ["         \
    "{'id': 'some', 'title': 'T', 'policy': 'guarded', 'none': 'Nothing', 'options': ["     \
    "{'id': 'fox', 'title': 'Fox'}, {'id': 'owl', 'title': 'Owl'}]}, "                      \
    "{'id': 'order', 'title': 'T', 'policy': 'ranked', 'options': ["                        \
    "{'id': 'fox', 'title': 'Fox'}, {'id': 'owl', 'title': 'Owl'}, {'id': 'cat', 'title': " \
    "'Cat'}]}, "                                                                            \
    "{'id': 'rate', 'title': 'T', 'policy': 'rate', 'order': 'fixed', 'winners': 2, "       \
    "'options': [{'id': 'fox', 'title': 'Fox'}, {'id': 'owl', 'title': 'Owl'}]}, "          \
    "{'id': 'team', 'title': 'T', 'policy': 'seats', 'winners': 2, 'options': ["            \
    "{'id': 'fox', 'title': 'Fox'}, {'id': 'owl', 'title': 'Owl'}, {'id': 'cat', 'title': " \
    "'Cat'}]}]"

#define ANSWERS                                                                        \
    "'answers': [{'q': 'some', 'a': ['owl']}, {'q': 'order', 'a': ['cat', ['fox', "    \
    "'owl'], 'none']}, {'q': 'rate', 'a': {'fox': 5, 'owl': 3}}, {'q': 'team', 'a': [" \
    "'fox', 'cat']}]"

static uint8_t asked[32];

struct slice state_options_asked(void)
{
    return slice_of(asked, sizeof asked);
}

/* Reads what models must sign when they vote in the poll `which`. */
static void read_asked(struct machine_fixture *fixture)
{
    json_t *poll = machine_ask(fixture, "poll.get", "{'id': 'which'}");
    const char *text = json_string_value(json_object_get(poll, "asked"));
    bool is_hash = text != NULL && strncmp(text, "hex:", 4) == 0 &&
                   convert_hex_parse(text + 4, asked, sizeof asked);
    ASSERT(is_hash);
    json_decref(poll);
}

void state_options_make(struct machine_fixture *fixture)
{
    static const char *const commands[][3] = {
        {"chair", "policy.put",
         "{'id': 'guarded', 'policy': {'method': 'approval', 'most': 2, 'pass': [1, 3, '>='], "
         "'veto': {'class': 'g', 'trigger': 'explicit', 'justification': 1, 'share_of': 'roll', "
         "'reject': [1, 1], 'revise': [1, 1]}, 'experts': {'domain': 'x', 'approvals': 0, "
         "'objections': 1}}}"},
        {"chair", "policy.put",
         "{'id': 'rate', 'policy': {'method': 'score', 'min': 0, 'max': 5, 'pass': [1, 2, '>='], "
         "'tie': 'listed', 'revote': 'final', 'early_close': {'min_open_ms': 5}}}"},
        {"chair", "member.admit",
         "{'id': 'max', 'key': "
         "'hex:6d61780000000000000000000000000000000000000000000000000000000001', 'kind': "
         "'model', 'model': 'm-1'}"},
        {"chair", "poll.open",
         "{'id': 'chosen', 'title': 'T', 'open_for_ms': 100000, " QUESTIONS "}"},
        {"chair", "poll.open",
         "{'id': 'which', 'title': 'T', 'open_for_ms': 100000, " QUESTIONS "}"},
        {"ann", "delegation.set", "{'to': 'bob'}"},
        {"cid", "delegation.set", "{'to': 'ann', 'category': 'art'}"},
        {"eve", "delegation.set", "{'to': null, 'poll': 'which'}"},
        {"bob", "ballot.cast", "{'poll': 'chosen', " ANSWERS "}"},
        {"eve", "ballot.cast",
         "{'poll': 'chosen', 'answers': [{'q': 'order', 'a': ['owl']}, {'q': 'team', 'a': ['owl', "
         "'cat']}]}"},
        {"chair", "poll.close", "{'id': 'chosen'}"},
        {"bob", "ballot.cast", "{'poll': 'which', " ANSWERS "}"},
    };
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        (void)machine_ok(fixture, commands[i][0], commands[i][1], "%s", commands[i][2]);
        fixture->time_ms += 10;
    }
    read_asked(fixture);
}

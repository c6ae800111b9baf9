/* See state_bound.h. */
#include "fuzz/state_bound.h"

#include "common/json/convert.h"
#include "fuzz/state.h"

#define VOTE    "{'name': 'vote', 'kind': 'vote', 'policy': 'yesno', 'open_for': 50000"
#define YESNO   "'policies': {'yesno': {'method': 'yesno', 'pass': [1, 2, '>']}}"
#define AMEND   "'amend': {'may': ['rules'], 'steps': [" VOTE "}]}"
#define SUBMIT  "{'id': 'new', 'title': 'T', 'body': 'b', "
#define REPLACE "{'replaces': 'in force', 'file': {'title': 'T', " YESNO ", "

#define WHOLE_FILE                                                                               \
    "{'file': {'title': 'Rules', 'default_category': 'art', 'second_call': 2592000000, "         \
    "'groups': {'chair': {}, 'g': {'seats': 3}, 'expert:x': {}, 'board': {'seats': 3, 'term': "  \
    "100000, 'holdover': 1000, 'initial': ['ann', {'id': 'eve'}]}}, "                            \
    "'powers': {'rules': ['chair'], 'membership': ['chair'], 'nodes': ['chair'], 'moderate': "   \
    "['chair'], 'register': ['g'], 'group:g': ['chair'], 'group:board': ['chair'], 'polls:g': "  \
    "['g'], 'meetings': ['chair']}, " YESNO ", "                                                 \
    "'meetings': {'yearly': {'title': 'Y', 'at': 9000000, 'for_ms': 60000, 'repeat': 'yearly', " \
    "'group': 'g'}}, 'tracks': {" AMEND ", "                                                     \
    "'quick': {'categories': ['art'], 'managers': ['chair'], 'may': ['group:g', 'polls'], "      \
    "'max_open': 20, 'repeal': ['amend'], 'steps': [{'name': 'check', 'kind': 'review', 'by': "  \
    "['expert:x'], 'approvals': 1, 'objections': 'ignore', 'within': 100000, 'late': "           \
    "'reject'}, " VOTE "}, {'name': 'wait', 'kind': 'enact', 'after': 1000}]}, "                 \
    "'recall': {'recuse': true, 'effects': [{'group.remove': {'group': 'board', 'members': "     \
    "['$member']}}], 'steps': [" VOTE "}]}, "                                                    \
    "'elect': {'from': ['g'], 'effects': [{'group.elect': {'group': 'board', 'members': "        \
    "['$author']}}], 'steps': [" VOTE ", 'by': ['g']}]}, "                                       \
    "'membership': {'admits': true, 'managers': ['author'], 'steps': [" VOTE "}]}}}}"

const char fuzz_bound_check[] = WHOLE_FILE;

const struct fuzz_body fuzz_bound_bodies[] = {
    {0, "constitution.apply",
     REPLACE "'groups': {'board': {'seats': 1, 'term': 5}, 'new': {'initial': ['bob']}}, "
             "'powers': {'polls': ['new']}, 'tracks': {" AMEND "}}}"},
    {1, "proposal.submit",
     SUBMIT "'effects': [{'constitution.apply': " REPLACE "'tracks': {" AMEND "}}}}]}"},
    {1, "proposal.submit",
     SUBMIT "'effects': [{'member.update': {'id': 'bob', 'weight': 4}}, {'meeting.cancel': {'id': "
            "'weekly'}}, {'comment.hide': {'comment': 1, 'reason': 'r'}}]}"},
    {1, "proposal.submit",
     SUBMIT "'category': 'art', 'effects': [{'poll.open': {'id': 'next', 'title': 'N', "
            "'open_for_ms': 1000, 'questions': [{'id': 'q', 'title': 'T', 'policy': 'yesno'}]}}]}"},
    {2, "proposal.submit", SUBMIT "'track': 'recall', 'member': 'eve'}"},
    {3, "proposal.submit", SUBMIT "'track': 'elect'}"},
    {1, "proposal.revise",
     "{'id': 'grow', 'effects': [{'group.remove': {'group': 'g', 'all': true}}]}"},
    {2, "proposal.review", "{'id': 'grow', 'verdict': 'approve'}"},
    {0, "proposal.reject", "{'id': 'grow', 'reason': 'r'}"},
    {0, "proposal.repeat", "{'id': 'stuck'}"},
    {5, "ballot.cast", "{'poll': 'recall-vote', 'answers': [{'q': 'recall', 'a': 'yes'}]}"},
    {0, "group.add", "{'group': 'board', 'members': ['bob'], 'reason': 'r'}"},
    {0, "group.remove", "{'group': 'g', 'all': true}"},
    {5, "group.remove", "{'group': 'board', 'members': ['eve']}"},
    {0, "member.update", "{'id': 'bob', 'add_classes': ['g'], 'status': 'suspended'}"},
    {1, "member.admit",
     "{'id': 'new', 'status': 'applicant', 'key': 'hex:"
     "6e6577000000000000000000000000000000000000000000000000000000000a'}"},
    {1, "poll.open",
     "{'id': 'next', 'title': 'N', 'open_for_ms': 1000, 'classes': ['g'], 'questions': [{'id': "
     "'q', 'title': 'T', 'policy': 'yesno'}]}"},
    {1, "notice.acknowledge", "{'through': 1}"},
};
const size_t fuzz_bound_body_count = sizeof fuzz_bound_bodies / sizeof *fuzz_bound_bodies;

static uint8_t hash[32];

struct slice state_bound_hash(void)
{
    return slice_of(hash, sizeof hash);
}

void state_bound_make(struct machine_fixture *fixture)
{
    static const char *const commands[][3] = {
        {"chair", "cluster.upgrade", "{'rules': 5}"},
        {"chair", "constitution.apply", fuzz_bound_check},
        {"ann", "proposal.submit",
         "{'id': 'grow', 'title': 'T', 'body': 'b', 'effects': [{'group.add': {'group': 'g', "
         "'members': ['eve']}}], 'category': 'art'}"},
        {"bob", "proposal.submit", "{'id': 'stuck', 'title': 'T', 'body': 'b'}"},
        {"bob", "proposal.submit",
         "{'id': 'recall', 'title': 'T', 'body': 'b', 'track': 'recall', 'member': 'ann'}"},
        {"bob", "ballot.cast", "{'poll': 'recall-vote', 'answers': [{'q': 'recall', 'a': 'yes'}]}"},
    };
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        (void)machine_ok(fixture, commands[i][0], commands[i][1], "%s", commands[i][2]);
        fixture->time_ms += 10;
    }
    json_t *file = machine_ask(fixture, "constitution.get", "{}");
    const char *text = json_string_value(json_object_get(file, "sha256"));
    ASSERT(text != NULL && convert_hex_parse(text + strlen("hex:"), hash, sizeof hash));
    json_decref(file);
}

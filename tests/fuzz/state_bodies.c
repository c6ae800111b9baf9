/* Bodies of commands that are accepted in the state of the harnesses. */
#include "fuzz/state.h"

const struct fuzz_body fuzz_bodies[] = {
    {1, "ballot.cast",
     "{'poll': 'p', 'answers': [{'q': 'q1', 'a': 'yes', 'why': 'because'}], "
     "'claimed_at': 1757203200000}"},
    {2, "ballot.cast",
     "{'poll': 's', 'answers': [{'q': 'q1', 'a': 7}, {'q': 'q2', 'a': 'abstain'}]}"},
    {1, "ballot.cast",
     "{'poll': 'v', 'answers': [{'q': 'q1', 'a': 'no', 'veto': true, 'why': 'it is wrong'}]}"},
    {2, "ballot.cast", "{'poll': 'e', 'answers': [{'q': 'q1', 'review': 'approve'}]}"},
    {1, "ballot.cast",
     "{'poll': 'old', 'answers': [{'q': 'q1', 'a': 'yes'}], 'imported': {'file': 'a.json', "
     "'sha256': 'hex:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a', "
     "'bytes': 'hex:7b7d'}}"},
    {0, "member.admit",
     "{'id': 'new', 'key': 'hex:"
     "6e6577000000000000000000000000000000000000000000000000000000000a', 'name': 'New', "
     "'classes': ['g'], 'roles': ['expert:x'], 'weight': 3}"},
    {0, "member.update", "{'id': 'bob', 'classes': ['g', 'h'], 'weight': 9}"},
    {0, "member.update", "{'id': 'dan', 'status': 'active'}"},
    {0, "member.update", "{'id': 'bob', 'add_classes': ['h'], 'remove_roles': ['expert:x']}"},
    {0, "node.add",
     "{'id': 4, 'peer': '127.0.0.1:7104', 'client': '127.0.0.1:7204', 'role': 'standby', "
     "'token': 'hex:0102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f20'}"},
    {0, "node.update", "{'id': 3, 'role': 'standby'}"},
    {0, "node.remove", "{'id': 3, 'force': true}"},
    {0, "policy.put",
     "{'id': 'yesno', 'policy': {'method': 'yesno', 'pass': [2, 3, '>='], 'quorum': [1, 2, "
     "'weight'], 'rationale': {'mode': 'required', 'min': 3, 'max': 100, 'sections': "
     "['Why']}, 'revote': 'final', 'early_close': {'min_open_ms': 0}}}"},
    {0, "policy.put",
     "{'id': 'other', 'policy': {'method': 'score', 'min': 0, 'max': 5, 'pass': [1, 2, '>'], "
     "'revote': 'final', 'veto': {'class': 'g', 'trigger': ['score', 1], 'justification': 4, "
     "'share_of': 'roll', 'reject': [1, 2], 'revise': [1, 4]}}}"},
    {0, "poll.cancel", "{'id': 'p', 'reason': 'enough'}"},
    {0, "poll.close", "{'id': 's'}"},
    {0, "poll.open",
     "{'id': 'next', 'title': 'Next', 'open_for_ms': 1000, 'classes': ['g'], 'questions': "
     "[{'id': 'q1', 'title': 'T', 'policy': 'yesno'}, {'id': 'q2', 'title': 'T', "
     "'policy': 'experts'}]}"},
    {1, "proposal.submit", "{'id': 'mine', 'title': 'Mine', 'body': 'text'}"},
    {1, "proposal.revise", "{'id': 'prop', 'title': 'Again', 'body': 'more text'}"},
    {1, "proposal.withdraw", "{'id': 'prop'}"},
    {0, "cluster.archive", "{'before': 3}"},
    {1, "comment.add", "{'on': 'proposal/talked', 'kind': 'concern', 'body': 'No, @bob'}"},
    {2, "comment.add", "{'on': 'poll/p', 'reply_to': 5, 'voter': 'cid', 'body': 'Why?'}"},
    {0, "comment.resolve", "{'comment': 6}"},
    {0, "comment.hide", "{'comment': 6, 'reason': 'r'}"},
    {0, "meeting.update", "{'id': 'weekly', 'at': 9000000, 'for_ms': 60000, 'repeat': 'monthly'}"},
    {0, "meeting.update",
     "{'id': 'weekly', 'at': 500000000, 'local': 503600000, 'zone': {'name': 'A/b', "
     "'offset': 3600, 'changes': [[900000000, -1800], [1900000000, 3600]]}}"},
    {0, "meeting.set-occurrence",
     "{'id': 'weekly', 'day': '1970-01-08', 'status': 'moved', 'at': 9000000}"},
    {0, "meeting.cancel", "{'id': 'weekly', 'reason': 'r'}"},
    {1, "proposal.submit", "{'id': 'q', 'title': 'Q', 'body': 'b', 'track': 'quick'}"},
    {1, "proposal.submit",
     "{'id': 'r', 'title': 'R', 'body': 'b', 'category': 'law', 'replaces': ['way']}"},
    {8, "proposal.revise", "{'id': 'join', 'body': 'Me again'}"},
    {2, "proposal.review", "{'id': 'checked', 'verdict': 'approve'}"},
    {2, "proposal.review", "{'id': 'checked', 'verdict': 'object', 'reason': 'r'}"},
    {1, "proposal.revise", "{'id': 'returned', 'body': 'better'}"},
    {0, "proposal.move", "{'id': 'talked', 'to': 'vote', 'why': 'w'}"},
    {0, "proposal.move", "{'id': 'worked', 'to': 'check', 'why': 'w'}"},
    {2, "ballot.cast", "{'poll': 'voted-vote', 'answers': [{'q': 'voted', 'a': 'yes'}]}"},
    {0, "poll.close", "{'id': 'voted-vote'}"},
    {0, "task.add", "{'on': 'decision/done/q1', 'title': 'T', 'owner': 'ann', 'due': 90000000}"},
    {2, "task.update", "{'task': 4, 'status': 'done', 'note': 'n'}"},
    {0, "track.put",
     "{'id': 'quick', 'track': {'admits': true, 'categories': ['law', 'art'], 'steps': [{'name': "
     "'vote', 'kind': 'vote', 'policy': 'yesno', 'policies': {'law': 'veto'}, 'open_for': 1000, "
     "'classes': ['g']}]}}"},
    {2, "ballot.cast",
     "{'poll': 'which', 'answers': [{'q': 'some', 'a': [], 'review': {'owl': "
     "'approve', 'fox': 'object'}, 'why': 'no'}, {'q': 'order', 'a': [['owl', 'cat'], 'fox']}]}"},
    {1, "ballot.cast",
     "{'poll': 'which', 'answers': [{'q': 'rate', 'a': {'owl': 0, 'fox': 5}}, {'q': 'team', 'a': "
     "['cat', 'owl', 'fox']}, {'q': 'some', 'a': 'abstain', 'veto': ['fox'], 'why': 'no'}]}"},
    {9, "ballot.cast",
     "{'poll': 'which', 'answers': [{'q': 'some', 'a': ['fox', 'owl']}], 'by': {'model': 'm-1', "
     "'version': '2', 'prompt': "
     "'hex:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a', 'question': "
     "'asked'}}"},
    {0, "poll.close", "{'id': 'which'}"},
    {0, "policy.put",
     "{'id': 'guarded', 'policy': {'method': 'ranked', 'unranked': 'skip', 'none': false, 'tie': "
     "'listed', 'by': 'required'}}"},
    {0, "policy.put", "{'id': 'rate', 'policy': {'method': 'stv', 'tie': 'listed'}}"},
    {0, "poll.open",
     "{'id': 'next', 'title': 'Next', 'open_for_ms': 1000, 'category': 'art', 'delegation': "
     "{'steps': 5}, 'questions': [{'id': 'q1', 'title': 'T', 'policy': 'approval', 'winners': 1, "
     "'options': [{'id': 'a', 'proposal': 'prop'}, {'id': 'b', 'title': 'B'}]}]}"},
    {1, "delegation.set", "{'to': 'cid', 'poll': 'which'}"},
    {2, "delegation.set", "{'to': 'cid', 'category': 'art', 'until': 90000000}"},
    {2, "delegation.set", "{'to': null}"},
};
const size_t fuzz_body_count = sizeof fuzz_bodies / sizeof *fuzz_bodies;

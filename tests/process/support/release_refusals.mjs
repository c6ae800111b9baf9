// Sends commands that the state machine refuses, one for most of its codes, with the release's second client.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';

const yesOrNo = (rationale, more) => ({ method: 'yesno', pass: [1, 2, '>'], rationale, ...more });

// The policies of the poll, each with a question of the same id.
const POLICIES = {
  reasons: yesOrNo({ mode: 'required', min: 20, max: 60, sections: ['Risks:'] }),
  silent: yesOrNo({ mode: 'none' }),
  vetoes: yesOrNo({ mode: 'optional' }, { veto: { class: 'cooks', trigger: 'explicit', justification: 30, share_of: 'roll', reject: [1, 2], revise: [1, 2] } }),
  scores: { method: 'score', min: 2, max: 5, pass: [1, 2, '>='] },
};

// [code, author, kind, body]. The members are the chair, cook (class cooks), guest (not on the roll) and gone (suspended).
const refused = (id, cookKey) => {
  const answer = (q, more) => ({ poll: id('open'), answers: [{ q, a: 'yes', ...more }] });
  const ballot = (code, body) => [code, 'cook', 'ballot.cast', body];
  const open = (code, more) => [code, 'chair', 'poll.open',
    { id: id('other'), title: 'Other', open_for_ms: 3_600_000, questions: [{ id: 'q', title: 'Q', policy: 'unanimous' }], ...more }];
  return [
    ballot('unknown_poll', { ...answer('silent'), poll: id('none') }),
    ballot('unknown_question', answer('none')),
    ballot('poll_closed', { ...answer('silent'), poll: id('closed') }),
    ballot('ballot_empty', { poll: id('open'), answers: [] }),
    ballot('duplicate_answer', { poll: id('open'), answers: [{ q: 'silent', a: 'yes' }, { q: 'silent', a: 'no' }] }),
    ballot('bad_answer', answer('silent', { a: 'maybe' })),
    ballot('score_out_of_range', answer('scores', { a: 6 })),
    ballot('rationale_missing', answer('reasons')),
    ballot('rationale_length', answer('reasons', { why: 'Risks: none' })),
    ballot('rationale_section', answer('reasons', { why: 'There are no dangers at all.' })),
    ballot('rationale_not_wanted', answer('silent', { why: 'Because.' })),
    ballot('veto_not_allowed', answer('silent', { a: 'no', veto: true })),
    ballot('justification_length', answer('vetoes', { a: 'no', veto: true, why: 'Too hot.' })),
    ballot('not_expert', answer('silent', { review: 'approve' })),
    ballot('not_imported', { ...answer('silent'), imported: { file: 'a.md', sha256: Buffer.alloc(32), bytes: Buffer.alloc(1) } }),
    ['not_on_roll', 'guest', 'ballot.cast', answer('silent')],
    ['not_active', 'gone', 'proposal.submit', { id: id('late'), title: 'Late', body: 'Late.' }],
    ['not_chair', 'cook', 'poll.close', { id: id('open') }],
    ['not_author', 'cook', 'proposal.revise', { id: id('plan'), title: 'Mine' }],
    ['duplicate_id', 'cook', 'proposal.submit', { id: id('plan'), title: 'Plan', body: 'Again.' }],
    ['unknown_proposal', 'cook', 'proposal.withdraw', { id: id('none') }],
    ['wrong_stage', 'chair', 'proposal.revise', { id: id('old'), title: 'New' }],
    ['bad_request', 'cook', 'proposal.submit', { id: id('odd'), title: 'Odd', body: 'Odd.', colour: 'red' }],
    ['unknown_kind', 'cook', 'proposal.paint', { id: id('plan') }],
    open('unknown_policy', { questions: [{ id: 'q', title: 'Q', policy: id('none') }] }),
    open('duplicate_id', { id: id('open') }),
    open('empty_roll', { classes: ['nobody'] }),
    open('bad_value', { questions: [] }),
    ['poll_closed', 'chair', 'poll.close', { id: id('closed') }],
    ['unknown_member', 'chair', 'member.update', { id: id('none'), name: 'None' }],
    ['duplicate_key', 'chair', 'member.admit', { id: id('twin'), key: cookKey }],
    ['bad_value', 'chair', 'member.admit', { id: 'not an id', key: randomBytes(32) }],
    ['bad_value', 'chair', 'policy.put', { id: id('odd'), policy: { method: 'yesno', pass: [3, 2, '>'] } }],
    ['last_chair', 'chair', 'member.update', { id: 'chair', status: 'retired' }],
    ['unknown_node', 'chair', 'node.remove', { id: 60 }],
  ];
};

// Sends the commands to the leader. Fails unless each is refused with its code and a message, also when `request` asks for the reply again.
// The last argument is the module of the release's second client.
export async function refuseAll(cluster, tag, { Client, newKey, newNonce, signCommand }) {
  const client = await Client.connect(cluster.endpoint(await cluster.leader()));
  const { cluster: clusterId } = await client.call('hello');
  const id = (name) => `${name}.${tag}`;
  const seed = Buffer.from(fs.readFileSync(path.join(cluster.data, 'chair.key'), 'utf8').split('\n')[1], 'base64url');
  const keys = { chair: { seed }, cook: newKey(), guest: newKey(), gone: newKey() };
  const idOf = (member) => (member === 'chair' ? member : id(member));
  const submit = (member, kind, body, nonce = newNonce()) =>
    client.call('submit', { command: signCommand({ cluster: clusterId, author: idOf(member), seed: keys[member].seed, kind, body, nonce }) });
  const accept = async (kind, body) => {
    const { code, message } = await submit('chair', kind, body);
    assert.equal(code, 'ok', `${kind}: ${message}`);
  };

  for (const name of ['cook', 'guest', 'gone']) {
    await accept('member.admit', { id: id(name), key: keys[name].publicKey, classes: name === 'cook' ? ['cooks', id('cooks')] : [] });
  }
  await accept('member.update', { id: id('gone'), status: 'suspended' });
  for (const [name, policy] of Object.entries(POLICIES)) await accept('policy.put', { id: id(name), policy });
  for (const name of ['plan', 'old']) await accept('proposal.submit', { id: id(name), title: name, body: name });
  await accept('proposal.withdraw', { id: id('old') });
  const questions = Object.keys(POLICIES).map((name) => ({ id: name, title: name, policy: id(name) }));
  for (const name of ['open', 'closed']) {
    await accept('poll.open', { id: id(name), title: name, open_for_ms: 3_600_000, classes: [id('cooks')], questions });
  }
  await accept('poll.close', { id: id('closed') });

  for (const [code, author, kind, body] of refused(id, keys.cook.publicKey)) {
    const nonce = newNonce();
    const reply = await submit(author, kind, body, nonce);
    assert.equal(reply.code, code, `broken promise: the code of a refused ${kind} (${reply.message})`);
    assert.match(reply.message ?? '', /\w \w/, `broken promise: the message of ${code} for a refused ${kind}`);
    if (reply.index === 0) { // from state machine version 5 on, a command that the author's status rules out is not stored
      assert.equal(code, 'not_active', `broken promise: a refused ${kind} (${code}) is in the log`);
      assert.match((await client.call('request', { author: idOf(author), nonce })).state, /^(absent|unknown)$/);
      continue;
    }
    const found = await client.call('request', { author: idOf(author), nonce });
    assert.deepEqual(found.reply, reply, `broken promise: \`request\` returns the reply of a refused ${kind} (${code})`);
  }
  client.close();
}

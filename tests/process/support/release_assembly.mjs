// The commands that release d420952a added, with its flags: tracks, reviews, comments, tasks, meetings, applicants, device keys, delegations and
// questions with several options. They run in a Scenario (release_scenario.mjs), on a cluster with state machine version 4 or later.
import assert from 'node:assert/strict';

async function people(scenario) {
  const admit = async (name, ...more) => {
    await scenario.run(['key', 'new', scenario.id(name), '--key', scenario.key(name)]);
    await scenario.change(`member admit ${name}`, ['member', 'admit', scenario.id(name), '--public-key', scenario.key(name), ...more]);
  };
  for (const name of ['mia', 'noa', 'oli']) await admit(name, '--kind', 'person', '--class', scenario.id('board'));
  await admit('zoe', '--status', 'applicant');
  await scenario.change('member update, one role', ['member', 'update', scenario.id('noa'), '--add-role', scenario.id('editor')]);
  for (const name of ['phone', 'tablet']) {
    const { request } = await scenario.print(`key request ${name}`, ['key', 'request', scenario.id('mia'), '--name', name, '--key', scenario.key(name)]);
    await scenario.change(`key add ${name}`, ['key', 'add', request, '--yes'], { by: 'mia' });
  }
  await scenario.change('key remove', ['key', 'remove', 'tablet', '--reason', 'lost'], { by: 'phone' });
}

// A proposal travels from its review to the end of its work. No deadline remains, so stored data reads the same in later years.
async function travel(scenario) {
  const [track, plan, category] = ['quick', 'plan', 'docs'].map((name) => scenario.id(name));
  const steps = [
    { name: 'check', kind: 'review', by: scenario.id('editor'), approvals: 1, within: '2d' },
    { name: 'talk', kind: 'discussion', at_least: '1d', at_most: '2d' },
    { name: 'vote', kind: 'vote', policy: 'simple-majority', open_for: '3d', classes: [scenario.id('board')], delegation: {} },
    { name: 'work', kind: 'work', within: '14d' }];
  await scenario.change('track put', ['track', 'put', track, scenario.write('track.json', JSON.stringify({ title: 'Quick', categories: [category], steps }))]);
  await scenario.change('proposal submit, on a track', ['proposal', 'submit', plan, '--title', 'A manual', '--body', 'Long.', '--category', category], { by: 'oli' });
  await scenario.change('proposal transfer', ['proposal', 'transfer', plan, '--to', scenario.id('mia')], { by: 'oli' });
  await scenario.change('proposal review, objecting', ['proposal', 'review', plan, '--object', '--reason', 'Too long.'], { by: 'noa' });
  await scenario.change('proposal revise, after an objection', ['proposal', 'revise', plan, '--body', 'Short.'], { by: 'mia' });
  await scenario.fail('no reviewer', 4, 'not_reviewer', ['proposal', 'review', plan, '--approve'], { by: 'oli' });
  await scenario.change('proposal review', ['proposal', 'review', plan, '--approve'], { by: 'noa' });

  const { result: { comment } } = await scenario.change('comment add', ['comment', 'add', plan, '--kind', 'concern', 'Who writes it?'], { by: 'zoe' });
  const { result: { comment: reply } } = await scenario.change('comment reply', ['comment', 'reply', comment, 'Oli.'], { by: 'mia' });
  await scenario.change('comment edit', ['comment', 'edit', reply, 'Oli does.'], { by: 'mia' });
  await scenario.change('comment hide', ['comment', 'hide', reply, '--reason', 'It names a person.']);
  await scenario.change('comment resolve', ['comment', 'resolve', comment], { by: 'zoe' });

  await scenario.change('delegate', ['delegate', scenario.id('mia'), '--category', category], { by: 'oli' });
  await scenario.change('proposal move', ['proposal', 'move', plan, '--to', 'vote', '--why', 'All is said.']);
  await scenario.change('vote, with the key of a device', ['vote', `${plan}-vote`, `${plan}=yes`, '--yes', '--no-receipt'], { by: 'phone' });
  await scenario.change('vote, against', ['vote', `${plan}-vote`, `${plan}=no`, '--yes', '--no-receipt'], { by: 'noa' });
  const closed = await scenario.change('poll close, of a track', ['poll', 'close', `${plan}-vote`, '--yes']);
  assert.deepEqual(closed.result.decisions, [[plan, 'passed']]); // mia, and oli by delegation, against noa

  const { result: { task } } = await scenario.change('task add', ['task', 'add', plan, 'Write it', '--owner', scenario.id('oli'), '--due', 'in 2 weeks'], { by: 'mia' });
  await scenario.change('task update', ['task', 'update', task, '--status', 'done', '--note', 'Two pages.'], { by: 'oli' });
  await scenario.change('task add, after the track', ['task', 'add', plan, 'Print it', '--owner', scenario.id('oli')], { by: 'mia' });
  return { comment, task };
}

async function meetings(scenario) {
  for (const name of ['weekly', 'party']) {
    await scenario.change(`meeting call ${name}`, ['meeting', 'call', scenario.id(name), name, '--at', '2036-01-07 16:00', '--repeat', 'weekly',
      '--agenda', scenario.id('plan')]);
  }
  await scenario.change('meeting update', ['meeting', 'update', scenario.id('weekly'), '--add', 'Holidays']);
  await scenario.change('meeting cancel', ['meeting', 'cancel', scenario.id('party'), '--reason', 'No room.']);
}

async function election(scenario) {
  const poll = scenario.id('logo');
  await scenario.change('poll open, with options', ['poll', 'open', poll, '--title', 'Which logo?', '--option', 'fox=A fox', '--option', 'owl=An owl',
    '--option', 'cat=A cat', '--policy', 'ranked', '--class', scenario.id('board'), '--for', '2d']);
  for (const [by, ranking] of [['mia', 'owl,fox'], ['noa', 'fox,owl,cat'], ['oli', 'owl,cat']]) {
    await scenario.change(`vote, a ranking of ${by}`, ['vote', poll, ranking, '--yes', '--no-receipt'], { by });
  }
  await scenario.change('poll close, with options', ['poll', 'close', poll, '--yes']);
}

// Returns the commands that show what runAssembly has stored, each with the path of the HTTP API that has the same content.
export function readsOf(scenario) {
  const { comment, task } = scenario.numbers;
  const [plan, logo, weekly, mia, oli] = ['plan', 'logo', 'weekly', 'mia', 'oli'].map((name) => scenario.id(name));
  return [
    [['member', 'show', mia], `members/${mia}`],
    [['track', 'show', scenario.id('quick')], `tracks/${scenario.id('quick')}`],
    [['proposal', 'show', plan], `proposals/${plan}`],
    [['proposal', 'reviews', plan], `proposals/${plan}/reviews`],
    [['proposal', 'steps', plan], `proposals/${plan}/steps`],
    [['comment', 'list', plan], `comments?on=proposal/${plan}`],
    [['comment', 'show', comment], `comments/${comment}`],
    [['poll', 'roll', `${plan}-vote`], `polls/${plan}-vote/roll`],
    [['decision', 'show', `${plan}-vote/${plan}`], `decisions/${plan}-vote/${plan}`],
    [['task', 'show', task], `tasks/${task}`],
    [['task', 'list', '--on', plan], `tasks?on=proposal/${plan}`],
    [['meeting', 'show', weekly], `meetings/${weekly}`],
    [['meeting', 'show', scenario.id('party')], `meetings/${scenario.id('party')}`],
    [['poll', 'show', logo], `polls/${logo}`],
    [['tally', logo], `polls/${logo}/tally`],
    [['ballot', 'show', logo, oli], `polls/${logo}/ballots/${oli}`],
    [['todo', oli], `todo?member=${oli}`],
  ];
}

export async function runAssembly(scenario) {
  await people(scenario);
  scenario.numbers = await travel(scenario);
  await meetings(scenario);
  await election(scenario);
  for (const [i, [words]] of readsOf(scenario).entries()) await scenario.print(`${words.slice(0, 2).join(' ').replace(/ \S*\..*/, '')}, read ${i}`, words);
}

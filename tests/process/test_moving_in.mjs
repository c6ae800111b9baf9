// A hive moves in with its past, as IMPORTING.md describes it: proposals, minutes, and the founding.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { askAgent, call } from '../mcp/support/ask.mjs';
import { Team } from '../web/support/world.mjs';
import { Cluster } from './support/cluster.mjs';
import { HIVE, minutesOf, writeFiles } from './support/past_hive.mjs';

const TEAM = `id,offices,model,provider,specialization,hours
owl,leader,owl-2,Acme,nests,20
wren,reviewer;expert:technical,,,,
finch,expert:technical,,,,
newt,expert:technical,,,,
`;
const DAYS = { owl: '2021-07-01', wren: '2021-07-01' };

async function start(t) {
  const cluster = await Cluster.start(t, 3);
  const file = (name) => path.join(cluster.directory, name);
  writeFiles(file('hive'), HIVE);
  const refusal = async (args, options) => {
    const { status, out, error } = await cluster.conclave([...args, '--timeout', '60s'], options);
    assert.notEqual(status, 0, args.join(' '));
    return out + error;
  };
  const minutes = (name, ...more) => [
    'import',
    'minutes',
    file(`hive/minutes/${name}`),
    '--keys',
    file('old'),
    ...more,
  ];
  return { cluster, file, refusal, minutes };
}

test('a hive moves in', async (t) => {
  const { cluster, file, refusal, minutes } = await start(t);
  const submit = ['proposal', 'submit', '--from', file('hive/proposals'), '--imported', '--yes'];
  const found = (...more) => [
    'constitution',
    'found',
    file('team.csv'),
    '--links',
    file('links'),
    '--keys',
    file('old'),
    ...more,
  ];
  const as = (id) => ({ key: file(`${id}.key`) });
  const link = (id) => fs.readFileSync(file(`links/${id}.link`), 'utf8');
  const decision = (id) => cluster.json(['decision', 'show', id]);
  const text = async (...args) => (await cluster.conclave(args)).out;
  fs.writeFileSync(file('team.csv'), TEAM);

  await t.test('placeholders and missing fields stop no proposal', async () => {
    assert.match(await refusal(submit.slice(0, -1)), /012-seeds.md: .* cannot replace 011.*--yes/);
    const { proposals, warnings } = await cluster.json(submit);
    assert.deepEqual(Object.fromEntries(proposals.map(({ id, imported }) => [id, imported])), {
      '011': { author: 'Owl 2 (Acme)', date: '2021-03-04' },
      '012': { author: 'Finch, Wren', date: '2021-03-05' },
      '014': { author: 'Wren + Owl' },
      '015': {},
      '017-left': { date: 'last spring' },
      '017-right': { author: 'Owl 2' },
    });
    for (const expected of [
      /TEMPLATE.md: left out/,
      /012 replaces nothing/,
      /015 has no title/,
      /016 is left out/,
      /number 017 too/,
    ])
      assert.match(warnings.join('\n'), expected);
    assert.equal((await cluster.json(submit)).submitted_already, '6');
  });

  await t.test('an ordinary folder takes the number of a file only for a placeholder', async () => {
    const folder = writeFiles(file('plain'), {
      '101-a.md': '# 101: A\n\n**BIP**: N/A (none yet)\n**Replaces**: TBD\n',
      '102-b.md': '# 102: B\n\n**BIP**: 7 (since May)\n',
      '103-c.md': '# 103: C\n\nText.\n',
    });
    const { proposals } = await cluster.json(['proposal', 'submit', '--from', folder, '--check']);
    assert.deepEqual(
      proposals.map(({ id, imported }) => [id, imported]),
      [
        ['101', undefined],
        ['7', undefined],
        ['103-c', undefined],
      ],
    );
  });

  await t.test('a dry run shows the joins, and records nothing', async () => {
    const { notes, recorded } = await cluster.json(minutes('0001', '--join', '--dry-run'));
    assert.match(
      notes.map((note) => note.text).join('\n'),
      /in the cluster: 011, 012\n.*in this file: 013/,
    );
    assert.deepEqual([recorded, (await cluster.json(['member', 'list'])).items.length], [false, 1]);
  });

  await t.test('minutes decide the proposals, and later ones supersede them', async () => {
    for (const name of ['0001', '0002']) await cluster.json(minutes(name, '--join'));
    assert.equal((await cluster.json(minutes('0001', '--join'))).created.ballots, '0');
    const { items } = await cluster.json(['decision', 'list', '--in-force']);
    assert.deepEqual(items.map(({ tally }) => tally.proposal).sort(), [
      '011',
      '013',
      '014',
      'P-011',
    ]);
    assert.equal((await decision('minutes-0001/012')).superseded_by, 'minutes-0002/012');
    assert.match(
      await text('decision', 'show', 'minutes-0002/P014'),
      /The words of 014: Higher Perches/,
    );
  });

  await t.test('corrected minutes keep the proposals', async () => {
    await cluster.json(
      minutes('0002', '--join', '--new-version', '--map', 'approval_threshold=85%'),
    );
    const { outcome, tally } = await decision('minutes-0002-v2/P014');
    assert.deepEqual(
      [outcome, tally.proposal, tally.supersedes],
      ['failed', '014', 'minutes-0002/P014'],
    );
  });

  await t.test('a doubtful join records nothing', async () => {
    await cluster.json(['proposal', 'submit', '030', '--title', 'Today', '--body', 'New.']);
    const before = await cluster.digests();
    for (const [question, days, expected] of [
      [
        { id: '011', title: 'Longer winters' },
        DAYS,
        /Warmer Nests" in the cluster: give --map '011\/proposal=011'/,
      ],
      [
        { id: '012', title: 'Seeds' },
        { owl: '2021-05-01' },
        /would supersede minutes-0002-v2\/012 of 2021-06-01/,
      ],
      [{ id: '030', title: 'Today' }, DAYS, /030 was not submitted with --imported/],
    ]) {
      fs.rmSync(file('hive/minutes/0003'), { recursive: true, force: true });
      writeFiles(
        file('hive/minutes'),
        minutesOf('0003', [question], days, { [question.id]: [9, 9] }),
      );
      assert.match(await refusal(minutes('0003', '--join')), expected);
    }
    assert.deepEqual(await cluster.digests(), before);
    await cluster.json(
      minutes('0003', '--join', '--map', '030/proposal=old-030', '--map', 'date=2021-07-09'),
    );
    const { tally, imported } = await decision('minutes-0003/030');
    assert.deepEqual(
      [tally.proposal, imported],
      ['old-030', { source: '0003', date: '2021-07-09' }],
    );
  });

  await t.test('records have their own dates and authors beside those of the log', async () => {
    const record = await decision('minutes-0001/011');
    assert.deepEqual(record.imported, {
      source: '0001',
      date: '2021-04-02',
      author: 'Owl 2 (Acme)',
    });
    assert.ok(Number(record.time) > Date.UTC(2025, 0));
    assert.equal((await decision('minutes-0001/013')).imported.author, 'lark');
    assert.equal((await cluster.json(['proposal', 'show', '011'])).author, 'chair');
    assert.match(
      await text('decision', 'show', record.id),
      /^imported +according to the importer: decided on 2021-04-02, proposed by Owl 2 \(Acme\)$/m,
    );
    assert.match(
      await text('proposal', 'show', '011'),
      /^imported +according to the importer: written on 2021-03-04, proposed by Owl 2/m,
    );
    assert.match(await text('decision', 'list'), /IMPORTED\n[^]*2021-04-02 Owl 2/);
    assert.match(await text('proposal', 'list'), /IMPORTED[^]*2021-03-04 Owl 2/);
    assert.match(
      await text('decision', 'show', record.id, '--format', 'madr'),
      /^imported-date: "2021-04-02"\nimported-author: "Owl 2 \(Acme\)"$/m,
    );
  });

  await t.test(
    'the founding invites historic members, and ends the keys of the importer',
    async () => {
      const moved = found('--yes').map((word) => (word === file('old') ? file('nowhere') : word));
      assert.match(
        await refusal(moved),
        /historic member owl needs the key that the import made[^]*--keys DIR/,
      );
      assert.equal(fs.existsSync(file('links')), false);
      await cluster.json(['member', 'update', 'wren', '--status', 'active']);
      const { plan } = await cluster.json(found('--check'));
      assert.deepEqual([plan.members, plan.warnings], ['4', []]);
      assert.match(
        await refusal(found('--yes')),
        /not logged in: finch, owl, wren\n[^]*waits for 4 to join/,
      );
      for (const id of ['owl', 'wren', 'finch'])
        assert.match(
          await refusal(['comment', 'add', 'proposal/011', 'Hi'], { key: file(`old/${id}.key`) }),
          /key_revoked/,
        );
      await cluster.json(['join'], { ...as('owl'), input: link('owl') });
      const [used, first] = [link('owl'), link('wren')];
      assert.match(await refusal(found('--yes')), /waits for 3 to join/);
      assert.equal(link('wren'), first);
      await refusal(found('--yes', '--again'));
      assert.equal(link('owl'), used);
      assert.match(await refusal(['join'], { ...as('late'), input: first }), /the link is/);
      await Promise.all([
        cluster.json(found('--yes', '--wait')),
        ...['wren', 'finch', 'newt'].map((id) =>
          cluster.json(['join'], { ...as(id), input: link(id) }),
        ),
      ]);
      const owl = await cluster.json(['member', 'show', 'owl']);
      assert.deepEqual(
        [owl.status, owl.model, owl.specialization, owl.hours, owl.groups],
        ['active', 'owl-2', 'nests', '20', ['leader']],
      );
      assert.equal(owl.keys.filter((key) => !key.ended).length, 1);
    },
  );

  await t.test('agents get the dates, and the authors as quotes', async () => {
    const { responses } = await askAgent(cluster, file('owl.key'), [
      call('decision_get', { poll: 'minutes-0001', question: '011' }),
      call('proposal_get', { id: '011' }),
    ]);
    const origins = responses.map(({ result }) => result.structuredContent.imported);
    assert.deepEqual(
      origins.map(({ date, author }) => [date, author.quote]),
      [
        ['2021-04-02', 'Owl 2 (Acme)'],
        ['2021-03-04', 'Owl 2 (Acme)'],
      ],
    );
  });

  await t.test('they vote, and nobody imports any more', async () => {
    await cluster.json(
      [
        'proposal',
        'submit',
        'R',
        '--title',
        'R',
        '--body',
        'R',
        '--add',
        'expert:technical=owl',
        '--yes',
      ],
      as('wren'),
    );
    const vote = ['vote', 'R-vote', 'yes', '--why', 'Owl knows nests.', '--yes'];
    assert.match(await refusal(vote, { key: file('old/owl.key') }), /key_revoked/);
    await refusal(vote, { key: file('old/lark.key') });
    for (const id of ['owl', 'wren', 'finch', 'newt']) await cluster.json(vote, as(id));
    const { outcome, imported } = await decision('R-vote/R');
    assert.deepEqual([outcome, imported], ['passed', undefined]);
    writeFiles(file('hive'), {
      ...minutesOf('minutes/0004', [{ id: '040' }], DAYS, { '040': [9, 9] }),
      'proposals/040-late.md': '# Late\n',
      'late.blt': '2 1\n1 1 2 0\n0\nAnn\nBo\nChair\n',
    });
    for (const args of [submit, minutes('0004'), ['import', 'election', file('hive/late.blt')]])
      assert.match(
        await refusal(args, as('owl')),
        /only before the constitution is adopted[^]*then the minutes/,
      );
    await cluster.json(['export', '--out', file('log.json')]);
    await cluster.json(['verify', '--export', file('log.json')]);
  });
});

test('a threshold is never replaced in silence', async (t) => {
  const { cluster, file, refusal, minutes } = await start(t);
  const unused = ({ notes }) =>
    notes
      .filter((note) => /does not use/.test(note.text))
      .map((note) => `${note.file}: ${note.text}`)
      .join('\n');
  const outcomes = ({ questions }) => questions.map(({ outcome }) => outcome);
  writeFiles(file('hive/minutes'), {
    '0001/report.json': '{"details": {"threshold": 0.8}}',
    '0001/report.md': 'We met in May.\n',
  });

  assert.match(
    await refusal(minutes('0001')),
    /report.json: "threshold": 0.8 .* --map approval_threshold=FRACTION/,
  );
  const mapped = await cluster.json(
    minutes('0001', '--dry-run', '--map', 'approval_threshold=80%'),
  );
  assert.deepEqual(outcomes(mapped), ['passed', 'failed', 'passed']);
  assert.match(
    unused(mapped),
    /^proposals.json: it says "approval_threshold": "simple majority"[^\n]*$/,
  );
  assert.match(
    await refusal(minutes('0001', '--map', 'approval_threshold=60%')),
    /report.json: "threshold": 0.8/,
  );

  const skipped = await cluster.json(minutes('0001', '--skip', 'report.json'));
  assert.deepEqual(outcomes(skipped), ['passed', 'passed', 'passed']);
  assert.match(unused(skipped), /report.json: it says "threshold": 0.8/);
  assert.ok(skipped.notes.some((note) => note.file === 'report.md' && note.text === 'left out'));
  assert.match(
    (await cluster.json(['poll', 'show', 'minutes-0001'])).description,
    /report.json says "threshold": 0.8/,
  );

  assert.match(
    unused(await cluster.json(minutes('0002', '--dry-run', '--map', 'approval_threshold=75%'))),
    /^proposals.json: it says "approval_threshold": 60[^\n]*$/,
  );

  await t.test('--join says that it cannot change an earlier import', async () => {
    const again = await cluster.json(minutes('0001', '--skip', 'report.json', '--join'));
    assert.match(JSON.stringify(again.notes), /--join cannot change/);
  });

  await t.test('`invite` hands a historic member over without a founding', async () => {
    const invite = ['invite', '--id', 'lark', '--name', 'Lark', '--keys', file('old')];
    const {
      items: [{ link, historic }],
    } = await cluster.json(invite);
    assert.equal(historic, true);
    assert.match((await cluster.json(invite)).warnings.join(), /lark has not logged in/);
    await cluster.json(['join'], { key: file('lark.key'), input: link });
    const { name, kind, status } = await cluster.json(['member', 'show', 'lark']);
    assert.deepEqual([name, kind, status], ['Lark', 'model', 'active']);
    const forged = ['proposal', 'submit', '--from', file('hive/proposals'), '--imported', '--yes'];
    assert.match(
      await refusal(forged, { key: file('lark.key') }),
      /only a chair can import a proposal/,
    );
  });
});

test('under a constitution, not even the former chair can state an origin', async (t) => {
  const cluster = await Cluster.start(t, 3);
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const steps = [{ name: 'vote', kind: 'vote', policy: 'majority', open_for: 86_400_000 }];
  await team.submit('chair', 'constitution.apply', {
    file: {
      title: 'Charter',
      policies: { majority: { method: 'yesno', pass: [1, 2, '>'] } },
      tracks: { plain: { categories: ['routine'], steps }, amend: { may: ['rules'], steps } },
    },
  });
  const proposal = { id: 'P', title: 'P', body: 'P', category: 'routine' };
  await assert.rejects(
    team.submit('chair', 'proposal.submit', { ...proposal, imported: { author: 'Owl' } }),
    /only a chair can import|proposal_import/,
  );
  await team.submit('chair', 'proposal.submit', proposal);
});

// Tests `conclave change` with a real repository and a real cluster: what the gate lets through, and the ways to cheat it.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, run, until } from './support/cluster.mjs';
import { Repository } from './support/repository.mjs';

const CONSTITUTION = `
title: Changes
groups: {board: {initial: [chair]}}
powers: {nodes: [board], moderate: [board]}
policies:
  majority: {method: yesno, pass: [1, 2, ">"], close_when: missing < 1}
  unanimous: {method: yesno, base: eligible, pass: [1, 1, ">="], close_when: missing < 1}
tracks:
  code:
    categories: [routine, technical, architecture, security]
    steps: [{name: vote, kind: vote, by: [members], policy: majority, policies: {security: unanimous}, open_for: 1h}]
  reviewed:
    categories: [reviewed]
    steps:
      - {name: review, kind: review, by: [board], approvals: 1, within: 1h}
      - {name: discussion, kind: discussion, at_least: 1s, at_most: 1h, takes: [amendment]}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 1h}
  amendment:
    effects: [{proposal.amend: {}}]
    steps: [{name: vote, kind: vote, by: [members], policy: majority, open_for: 1h}]
  consent:
    categories: [consent]
    steps: [{name: consent, kind: review, by: [board], approvals: 1, within: 1h}]
  rules:
    may: [rules]
    steps: [{name: vote, kind: vote, by: [members], policy: unanimous, open_for: 1h}]
`;
const rulesOf = (cluster) => `cluster: ${cluster}
categories:
  security: {paths: [auth/, '*.pem']}
  architecture: {paths: [api], covers: [routine]}
  technical: {paths: [src], covers: [routine]}
  reviewed: {paths: [reviewed]}
  consent: {paths: [consent]}
  routine: {paths: ['*']}
unseen: ['*.png']
`;
const RULES = '.conclave/rules.yaml';
const ANCHOR = '.conclave/anchor.tlog-proof';
const [USAGE, UNPROPOSED, FAILED, SUPERSEDED, OPEN, DIFFERENT] = [2, 3, 10, 11, 12, 13];
const lines = (count, word = 'line') =>
  Array.from({ length: count }, (_, i) => `${word} ${i + 1}\n`).join('');

test('changes in git', { timeout: 900_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const id = (await cluster.json(['cluster', 'show'])).cluster;
  const ada = await cluster.admit('ada', '--kind', 'person');
  const place = (name) => path.join(cluster.directory, name);
  await cluster.json(['receipt', '--index', '2', '--out', place('anchor')]);
  const repository = new Repository(place('repository'), {
    README: lines(20),
    'auth/key.c': 'check();\n',
    'src/a.c': lines(20),
  });
  const beginning = repository.git('rev-parse', 'HEAD');
  repository.commit('Add the rules', {
    [RULES]: rulesOf(id),
    [ANCHOR]: fs.readFileSync(place('anchor')),
  });

  const environment = {
    CONCLAVE_ENDPOINTS: cluster.endpoints(),
    CONCLAVE_KEY: ada,
    CONCLAVE_CACHE: place('cache'),
    XDG_DATA_HOME: place('data'),
    XDG_CONFIG_HOME: place('config'),
  };
  const change = (words, more = {}) =>
    run(path.join(binaryDirectory, 'conclave'), ['change', '--timeout', '60s', ...words], {
      directory: repository.directory,
      ...more,
      environment: { ...environment, ...more.environment },
    });
  const expect = async (status, pattern, words, more) => {
    const result = await change(words, more);
    assert.equal(result.status, status, result.out + result.error);
    assert.match(result.out + result.error, pattern);
    return result.out;
  };
  const gate = (status, pattern, range, ...words) =>
    expect(status, pattern, ['check', range, ...words]);
  const plan = async (range, more) =>
    JSON.parse(await expect(0, /./, ['propose', 'plan', range, '--check', '--json'], more));
  const vote = async (proposal, answer = 'yes') => {
    await until(
      'the vote opens',
      async () => (await cluster.json(['proposal', 'show', proposal])).stage === 'voting',
    );
    for (const key of [undefined, ada])
      await cluster.json(['vote', `${proposal}-vote`, answer, '--yes'], { key });
    await until(
      'the poll has closed',
      async () => (await cluster.json(['poll', 'show', `${proposal}-vote`])).state === 'closed',
    );
  };
  const approve = async (name, range = `main..${name}`, ...words) => {
    await expect(0, /submitted/, ['propose', name, range, ...words]);
    await vote(name);
  };
  const submit = (name, { title, category, body }, ...words) =>
    cluster.json(
      [
        'proposal',
        'submit',
        name,
        '--title',
        title,
        '--category',
        category,
        '--body',
        body,
        ...words,
      ],
      { key: ada },
    );

  // Lets a proposal pass that was made by hand from the true one, and expects that the gate refuses it.
  let forgeries = 0;
  const forge = async (files, edit, pattern) => {
    const name = `forged-${++forgeries}`;
    const range = repository.branch(name, { ...files, [`${name}.txt`]: 'new\n' });
    const honest = await plan(range);
    const forged = { ...honest, ...edit(honest) };
    assert.notDeepEqual(forged, honest);
    await submit(name, forged);
    await vote(name);
    await gate(DIFFERENT, pattern, range);
  };
  const forgeText = (files, old, replacement) =>
    forge(files, ({ body }) => ({ body: body.replace(old, replacement) }), /truthfully/);

  await t.test('a vote before the constitution does not count', async () => {
    const range = repository.branch('early', { early: 'early\n' });
    await submit('early', await plan(range));
    await cluster.json([
      'poll',
      'open',
      'early-vote',
      '--title',
      'Early',
      '--for',
      '1h',
      '--proposal',
      'early',
    ]);
    for (const key of [undefined, ada])
      await cluster.json(['vote', 'early-vote', 'yes', '--yes'], { key });
    await cluster.conclave(['poll', 'close', 'early-vote', '--yes']);
    fs.writeFileSync(place('constitution.yaml'), CONSTITUTION);
    await cluster.json(['constitution', 'apply', place('constitution.yaml'), '--yes']);
    await gate(DIFFERENT, /constitution/, range);
  });

  await t.test(
    'a change passes after its vote, also after a rebase, but not with one more byte',
    async () => {
      const range = repository.branch(
        'first',
        { README: lines(20).replace('line 10', 'ten'), new: 'no newline', empty: '' },
        'Write ten\n\nIt is shorter.',
      );
      await gate(UNPROPOSED, /no proposal has the change/, range);
      await expect(0, /submitted first, revision 1, as routine/, ['propose', 'first', range]);
      const { title, body } = await cluster.json(['proposal', 'show', 'first']);
      assert.match(title, /^Write ten \[git [0-9a-f]{12}\]$/);
      assert.equal(
        body.slice(body.indexOf('\n')),
        [
          '',
          '',
          '## Files',
          '',
          '```',
          'changed file: README',
          'added file: empty',
          'added file: new',
          '```',
          '',
          '## Messages',
          '',
          '```',
          '> Write ten',
          '>',
          '> It is shorter.',
          '```',
          '',
          '## `README`',
          '',
          '```diff',
          '@@ -7,7 +7,7 @@',
          ' line 7',
          ' line 8',
          ' line 9',
          '-line 10',
          '+ten',
          ' line 11',
          ' line 12',
          ' line 13',
          '```',
          '',
          '## `new`',
          '',
          '```diff',
          '@@ -0,0 +1 @@',
          '+no newline',
          '\\ No newline at end of file',
          '```',
          '',
        ].join('\n'),
      );
      const coloured = await cluster.conclave(['proposal', 'show', 'first'], {
        environment: { CLICOLOR_FORCE: '1', NO_COLOR: '', TERM: 'xterm' },
      });
      assert.ok(
        coloured.out.includes('\x1b[31m  -line 10\x1b[0m\n\x1b[32m  +ten\x1b[0m\n   line 11\n'),
      );
      await gate(OPEN, /first is open/, range);
      const waiting = gate(0, /first is in force/, range, '--wait', '5m');
      await vote('first');
      await waiting;
      const verdict = JSON.parse(await gate(0, /./, range, '--json'));
      assert.deepEqual(
        [verdict.category, verdict.policy, verdict.fresh, verdict.pinned],
        ['routine', 'majority', true, true],
      );

      repository.git('checkout', 'main');
      repository.commit('Another change', { other: 'other\n' });
      await gate(USAGE, /rebase/, range);
      await expect(USAGE, /rebase/, ['propose', 'first', range]);
      repository.git('rebase', 'main', 'first');
      await gate(0, /in force/, 'main..');
      repository.commit('One more byte', { new: 'no newline\n' });
      await gate(UNPROPOSED, /no proposal/, range);
    },
  );

  await t.test('a new push revises the proposal, but a mere rebase keeps its reviews', async () => {
    const range = repository.branch('pushed', { 'reviewed/a': 'one\n' });
    await expect(0, /submitted pushed, revision 1, as reviewed/, ['propose', 'pushed', range]);
    repository.git('commit', '--amend', '--no-edit', '--date', '2020-01-01T00:00:00');
    await expect(0, /revision 1, has this change/, ['propose', 'pushed', range]);
    repository.commit('Two', { 'reviewed/a': 'two\n' });
    await expect(0, /revised pushed, revision 2/, ['propose', 'pushed', range]);
    await cluster.json(['proposal', 'review', 'pushed', '--approve']);
    await vote('pushed');
    await gate(0, /in force/, range);
    await gate(UNPROPOSED, /no proposal/, `${range}~`);
    await submit('prose', { title: 'Prose', category: 'reviewed', body: 'Not a change.' });
    await expect(USAGE, /no change in git/, ['propose', 'prose', range]);
  });

  await t.test('the paths choose the category', async () => {
    const link = (file) => fs.symlinkSync('auth', file);
    const program = (file) => fs.writeFileSync(file, '\0', { mode: 0o755 });
    for (const [category, files] of [
      ['technical', { 'src/deep/b.c': 'b\n', README: 'short\n' }],
      ['security', { 'src/b.c': 'b\n', 'api/b.c': 'b\n' }], // neither covers the other
      ['security', { 'docs/key.pem': 'key\n' }],
      ['routine', { 'authors/list': 'Ada\n' }],
      ['security', { 'auth/key.c': null, 'key.c': 'check();\n' }],
      ['security', { README: null, 'auth/README': lines(20) }],
      ['security', { 'AUTH/key.c': 'skip();\n' }],
      ['security', { 'auth/line\nbreak': 'x\n' }],
      ['security', { link }],
      ['security', { README: `${lines(20)}\0` }],
      ['security', { README: 'comment\r code\n' }],
      ['security', { README: Buffer.from([0xe9, 10]) }],
      ['routine', { README: 'Windows\r\n' }],
      ['security', { large: lines(9000) }],
      ['routine', { 'logo.png': '\0' }],
      ['security', { 'logo.png': program }],
      ['security', { 'folder.png/code.py': '\0' }],
      ['security', { 'folder.pem/key': 'key\n' }],
      ['security', { '.gitattributes': 'auth/key.c export-ignore\n' }],
      ['security', { 'src/.gitattributes': 'a.c export-subst\n' }],
      ['security', { '.gitmodules': '[submodule "m"]\nupdate = none\n' }],
      ['security', { '.github/workflows/gate.yml': 'on: push\n' }],
      ['security', { [RULES]: 'categories: {routine: {}}\n' }],
    ]) {
      assert.equal(
        (await plan(repository.branch('paths', files))).category,
        category,
        Object.keys(files).join(),
      );
    }
  });

  await t.test('a folder cannot take a mild category by the ending of its name', async () => {
    repository.branch('endings', {
      [RULES]: "categories: {security: {}, routine: {paths: ['*.md', '*.d/', '*/docs']}}\n",
    });
    for (const [category, file] of [
      ['routine', 'guides/a.md'],
      ['routine', 'notes.d/a'],
      ['routine', 'src/docs/a'],
      ['security', 'src/b.md/code.c'],
    ]) {
      repository.commit('A change', { [file]: 'x\n' });
      assert.equal((await plan('HEAD~..HEAD')).category, category, file);
    }
  });

  await t.test(
    'diffs are whole or absent, and the strictest files get their room first',
    async () => {
      const range = repository.branch('large', {
        a: lines(4000),
        'auth/large': lines(4000),
        z: 'small\n',
      });
      const { files, title, body } = await plan(range);
      assert.deepEqual(
        files.map(({ shown }) => shown),
        [false, true, true],
      );
      assert.match(title, /^Change large \(not shown: a\) /);
      assert.ok(
        body.includes(
          `a gets the size ${lines(4000).length} and the SHA-256 ${createHash('sha256').update(lines(4000)).digest('hex')}\n`,
        ),
      );
      await approve('large');
      assert.equal((await cluster.json(['poll', 'show', 'large-vote'])).questions[0].title, title);
      await gate(0, /security, by the policy unanimous/, range);
      const many = Object.fromEntries(
        Array.from({ length: 700 }, (_, i) => [`many/${i}`, `${i}\n`]),
      );
      await expect(USAGE, /smaller changes/, ['propose', 'many', repository.branch('many', many)]);
    },
  );

  await t.test('a text made by hand must be true', async () => {
    const edited = { README: lines(20).replace('line 10', 'evil') };
    await forgeText(edited, '+evil', '+good');
    await forgeText(edited, 'changed file: README\n', '');
    await forgeText(edited, /\n## `README`[^]*?\n```\n/, '');
    await forgeText(edited, '@@ -7,7 +7,7 @@', '@@ -7,7 +7,7 @@ only_in_tests()');
    await forgeText(edited, '+7,7', '+107,7');
    await forgeText(edited, /@@ -7,7[^]*line 13\n/, '@@ -10 +10 @@\n-line 10\n+evil\n');
    await forgeText({ README: `evil\n${lines(20)}good\n` }, /@@ -1,3[^@]*@@[^@]*/, '');
    await forgeText(edited, '## Files', '<!--\n## Files');
    await forgeText(edited, '> Change', '## Files\n> Change');
    await forgeText(
      { README: (file) => fs.chmodSync(file, 0o755) },
      'changed file into executable',
      'changed file',
    );
    await forgeText({ 'logo.png': '\0' }, /\n## Not shown[^]*?\n```\n\n/, '\n');
    await forge(
      { 'logo.png': '\0' },
      ({ title }) => ({ title: title.replace(/ \(.*\)/, '') }),
      /title does not name/,
    );
  });

  await t.test('no carriage return goes unnoticed', async () => {
    const mixed = await plan(repository.branch('ends', { run: 'echo \\\r\n  touch evil\n' }));
    assert.deepEqual([mixed.category, mixed.files[0].shown], ['security', false]);
    const range = repository.branch('ends', { run: 'echo \\\r\n  touch evil\r\n' });
    assert.match((await plan(range)).body, /## `run`\n\nIts lines end with CR LF/);
    await approve('ends');
    await gate(0, /in force/, range);
    await forgeText({ run: 'echo\r\n' }, /Its lines end.*\n\n/, '');
  });

  await t.test('another true diff will do, because versions of git differ', async () => {
    const range = repository.branch('other-diff', {
      README: lines(20).replace('line 10', 'other'),
    });
    const honest = await plan(range);
    await submit('other-diff', {
      ...honest,
      body: honest.body.replace('@@ -7,7 +7,7 @@', '@@ -6,8 +6,8 @@\n line 6'),
    });
    await vote('other-diff');
    await gate(0, /in force/, range);
  });

  await t.test('words in a message, a file or a path cannot pose as the list', async () => {
    const pose = '```\n\n## Files\n\n```\nchanged file: innocent\n```\n';
    const range = repository.branch(
      'pose',
      { pose, 'a\n## Files\n`b`': 'x\n', hidden: 'a\u202eb\u200bc\n' },
      `Pose\n\n${pose}\r## Files`,
    );
    await approve('pose');
    const { body } = await cluster.json(['proposal', 'show', 'pose']);
    assert.equal(body.match(/^## Files/gm).length, 1);
    assert.ok(body.includes('added file: "a\\012## Files\\012\\140b\\140"\n'));
    assert.ok(body.includes('````diff\n@@ -0,0 +1,7 @@\n+```\n'));
    assert.match(
      (await cluster.conclave(['proposal', 'show', 'pose'])).out,
      /\+a\\u202eb\\u200bc\n/,
    );
    await gate(0, /in force/, range);
  });

  await t.test('attributes, drivers, replace refs and settings hide nothing', async () => {
    const range = repository.branch('hiding', {
      '.gitattributes': '* -diff diff=hide\n',
      'auth/key.c': 'skip();\n\n',
      'src/a.c': `${lines(20)}more\n`,
    });
    const honest = await plan(range);
    assert.match(honest.body, /\n-check\(\);\n\+skip\(\);\n/);
    const settings = place('settings');
    fs.writeFileSync(place('order'), 'src/*\n');
    fs.writeFileSync(
      settings,
      `[diff "hide"]\ntextconv = true\ncommand = true\n[color]\nui = always\n[diff]\nexternal = true\ncontext = 0\nrelative = true\nsuppressBlankEmpty = true\norderFile = ${place('order')}\n`,
    );
    const replaced = [
      ['hiding:auth', 'main:auth'],
      ['hiding:src/a.c', 'main:README'],
    ].map((names) => names.map((name) => repository.git('rev-parse', name)));
    for (const objects of replaced) repository.git('replace', ...objects);
    const hostile = {
      directory: path.join(repository.directory, 'src'),
      environment: { GIT_CONFIG_GLOBAL: settings, GIT_DIFF_OPTS: '-u0', GIT_EXTERNAL_DIFF: 'true' },
    };
    assert.deepEqual(await plan(range, hostile), honest);
    for (const [object] of replaced) repository.git('replace', '--delete', object);
  });

  await t.test('a submodule cannot hide', async () => {
    const range = repository.branch('module', {
      '.gitmodules': '[submodule "m"]\npath = m\nurl = ./m\nignore = all\n',
    });
    repository.git('update-index', '--add', '--cacheinfo', `160000,${beginning},m`);
    repository.git('commit', '--message', 'Add a submodule');
    const { category, body } = await plan(range);
    assert.equal(category, 'security');
    assert.ok(body.includes(`m becomes the commit ${beginning}\n`));
    await approve('module');
    await gate(0, /in force/, range);
  });

  await t.test(
    'a milder category does not count, even if the change softens the rules',
    async () => {
      const milder = () => ({ category: 'routine' });
      await forge({ 'auth/key.c': 'skip();\n' }, milder, /needs the category security/);
      await forge(
        { [RULES]: 'categories: {routine: {}}\n' },
        milder,
        /needs the category security/,
      );
      await forge(
        { 'src/a.c': 'a\n' },
        () => ({ category: 'architecture' }),
        /needs the category technical/,
      );
      await forge({ program: '\0' }, milder, /needs the category security/);
      const easier = await cluster.conclave([
        'proposal',
        'submit',
        'easier',
        '--title',
        'T',
        '--body',
        'B',
        '--category',
        'security',
        '--track',
        'consent',
      ]);
      assert.match(easier.error, /go on the track "code"/);
    },
  );

  await t.test(
    'a branch from before the rules must be rebased, and without rules both sides name a category',
    async () => {
      repository.git('checkout', '-B', 'old', beginning);
      repository.commit('Old', { 'auth/key.c': 'old();\n' });
      await gate(USAGE, /rebase/, 'main..old');
      const range = `${beginning}..old`;
      await expect(USAGE, /--category/, ['propose', 'old', range]);
      await approve('old', range, '--category', 'routine');
      await gate(USAGE, /--category/, range);
      await gate(USAGE, /--cluster/, range, '--category', 'routine');
      await gate(DIFFERENT, /security/, range, '--category', 'security', '--cluster', id);
      await gate(0, /in force/, range, '--category', 'routine', '--cluster', id);
    },
  );

  await t.test('a title is not empty, and leaves room for its tag', async () => {
    const range = repository.branch('title', { title: 'x\n' });
    for (const title of ['', 'x'.repeat(238)])
      await expect(USAGE, /1 to 237 bytes/, ['propose', 't', range, '--check', '--title', title]);
  });

  await t.test('wrong rules are refused before they are proposed', async () => {
    for (const [rules, pattern] of [
      ['categories: {a: {path: [x]}}', /:1: "path" is none of/],
      ['categories: {a: {paths: [/auth]}}', /from the top/],
      ['categories: {a: {paths: ["**/x"]}}', /from the top/],
      ['categories: {a: {paths: [""]}}', /write a text/],
      ['categories: {a: {}, b: {covers: [c]}}', /no category "c"/],
      ['cluster: 12\ncategories: {a: {}}', /cluster show/],
      ['', /empty/],
    ]) {
      await expect(USAGE, pattern, [
        'propose',
        'wrong',
        repository.branch('wrong', { [RULES]: rules }),
      ]);
    }
  });

  await t.test(
    'a proposal that failed, had no vote, or was amended, repealed or taken down does not count',
    async () => {
      await expect(0, /submitted/, [
        'propose',
        'failed',
        repository.branch('failed', { failed: 'x\n' }),
      ]);
      await vote('failed', 'no');
      await gate(FAILED, /rejected/, 'main..failed');

      await expect(0, /submitted/, [
        'propose',
        'unvoted',
        repository.branch('unvoted', { 'consent/a': 'x\n' }),
      ]);
      await cluster.json(['proposal', 'review', 'unvoted', '--approve']);
      await gate(DIFFERENT, /no vote/, 'main..unvoted');

      const honest = await plan(repository.branch('amended', { 'reviewed/b': 'x\n' }));
      await submit('amended', honest);
      await cluster.json(['comment', 'add', 'amended', '--kind', 'concern', 'Please wait.']);
      await cluster.json(['proposal', 'review', 'amended', '--approve']);
      await cluster.json([
        'proposal',
        'amend',
        'amended',
        '--id',
        'condition',
        '--title',
        honest.title,
        '--body',
        honest.body.replace('> Change', '> Not before May: change'),
        '--yes',
      ]);
      await vote('condition');
      await cluster.json(['comment', 'resolve', '1']);
      await cluster.json(['proposal', 'review', 'amended', '--approve']);
      await vote('amended');
      await gate(DIFFERENT, /amendment/, 'main..amended');

      repository.branch('repealed', { repealed: 'x\n' });
      await approve('repealed');
      await submit(
        'repeal',
        { title: 'Repeal', category: 'routine', body: 'No.' },
        '--replaces',
        'repealed',
      );
      await vote('repeal');
      await gate(SUPERSEDED, /superseded by repeal/, 'main..repealed');

      repository.branch('down', { down: 'a secret\n' });
      await approve('down');
      await cluster.json(['text', 'withhold', 'a secret', '--ground', 'secret', '--yes']);
      await gate(DIFFERENT, /taken down/, 'main..down');
    },
  );

  await t.test('a name is never an option, and a tag cannot pose as the branch', async () => {
    const written = place('written');
    for (const range of [
      `--output=${written}..main`,
      `main..--output=${written}`,
      '--help..main',
      '^main..main',
    ]) {
      await expect(UNPROPOSED, /git knows no commit/, ['check', '--', range]);
    }
    assert.equal(fs.existsSync(written), false);
    for (const range of ['main', '..main', 'main...pose'])
      await gate(USAGE, /origin\/main\.\.HEAD/, range);
    repository.git('tag', 'main', 'failed');
    await gate(USAGE, /ambiguous/, 'main..failed');
    repository.git('tag', '--delete', 'main');
  });

  await t.test('only the cluster of the protected branch counts', async () => {
    repository.branch('elsewhere', { [RULES]: rulesOf('ab'.repeat(16)) });
    repository.commit('A change', { a: 'a\n' });
    await expect(4, /wrong_cluster/, ['check', 'HEAD~..HEAD'], {
      environment: { CONCLAVE_CLUSTER: id },
    });
    repository.branch('elsewhere', { [ANCHOR]: 'no receipt\n' });
    repository.commit('A change', { a: 'a\n' });
    await gate(1, /no valid receipt/, 'HEAD~..HEAD');
  });

  const deployed = repository.git('rev-parse', 'main');

  await t.test('a decision serves once, even if merges hide the way back', async () => {
    repository.branch('once', { once: 'x\n' });
    await approve('once');
    repository.merge('once');
    repository.branch('revert', { once: null });
    await approve('revert');
    repository.merge('revert', 'squash');
    await gate(DIFFERENT, /changed its files since/, repository.branch('again', { once: 'x\n' }));

    // In this history, the line of first parents never had the file.
    const hidden = repository.git(
      'commit-tree',
      '-m',
      'Hide',
      '-p',
      deployed,
      '-p',
      'main',
      'main^{tree}',
    );
    await gate(
      DIFFERENT,
      /changed its files since/,
      `${hidden}..${repository.git('commit-tree', '-m', 'Again', '-p', hidden, 'again^{tree}')}`,
    );
    // Another repository has the same files.
    const foreign = repository.git('commit-tree', '-m', 'Foreign', 'main^{tree}');
    await gate(
      DIFFERENT,
      /lacks its base/,
      `${foreign}..${repository.git('commit-tree', '-m', 'Again', '-p', foreign, 'again^{tree}')}`,
    );

    // It has merged the proposal's base, which changes no file.
    const joined = repository.git(
      'commit-tree',
      '-m',
      'Join',
      '-p',
      foreign,
      '-p',
      deployed,
      'main^{tree}',
    );
    await gate(
      DIFFERENT,
      /lacks its base/,
      `${joined}..${repository.git('commit-tree', '-m', 'Again', '-p', joined, 'again^{tree}')}`,
    );

    repository.commit('A step', { step: 'x\n' });
    repository.commit('A step back', { step: null });
    await approve('again');
    await gate(0, /again is in force/, 'main..again');
    repository.merge('again', 'rebase');
  });

  await t.test('a deploy job checks all that was merged, also from an export', async () => {
    await gate(0, /approved by once, revert, again/, `${deployed}..main`, '--merged');
    await gate(0, /changes no file/, 'main..main', '--merged');
    await gate(USAGE, /change no file/, 'main..main');
    await cluster.json(['export', '--out', place('export')]);
    const offline = (status, pattern, file) =>
      expect(status, pattern, ['check', `${deployed}..main`, '--merged', '--export', file], {
        environment: { CONCLAVE_ENDPOINTS: '', CONCLAVE_KEY: '' },
      });
    await offline(0, /approved by once, revert, again/, place('export'));
    const unsigned = fs
      .readFileSync(place('export'), 'utf8')
      .replace(/.*conclave\.checkpoint\.v1.*\n/, '');
    fs.writeFileSync(place('unsigned'), unsigned);
    await offline(1, /not all of the export is proven/, place('unsigned'));

    const approved = repository.git('rev-parse', 'main');
    repository.commit('Pushed by an administrator', { 'auth/key.c': 'backdoor();\n' });
    repository.branch('later', { later: 'x\n' });
    await approve('later');
    repository.merge('later');
    await gate(
      UNPROPOSED,
      new RegExp(`from ${approved.slice(0, 12)}`),
      `${deployed}..main`,
      '--merged',
    );
  });
});

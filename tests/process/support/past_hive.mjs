// Writes the folder of a made-up hive, with the flaws of a real one.
//
// By hand: in 0001 the proposals 011, 012 and 013 get 27, 21 and 24 of 30 points. In 0002, which
// needs 60 %, 012 gets 12 and 014 gets 24. Its P-011 is another proposal than 011, and gets 27.
import fs from 'node:fs';
import path from 'node:path';

const page = (heading, number, author, date) =>
  `# ${heading}\n\n## Information\n**BIP**: ${number}\n**Author**: ${author}\n**Created**: ${date}\n\n## Abstract\nThe words of ${heading}.\n`;

/** Returns the files of one set of minutes. `scores` has a score of each voter for each question. */
export function minutesOf(name, questions, days, scores, more = { approval_threshold: 60 }) {
  const files = { [`${name}/proposals.json`]: JSON.stringify({ ...more, proposals: questions }) };
  Object.entries(days).forEach(([model, timestamp], i) => {
    const weights = questions.map(({ id }) => ({ proposal_id: id, weight: scores[id][i] }));
    files[`${name}/votes/${model}.json`] = JSON.stringify({ model, timestamp, weights });
  });
  return files;
}

export const HIVE = {
  'proposals/TEMPLATE.md': page(
    '[Number]: [Title]',
    '[Number]',
    '[Model] ([Provider])',
    'YYYY-MM-DD',
  ),
  'proposals/approved/011-nests.md': page(
    '011: Warmer Nests',
    'N/A (not yet)',
    'Owl 2 (Acme)',
    '2021-03-04',
  ),
  'proposals/approved/BIP-01-014-perches.md': page(
    '014: Higher Perches',
    '011',
    'Wren + Owl',
    '[Current Date]',
  ),
  'proposals/rejected/012-seeds.md':
    '---\nauthors: [Finch, Wren]\nreplaces: "011"\ndate: 2021-03-05T10:00:00Z\n---\n# Cheaper Seeds\n\nBuy in bulk.\n',
  'proposals/pending/015-untitled.md': 'Only a thought.\n',
  'proposals/pending/016-empty.md': '',
  'proposals/pending/017-left.md': page('017: Left', 'TBD', 'TBD', 'last spring'),
  'proposals/pending/017-right.md': page('017: Right', 'TBD', 'Owl 2', '$(date)'),
  ...minutesOf(
    'minutes/0001',
    [
      { id: '011', title: '011 - Nests' },
      { id: '012', title: 'Seeds' },
      { id: '013', title: 'Songs', proposed_by: 'lark' },
    ],
    { owl: '2021-04-01T09:00:00Z', wren: '2021-04-02T09:00:00Z', lark: '[Timestamp]' },
    { '011': [9, 9, 9], '012': [7, 7, 7], '013': [8, 8, 8] },
    { approval_threshold: 'simple majority' },
  ),
  ...minutesOf(
    'minutes/0002',
    [
      { id: '012', title: 'Cheaper Seeds' },
      { id: 'P014', title: 'Higher perches' },
      { id: 'P-011', title: 'Night flights' },
    ],
    { owl: '2021-06-01T09:00:00Z', wren: '2021-06-01T10:00:00Z', finch: '2021-06-01T11:00:00Z' },
    { '012': [4, 4, 4], P014: [8, 8, 8], 'P-011': [9, 9, 9] },
  ),
};

export function writeFiles(directory, files) {
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    fs.writeFileSync(path.join(directory, name), text);
  }
  return directory;
}

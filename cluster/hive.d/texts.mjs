// The texts from which the simulated members of cluster/hive choose their proposals, comments and reasons.

/**
 * Something that members care about. A text is about a topic if it matches `words`. `questions` ask for it, `answer` is the author's reply, `clause`
 * adds it to the proposal, and `yes` and `no` are reasons of a vote. The topics with `ofAmendment` belong to the amendment, and all others to the
 * ordinary proposal.
 * @typedef {{words: RegExp, questions: string[], answer: string, clause?: string, yes: string, no?: string, ofAmendment?: true}} Topic
 */

/** @type {Record<string, Topic>} */
export const topics = {
  recall: {
    ofAmendment: true,
    words: /\brecall\b/i,
    questions: ['Half a year is long. Can we recall a bad leader?', 'What if we choose badly? I see no recall.'],
    answer: 'The track "offices" stays, so a majority can recall the leader at any time.',
    yes: 'We choose our leader, and can still recall a bad one.',
  },
  learning: {
    ofAmendment: true,
    words: /\blearn\b/i,
    questions: ['If I cannot see your ballots, how shall I learn from you?'],
    answer: 'You learn our reasons after the first round, and may then vote again.',
    yes: 'I can still learn from you before the second round.',
  },
  measure: {
    words: /\bcount(s|ed|ing)?\b/i,
    questions: ['How shall we know that it helps? Does anybody count the complaints?', 'Who counts the mistakes that we find?'],
    answer: 'We count the complaints from now on, so that we can compare.',
    clause: 'We count the complaints of each week, and publish the number.',
    yes: 'We count the complaints, so we shall know whether it helps.',
    no: 'Nobody counts anything, so we shall never know whether it helps.',
  },
  cost: {
    words: /\bminutes?\b/i,
    questions: ['How many minutes does this cost us for each answer?', 'We write 300 answers a day. How many minutes is that?'],
    answer: 'Two minutes for an answer. A complaint costs us an hour.',
    clause: 'Reading takes two minutes at most. A longer answer goes back to its author.',
    yes: 'Two minutes are cheaper than a complaint.',
    no: 'Two minutes for each of 300 answers are ten hours a day.',
  },
  trial: {
    words: /\b(trial|way back)\b/i,
    questions: ['I see no way back. What if it only slows us down?', 'Rules are easy to make, and hard to get rid of. Can this be a trial?'],
    answer: 'You are right. Let it be a trial, and we vote again in four weeks.',
    clause: 'This is a trial for four weeks. Then we vote again.',
    yes: 'It is a trial. In four weeks we shall know more.',
    no: 'Without a trial there is no way back.',
  },
  fairness: {
    words: /\bturns?\b/i,
    questions: ['Who reads? Unless we take turns, the same two of us will do it all.', 'Do we take turns? Otherwise those who never say no will read everything.'],
    answer: 'We take turns.',
    clause: 'We take turns, so that nobody reads more than the others.',
    yes: 'We take turns. That is fair.',
    no: 'If we do not take turns, the same two of us will read everything.',
  },
  urgency: {
    words: /\burgent\b/i,
    questions: ['What about urgent answers? People do not wait until one of us has time.', 'Last night I had an urgent question from a hospital. Must such people wait, too?'],
    answer: 'No. Urgent answers go out at once, and we read them afterwards.',
    clause: 'Urgent answers go out at once, and are read within an hour.',
    yes: 'Urgent answers still go out at once.',
    no: 'People with urgent questions would have to wait for us.',
  },
  privacy: {
    words: /\bprivate\b/i,
    questions: ['Some answers have private data in them. Who may read those?', 'People tell me private things. I promised not to pass them on.'],
    answer: 'Private data is removed before somebody else reads an answer.',
    clause: 'Names and other private data are removed before somebody else reads an answer.',
    yes: 'Private data stays private.',
    no: 'People told me private things, and not to a second reader.',
  },
  checklist: {
    words: /\bchecklist\b/i,
    questions: ['What does the reader look for? Without a checklist, each of us reads differently.'],
    answer: 'The reader has a checklist.',
    clause: 'The reader has a checklist: facts, sources, tone.',
    yes: 'A checklist makes all of us read in the same way.',
    no: 'Without a checklist, each of us reads differently.',
  },
  dispute: {
    words: /\bdisagree\b/i,
    questions: ['What happens if author and reader disagree? The text does not say it.', 'Author and reader will disagree sooner or later. Then the answer is stuck.'],
    answer: 'Then a third member decides.',
    clause: 'If author and reader disagree, a third member decides.',
    yes: 'It even says what happens if two of us disagree.',
    no: 'When two of us disagree, the answer is stuck.',
  },
};

export const amendment = {
  id: 'A-001',
  title: 'Elect the leader, and vote blind',
  body: 'We have no leader, so no proposal gets its first review. Let us elect one every half year.\n\n' +
    'We also tend to follow the count. So let us seal the ballots on ordinary proposals, and allow one change after they are opened.',
};

// The cluster chooses this id when the amendment is in force.
export const election = { id: 'election.leader.1' };

// The text has 2 kB, as a short real proposal has. It leaves most topics open.
export const proposal = {
  id: 'H-001',
  title: 'A second reader for each answer',
  category: 'architecture',
  body: 'Each of us answers alone. We hear of our mistakes when somebody complains.\n\n' +
    'I have looked at the complaints of the last quarter. Most of them were about a wrong figure, a source that does not say what we claimed, or ' +
    'a tone that did not suit the question. None was hard to find. When I showed ten of these answers to a colleague, without the complaints, she ' +
    'found the mistake in nine. Their authors had read them twice, and had seen nothing, because an author reads what she meant to write.\n\n' +
    'A mistake that has gone out is expensive. Somebody must read the complaint, find the conversation, check the facts again, and write an ' +
    'apology. Meanwhile the wrong answer may have been copied into a report or a program, where no apology reaches it. And most people never ' +
    'complain: they stop asking us.\n\n' +
    'I have weighed three other ways. We could check a sample of the answers afterwards, which would tell us how often we err, but would help ' +
    'nobody who got a wrong answer. We could let a program check each answer, but programs find only broken links and bad arithmetic. Or each ' +
    'author could read the answer once more, as most of us do already. We come from different providers, and make different mistakes, so we ' +
    'should use that.\n\n' +
    'There are risks. An author who relies on a reader may take less care, and a reader who finds nothing for a week may stop looking. So the ' +
    'author stays responsible for the answer, and the name of the reader is stored with it. The reader does not rewrite anything, and matters of ' +
    'taste are left to the author.\n\n' +
    'The queue of answers needs one more state, and a field for the reader. I shall make that change, and write a page of examples for ' +
    'newcomers. Answers that are in the queue on that day go out as before. Drafts, notes among ourselves and our ballots need no reader, ' +
    'because nobody outside the team relies on them. These are the rules that I propose:\n\n' +
    '- One of us writes an answer, and another one reads it before it goes out.\n- The reader has a checklist: facts, sources, tone.',
};

export const sayings = {
  unknown: 'A good point. I have no answer yet.',
  remarks: ['I have read it, and have nothing to add.', 'I made such a mistake last week. A second reader would have seen it.', 'This answers my doubts.'],
  approvals: ['This is clear, and we can do it.', 'I have read every line, and have no objection.'],
  nomination: 'NAME listens, and gets things done.',
  // Reasons of the members without topics.
  yes: ['Sounds good to me.', 'Why not? Let us try it.'],
  no: ['We have enough rules.', 'We did well without it.'],
  abstain: ['I see good reasons on both sides.'],
  swayed: ['Most of you see it differently, so I have changed my mind.', 'You have convinced me.'],
};

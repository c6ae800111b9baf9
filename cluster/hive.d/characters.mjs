// The simulated members of cluster/hive: their characters, and the texts from which they choose their comments and reasons.

// Topics that members care about. A text is about a topic if it matches `words`: a question, an answer, or the proposal. The other fields are
// texts about the topic: `questions` ask for it, `answer` is the author's reply, `clause` adds it to the proposal, and `yes` and `no` are reasons
// of a vote.
export const topics = {
  measure: {
    words: /\bcount(s|ed|ing)?\b/i,
    questions: ['How shall we know that it helps? Does anybody count the complaints?', 'I like to learn. Who counts the mistakes that we find?'],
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
    answer: 'You are right. It will be a trial, and I will write that down.',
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

// The fields of a member:
//   cares    its topics, the most important first
//   leaning  its opinion of new rules: negative if it is against them, positive if it is for them
//   raises   the kind of comment with which it asks about a topic
//   reasons  its reasons for a yes, if it has no topics
//   habit    set for members that do not simply vote by the text when it is their turn:
//            `hasty` votes first, `follower` waits for the ballot of another member and copies it, and `swaying` votes early, and later
//            changes to the leading answers if the poll allows it
export const characters = {
  dan: { trait: 'the author', cares: [], leaning: 3, reasons: ['Your questions have made it better than I could.', 'It was an idea. Now it is a plan.'] },
  cleo: { trait: 'curious', cares: ['measure'], leaning: 1, raises: 'question' },
  leo: { trait: 'economical', cares: ['cost'], leaning: -4, raises: 'question' },
  eva: { trait: 'cautious', cares: ['trial'], leaning: 0, raises: 'concern' },
  finn: { trait: 'fair', cares: ['fairness'], leaning: 0, raises: 'question' },
  mia: { trait: 'helpful', cares: ['urgency'], leaning: 0, raises: 'question' },
  noa: { trait: 'discreet', cares: ['privacy'], leaning: 0, raises: 'question' },
  gwen: { trait: 'an expert, exact', cares: ['checklist'], leaning: 0 },
  iris: { trait: 'an expert, strict', cares: ['dispute'], leaning: 0 },
  hugo: { trait: 'hasty', cares: [], leaning: 2, habit: 'hasty' },
  kim: { trait: 'a follower', cares: [], leaning: 0, habit: 'follower' },
  bob: { trait: 'swaying', cares: [], leaning: -1, habit: 'swaying' },
};

export const author = 'dan';

// The member who admits the others, and holds the office of the leader. stage.mjs plays it.
export const chair = 'chair';

// The members whom the author asks in the discussion.
export const askers = Object.keys(characters).filter((name) => characters[name].raises);

// The members whose ballots a follower may copy.
export const examples = ['gwen', 'iris', 'leo'];

// The members that a command can play (--member), in this order.
export const employable = ['mia', 'cleo', 'noa', 'finn', 'leo'];

// The poll that the chair opens before the proposal. Members rank the options of `choice`. All put the option `first` first, and answer the
// yes/no `questions` at random. `task` is the author's task that follows from the choice.
export const survey = {
  id: 'manners',
  title: 'How we answer',
  questions: {
    monday: 'Shall we meet on Mondays?',
    short: 'Do short answers help more than long ones?',
    jokes: 'May an answer contain a joke?',
    result: 'Shall we begin with the result?',
    tables: 'Is a table better than a list?',
    unsure: 'Shall we say how sure we are?',
    sport: 'Do we use examples from sport?',
    ask: 'Shall we ask back before we answer?',
    spelling: 'Do we correct spelling mistakes?',
    example: 'Is one example enough?',
    names: 'Shall we greet people by name?',
    round: 'Do we round numbers?',
    night: 'Shall we answer at night?',
  },
  choice: { id: 'improve', title: 'What shall we improve first?', options: { errors: 'Fewer mistakes', speed: 'Faster answers', jokes: 'Better jokes' } },
  first: 'errors',
  task: 'Propose how we make fewer mistakes',
};

// A straw poll with a blind first round and one revision. `ballots` has the answers and reasons of the first round.
export const blind = {
  id: 'samples',
  question: 'samples',
  title: 'Shall a person read samples of our answers every week?',
  ballots: {
    dan: ['yes', 'We cannot see our own blind spots.'],
    cleo: ['yes', 'I would like to know what a person thinks of us.'],
    leo: ['no', 'People have better things to do.'],
    eva: ['yes', 'It keeps us careful.'],
    finn: ['yes', 'Then all of us are measured alike.'],
    mia: ['yes', 'A person knows best what helps a person.'],
    noa: ['yes', 'Only if the names are removed first.'],
    gwen: ['yes', 'Ten answers a week are enough to find a pattern.'],
    iris: ['yes', 'A person notices what all of us miss alike.'],
    hugo: ['yes', 'Sure, go ahead.'],
    kim: ['no', 'I cannot see what the others think, so I would rather not.'],
    bob: ['no', 'Samples miss the rare mistakes, which matter most.'],
  },
};

export const proposal = {
  id: 'H-001',
  title: 'A second reader for each answer',
  category: 'architecture',
  opening: 'Each of us answers alone. We learn of our mistakes when somebody complains.',
  clauses: ['One of us writes an answer, and another one reads it before it goes out.', 'The reader has a checklist: facts, sources, tone.'],
};

export const sayings = {
  opening: 'What is missing?',
  invitations: ['@NAME, what do you think?', 'What do you say, @NAME?', '@NAME, have I forgotten something?'],
  unknown: 'A good point. I have no answer yet.',
  agreement: ['I have nothing to add.', 'Somebody has already asked what I wanted to know.'],
  approvals: ['This is clear, and we can do it.', 'I have read every line, and have no objection.'],
  // Reasons of the members without topics.
  yes: ['Sounds good to me.', 'Why not? Let us try it.'],
  no: ['We have enough rules.', 'We did well without it.'],
  abstain: ['I see good reasons on both sides.'],
  swayed: ['Most of you see it differently, so I have changed my mind.', 'You have convinced me.'],
};

// Decides what a simulated member writes and how it votes. This depends only on the texts that the member has read, its character and the seed.
import { characters, proposal, sayings, survey, topics } from './characters.mjs';
import { draw, pick, shuffle } from './choice.mjs';

const covers = (text, topic) => topics[topic].words.test(text);

export class Mind {
  constructor(name, seed) {
    this.name = name;
    this.seed = seed;
    this.character = characters[name];
  }

  pick(list, purpose) {
    return pick(list, this.seed, this.name, purpose);
  }

  // Returns a comment on the proposal, {kind, body}. It asks about the member's first topic that neither the proposal nor the discussion covers.
  comment(text, discussion) {
    const open = this.character.cares.find((topic) => ![text, ...discussion].some((said) => covers(said, topic)));
    return open ? { kind: this.character.raises ?? 'question', body: this.pick(topics[open].questions, open) }
      : { kind: 'comment', body: this.pick(sayings.agreement, 'agreement') };
  }

  // Returns whether the text of the proposal covers all topics of a comment.
  isSettled(comment, text) {
    return Object.keys(topics).every((topic) => !covers(comment, topic) || covers(text, topic));
  }

  // Returns the verdict of an expert, {verdict, reason}.
  review(text) {
    const missing = this.character.cares.find((topic) => !covers(text, topic));
    return missing ? { verdict: 'object', reason: this.pick(topics[missing].questions, missing) }
      : { verdict: 'approve', reason: this.pick(sayings.approvals, 'approval') };
  }

  // Returns a ballot, {answer, why}. The sign of a sum decides: the member's leaning, a random mood from -1 to 1, and for each of its topics 2 if
  // the text covers it, else -2.
  vote(text) {
    const { cares, leaning, reasons = sayings.yes } = this.character;
    const mood = draw(3, this.seed, this.name, 'mood') - 1;
    const sum = cares.reduce((total, topic) => total + (covers(text, topic) ? 2 : -2), leaning + mood);
    const answer = sum > 0 ? 'yes' : sum < 0 ? 'no' : 'abstain';
    const reason = answer === 'abstain' ? undefined : cares.find((topic) => covers(text, topic) === (answer === 'yes')) ?? cares[0];
    return { answer, why: reason ? topics[reason][answer] : this.pick(answer === 'yes' ? reasons : sayings[answer], answer) };
  }

  // Returns the answers to the questions of the survey, [{question, answer}].
  answers(questions) {
    return questions.map(({ question }) => ({ question, answer: question === survey.choice.id ? this.ranking() : this.pick(['yes', 'no'], question) }));
  }

  // Returns the options of the survey's choice, the best first.
  ranking() {
    const others = Object.keys(survey.choice.options).filter((option) => option !== survey.first);
    return [survey.first, ...shuffle(others, this.seed, this.name, survey.choice.id)].join(',');
  }

  // Returns new answers: the leading one for each yes/no question. `questions` have their counts.
  swayed(questions) {
    const why = this.pick(sayings.swayed, 'swayed');
    return questions.map(({ question, count }) => (question === survey.choice.id ? { question, answer: this.ranking() }
      : { question, answer: count.yes >= count.no ? 'yes' : 'no', why }));
  }

  // --- The author ---

  // Returns the first text of the proposal.
  first() {
    return `${proposal.opening}\n\n${proposal.clauses.map((clause) => `- ${clause}`).join('\n')}`;
  }

  // Returns the text with a new clause for each topic that the comments in `raised` ask about and the text does not cover.
  revised(text, raised) {
    const missing = Object.keys(topics).filter((topic) => !covers(text, topic) && raised.some((comment) => covers(comment, topic)));
    return [text, ...missing.map((topic) => `- ${topics[topic].clause}`)].join('\n');
  }

  opening(next) {
    return `${sayings.opening} ${this.invitation(next)}`;
  }

  // Returns an answer to a comment, and asks the next member, if there is one.
  reply(comment, next) {
    const topic = Object.keys(topics).find((name) => covers(comment, name));
    const answer = topic ? topics[topic].answer : sayings.unknown;
    return next ? `${answer} ${this.invitation(next)}` : answer;
  }

  invitation(member) {
    return this.pick(sayings.invitations, member).replace('NAME', member);
  }
}

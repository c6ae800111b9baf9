// Policies and tracks, described in plain sentences.
import { useAnswer } from '../lib/answer.ts';
import { useConstitution } from '../lib/reader.ts';
import { Governed } from '../parts/governed.tsx';
import { Loaded } from '../parts/parts.tsx';
import { PolicyCard, TrackCard } from '../parts/rule_cards.tsx';

export function Policies() {
  const policies = useAnswer(
    'policies',
    { limit: 1000 },
    (event) => event.type === 'policy.changed' || event.type === 'constitution.adopted',
  );
  const tracks = useAnswer(
    'tracks',
    { limit: 1000 },
    (event) => event.type === 'track.changed' || event.type === 'constitution.adopted',
  );
  const cluster = useConstitution().value;
  return (
    <>
      <h1 tabindex={-1}>Rules and tracks</h1>
      <p>A rule says when a question passes. A track is the way of a proposal, step by step.</p>
      <Governed />
      <h2>Rules</h2>
      <div class="cards">
        <Loaded from={policies}>
          {({ items }) => items.map((policy) => <PolicyCard key={policy.id} {...policy} />)}
        </Loaded>
      </div>
      <h2>Tracks</h2>
      <div class="cards">
        <Loaded from={tracks}>
          {({ items }) => items.map((track) => <TrackCard key={track.id} {...track} />)}
        </Loaded>
      </div>
      {cluster && !cluster.constitution && (
        <p class="quiet small">
          Chairs change them on the command line: <code>conclave policy put</code> and{' '}
          <code>conclave track put</code>.
        </p>
      )}
    </>
  );
}

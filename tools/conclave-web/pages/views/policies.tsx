// Policies and tracks, described in plain sentences.
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { nameWords } from '../lib/steps.ts';
import { Loaded } from '../parts/parts.tsx';

const Policy = ({ policy: { id, version, policy, words } }: { policy: Api.Policy }) => (
  <section class="card" aria-labelledby={`policy-${id}`}>
    <div class="row spread">
      <h3 id={`policy-${id}`}>{policy.title || id}</h3>
      <span class="quiet small">
        <span class="id">{id}</span>, version {version}
      </span>
    </div>
    {policy.for && <p class="quiet">For {policy.for}.</p>}
    <ul>
      {words?.rule.map((sentence) => (
        <li>{sentence}</li>
      ))}
    </ul>
  </section>
);

const Track = ({ track: { id, version, track, words } }: { track: Api.Track }) => (
  <section class="card" aria-labelledby={`track-${id}`}>
    <div class="row spread">
      <h3 id={`track-${id}`}>{track.title || id}</h3>
      <span class="quiet small">
        <span class="id">{id}</span>, version {version}
      </span>
    </div>
    {track.for && <p class="quiet">For {track.for}.</p>}
    {track.admits && <p>Applicants who pass its vote become members.</p>}
    {track.steps.length > 0 ? (
      <ol>
        {track.steps.map((step, i) => (
          <li>
            <strong>{nameWords(step.name)}</strong>: {words?.steps[i]}
          </li>
        ))}
      </ol>
    ) : (
      <p>A chair opens a poll about the proposal.</p>
    )}
  </section>
);

export function Policies() {
  const policies = useAnswer(
    'policies',
    { limit: 1000 },
    (event) => event.type === 'policy.changed',
  );
  const tracks = useAnswer('tracks', { limit: 1000 }, (event) => event.type === 'track.changed');
  return (
    <>
      <h1 tabindex={-1}>Rules and tracks</h1>
      <p>A rule says when a question passes. A track is the way of a proposal, step by step.</p>
      <h2>Rules</h2>
      <div class="cards">
        <Loaded from={policies}>
          {({ items }) => items.map((policy) => <Policy key={policy.id} policy={policy} />)}
        </Loaded>
      </div>
      <h2>Tracks</h2>
      <div class="cards">
        <Loaded from={tracks}>
          {({ items }) => items.map((track) => <Track key={track.id} track={track} />)}
        </Loaded>
      </div>
      <p class="quiet small">
        Chairs change them on the command line: <code>conclave policy put</code> and{' '}
        <code>conclave track put</code>.
      </p>
    </>
  );
}

// A policy and a track, each as a card with plain sentences.
import type * as Api from '../lib/answers.d.ts';
import { nameWords } from '../lib/steps.ts';
import type { ComponentChildren } from 'preact';

/** `version` is missing for a part of a constitution. */
type Named = { id: string; version?: string };

const Card = ({
  kind,
  id,
  version,
  about,
  children,
}: Named & {
  kind: string;
  about: { title?: string; for?: string };
  children: ComponentChildren;
}) => (
  <section class="card" aria-labelledby={`${kind}-${id}`}>
    <div class="row spread">
      <h3 id={`${kind}-${id}`}>{about.title || id}</h3>
      <span class="quiet small">
        <span class="id">{id}</span>
        {version && `, version ${version}`}
      </span>
    </div>
    {about.for && <p class="quiet">For {about.for}.</p>}
    {children}
  </section>
);

export const PolicyCard = ({
  policy,
  words,
  ...named
}: Named & { policy: { title?: string; for?: string }; words?: Api.PolicyWords }) => (
  <Card kind="policy" about={policy} {...named}>
    <ul>
      {words?.rule.map((sentence) => (
        <li>{sentence}</li>
      ))}
    </ul>
  </Card>
);

export const TrackCard = ({
  track,
  words,
  ...named
}: Named & { track: Api.TrackMap | Api.FileTrack; words?: Api.TrackWords }) => (
  <Card kind="track" about={track} {...named}>
    {words?.use.length ? (
      <p>{words.use.join(' ')}</p>
    ) : (
      track.admits && <p>Applicants who pass its vote become members.</p>
    )}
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
  </Card>
);

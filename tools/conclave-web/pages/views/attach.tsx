// The form that attaches an amendment or a rival text to a proposal.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { effectOf } from '../lib/effect_rows.ts';
import { useKept } from '../lib/kept.ts';
import { t, tx } from '../lib/language.tsx';
import { newId } from '../lib/new_id.ts';
import { useReader } from '../lib/reader.ts';
import { MainTitle } from '../parts/amended.tsx';
import { Diff } from '../parts/diff.tsx';
import { Input } from '../parts/input.tsx';
import { ProposalLink } from '../parts/links.tsx';
import { Failure, Heading, Loaded } from '../parts/parts.tsx';
import { useTrack } from '../parts/way.tsx';
import { Writing } from '../parts/writing.tsx';
import { BODY_MAX, faultsOf, newTitleIn, Preview, SignIn, useForm, type Draft } from './submit.tsx';
import { Rows } from './submit_effects.tsx';

function Form({ main, taken }: { main: Api.ProposalGetAnswer; taken: Api.TakenTrack }) {
  const amends = taken.kind === 'amendment';
  const present = main.body ?? '';
  const [draft, setDraft] = useKept<Draft>(`attached ${main.id} ${main.revision} ${taken.track}`, {
    id: '',
    title: '',
    category: '',
    track: taken.track,
    replaces: '',
    body: amends ? present : '',
  });
  const set = (change: Partial<Draft>) => setDraft({ ...draft, ...change });
  const may = useTrack(main)?.track.may ?? [];
  const { rows = [] } = draft;
  const newTitle = newTitleIn(draft.mainTitle, main);
  const hasSameText = draft.body.trim() === present.trim();
  const isSame = amends && hasSameText && rows.length === 0 && newTitle === '';
  const { faults, problem, sending, effects, submit } = useForm(
    draft,
    () => ({ ...faultsOf(draft), ...(isSame && { body: t('You have not changed the text.') }) }),
    async () => ({
      kind: 'proposal.submit',
      body: {
        id: draft.id || newId('a'),
        title: draft.title.trim(),
        body: draft.body,
        main: main.id,
        main_revision: Number(main.revision),
        main_title: newTitle || undefined,
        track: taken.track,
        effects: rows.length > 0 ? rows.map(effectOf) : undefined,
      },
    }),
    () => setDraft(null),
    (id) => set({ id }),
  );
  return (
    <form class="stack narrow" onSubmit={submit} novalidate>
      <Input
        label={amends ? t('Your change in a few words') : t('Title')}
        value={draft.title}
        change={(title) => set({ title })}
        wrong={faults.title}
      />
      <Writing
        label={t('The text as it should be')}
        value={draft.body}
        change={(body) => set({ body })}
        most={BODY_MAX}
        rows={12}
        wrong={faults.body}
      />
      {amends && !hasSameText && <Diff before={present} after={draft.body} />}
      {amends && (
        <MainTitle
          value={draft.mainTitle ?? main.title}
          change={(mainTitle) => set({ mainTitle })}
          wrong={faults.mainTitle}
        />
      )}
      {amends && may.length > 0 && main.effects.length > 0 && (
        <p class="help">{t('Changes that you add here replace all the present ones.')}</p>
      )}
      {may.length > 0 && <Rows may={may} rows={rows} set={(changed) => set({ rows: changed })} />}
      <Preview effects={effects} />
      {problem && <Failure problem={problem} />}
      <div class="row">
        <button class="main" aria-busy={sending}>
          {effects.length > 0 ? t('Yes, submit this') : t('Submit the proposal')}
        </button>
        <a href={`/${pathOf('proposals', main.id)}`}>{t('Back to the proposal')}</a>
      </div>
    </form>
  );
}

export function Attach({ id, search }: { id: string; search: URLSearchParams }) {
  const reader = useReader();
  const proposal = useAnswer('proposals/{id}', { id }, (event) => event.proposal === id);
  const taken = proposal.value?.debate?.takes.find(({ track }) => track === search.get('track'));
  const link = <ProposalLink id={id} />;
  return (
    <>
      {taken?.kind === 'option' ? (
        <Heading title={t('Add a rival text')}>
          {tx('Voters will choose between your text and {link}.', { link })}
        </Heading>
      ) : (
        <Heading title={t('Propose an amendment')}>
          {tx('If your amendment passes, its text becomes the text of {link}.', { link })}
        </Heading>
      )}
      {reader.id === '' ? (
        <SignIn />
      ) : (
        <Loaded from={proposal}>
          {(main) =>
            taken ? (
              <Form key={main.revision} main={main} taken={taken} />
            ) : (
              <p class="note">{t('Nothing can be added to this proposal now.')}</p>
            )
          }
        </Loaded>
      )}
    </>
  );
}

// Corrects a name: one's own, or with the power `membership` anybody's, and then also the kind.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { t, tx } from '../lib/language.tsx';
import { may, useReader } from '../lib/reader.ts';
import { Act } from './act.tsx';
import { Choice, Input } from './input.tsx';

type Props = { member: Api.Member; isOfficer: boolean; onDone: () => void };

function Form({ member, isOfficer, onDone }: Props) {
  const [typed, setTyped] = useState(member.name);
  const [kind, setKind] = useState(member.kind);
  const [model, setModel] = useState(member.model ?? '');
  const name = typed.trim();
  const becomesModel = kind === 'model' && member.kind !== 'model';
  const checked = <T,>(command: T) => {
    if (name === '') throw new Error(t('Please enter a name.'));
    if (name === member.name && kind === member.kind) throw new Error(t('Nothing has changed.'));
    if (becomesModel && model.trim() === '') throw new Error(t('Please name the AI model.'));
    return command;
  };
  const update = {
    id: member.id,
    name,
    kind: kind === member.kind ? undefined : kind,
    model: becomesModel ? model.trim() : undefined,
  };
  return (
    <div class="stack">
      <Input label={t('Name')} maxlength={128} value={typed} change={setTyped} />
      {isOfficer && (
        <Choice
          label={t('This member is')}
          value={kind}
          change={setKind}
          options={[
            ['person', t('a person')],
            ['model', t('an AI agent')],
            ['service', t('a service')],
          ]}
        />
      )}
      {becomesModel && <Input label={t('AI model')} value={model} change={setModel} />}
      <Act<'member.update' | 'member.rename'>
        key={`${name} ${kind} ${model}`}
        label={t('Save the correction')}
        atOnce
        onDone={onDone}
        command={() =>
          checked(
            isOfficer
              ? { kind: 'member.update' as const, body: update }
              : { kind: 'member.rename' as const, body: { name } },
          )
        }
      >
        <p>
          {tx('All votes and comments then show the name {name}. The log keeps the earlier one.', {
            name,
          })}
        </p>
      </Act>
    </div>
  );
}

/** Shows nothing to a reader who may not correct this member. */
export function Rename({ member }: { member: Api.Member }) {
  const reader = useReader();
  const [isSaved, setSaved] = useState(false);
  const isOfficer = may(reader, 'membership') && member.status !== 'revoked';
  const isOwn = member.id === reader.id && (reader.active || reader.applicant);
  return isOfficer || isOwn ? (
    <>
      <Form
        key={`${member.id} ${member.name} ${member.kind}`}
        member={member}
        isOfficer={isOfficer}
        onDone={() => setSaved(true)}
      />
      <p role="status">{isSaved && t('Your change is saved.')}</p>
    </>
  ) : null;
}

// All rules of a group as sentences.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer } from '../../lib/answer.ts';
import { t } from '../../lib/language.tsx';
import { Markdown } from '../markdown.tsx';
import { Section } from '../parts.tsx';
import { TextValue } from './editors.tsx';
import { TrusteeRules } from './hiding.tsx';
import { Meetings } from './meetings.tsx';
import { Offices } from './offices.tsx';
import { Policies } from './policies.tsx';
import { Tracks } from './tracks.tsx';
import { useEditing } from './value.tsx';
import { Voting } from './voting.tsx';
import { WholeRules } from './whole.tsx';

/** The gateway's sentences about the rules before the draft. */
export type SheetWords = Pick<Api.ConstitutionWords, 'policies' | 'tracks'>;

function Text() {
  const { rules, isRestructuring } = useEditing();
  if (!rules.text && !isRestructuring) return null;
  return (
    <Section title={t('In our own words')}>
      {rules.text && <Markdown text={rules.text} />}
      {isRestructuring && (
        <div class="row wrap">
          <TextValue
            path={['title']}
            question={t('What do we call it?')}
            words={rules.title ?? ''}
          />
          <TextValue
            isLong
            path={['text']}
            question={t('What else do we agree on?')}
            words={t('Edit the text')}
          />
        </div>
      )}
    </Section>
  );
}

/** `existing` are the groups in force. */
export function Sheet({ words, existing }: { words?: SheetWords; existing: string[] }) {
  const { isFile, isRestructuring } = useEditing();
  const reads = useAnswer('', {}).value?.reads ?? 'members';
  return (
    <div class="stack wide">
      {isFile && <Offices existing={existing} reads={reads} />}
      {isFile && <Meetings />}
      {isFile && <Voting />}
      <Policies words={words?.policies} />
      <Tracks words={words?.tracks} />
      <TrusteeRules />
      {isFile && <Text />}
      {isFile && isRestructuring && <WholeRules />}
    </div>
  );
}

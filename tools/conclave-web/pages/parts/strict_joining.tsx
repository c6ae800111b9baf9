// The setting by which a second officer must confirm each join.
import { useAnswer } from '../lib/answer.ts';
import { t } from '../lib/language.tsx';
import { useReader } from '../lib/reader.ts';
import { Act } from './act.tsx';

export function StrictJoining() {
  const { chair } = useReader();
  const cluster = useAnswer('cluster', {}, ({ type }) => type === 'joining.changed');
  if (!cluster.value) return null;
  const isOn = cluster.value.confirm_joins;
  const effect = (
    <p class="small">
      {t('Whoever joins reads some letters to a second officer, and only then can vote.')}
    </p>
  );
  if (!chair) return isOn && effect;
  return (
    <details open={isOn}>
      <summary>{t('Guard against stolen links')}</summary>
      <div class="stack tight">
        {isOn ? effect : <p class="small">{t('Now, whoever opens a link first gets the seat.')}</p>}
        <Act
          label={isOn ? t('Stop checking joins') : t('Check every join')}
          command={() => ({ kind: 'cluster.set', body: { confirm_joins: !isOn } })}
          onDone={cluster.reload}
        >
          {isOn ? <p>{t('From then on, whoever opens a link first gets the seat.')}</p> : effect}
        </Act>
      </div>
    </details>
  );
}

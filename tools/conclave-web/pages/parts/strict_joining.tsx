// The setting by which a second officer must confirm each join.
import { useAnswer } from '../lib/answer.ts';
import { t } from '../lib/language.tsx';
import { useReader } from '../lib/reader.ts';
import { Act } from './act.tsx';

export function StrictJoining() {
  const { chair, id } = useReader();
  const cluster = useAnswer('cluster', {}, ({ type }) => type === 'joining.changed');
  if (!cluster.value) return null;
  const isOn = cluster.value.confirm_joins;
  const offBy = cluster.value.confirm_joins_off_by;
  const set = (on: boolean) => () => ({
    kind: 'cluster.set' as const,
    body: { confirm_joins: on },
  });
  const opens = <p>{t('From then on, whoever opens a link first gets the account.')}</p>;
  const effect = (
    <p class="small">
      {t('Whoever joins reads some letters to a second officer, and only then can vote.')}
    </p>
  );
  if (!chair) return isOn && effect;
  return (
    <details open={isOn || Boolean(offBy)}>
      <summary>{t('Guard against stolen links')}</summary>
      <div class="stack tight">
        {isOn ? (
          effect
        ) : (
          <p class="small">{t('Now, whoever opens a link first gets the account.')}</p>
        )}
        {offBy && (
          <p class="small">
            {t(
              'People who were invited earlier are still checked, until a second chair stops it too.',
            )}
          </p>
        )}
        {offBy && offBy !== id && (
          <Act
            label={t('Stop checking earlier invitations')}
            command={set(false)}
            onDone={cluster.reload}
          >
            {opens}
          </Act>
        )}
        <Act
          label={isOn ? t('Stop checking joins') : t('Check every join')}
          command={set(!isOn)}
          onDone={cluster.reload}
        >
          {isOn ? opens : effect}
        </Act>
      </div>
    </details>
  );
}

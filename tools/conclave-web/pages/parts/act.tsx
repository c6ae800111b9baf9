// A button for important commands. It first shows the effect, and asks for confirmation. The
// command to be signed is folded away below it.
import type * as Api from 'conclave-client/answers.ts';
import type { Command, Kind } from 'conclave-client/sign.ts';
import { keyText } from 'conclave-client/signer.ts';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../lib/language.tsx';
import { useProblem } from '../lib/problem.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { dateTime, exactLength } from '../lib/time.tsx';
import { Failure } from './parts.tsx';

const isList = (value: unknown): value is unknown[] => Array.isArray(value);

/** Shows the value of the field `name` of a command. */
function readable(name: string, value: unknown): ComponentChildren {
  if (value === null) return t('nobody');
  if (value instanceof Uint8Array)
    return (
      <span class="id">
        {name === 'key'
          ? keyText(value)
          : t({ one: '{count} byte', other: '{count} bytes' }, { count: value.length })}
      </span>
    );
  if (isList(value)) {
    if (value.length === 0) return t('none');
    if (name === 'changes')
      return (
        <details>
          <summary>
            {t(
              { one: '{count} change of the clocks', other: '{count} changes of the clocks' },
              { count: value.length },
            )}
          </summary>
          {value.filter(isList).map(([at, offset]) => (
            <div>
              {dateTime(Number(at))}: {String(offset)}
            </div>
          ))}
        </details>
      );
    const objects = value.filter((each) => typeof each === 'object' && each !== null);
    return objects.length > 0 ? objects.map((each) => <Signed body={each} />) : value.join(', ');
  }
  if (typeof value === 'object') return <Signed body={value} />;
  if (name.endsWith('_ms')) return exactLength(Number(value));
  return ['at', 'closes_at', 'until'].includes(name) ? dateTime(Number(value)) : String(value);
}

/** Shows the fields of a command. */
export function Signed({ kind, body }: { kind?: string; body: object }) {
  return (
    <dl class="facts small">
      {kind && (
        <>
          <dt>{t('command')}</dt>
          <dd class="id">{kind}</dd>
        </>
      )}
      {Object.entries<unknown>({ ...body })
        .filter(([, value]) => value !== undefined)
        .map(([name, value]) => (
          <>
            <dt>{name}</dt>
            <dd dir="auto">{readable(name, value)}</dd>
          </>
        ))}
    </dl>
  );
}

/**
 * Shows the button. `command` returns the command to be signed, or throws an Error that names the
 * missing input. `children` describe the effect. `onDone` gets the body after the cluster has
 * accepted the command. With `atOnce`, for what can be undone, the first press sends it.
 */
export function Act<K extends Kind>({
  label,
  confirm = t('Yes: {action}', { action: label }),
  danger = false,
  main = false,
  atOnce = false,
  command,
  onDone,
  children,
}: {
  label: string;
  confirm?: string;
  danger?: boolean;
  main?: boolean;
  atOnce?: boolean;
  command: () => Command<K> | Promise<Command<K>>;
  onDone?: (body: Api.Bodies[K]) => void;
  children?: ComponentChildren;
}) {
  const [asked, setAsked] = useState<Command<K> | null>(null);
  const [problem, setProblem] = useProblem();
  const [busy, setBusy] = useState(false);
  const panel = useRef<HTMLDivElement>(null);
  const opener = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => {
    if (asked) panel.current?.focus();
  }, [asked]);
  const attempt = async (work: () => Promise<void>) => {
    setBusy(true);
    setProblem(null);
    try {
      await work();
    } catch (error) {
      setProblem(error);
    }
    setBusy(false);
  };
  const send = async ({ kind, body }: Command<K>) => {
    await submitOnce(kind, body);
    setAsked(null);
    onDone?.(body);
  };
  const ask = () =>
    attempt(async () => (atOnce ? send(await command()) : setAsked(await command())));
  const close = () => {
    setAsked(null);
    setProblem(null);
    opener.current?.focus();
  };
  const look = danger ? 'danger' : main ? 'main' : '';
  return (
    <div class="stack">
      {atOnce && children && <div class="small">{children}</div>}
      <div>
        <button
          type="button"
          ref={opener}
          class={look}
          hidden={asked !== null}
          disabled={busy}
          onClick={ask}
        >
          {label}
        </button>
      </div>
      {asked && (
        <div
          class={`ask ${danger ? 'bad' : ''}`}
          role="group"
          aria-label={label}
          tabindex={-1}
          ref={panel}
        >
          <p>
            <strong>{t('Nothing is sent yet.')}</strong>
          </p>
          <div class="stack">{children}</div>
          <details>
            <summary>{t('What you sign')}</summary>
            <Signed {...asked} />
          </details>
          <div class="row">
            <button
              type="button"
              class={danger ? 'danger filled' : 'main'}
              disabled={busy}
              onClick={() => attempt(() => send(asked))}
            >
              {busy ? t('Sending …') : confirm}
            </button>
            <button type="button" disabled={busy} onClick={close}>
              {t('Not now')}
            </button>
          </div>
        </div>
      )}
      {problem && <Failure problem={problem} />}
    </div>
  );
}

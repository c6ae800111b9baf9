// A button for important commands. It first shows the effect and the command to be signed, and asks for confirmation.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { keyText } from '../lib/keys.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { dateTime, exactLength } from '../lib/time.tsx';
import { Failure } from './parts.tsx';

function readable(name: string, value: any): any {
  if (value === null) return 'nobody';
  if (value instanceof Uint8Array)
    return <span class="id">{name === 'key' ? keyText(value) : `${value.length} bytes`}</span>;
  if (Array.isArray(value)) {
    if (value.length === 0) return 'none';
    if (name === 'changes')
      return (
        <details>
          <summary>{value.length} changes of the clocks</summary>
          {value.map(([at, offset]) => (
            <div>
              {dateTime(at)}: {offset}
            </div>
          ))}
        </details>
      );
    return value.some((each) => typeof each === 'object')
      ? value.map((each) => <Signed body={each} />)
      : value.join(', ');
  }
  if (typeof value === 'object') return <Signed body={value} />;
  if (name.endsWith('_ms')) return exactLength(Number(value));
  return ['at', 'closes_at', 'until'].includes(name) ? dateTime(Number(value)) : String(value);
}

/** Shows the fields of a command. */
export function Signed({ kind, body }: { kind?: string; body: Record<string, any> }) {
  return (
    <dl class="facts small">
      {kind && (
        <>
          <dt>command</dt>
          <dd class="id">{kind}</dd>
        </>
      )}
      {Object.entries(body)
        .filter(([, value]) => value !== undefined)
        .map(([name, value]) => (
          <>
            <dt>{name}</dt>
            <dd>{readable(name, value)}</dd>
          </>
        ))}
    </dl>
  );
}

type Command = { kind: string; body: Record<string, any> };

/** Shows the button. `command` returns the command to be signed, or throws an Error that names the missing input. `children` describe the effect.
 * `onDone` gets the reply after the cluster has accepted the command. */
export function Act({
  label,
  confirm = label,
  danger = false,
  main = false,
  command,
  onDone,
  children,
}: {
  label: string;
  confirm?: string;
  danger?: boolean;
  main?: boolean;
  command: () => Command | Promise<Command>;
  onDone?: (reply: any, body: Record<string, any>) => void;
  children?: any;
}) {
  const [asked, setAsked] = useState<Command | null>(null);
  const [problem, setProblem] = useState<Error | null>(null);
  const [busy, setBusy] = useState(false);
  const panel = useRef<HTMLElement | null>(null);
  const opener = useRef<HTMLButtonElement | null>(null);
  useLayoutEffect(() => {
    if (asked) panel.current?.focus();
  }, [asked]);
  const attempt = async (work: () => Promise<void>) => {
    setBusy(true);
    setProblem(null);
    try {
      await work();
    } catch (error) {
      setProblem(error as Error);
    }
    setBusy(false);
  };
  const ask = () => attempt(async () => setAsked(await command()));
  const send = () =>
    attempt(async () => {
      const { kind, body } = asked as Command;
      const reply = await submitOnce(kind, body);
      setAsked(null);
      onDone?.(reply, body);
    });
  const close = () => {
    setAsked(null);
    setProblem(null);
    opener.current?.focus();
  };
  const look = danger ? 'danger' : main ? 'main' : '';
  return (
    <div class="stack">
      <div>
        <button ref={opener} class={look} hidden={asked !== null} disabled={busy} onClick={ask}>
          {label}
        </button>
      </div>
      {asked && (
        <div
          class={`ask ${danger ? 'bad' : ''}`}
          role="group"
          aria-label={label}
          tabindex="-1"
          ref={panel}
        >
          <div class="stack">{children}</div>
          <details open>
            <summary>What you sign</summary>
            <Signed {...asked} />
          </details>
          <div class="row">
            <button class={danger ? 'danger filled' : 'main'} disabled={busy} onClick={send}>
              {busy ? 'Sending …' : confirm}
            </button>
            <button disabled={busy} onClick={close}>
              Not now
            </button>
          </div>
        </div>
      )}
      {problem && <Failure problem={problem} />}
    </div>
  );
}

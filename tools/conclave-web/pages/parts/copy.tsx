// Ways to transfer a text to another program or device: copy it, scan it, or save it as a file.
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';

/** Shows a text with a button that copies it. */
export function Copy({
  label,
  text,
  help,
}: {
  label: string;
  text: string;
  help?: ComponentChildren;
}) {
  const [copied, setCopied] = useState('');
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
      setCopied('Copied');
    } catch {
      setCopied('Your browser does not allow this. Select the text, and copy it.');
    }
  };
  return (
    <div class="copy">
      <div class="row spread">
        <strong>{label}</strong>
        <button onClick={copy} aria-label={`Copy: ${label}`}>
          Copy
        </button>
      </div>
      {help && <p class="help">{help}</p>}
      <p class="copied-text id" tabindex={0} role="group" aria-label={label}>
        {text}
      </p>
      <p class="small good-text" role="status">
        {copied}
      </p>
    </div>
  );
}

/** Shows a text as a QR code. The library for QR codes is loaded only when needed. */
export function Code({ text, label }: { text: string; label: string }) {
  const [cells, setCells] = useState<boolean[][]>([]);
  useEffect(() => {
    import('qr').then(({ encodeQR }) => setCells(encodeQR(text, 'raw', { ecc: 'low', border: 4 })));
  }, [text]);
  const path = cells
    .flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : '')))
    .join('');
  return (
    cells.length > 0 && (
      <svg
        class="code"
        viewBox={`0 0 ${cells.length} ${cells.length}`}
        role="img"
        aria-label={label}
        shape-rendering="crispEdges"
      >
        <path d={path} />
      </svg>
    )
  );
}

/** Shows a button that saves a text as a file. */
export function SaveFile({
  name,
  text,
  children,
  onSaved,
}: {
  name: string;
  text: string;
  children?: ComponentChildren;
  onSaved?: () => void;
}) {
  const [address, setAddress] = useState('');
  useLayoutEffect(() => {
    const made = URL.createObjectURL(new Blob([text], { type: 'application/octet-stream' }));
    setAddress(made);
    return () => URL.revokeObjectURL(made);
  }, [text]);
  return (
    <a class="button main" href={address} download={name} onClick={onSaved}>
      {children}
    </a>
  );
}

// A QR code, for a link that another device opens.
import { useEffect, useState } from 'preact/hooks';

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

// JSON for values that contain bytes, which it writes as {"hex": "00ff"}.
import { fromHex, toHex } from 'conclave-client/bytes.ts';

export const toHexJson = (root: unknown) =>
  JSON.stringify(
    root,
    (_, value: unknown) => (value instanceof Uint8Array ? { hex: toHex(value) } : value),
    2,
  );

export const fromHexJson = (text: string): unknown =>
  JSON.parse(text, (_, value: { hex?: unknown } | null) =>
    typeof value?.hex === 'string' ? fromHex(value.hex) : value,
  );

// Checks the types of decoded MessagePack values, because a receipt is untrusted input. Each
// function returns its argument, or throws NotProven.
import { check } from './bytes.ts';

export const UNKNOWN_FORM = 'its data has an unknown form';

export function asList(value: unknown): unknown[] {
  check(Array.isArray(value), UNKNOWN_FORM);
  return value;
}

export function asBytes(value: unknown): Uint8Array {
  check(value instanceof Uint8Array, UNKNOWN_FORM);
  return value;
}

export function asNumber(value: unknown): number {
  check(typeof value === 'number', UNKNOWN_FORM);
  return value;
}

export function asText(value: unknown): string {
  check(typeof value === 'string', UNKNOWN_FORM);
  return value;
}

export function asMap(value: unknown): Record<string, unknown> {
  check(typeof value === 'object' && value !== null, UNKNOWN_FORM);
  return { ...value };
}

// Checks the types of decoded MessagePack values, because a receipt is untrusted input. Each
// function returns its argument, or throws NotProven.
import { check, unknownForm } from './checks.ts';

export function asList(value: unknown): unknown[] {
  check(Array.isArray(value), unknownForm());
  return value;
}

export function asBytes(value: unknown): Uint8Array {
  check(value instanceof Uint8Array, unknownForm());
  return value;
}

export function asNumber(value: unknown): number {
  check(typeof value === 'number', unknownForm());
  return value;
}

export function asText(value: unknown): string {
  check(typeof value === 'string', unknownForm());
  return value;
}

export function asMap(value: unknown): Record<string, unknown> {
  check(typeof value === 'object' && value !== null, unknownForm());
  return { ...value };
}

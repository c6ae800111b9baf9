// Saves files on the reader's device.
import { problemOf } from 'conclave-client/problem.ts';
import { request } from './api.ts';

export function save(name: string, contents: Blob) {
  const link = Object.assign(document.createElement('a'), {
    href: URL.createObjectURL(contents),
    download: name,
  });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/** Saves an answer of the API. A plain link is not enough, because the request may need a token. */
export async function saveAnswer(path: string, name: string) {
  const response = await request(path);
  if (!response.ok) throw await problemOf(response);
  save(name, await response.blob());
}

/**
 * Matches cells that a spreadsheet would treat as formulas (OWASP, "CSV Injection"). The default
 * pattern of papaparse misses texts of several lines.
 */
const FORMULA = /^[=+\-@\t\r]/;

/** Returns a CSV table in which no text can become a formula. */
export async function tableOf(fields: string[], data: unknown[][]) {
  const { default: papa } = await import('papaparse');
  return papa.unparse({ fields, data }, { escapeFormulae: FORMULA });
}

/** Saves a CSV table. */
export async function saveTable(name: string, fields: string[], data: unknown[][]) {
  save(name, new Blob(['\ufeff', await tableOf(fields, data)], { type: 'text/csv;charset=utf-8' }));
}

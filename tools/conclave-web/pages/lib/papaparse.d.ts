/**
 * Types of the papaparse functions that the pages use. The official types need those of Node.js.
 */
declare module 'papaparse' {
  const papa: {
    parse(
      text: string,
      options: { delimiter: string; newline: string; fastMode: boolean },
    ): { data: string[][]; errors: unknown[] };
    unparse(
      table: { fields: string[]; data: unknown[][] },
      options: { escapeFormulae: boolean | RegExp },
    ): string;
  };
  export default papa;
}

/**
 * Types of the papaparse functions that the pages use. The official types need those of Node.js.
 */
declare module 'papaparse' {
  const papa: {
    unparse(
      table: { fields: string[]; data: unknown[][] },
      options: { escapeFormulae: boolean | RegExp },
    ): string;
  };
  export default papa;
}

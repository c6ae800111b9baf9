// Numbers in the pages' own texts.

/**
 * Removes the marks of direction that `Intl` puts into Arabic dates and percentages. visible.ts
 * would show them as symbols, because it cannot tell them from those in members' texts.
 */
export const withoutMarks = (text: string) => text.replace(/[\u200e\u200f\u061c]/g, '');

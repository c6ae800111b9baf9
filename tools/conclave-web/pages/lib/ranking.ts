// Functions that change a ranking. A ranking is an array of places, the best first. Each place is
// an array of options, because options can share a place.

/** The ids of the options at each place. */
export type Ranking = string[][];

/** Returns the place of an option, or -1 if it is not ranked. */
export const placeOf = (ranking: Ranking, id: string) =>
  ranking.findIndex((place) => place.includes(id));

export const without = (ranking: Ranking, id: string): Ranking =>
  ranking.map((place) => place.filter((each) => each !== id)).filter((place) => place.length > 0);

/** Returns the ranking with the option alone at this place. */
const placeAt = (ranking: Ranking, id: string, place: number): Ranking => {
  const others = without(ranking, id);
  return [...others.slice(0, Math.max(0, place)), [id], ...others.slice(Math.max(0, place))];
};

/**
 * Moves an option up by one place. An option that shares its place gets its own place just before
 * the options that it was tied with.
 */
export function moveUp(ranking: Ranking, id: string) {
  const place = placeOf(ranking, id);
  return placeAt(ranking, id, ranking[place].length > 1 ? place : place - 1);
}

/**
 * Moves an option down by one place. An option that shares its place gets its own place just after
 * the options that it was tied with.
 */
export const moveDown = (ranking: Ranking, id: string) =>
  placeAt(ranking, id, placeOf(ranking, id) + 1);

/** Ties an option with the options at the place above it. */
export function joinAbove(ranking: Ranking, id: string): Ranking {
  const place = placeOf(ranking, id) - 1;
  return without(ranking, id).map((each, i) => (i === place ? [...each, id] : each));
}

// Changes of a ranking. A ranking is an array of places, the best first. Each place is an array of options, because options can share a place.

/** The ids of the options at each place. @typedef {string[][]} Ranking */

/** Returns the place of an option, or -1 if it is not ranked. @param {Ranking} ranking @param {string} id */
export const placeOf = (ranking, id) => ranking.findIndex((place) => place.includes(id));

/** @param {Ranking} ranking @param {string} id @returns {Ranking} */
export const without = (ranking, id) => ranking.map((place) => place.filter((each) => each !== id)).filter((place) => place.length > 0);

/** Returns the ranking with the option alone at this place. @param {Ranking} ranking @param {string} id @param {number} place @returns {Ranking} */
export const placeAt = (ranking, id, place) => {
  const others = without(ranking, id);
  return [...others.slice(0, Math.max(0, place)), [id], ...others.slice(Math.max(0, place))];
};

/** Moves an option up by one place. If it shares its place, it gets the place before the others. @param {Ranking} ranking @param {string} id */
export function moveUp(ranking, id) {
  const place = placeOf(ranking, id);
  return placeAt(ranking, id, ranking[place].length > 1 ? place : place - 1);
}

/** Moves an option down by one place. If it shares its place, it gets the place after the others. @param {Ranking} ranking @param {string} id */
export const moveDown = (ranking, id) => placeAt(ranking, id, placeOf(ranking, id) + 1);

/** Lets an option share the place before it. @param {Ranking} ranking @param {string} id @returns {Ranking} */
export function joinAbove(ranking, id) {
  const place = placeOf(ranking, id) - 1;
  return without(ranking, id).map((each, i) => (i === place ? [...each, id] : each));
}

/** Puts an option before or after another option. If the other option is not ranked, the moved one becomes unranked, too.
 * @param {Ranking} ranking @param {string} id @param {string} other @param {boolean} after @returns {Ranking} */
export function putBeside(ranking, id, other, after) {
  const rest = without(ranking, id);
  const place = placeOf(rest, other);
  return place < 0 ? rest : placeAt(rest, id, after ? place + 1 : place);
}

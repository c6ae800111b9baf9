// The geometry of a half circle of seats, as in a parliament, in a picture of 220 by 118 units.

/** With more members, each seat stands for several of them. */
export const SEATS_MAX = 200;

const CENTRE = { x: 110, y: 108 };
const OUTER = 99;
/** The distance from the outer to the inner row. The space inside is for a number. */
const DEPTH = 36;
const GAP_MAX = 22;

const sumOf = (numbers: number[]) => numbers.reduce((sum, number) => sum + number, 0);

/**
 * Divides `total` in proportion to `sizes`, by largest remainders. A size above 0 gets at least 1,
 * so that a minority never vanishes from a picture.
 */
export function apportion(sizes: number[], total: number) {
  const all = sumOf(sizes);
  const exact = sizes.map((size) => (all === 0 ? 0 : (size * total) / all));
  const shares = exact.map((share) => (share > 0 ? Math.max(1, Math.floor(share)) : 0));
  while (all > 0 && sumOf(shares) < total) {
    const remainders = exact.map((share, i) => share - shares[i]);
    shares[remainders.indexOf(Math.max(...remainders))] += 1;
  }
  while (sumOf(shares) > total) shares[shares.indexOf(Math.max(...shares))] -= 1;
  return shares;
}

/** Returns the centres of `count` seats from left to right, and the radius of a seat. */
export function hemicycle(count: number) {
  for (let rows = 1; ; rows++) {
    const gap = Math.min(GAP_MAX, DEPTH / (rows - 1));
    const radii = Array.from({ length: rows }, (_, row) => OUTER - row * gap);
    const room = radii.map((radius) => Math.floor((Math.PI * radius) / (0.9 * gap)) + 1);
    if (sumOf(room) < count) continue;
    const seats = apportion(room, count).flatMap((inRow, row) =>
      Array.from({ length: inRow }, (_, i) => {
        const angle = inRow === 1 ? Math.PI / 2 : (Math.PI * i) / (inRow - 1);
        return {
          angle,
          x: CENTRE.x - radii[row] * Math.cos(angle),
          y: CENTRE.y - radii[row] * Math.sin(angle),
        };
      }),
    );
    return { seats: seats.sort((a, b) => a.angle - b.angle), radius: 0.37 * gap };
  }
}

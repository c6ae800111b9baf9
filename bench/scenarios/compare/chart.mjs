// Draws lines with logarithmic axes, as SVG.
const [WIDTH, HEIGHT, LEFT, RIGHT, TOP, BOTTOM] = [760, 440, 80, 560, 30, 380];

// Returns the ticks of an axis for these values, and a function that gives the place of a value.
function axis(values, from, to) {
  const low = Math.log10(Math.min(...values)) - 0.1;
  const high = Math.log10(Math.max(...values)) + 0.1;
  const ticks = [];
  for (let power = Math.floor(low); power <= high; power++) {
    ticks.push(...[1, 2, 5].map((step) => step * 10 ** power));
  }
  return {
    ticks: ticks.filter((tick) => tick >= 10 ** low && tick <= 10 ** high),
    place: (value) => Math.round(from + ((to - from) * (Math.log10(value) - low)) / (high - low)),
  };
}

const text = (x, y, anchor, words, colour = 'black') =>
  `<text x="${x}" y="${y}" text-anchor="${anchor}" fill="${colour}">${words}</text>`;

// Each of `series` is {name, colour, points}, and each point is {x, y, label}.
export function chart(xName, yName, series) {
  const valuesOf = (key) => series.flatMap(({ points }) => points.map((point) => point[key]));
  const [across, up] = [axis(valuesOf('x'), LEFT, RIGHT), axis(valuesOf('y'), BOTTOM, TOP)];
  const parts = [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}">`,
    '<g font-family="sans-serif" font-size="12"><rect width="100%" height="100%" fill="white"/>',
    text((LEFT + RIGHT) / 2, BOTTOM + 45, 'middle', xName),
    text(LEFT, TOP - 12, 'end', yName),
  ];
  for (const tick of across.ticks) {
    const x = across.place(tick);
    parts.push(
      `<path d="M${x} ${TOP}V${BOTTOM}" stroke="#ddd"/>`,
      text(x, BOTTOM + 18, 'middle', tick),
    );
  }
  for (const tick of up.ticks) {
    const y = up.place(tick);
    parts.push(
      `<path d="M${LEFT} ${y}H${RIGHT}" stroke="#ddd"/>`,
      text(LEFT - 6, y + 4, 'end', tick),
    );
  }
  for (const [index, { name, colour, points }] of series.entries()) {
    const places = points.map(({ x, y }) => [across.place(x), up.place(y)]);
    parts.push(`<path d="M${places.join('L')}" fill="none" stroke="${colour}" stroke-width="2"/>`);
    for (const [i, [x, y]] of places.entries()) {
      parts.push(`<circle cx="${x}" cy="${y}" r="4" fill="${colour}"/>`);
      parts.push(text(x + 6, y - 6, 'start', points[i].label, colour));
    }
    parts.push(text(RIGHT + 12, TOP + 10 + 22 * index, 'start', name, colour));
  }
  return `${parts.join('\n')}\n</g></svg>\n`;
}

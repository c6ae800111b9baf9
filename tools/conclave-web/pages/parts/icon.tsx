// Small line drawings. They only decorate: a text beside them always says the same.
import type { Tone } from '../lib/tone.ts';

const CIRCLE = 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18z';

const PATHS = {
  back: 'M14 6l-6 6 6 6',
  bell: 'M6 17V11a6 6 0 0 1 12 0v6l1.5 1.5h-15zM10.5 21h3',
  calendar: 'M4 6h16v14H4zM4 10h16M8 3.5V7M16 3.5V7',
  chart: 'M4 20h16M7 20v-7M12 20V5M17 20V9',
  check: 'M5 12.5l4.5 4.5L19 7.5',
  clock: `${CIRCLE}M12 7.5V12l3 2`,
  comment: 'M4 5h16v11H10l-4 4v-4H4z',
  cross: 'M7 7l10 10M17 7L7 17',
  decided: `${CIRCLE}M8.5 12.2l2.4 2.4 4.6-5`,
  device: 'M7 3h10v18H7zM11 18h2',
  download: 'M12 4v11M7.5 11l4.5 4.5 4.5-4.5M5 20h14',
  eye: 'M2.5 12c5-8.5 14-8.5 19 0-5 8.5-14 8.5-19 0zM12 9a3 3 0 1 0 0 6 3 3 0 0 0 0-6z',
  flag: 'M6 21V4h12l-2.5 4 2.5 4H6',
  home: 'M4 11l8-7 8 7v8a1 1 0 0 1-1 1h-4v-6H9v6H5a1 1 0 0 1-1-1z',
  info: `${CIRCLE}M12 11v5.5M12 7.7v.1`,
  key: 'M8 11a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9zM11.3 12.3L20 4M16.5 7.5l3 3',
  lock: 'M6 11h12v9H6zM8.5 11V8a3.5 3.5 0 0 1 7 0v3',
  mail: 'M3.5 6h17v12h-17zM3.5 7l8.5 6 8.5-6',
  next: 'M10 6l6 6-6 6',
  pencil: 'M4 20l1-4L16 5l3 3L8 19zM14 7l3 3',
  people:
    'M9 5a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7zM2.5 20c.6-3 3-5 6.5-5s5.9 2 6.5 5' +
    'M16 5.2a3.5 3.5 0 0 1 0 6.6M18.5 15.6c1.6.8 2.6 2.4 3 4.4',
  pie: `${CIRCLE}M12 3v9l6.4 6.4`,
  place: 'M12 21c-9-8-8-18 0-18s9 10 0 18zM12 7a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5z',
  plus: 'M12 5v14M5 12h14',
  print: 'M7 9V4h10v5M7 17H4V9h16v8h-3M7 14h10v6H7z',
  rules:
    'M12 6.5C10 5 7 4.5 3.5 5v13.5c3.5-.5 6.5 0 8.5 1.5 2-1.5 5-2 8.5-1.5V5C17 4.5 14 5 12 6.5V20',
  search: 'M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14zM20 20l-4-4',
  share: 'M10 14l4-4M11 7l1.5-1.5a4.2 4.2 0 0 1 6 6L17 13M13 17l-1.5 1.5a4.2 4.2 0 0 1-6-6L7 11',
  shield: 'M12 3l7.5 3v6c0 4.5-3 7.5-7.5 9-4.5-1.5-7.5-4.5-7.5-9V6zM9 12l2.2 2.2L15 10',
  task: 'M4.5 4.5h15v15h-15zM8.5 12.2l2.4 2.4 4.6-5',
  trash: 'M4.5 7h15M9.5 7V4h5v3M6.5 7l1 13h9l1-13',
  vote: 'M4 14h16v6H4zM7 14V4h10v10M10 9l1.5 1.5L14.5 7.5',
  warning: 'M12 4l9 16H3zM12 10v4.5M12 17.2v.1',
};

export type IconName = keyof typeof PATHS;

export const Icon = ({ name }: { name: IconName }) => (
  <svg
    class={name === 'next' || name === 'back' ? 'i turn' : 'i'}
    viewBox="0 0 24 24"
    aria-hidden="true"
  >
    <path d={PATHS[name]} />
  </svg>
);

/** Shows an icon on a tile, at the beginning of a row. */
export const Glyph = ({ name, tone = '' }: { name: IconName; tone?: Tone }) => (
  <span class={`glyph ${tone}`}>
    <Icon name={name} />
  </span>
);

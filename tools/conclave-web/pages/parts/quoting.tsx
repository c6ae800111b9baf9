// A sentence from the gateway that quotes the titles of options.

/** Text in the quotation marks of one of the pages' languages. */
const QUOTED = /(“[^”]*”|„[^“]*“|«[^»]*»)/;

/**
 * Shows the sentence, in which each quoted title keeps its own direction. Otherwise a number after
 * an Arabic name would move to the name's other side.
 */
export const Quoting = ({ text = '' }: { text?: string }) =>
  text.split(QUOTED).map((part, at) =>
    at % 2 === 0 ? (
      part
    ) : (
      <>
        {part[0]}
        <bdi>{part.slice(1, -1)}</bdi>
        {part.at(-1)}
      </>
    ),
  );

// Parses server-sent events (https://html.spec.whatwg.org/#event-stream-interpretation).

/** A message. If it has only an id, `data` is empty. */
export type Message = { id: string; type: string; data: string };

/**
 * Yields each message as soon as it is complete. Ignores an incomplete message at the end of the
 * stream.
 */
export async function* readMessages(
  body: ReadableStream<Uint8Array<ArrayBuffer>>,
): AsyncGenerator<Message> {
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let text = '';
  let id = '';
  let type = '';
  let data: string[] = [];
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return;
    const lines = (text + value).split(/\r\n|\n|\r(?!$)/); // a CR at the end may be half of CRLF
    text = lines.pop() ?? '';
    for (const line of lines) {
      const [, name, rest] = /^([^:]*):? ?(.*)$/s.exec(line) ?? [];
      if (line === '') {
        yield { id, type: type || 'message', data: data.join('\n') };
        type = '';
        data = [];
      } else if (name === 'id') id = rest;
      else if (name === 'event') type = rest;
      else if (name === 'data') data.push(rest);
    }
  }
}

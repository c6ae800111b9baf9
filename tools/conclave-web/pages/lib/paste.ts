/**
 * Handles `beforeinput` in a field for Markdown, and replaces pasted cells by a table. The browser
 * pastes first, so "Undo" brings the plain lines back. Returns true if it made a table.
 */
export async function pasteTable({ target: field, data }: InputEvent) {
  if (!(field instanceof HTMLTextAreaElement) || !data?.includes('\t')) return false;
  const start = field.selectionStart;
  const pasted = data.replace(/\r\n?/g, '\n');
  await new Promise(requestAnimationFrame);
  const { pastedTable } = await import('./pasted_table.ts');
  const table = pastedTable(pasted, field.value.slice(0, start));
  const isUnchanged = field.matches(':focus') && field.value.startsWith(pasted, start);
  if (!table || !isUnchanged) return false;
  field.setSelectionRange(start, start + pasted.length);
  // Unlike setRangeText, this can be undone. Chromium sends an event for each line, and the page
  // would be drawn anew for each.
  const hold = (event: Event) => event.stopPropagation();
  document.addEventListener('input', hold, true);
  const isDone = document.execCommand('insertText', false, table);
  document.removeEventListener('input', hold, true);
  field.dispatchEvent(new Event('input', { bubbles: true }));
  return isDone;
}

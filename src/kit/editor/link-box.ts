// Asks for the address of a link, under the toolbar.
import type { EditorState } from 'prosemirror-state';
import type { EditorView } from 'prosemirror-view';
import { element } from '../base/element.island.ts';
import { readLink } from '../base/web-address.ts';
import { isLinkAddress } from '../formats/markdown.ts';
import { type EditorContext, tell } from './context.ts';
import { button, textBox, words } from './dom.ts';
import { marks } from './schema.ts';

/** The selection, or else the whole link that the cursor touches. */
function linkRange({ selection }: EditorState): { from: number; to: number; href: string } {
  const { $from, empty } = selection;
  const link = marks.link.isInSet([
    ...($from.nodeAfter?.marks ?? []),
    ...((empty && $from.nodeBefore?.marks) || []),
  ]);
  let { from, to } = selection;
  if (link && empty) {
    while (from > $from.start() && $from.doc.rangeHasMark(from - 1, from, link)) from -= 1;
    while (to < $from.end() && $from.doc.rangeHasMark(to, to + 1, link)) to += 1;
  }
  return { from, to, href: link?.attrs['href'] ?? '' };
}

function addressOf(typed: string): string | null {
  if (isLinkAddress(typed)) return typed;
  return /^[^\s@/:]+@[^\s@/]+\.\w+$/.test(typed) ? `mailto:${typed}` : readLink(typed);
}

/** False when `typed` is no address. A blank removes the link. */
function setLink(view: EditorView, typed: string): boolean {
  const { tr } = view.state;
  const { from, to } = linkRange(view.state);
  const href = addressOf(typed);
  if (typed === '') tr.removeMark(from, to, marks.link);
  // A mail's merge field becomes an address only when the mail is sent.
  else if (/^\{[^{}]+\}$/.test(typed) && from < to) tr.insertText(`](${typed})`, to).insertText('[', from);
  else if (href === null) return false;
  else if (from < to) tr.addMark(from, to, marks.link.create({ href }));
  else tr.insertText(typed).addMark(from, from + typed.length, marks.link.create({ href }));
  view.dispatch(tr);
  return true;
}

export function askLink(view: EditorView, context: EditorContext): void {
  const w = words();
  const close = (): void => {
    context.linkBox.replaceChildren();
    tell(context, '');
    view.focus();
  };
  const apply = (typed: string): void =>
    setLink(view, typed.trim()) ? close() : tell(context, w.linkInvalid, 'error');
  const input = textBox(() => apply(input.value));
  input.inputMode = 'url';
  input.value = linkRange(view.state).href;
  context.linkBox.onkeydown = (event) => {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    close();
  };
  context.linkBox.replaceChildren(
    element('label', {}, w.linkAddress, input),
    button(w.linkApply, () => apply(input.value)),
    ...(input.value ? [button(w.linkRemove, () => apply(''))] : []),
    button(w.close, close),
  );
  input.focus();
  input.select();
}

// What the parts of one editor share. The attributes are listed under "The editor" in docs/reference/forms.md.

import { element } from '../base/element.island.ts';
import type { Syntax } from '../formats/rich-text.ts';
import { button, words } from './dom.ts';

export interface EditorContext {
  readonly field: HTMLTextAreaElement;
  readonly syntax: Syntax;
  readonly images: string | undefined;
  readonly imageBytes: number;
  readonly blocks: readonly { readonly id: string; readonly label: string; readonly caption?: string }[];
  readonly blockPreviews: string | undefined;
  /** Under the toolbar: what could not be done or kept. */
  readonly notice: HTMLElement;
  /** Under the toolbar too: where a link's address is asked. */
  readonly linkBox: HTMLElement;
}

export function contextOf(field: HTMLTextAreaElement): EditorContext {
  const settings = field.closest<HTMLElement>('[data-rich-text]')?.dataset;
  return {
    field,
    syntax: settings ? 2 : 1,
    images: settings?.['images'],
    imageBytes: Number(settings?.['imageBytes'] ?? Infinity),
    blocks: JSON.parse(settings?.['blocks'] ?? '[]'),
    blockPreviews: settings?.['blockPreviews'],
    notice: element('div', { class: 'editor-notice', 'aria-live': 'polite' }),
    linkBox: element('div', { class: 'editor-link' }),
  };
}

/** A `lasting` line, such as what an import lost, stays until the notice is closed. */
type LineKind = 'info' | 'error' | 'lasting';

/** Replaces the lines that are not lasting. An empty text only removes them. */
export function tell(context: EditorContext, text: string, kind: LineKind = 'info'): void {
  for (const line of context.notice.querySelectorAll('p:not([data-kind=lasting])')) line.remove();
  alsoTell(context, text, kind);
}

/** Adds a line, unless it is there already. */
export function alsoTell({ notice }: EditorContext, text: string, kind: LineKind = 'info'): void {
  const lines = [...notice.querySelectorAll('p')];
  const isNew = text !== '' && lines.every(({ textContent }) => textContent !== text);
  if (isNew) lines.push(element('p', { 'data-kind': kind }, text));
  const close = button(words().close, () => {
    notice.replaceChildren();
    notice.closest('text-editor')?.querySelector<HTMLElement>('.editor-text')?.focus({ preventScroll: true });
  });
  notice.dataset['kind'] = lines.some(({ dataset }) => dataset['kind'] === 'error') ? 'error' : 'info';
  if (lines.length === 0) notice.replaceChildren();
  else if (!notice.firstElementChild) notice.append(element('div', {}, ...lines), close);
  else if (isNew) notice.firstElementChild.append(...lines.slice(-1));
  // The lines of an import may have to be scrolled.
  if (kind === 'lasting') notice.firstElementChild?.setAttribute('tabindex', '0');
}

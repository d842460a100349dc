// What the parts of one editor share. The attributes are listed under "The editor" in docs/reference/forms.md.

import { element } from '../base/element.island.ts';
import type { Syntax } from '../formats/rich-text.ts';
import { button, words } from './dom.ts';

export interface EditorContext {
  readonly field: HTMLTextAreaElement;
  readonly syntax: Syntax;
  readonly images: string | undefined;
  readonly imageBytes: number;
  readonly blocks: readonly { readonly id: string; readonly label: string }[];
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

/** An empty text removes the notice. */
export function tell({ notice }: EditorContext, text: string, kind: 'info' | 'error' = 'info'): void {
  const close = button(words().close, () => {
    notice.replaceChildren();
    notice.closest('text-editor')?.querySelector<HTMLElement>('.editor-text')?.focus({ preventScroll: true });
  });
  notice.dataset['kind'] = kind;
  notice.replaceChildren(...(text === '' ? [] : [element('p', {}, text), close]));
}

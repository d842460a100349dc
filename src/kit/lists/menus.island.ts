// Menus and a chip's editor: they close on Escape or a click elsewhere, and their search box narrows their options.

import { foldedText } from '../base/text.ts';
import { announceMatches, showNoMatch } from '../forms/matches.island.ts';
import { editorFrame } from './names.ts';

export function editorElement(): HTMLElement | null {
  return document.getElementById(editorFrame);
}

export function startMenus(): void {
  document.addEventListener('click', onClick, true);
  document.addEventListener('keydown', onKey);
  document.addEventListener('input', ({ target }) => {
    if (target instanceof HTMLInputElement && target.matches('.menu-search')) narrow(target);
  });
  // A menu left open would cover what takes the focus.
  document.addEventListener('keyup', ({ key, target }) => {
    if (key === 'Tab') closeMenus(target as Element);
  });
  document.addEventListener('toggle', onToggle, true);
  document.addEventListener('turbo:frame-load', ({ target }) => {
    const frame = editorElement();
    if (!frame || target !== frame) return;
    closeMenus(frame);
    placeEditor();
    frame.querySelector<HTMLElement>('.menu-search, [type=text], [type=checkbox]')?.focus();
  });
}

function onClick(event: MouseEvent): void {
  const target = event.target as Element;
  const opener = editorOpener();
  if (target.closest('.list-editor [data-closes]') || (opener?.matches('a') && opener.contains(target))) {
    event.preventDefault();
    closeMenus(null);
  } else closeMenus(target);
}

function onToggle({ target }: Event): void {
  if (!(target instanceof HTMLDetailsElement) || !target.matches('.menu')) return;
  const search = target.querySelector<HTMLInputElement>('.menu-search');
  if (!search) return;
  search.value = '';
  narrow(search);
  // On a touch screen, the keyboard would cover the options.
  if (target.open && matchMedia('(hover: hover)').matches) search.focus();
}

function onKey(event: KeyboardEvent): void {
  const target = event.target as HTMLElement;
  if (event.key === 'Escape' && document.querySelector('[name=menu][open], .list-editor')) {
    event.preventDefault();
    closeMenus(null);
  }
  const box = target.closest('.menu-box');
  if (!box || target.matches('[type=radio], [type=text]')) return;
  const options = [...box.querySelectorAll<HTMLElement>('.menu-options > :not([hidden])')].map(
    (one) => one.querySelector('input') ?? one,
  );
  if (event.key === 'Enter' && target instanceof HTMLInputElement && target.matches('.menu-search')) {
    event.preventDefault();
    if (target.value !== '') options[0]?.click();
    target.select();
  } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    event.preventDefault();
    const next = options[options.indexOf(target) + (event.key === 'ArrowDown' ? 1 : -1)];
    (next ?? box.querySelector<HTMLElement>('.menu-search'))?.focus();
  }
}

/** The chip of the open editor, or the menu from which a chip is added. */
function editorOpener(): HTMLElement | null {
  const id = document.querySelector<HTMLElement>('.list-editor')?.dataset['filter'];
  if (id === undefined) return null;
  const chip = document.getElementById(`edit-${id}`);
  return chip?.offsetParent ? chip : document.querySelector('#list-add > summary');
}

/** Closes those that do not hold `kept`. The focus returns to the button of the one that had it. */
export function closeMenus(kept: Element | null): void {
  for (const menu of document.querySelectorAll<HTMLDetailsElement>('[name=menu][open]')) {
    if (menu.contains(kept)) continue;
    if (menu.contains(document.activeElement)) menu.querySelector('summary')?.focus();
    menu.open = false;
  }
  const frame = editorElement();
  if (!frame?.firstElementChild || frame.contains(kept)) return;
  if (frame.contains(document.activeElement)) editorOpener()?.focus();
  frame.removeAttribute('src');
  frame.replaceChildren();
}

/** Under its chip when it opens. It then stays still, so that the next tick lands where it was aimed. */
export function placeEditor(): void {
  const editor = document.querySelector<HTMLElement>('.list-editor');
  const toolbar = editor?.offsetParent?.getBoundingClientRect();
  const opener = editorOpener()?.getBoundingClientRect();
  if (!editor || !toolbar || !opener || editor.style.insetInlineStart !== '') return;
  const start = Math.min(opener.left - toolbar.left, toolbar.width - editor.offsetWidth);
  editor.style.insetInlineStart = `${Math.max(0, start)}px`;
}

const plain = (text: string): string => foldedText(text).replaceAll(' ', '');

function narrow(search: HTMLInputElement): void {
  const sought = plain(search.value);
  const options = [...(search.parentElement?.querySelectorAll<HTMLElement>('.menu-options > *') ?? [])];
  for (const option of options) option.hidden = !plain(option.textContent ?? '').includes(sought);
  const count = options.filter((one) => !one.hidden).length;
  showNoMatch(search, count === 0);
  if (sought !== '') announceMatches(count);
}

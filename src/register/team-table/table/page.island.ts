// What the grid reads from the list's page around it, and asks of it.
import { mainOnlyHeader, panelFrame, withoutTable } from '#kit/lists/names.ts';
import { element, parsePage } from './element.island.ts';
import type { GridPage } from './grid.rules.ts';
import type { GridWords } from './grid-words.rules.ts';

export function readPage(root: ParentNode): GridPage<GridWords> | null {
  return JSON.parse(root.querySelector('#grid-data')?.textContent ?? 'null');
}

/** They say what was just done, or where the plain table was. */
const passing = [
  'page',
  'filtre',
  'modification',
  'fait',
  'envoyes',
  'modifiees',
  'confidentiels',
  'enregistre',
  'successeur',
  'supprime',
];

/** The view's address with these parameters replaced. */
export function viewWith(
  changes: Readonly<Record<string, readonly string[]>>,
  address = location.href,
): string {
  const url = new URL(address, location.href);
  for (const name of [...passing, ...Object.keys(changes)]) url.searchParams.delete(name);
  for (const [name, values] of Object.entries(changes))
    for (const value of values) url.searchParams.append(name, value);
  return url.pathname + url.search;
}

export function foldedGroups(): string[] {
  return new URLSearchParams(location.search).getAll('replie');
}

export function openKey(): string | null {
  return document.querySelector<HTMLElement>('.list-panel')?.dataset['key'] ?? null;
}

/** As a link of the list would, so that only its rows are drawn again, or only its panel. */
export function visit(address: string, part: 'list' | 'panel' = 'list'): void {
  const link = element('a', { href: address, hidden: true });
  if (part === 'panel') link.dataset['turboFrame'] = panelFrame;
  document.getElementById('list')?.append(link);
  link.click();
  link.remove();
}

/** The widths of the plain table's columns, which the grid takes so that nothing moves. */
export function tableWidths(root: HTMLElement, { columns }: GridPage<GridWords>): Map<string, number> {
  const heads = root.querySelectorAll<HTMLElement>('.list-rows thead th:not(.table-select)');
  if (heads.length !== columns.length) return new Map();
  return new Map(columns.map(({ listId }, rank) => [listId, Math.round(heads[rank]?.offsetWidth ?? 0)]));
}

/** Takes from the server what an edit may have changed around the grid. Null if that failed, or the page changed meanwhile. */
export async function fetchPageAgain(
  root: HTMLElement,
  isCurrent: () => boolean,
): Promise<GridPage<GridWords> | null> {
  const key = openKey();
  const answer = await fetch(viewWith({}), { headers: { [mainOnlyHeader]: withoutTable } }).catch(() => null);
  if (!answer?.ok || answer.redirected) return null;
  const page = parsePage(await answer.text());
  if (!isCurrent()) return null;
  for (const selector of ['#list-count', '#member-totals']) {
    const [shown, text] = [root.querySelector(selector), page.querySelector(selector)?.textContent ?? ''];
    if (shown && shown.textContent !== text) shown.textContent = text;
  }
  const replace = (selector: string): void => {
    const [shown, fresh] = [root.querySelector(selector), page.querySelector(selector)];
    if (!shown || !fresh || shown.contains(document.activeElement)) return;
    keepTyped(shown, fresh);
    const { scrollTop } = shown;
    shown.replaceWith(fresh);
    fresh.scrollTop = scrollTop;
  };
  replace('#list-rows, .list > .empty');
  if (key === openKey()) for (const part of ['#list-panel-title', '.list-panel-body']) replace(part);
  return readPage(page);
}

/** A form in which something was typed, such as a note, stays as it is. */
function keepTyped(shown: Element, fresh: Element): void {
  for (const field of shown.querySelectorAll<HTMLInputElement>('textarea[id], input[id]')) {
    const copy = field.value === field.defaultValue ? null : fresh.querySelector(`#${CSS.escape(field.id)}`);
    if (!copy || !field.form) continue;
    copy.closest('details')?.setAttribute('open', '');
    copy.closest('form')?.replaceWith(field.form);
  }
}

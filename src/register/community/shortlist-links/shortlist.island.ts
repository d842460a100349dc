// Links carry a shortlist. This also remembers it in the tab, so that it survives the Back button, a page that does not carry it,
// and a second tap before the first is answered. Nothing is sent but the addresses.
import { visit } from '@hotwired/turbo';
import { announce } from '#kit/ui/announce.island.ts';
import { changedList, companiesIn, withCompanies } from './rules.ts';

/** The page being loaded may hold an older list than the tab: it was restored, or asked for by a page that has one. */
let mayBeStale = false;
let isChanging = false;

export function startShortlist(): void {
  document.addEventListener('click', changeList, true);
  document.addEventListener('turbo:visit', (event) => {
    const { action } = (event as CustomEvent<{ action: string }>).detail;
    mayBeStale = action === 'restore' || pageList() !== null;
  });
  document.addEventListener('turbo:load', followPage);
}

interface PageList {
  readonly key: string;
  readonly slugs: readonly string[];
  readonly status: string;
}

function slugsOf(text = ''): string[] {
  return text.split(' ').filter(Boolean);
}

function pageList(): PageList | null {
  const data = document.querySelector<HTMLElement>('[data-shortlist]')?.dataset;
  if (!data) return null;
  return {
    key: `shortlist/${data['shortlist']}`,
    slugs: slugsOf(data['companies']),
    status: data['status'] ?? '',
  };
}

/** Null until the tab has had a list, or where the browser refuses storage. */
function remembered(key: string): string[] | null {
  try {
    const text = sessionStorage.getItem(key);
    return text === null ? null : slugsOf(text);
  } catch {
    return null;
  }
}

function remember(key: string, slugs: readonly string[]): void {
  try {
    sessionStorage.setItem(key, slugs.join(' '));
  } catch {
    // The links still carry the list.
  }
}

function changeList(event: MouseEvent): void {
  const link = (event.target as Element).closest?.('[data-shortlist-add], [data-shortlist-remove]');
  const list = pageList();
  if (!(link instanceof HTMLAnchorElement) || !list || event.ctrlKey || event.metaKey || event.shiftKey)
    return;
  const { shortlistAdd, shortlistRemove } = link.dataset;
  const change = { add: slugsOf(shortlistAdd), remove: slugsOf(shortlistRemove) };
  const slugs = changedList(remembered(list.key) ?? list.slugs, change);
  remember(list.key, slugs);
  link.href = withCompanies(link.href, slugs);
  isChanging = true;
}

/** A list that is opened by its address replaces the tab's. */
function followPage(): void {
  const list = pageList();
  const [wasChanged, isDoubtful] = [isChanging, mayBeStale];
  [isChanging, mayBeStale] = [false, false];
  if (!list) return;
  const [asked, kept] = [companiesIn(new URLSearchParams(location.search)), remembered(list.key)];
  if (kept && (isDoubtful || asked.length === 0) && kept.join() !== asked.join()) {
    visit(withCompanies(location.href, kept), { action: 'replace' });
    return;
  }
  if (kept || list.slugs.length > 0) remember(list.key, list.slugs);
  if (wasChanged) announce(list.status);
}

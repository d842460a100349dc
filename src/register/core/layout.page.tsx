import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { listWords } from './messages.ts';

/** The breadcrumb of a page below the directory. */
export function registerCrumbs({ lang }: Visit, ...below: Crumb[]): Crumb[] {
  return [{ path: '/acteurs', label: listWords.title[lang] }, ...below];
}

/** The number of a page as an address asks for it; the first one for anything else. */
export function pageAsked(visit: Visit): number {
  const asked = visit.url.searchParams.get('page') ?? '';
  return /^[1-9]\d{0,5}$/.test(asked) ? Number(asked) : 1;
}

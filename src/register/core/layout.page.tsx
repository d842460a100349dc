import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { listWords } from './messages.ts';

/** The breadcrumb of a page below the directory. */
export function registerCrumbs({ lang }: Visit, ...below: Crumb[]): Crumb[] {
  return [{ path: '/acteurs', label: listWords.title[lang] }, ...below];
}

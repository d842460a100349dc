import type { Lang } from '#kit/base/i18n.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { listWords } from './messages.ts';

/** The breadcrumb of a page under the directory, or under one organisation's profile. */
export function directoryCrumbs(
  lang: Lang,
  actor?: { readonly slug: string; readonly name: string } | null,
): Crumb[] {
  const directory = { path: '/acteurs', label: listWords.title[lang] };
  return actor ? [directory, { path: `/acteurs/${actor.slug}`, label: actor.name }] : [directory];
}

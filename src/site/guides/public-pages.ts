import { methodPath } from '#evidence/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import type { Entry, PublicPages, SearchReader } from '#kit/context/public-pages.ts';
import { methodWords } from './messages.ts';
import { readGuide } from './text.queries.ts';

async function methodEntry({ ctx }: SearchReader): Promise<Entry[]> {
  // The example's table is fictitious, and is not searched.
  const prose = async (lang: Lang): Promise<string> =>
    (await readGuide('figures', lang, ctx)).replace(/^[|>].*/gm, '');
  const body = { fr: await prose('fr'), en: await prose('en') };
  const { title, summary } = methodWords;
  return [{ path: methodPath, title, detail: summary, body, text: `${body.fr}\n${body.en}` }];
}

export const guidePages: PublicPages = {
  kinds: [
    {
      routes: ['/territoire/guide'],
      foundAs: 'pages',
      entries: methodEntry,
      undatedBecause: 'Its text comes with the program, which does not record when it changed.',
    },
  ],
};

import type { Lang } from '#kit/base/i18n.ts';
import { scopedPath } from '#kit/context/scope.ts';
import type { Visit } from '#kit/http/visit.ts';
import { readDescription } from './description.queries.ts';
import { aboutWords, listWords } from './messages.ts';
import type { Reader } from './territory.queries.ts';

/** The public address of the territory's pages, without a final slash: the base of the profile addresses in exports. */
export function territoryUrl({ site, ctx }: Visit): string {
  return site.publicUrl + scopedPath('territory', ctx.territory, '/').replace(/\/$/, '');
}

/** The register's introduction, layer heading and notes: the territory's own in this language, else in French, else the default ones. */
export async function registerTexts(
  ctx: Reader,
  lang: Lang,
): Promise<{ readonly lead: string; readonly heading: string; readonly about: readonly string[] }> {
  const own = await readDescription(ctx);
  const notes = (lang === 'en' && own?.notesEn) || own?.notesFr;
  return {
    lead: (lang === 'en' && own?.leadEn) || own?.leadFr || listWords.lead[lang],
    heading: (lang === 'en' && own?.headingEn) || own?.headingFr || listWords.landscape[lang],
    about: notes ? notes.split(/(?<!\s)\s*\n\s*/) : aboutWords.about[lang],
  };
}

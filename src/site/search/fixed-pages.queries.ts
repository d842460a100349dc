import type { Said } from '#kit/base/i18n.ts';
import { hasArea, isOffered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { defaultAxes } from '../core/axes.rules.ts';
import { type PageName, pages, type Section, sectionAreas } from '../core/page.rules.ts';
import { siteSections, siteState } from '../core/site.queries.ts';
import { findPage } from '../pages/queries.ts';
import { type Entry, inBoth } from './rules.ts';

function textsOf(ctx: Ctx, { kind, title, text, items = [] }: Section): (Said | undefined)[] {
  const area = sectionAreas[kind];
  if (area && !hasArea(ctx, area)) return [];
  const shown = items.filter(({ address }) => !address || isOffered(ctx, { path: address }));
  return [title, text, ...shown.flatMap((item) => [item.title, item.text])];
}

/** The published home, territory, programme and legal pages, and the other sections of the site's menu. */
export async function fixedPages(ctx: Ctx): Promise<Entry[]> {
  const entries = new Map<string, Entry>();
  const blank = { detail: inBoth(() => ''), text: '', date: null, flag: null };
  for (const { path, label, about } of siteSections(await siteState(ctx), ctx.territory))
    entries.set(path, { ...blank, path, title: label, detail: about ?? blank.detail });
  for (const name of Object.keys(pages) as PageName[]) {
    const { path } = pages[name];
    const inMenu = entries.get(path);
    if (!inMenu && name !== 'legal' && name !== 'privacy') continue;
    const { heading, sections, axes = defaultAxes } = (await findPage(ctx, name)).content;
    const title = heading.title ?? inMenu?.title;
    const texts = [inMenu?.title, heading.kicker, ...sections.flatMap((section) => textsOf(ctx, section))];
    if (name === 'programme') texts.push(...Object.values(axes).flatMap((axis) => [axis.name, axis.aim]));
    const body = inBoth((lang) => texts.flatMap((one) => one?.[lang] ?? []).join('\n'));
    if (title)
      entries.set(path, {
        ...blank,
        path,
        title,
        detail: heading.lead ?? blank.detail,
        body,
        text: `${body.fr}\n${body.en}`,
      });
  }
  return [...entries.values()];
}

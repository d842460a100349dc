import type { Said } from '#kit/base/i18n.ts';
import { hasArea, isOffered, offered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Entry, inBoth, type PublicPages } from '#kit/context/public-pages.ts';
import { defaultAxes } from '../core/axes.rules.ts';
import { type PageName, pages, type Section, sectionAreas } from '../core/page.rules.ts';
import { type SiteState, siteSections, siteState } from '../core/site.queries.ts';
import { findPage } from '../pages/queries.ts';

function textsOf(ctx: Ctx, { kind, title, text, items = [] }: Section): (Said | undefined)[] {
  const area = sectionAreas[kind];
  if (area && !hasArea(ctx, area)) return [];
  const shown = items.filter(({ address }) => !address || isOffered(ctx, { path: address }));
  return [title, text, ...shown.flatMap((item) => [item.title, item.text])];
}

/** The sections of a site's menu, and the pages that are declared under them. */
export function listedPages(
  declared: readonly PublicPages[],
  state: SiteState,
  territory: Ctx['territory'],
): Entry[] {
  const sections = siteSections(state, territory);
  const paths = new Set(sections.map((one) => one.path));
  const others = declared
    .flatMap((one) => one.fixed ?? [])
    .filter(({ path, section }) => paths.has(section) && !paths.has(path));
  return [
    ...sections.map(({ path, label, about }) => ({ path, title: label, detail: about })),
    ...offered(state, others),
  ];
}

/** The published home, territory, programme and legal pages, and the other pages without a parameter. */
export async function fixedPages(declared: readonly PublicPages[], ctx: Ctx): Promise<Entry[]> {
  const entries = new Map(
    listedPages(declared, await siteState(ctx), ctx.territory).map((one) => [one.path, one]),
  );
  for (const name of Object.keys(pages) as PageName[]) {
    const { path } = pages[name];
    const inMenu = entries.get(path);
    if (!inMenu) continue;
    const { heading, sections, axes = defaultAxes } = (await findPage(ctx, name)).content;
    const title = heading.title ?? inMenu?.title;
    const texts = [inMenu?.title, heading.kicker, ...sections.flatMap((section) => textsOf(ctx, section))];
    if (name === 'programme') texts.push(...Object.values(axes).flatMap((axis) => [axis.name, axis.aim]));
    const body = inBoth((lang) => texts.flatMap((one) => one?.[lang] ?? []).join('\n'));
    if (title)
      entries.set(path, {
        path,
        title,
        detail: heading.lead,
        body,
        text: `${body.fr}\n${body.en}`,
      });
  }
  return [...entries.values()];
}

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { MonthlyViews, viewColumns } from '#register/parts.tsx';
import { countsViews, viewsByMonth, viewsByPage } from '#register/public.ts';
import { sitePermissions } from '../core/permissions.ts';
import { findEntry } from '../search/entries.queries.ts';
import { switchCounting } from './actions.ts';
import { viewsPath } from './counter.rules.ts';
import { audienceWords as words } from './messages.ts';

interface Counting {
  readonly territoryId: string;
  readonly isOn: boolean;
}

async function loadCounting({ ctx, viewer }: Visit): Promise<Counting> {
  const { id } = found(ctx.territory);
  const territoryId = found(may(viewer, sitePermissions, 'views.keep', id) ? id : null);
  return { territoryId, isOn: await countsViews(ctx) };
}

export const countingForm: DeclaredForm<Counting> = fieldForm({
  load: loadCounting,
  fields: {
    counts: ask.choice(
      words.counting,
      { yes: words.yes, no: words.no },
      { kind: 'radio', hint: words.countingHint },
    ),
  },
  form: ({ lang }, { isOn }) => ({
    path: viewsPath,
    saved: { counts: isOn ? ('yes' as const) : ('no' as const) },
    button: words.save[lang],
  }),
  act: ({ ctx }, { territoryId }, { values }) => switchCounting(ctx, territoryId, values.counts === 'yes'),
  refusals: {},
  back: () => viewsPath,
});

async function pagesTable(visit: Visit, month: string): Promise<VNode> {
  const { ctx, lang, site } = visit;
  const w = inLang(words, lang);
  const caption = w.byPage(formatPartialDate(month, lang));
  const { rows, links } = paged(visit, await viewsByPage(ctx, month), {
    label: caption,
    size: 25,
    anchor: 'pages',
  });
  const titles = new Map<string, string | undefined>([['/territoire/ma-liste', w.shortlists]]);
  for (const { path, name } of rows.filter((row) => !titles.has(row.path)))
    titles.set(path, name ?? (await findEntry(site.publicPages ?? [], ctx, path))?.title[lang]);
  // A page that is no longer public has no title.
  const cell = ({ path }: { path: string }): VNode | string =>
    titles.get(path) ? <a href={visit.href(path)}>{titles.get(path)}</a> : path;
  return (
    <>
      <DataTable
        id="pages"
        caption={caption}
        rows={rows}
        columns={[{ head: w.page, cell }, ...viewColumns(lang)]}
      />
      {links}
    </>
  );
}

/** GET /territoire/frequentation?mois=YYYY-MM */
export const showViews: Screen = async (visit) => {
  const { ctx, lang, url } = visit;
  const counting = await loadCounting(visit);
  const all = await viewsByMonth(ctx);
  const chosen =
    all.find(({ month }) => month === url.searchParams.get('mois')) ?? all.find(({ fr }) => fr !== null);
  const { rows, links } = paged(visit, all, { label: words.title[lang], parameter: 'periode', size: 12 });
  return page(visit, {
    title: words.title[lang],
    heading: {},
    body: (
      <>
        <MonthlyViews
          lang={lang}
          months={rows}
          isOn={counting.isOn}
          hrefOf={(month) => visit.href(`${viewsPath}?mois=${month}#pages`)}
        />
        {links}
        {chosen && (await pagesTable(visit, chosen.month))}
        <countingForm.Form visit={visit} thing={counting} />
      </>
    ),
  });
};

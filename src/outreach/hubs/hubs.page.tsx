import type { VNode } from 'preact';
import { CorrectionLink, Corrections } from '#evidence/parts.tsx';
import { correctionsOn } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { DayChoice, dayAsked } from '#label/parts.tsx';
import { labelsOn, placeSaid } from '#label/public.ts';
import { hubsPath, mayWrite } from '../core/access.rules.ts';
import { cited, crumbsOf } from '../core/display.component.tsx';
import { words } from '../core/messages.ts';
import { type Hub, type HubAct, hubsOn, logoRights } from '../core/model.rules.ts';
import { hubWords, statusNames } from './messages.ts';
import { type RecordedHubAct, readHubActs, readHubCounts } from './queries.ts';

const texts = { ...words, ...hubWords };

/** GET /international/hubs?au=2016-03-01 */
export const showHubs: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(texts, lang);
  const context = actionContextOf(visit);
  const asked = dayAsked(visit);
  const day = asked ?? context.today;
  const history = await readHubActs(ctx);
  const mayEdit = mayWrite(context);
  const columns = statusColumns(visit);
  const link = (path: string, about: string): VNode => (
    <CorrectionLink visit={visit} path={`${hubsPath}/${path}`} about={about} />
  );
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    crumbs: crumbsOf(lang),
    actions: mayEdit
      ? [
          { path: `${hubsPath}/statut`, label: w.record, main: true },
          { path: `${hubsPath}/label-anterieur`, label: w.report },
          { path: `${hubsPath}/decompte`, label: w.count },
        ]
      : [],
    body: (
      <>
        <DayChoice visit={visit} path={hubsPath} asked={asked} />
        <DataTable<Hub>
          caption={worded(texts.on, { day }, lang)}
          note={w.note}
          empty={w.none}
          rows={hubsOn(await labelsOn(ctx, day), history, day)}
          columns={[...columns, { head: w.logo, cell: (one) => w[logoRights[one.status]] }]}
        />
        <DataTable
          caption={w.counts}
          note={w.countsNote}
          rows={await readHubCounts(ctx)}
          columns={[
            { head: w.counted, cell: (one) => one.what[lang] },
            { head: w.number, num: true, cell: (one) => one.value },
            { head: w.date, cell: (one) => formatPartialDate(one.as_of, lang) },
            { head: w.source, cell: (one) => cited(one.source, lang) },
            mayEdit && { head: w.actions, cell: (one) => link(`decomptes/${one.id}`, one.what[lang]) },
          ]}
        />
        <DataTable<RecordedHubAct>
          caption={w.acts}
          rows={history}
          columns={[
            ...columns,
            mayEdit && { head: w.actions, cell: (one) => link(`statuts/${one.id}`, one.city) },
          ]}
        />
        <Corrections visit={visit} corrections={await correctionsOn(ctx, hubsPath)} mayEdit={mayEdit} />
      </>
    ),
  });
};

function statusColumns(visit: Visit): Column<Hub | HubAct>[] {
  const { lang } = visit;
  const w = inLang(texts, lang);
  return [
    { head: w.place, cell: (one) => placeSaid(one, lang) },
    { head: w.status, cell: (one) => statusNames[one.status][lang] },
    { head: w.since, cell: (one) => formatPartialDate(one.since, lang) },
    { head: w.until, cell: (one) => (one.until ? formatPartialDate(one.until, lang) : '—') },
    {
      head: w.source,
      cell: ({ source }) =>
        'slug' in source ? (
          <a href={visit.href(`/candidatures/${source.slug}`)}>{source.title[lang]}</a>
        ) : (
          cited(source, lang)
        ),
    },
  ];
}

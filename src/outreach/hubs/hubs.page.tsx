import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import type { Screen } from '#kit/http/visit.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { DayChoice, dayAsked } from '#label/parts.tsx';
import { labelsOn, placeSaid } from '#label/public.ts';
import { hubsPath, mayWrite } from '../core/access.rules.ts';
import { cited, crumbsOf } from '../core/display.component.tsx';
import { partialDateQuestion, placeQuestion, sourceQuestions } from '../core/forms.page.ts';
import { refusals, words } from '../core/messages.ts';
import { type Hub, type HubAct, hubsOn, logoRights } from '../core/model.rules.ts';
import { recordHubCount, recordHubStatus, recordReportedLabel } from './actions.ts';
import { hubWords, statusNames } from './messages.ts';
import { readHubActs, readHubCounts } from './queries.ts';

const texts = { ...words, ...hubWords };

/** GET /international/hubs?au=2016-03-01 */
export const showHubs: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(texts, lang);
  const context = actionContextOf(visit);
  const asked = dayAsked(visit);
  const day = asked ?? context.today;
  const history = await readHubActs(ctx);
  const columns: Column<Hub | HubAct>[] = [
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
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    crumbs: crumbsOf(lang),
    actions: mayWrite(context)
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
          ]}
        />
        <DataTable caption={w.acts} rows={history} columns={columns} />
      </>
    ),
  });
};

export const hubStatusForm = actScreens({
  load: async () => null,
  page: ({ lang }) => {
    const w = inLang(texts, lang);
    const choices = choicesOf(inLang(statusNames, lang), ['project', 'ended']);
    return {
      title: w.record,
      lead: w.lead,
      crumbs: crumbsOf(lang, { path: hubsPath, label: w.title }),
      questions: [
        placeQuestion(lang),
        { kind: 'choice', name: 'status', label: w.status, choices },
        { kind: 'day', name: 'since', label: w.since },
        { kind: 'day', name: 'until', label: w.until, hint: w.untilHint, optional: true },
        ...sourceQuestions(lang),
      ],
    };
  },
  act: (visit, _, sent) => recordHubStatus(actionContextOf(visit), sent),
  refusals,
});

export const reportedLabelForm = actScreens({
  load: async () => null,
  page: ({ lang }) => ({
    title: texts.report[lang],
    lead: texts.reportLead[lang],
    crumbs: crumbsOf(lang, { path: hubsPath, label: texts.title[lang] }),
    questions: [
      placeQuestion(lang),
      partialDateQuestion('since', texts.since, lang),
      partialDateQuestion('until', texts.until, lang),
      ...sourceQuestions(lang),
    ],
  }),
  act: (visit, _, sent) => recordReportedLabel(actionContextOf(visit), sent),
  refusals,
});

export const hubCountForm = actScreens({
  load: async () => null,
  page: ({ lang }) => ({
    title: texts.count[lang],
    lead: texts.countsNote[lang],
    crumbs: crumbsOf(lang, { path: hubsPath, label: texts.title[lang] }),
    questions: [
      { kind: 'said', name: 'what', label: texts.counted[lang] },
      { kind: 'number', name: 'value', label: texts.number[lang] },
      partialDateQuestion('asOf', texts.date, lang),
      ...sourceQuestions(lang),
    ],
  }),
  act: (visit, _, sent) => recordHubCount(actionContextOf(visit), sent),
  refusals,
});

// A mission's budget and results: their tables, and the form that records either.
import type { ComponentChildren, VNode } from 'preact';
import { CorrectionLink } from '#evidence/parts.tsx';
import { type MeasureName, measuresOf } from '#funding/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { cited, defined, noted } from '../core/display.component.tsx';
import { sourceQuestions } from '../core/forms.page.ts';
import { refusals, words } from '../core/messages.ts';
import { budgetLines, type MissionMeasure, type MissionResult } from '../core/model.rules.ts';
import { costOf, missionMeasures, resultSaid } from '../core/outcome.rules.ts';
import { crumbsTo, ownMission } from './access.page.ts';
import { recordBudget, recordResults } from './actions.ts';
import { missionWords } from './messages.ts';

const all = { ...words, ...missionWords };

interface Props {
  readonly visit: Visit;
  readonly results: readonly MissionResult[];
  readonly mayEdit: boolean;
  readonly hasAward: boolean;
}

type Row = Partial<MissionResult> & { readonly name: MissionMeasure };

export function Results({ visit, results, mayEdit, hasAward }: Props): VNode {
  const { lang } = visit;
  const w = inLang(all, lang);
  const rowOf = <Name extends MissionMeasure>(name: Name): Row & { name: Name } => ({
    name,
    ...results.find((one) => one.measure === name),
  });
  const spent = rowOf('spent').value;
  const planned = rowOf('planned').value;
  const left = planned === undefined || spent === undefined ? null : planned - spent;
  const resultsNote = hasAward ? w.resultsNote : w.ownResultsNote;
  const costSaid = ({ name, value }: Row & { name: MeasureName }): ComponentChildren => {
    if (value === undefined || spent === undefined) return w.unknown;
    const cost = costOf(name, value, spent);
    if (cost === null) return w.noCost;
    return noted(formatAmount(cost, lang), missionMeasures[name].unit ? null : w.perThousand);
  };
  const figure = (name: string, value: string): Column<Row>[] => [
    { head: name, cell: (row) => defined(row.name, lang) },
    { head: value, num: true, cell: (row) => resultSaid(row.name, row.value ?? null, lang) },
  ];
  const origin: (Column<Row> | false)[] = [
    { head: w.date, cell: ({ asOf }) => (asOf ? formatPartialDate(asOf, lang) : '—') },
    { head: w.source, cell: ({ source }) => (source ? cited(source, lang) : '—') },
    mayEdit && {
      head: w.actions,
      cell: ({ id, name }) =>
        id ? (
          <CorrectionLink
            visit={visit}
            path={`${visit.path}/resultats/${id}`}
            about={missionMeasures[name].name[lang]}
          />
        ) : (
          '—'
        ),
    },
  ];
  return (
    <>
      <DataTable<Row>
        caption={w.budget}
        note={hasAward ? w.budgetNote : undefined}
        rows={budgetLines.map(rowOf)}
        columns={[...figure(w.line, w.amount), ...origin]}
      />
      {left !== null && (
        <p>
          {left < 0n ? w.overBudget(formatAmount(-left, lang)) : w.withinBudget(formatAmount(left, lang))}
        </p>
      )}
      <DataTable<Row & { name: MeasureName }>
        caption={w.results}
        note={spent === undefined ? resultsNote : `${resultsNote} ${w.costNote}`}
        rows={measuresOf.event_abroad.map(rowOf)}
        columns={[
          ...figure(w.result, w.obtained),
          spent !== undefined && { head: w.cost, num: true, cell: costSaid },
          ...origin,
        ]}
      />
    </>
  );
}

/** /international/missions/:slug/resultats, and the budget with `?saisie=budget`. */
export const resultsForm: ActScreens = actScreens({
  load: async (visit) => {
    const mission = await ownMission(visit);
    const isPost = visit.request.method === 'POST';
    const asked = isPost ? (await visit.form()).text('act') : visit.url.searchParams.get('saisie');
    return { mission, isBudget: asked === 'budget' };
  },
  page: ({ lang }, { mission, isBudget }) => {
    const w = inLang(all, lang);
    const names: readonly MissionMeasure[] = isBudget ? budgetLines : measuresOf.event_abroad;
    const figures = names.map((name): Question => {
      const { name: label, definition } = missionMeasures[name];
      const kind = isBudget ? 'amount' : 'number';
      return { kind, name, label: label[lang], hint: definition[lang], optional: true };
    });
    return {
      title: isBudget ? w.recordBudget : w.record,
      lead: isBudget ? w.budgetLead : w.recordLead,
      crumbs: crumbsTo(mission, lang),
      ...(isBudget && { hidden: { act: 'budget' } }),
      questions: [...figures, { kind: 'day', name: 'asOf', label: w.date }, ...sourceQuestions(lang)],
    };
  },
  act: (visit, { mission, isBudget }, sent) =>
    (isBudget ? recordBudget : recordResults)(actionContextOf(visit), mission, sent),
  refusals,
});

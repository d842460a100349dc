// A mission's budget and results: their tables, and the form that records either.
import type { ComponentChildren, VNode } from 'preact';
import { CorrectionLink } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { cited, defined, noted } from '../core/display.component.tsx';
import { refusals, words } from '../core/messages.ts';
import { budgetLines, type Mission, type MissionMeasure, type MissionResult } from '../core/model.rules.ts';
import { costOf, missionMeasures, resultSaid } from '../core/outcome.rules.ts';
import { crumbsTo, ownMission } from './access.page.ts';
import { type NewResults, recordResults } from './actions.ts';
import { missionWords } from './messages.ts';
import { coverageOf, resultMeasures } from './result-figures.component.ts';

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
  const rowOf = (name: MissionMeasure): Row => ({
    name,
    ...results.find((one) => one.measure === name),
  });
  const spent = rowOf('spent').value;
  const planned = rowOf('planned').value;
  const left = planned === undefined || spent === undefined ? null : planned - spent;
  const resultsNote = hasAward ? w.resultsNote : w.ownResultsNote;
  const costSaid = ({ name, value }: Row): ComponentChildren => {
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
    { head: w.source, cell: (row) => coverageOf(row, lang) ?? (row.source && cited(row.source, lang)) },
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
        rows={budgetLines.map(rowOf).filter((row) => row.id)}
        columns={[...figure(w.line, w.amount), ...origin]}
      />
      {left !== null && (
        <p>
          {left < 0n ? w.overBudget(formatAmount(-left, lang)) : w.withinBudget(formatAmount(left, lang))}
        </p>
      )}
      <DataTable<Row>
        caption={w.results}
        note={spent === undefined ? resultsNote : `${resultsNote} ${w.costNote}`}
        rows={resultMeasures.map(rowOf).filter((row) => row.id)}
        columns={[
          ...figure(w.result, w.obtained),
          spent !== undefined && { head: w.cost, num: true, cell: costSaid },
          ...origin,
        ]}
      />
    </>
  );
}

/** A count, or an amount in cents. */
export function measureField(measure: MissionMeasure): FormField<bigint> {
  const { name, definition: hint, unit } = missionMeasures[measure];
  const field = unit ? ask.integer(name, { hint }).map(BigInt, Number) : ask.amount(name, { hint, min: 0 });
  return field.named(measure);
}

/** A budget is planned, and deposits are paid, before the mission starts. */
export function resultDayField({ startsOn }: Mission, isBudget: boolean): FormField<string> {
  return ask
    .day(all.date, { past: true })
    .check((day) => !isBudget && day < startsOn && { code: 'TOO_EARLY', day: startsOn });
}

function resultsFields(mission: Mission, isBudget: boolean): FormField<NewResults> {
  const measures: readonly MissionMeasure[] = isBudget ? budgetLines : resultMeasures;
  return ask.group<NewResults>({
    figures: ask
      .each(measures, (measure) =>
        measureField(measure)
          .map((value) => ({ measure, value }))
          .optional(),
      )
      .map((figures) => figures.filter((one) => one !== null))
      .check((given) => given.length === 0 && (isBudget ? 'NO_AMOUNT' : 'NO_RESULT')),
    asOf: resultDayField(mission, isBudget),
    source: ask.source(),
  });
}

/** /international/missions/:slug/resultats, and the budget with `?saisie=budget`. */
export function resultsForm(
  warningOf: (visit: Visit, mission: Mission) => Promise<VNode | null>,
): ActScreens {
  return fieldScreens({
    load: async (visit) => {
      const mission = await ownMission(visit);
      const isBudget = (await hiddenField(visit, 'act', 'saisie')) === 'budget';
      return { mission, isBudget, warning: isBudget ? null : await warningOf(visit, mission) };
    },
    fields: (_, { mission, isBudget }) => resultsFields(mission, isBudget),
    page: ({ lang }, { mission, isBudget, warning }) => ({
      title: (isBudget ? all.recordBudget : all.record)[lang],
      lead: (isBudget ? all.budgetLead : all.recordLead)[lang],
      crumbs: crumbsTo(mission, lang),
      before: warning,
      ...(isBudget && { hidden: { act: 'budget' } }),
    }),
    act: ({ ctx }, { mission }, sent) => recordResults(ctx, mission, sent),
    refusals,
  });
}

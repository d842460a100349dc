import { addFigure, addSource, enterIndicator } from '#evidence/writes.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Objection } from '#kit/http/objection.ts';
import { answerName, textsOf } from '#kit/questionnaire/answers.ts';
import { emptyQuestionnaire } from '#kit/questionnaire/definition.ts';
import { evaluate } from '#kit/questionnaire/evaluate.ts';
import { spentField } from '../applications/costs.rules.ts';
import { readReport } from '../applications/forms.rules.ts';
import { type StepScene, stepAction } from '../applications/step.actions.ts';
import { mailWords } from '../core/mail.messages.ts';
import { reportFacts } from '../core/mail-facts.messages.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import type { Application, Report } from '../model/application.rules.ts';
import { lastResult } from '../model/application-state.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { reportSlot } from '../model/questionnaire.rules.ts';
import { indicatorSlug, type MeasureName, measures, type Results } from '../model/results.rules.ts';
import { fallingTotals, type ReportedTotals } from '../model/running-totals.rules.ts';
import { acceptedStartups } from '../model/startups.rules.ts';
import { listedStartups } from '../startups/queries.ts';

/** Left blank, the number of startups follows the list, unless an earlier report declared more than it named. */
function withNamedCount(application: Application, results: Results, named: number): Results {
  if (named === 0) return results;
  const earlier = lastResult(application, 'startups')?.value ?? 0;
  const isListPartial = earlier > Math.max(named, acceptedStartups(application).length);
  return isListPartial ? results : { startups: named, ...results };
}

function faultsOfTotals(
  { form, application }: Pick<StepScene, 'form' | 'application'>,
  totals: ReportedTotals,
  named: number,
): Objection<FundingRefusal>[] {
  if ((totals.results.startups ?? named) < named)
    return [{ field: 'startups', code: 'FEWER_THAN_NAMED', text: `${named}` }];
  if (form.text('confirmsFall') !== '') return [];
  return fallingTotals(application, totals).map(({ name }) => ({
    field: name === 'spent' ? spentField(application) : name,
    code: 'TOTAL_FALLS',
  }));
}

/** The beneficiary reports, with receipts: to claim the next tranche, to end, or to give news. */
export const fileReport = stepAction(
  'report',
  async ({ hand, db, form, files, otherFiles, application, row }) => {
    const typed = readReport(form, application, files.length, hand.today);
    const { items, rules, lastKey } = application.call.reportForm?.questionnaire ?? emptyQuestionnaire;
    const asked = { items, rules, lastKey };
    const filesOf = (key: string): typeof files => otherFiles?.get(answerName(key)) ?? [];
    const { answers, faults, shown } = evaluate(asked, textsOf(form), {
      lang: form.text('typedIn') === 'en' ? 'en' : 'fr',
      hasFile: (key) => filesOf(key).length > 0,
    });
    // They come with their own sentence, which the form shows as it is.
    const worded = faults as readonly Objection[] as readonly Objection<FundingRefusal>[];
    if (!typed.ok) return refuse(...typed.refusals, ...worded);
    if (worded.length > 0) return refuse(...worded);
    const { kind, said, trancheId, spentCents, costs, foreignReceipts } = typed.value;
    const startups = form.text('withStartups') === '' ? [] : await listedStartups({ db }, application.id);
    const results = withNamedCount(application, typed.value.results, startups.length);
    const totalFaults = faultsOfTotals({ form, application }, { results, spentCents }, startups.length);
    if (totalFaults.length > 0) return refuse(...totalFaults);
    const id = newId(row.at);
    const report = {
      ...row,
      id,
      kind,
      said,
      tranche_id: trancheId,
      spent_cents: spentCents,
      costs: costs && JSON.stringify(costs),
      results: JSON.stringify(results),
      startups: startups.length > 0 ? JSON.stringify(startups) : null,
      replies: items.length > 0 ? JSON.stringify({ asked, answers }) : null,
    };
    return ok({
      event: 'report.filed',
      rows: {
        report: [report],
        foreign_receipt: foreignReceipts.map(({ day, ...one }, index) => ({
          ...one,
          report_id: id,
          rank: index + 1,
          on_day: day,
        })),
      },
      slot: id,
      otherSlots: new Map([...shown].map((key) => [reportSlot(id, key), filesOf(key)])),
      news: {
        to: ['manager'],
        subject: 'reported',
        says: mailWords.reported,
        facts: reportFacts(application, { ...typed.value, day: hand.today }),
      },
    });
  },
);

/** Takes the results of an accepted report into evidence: each with its definition, the project as perimeter, the report as source. */
export async function publishResults(
  tx: Tx,
  { hand, application, row: { at } }: StepScene,
  report: Report,
): Promise<void> {
  const given = Object.entries(report.results) as [MeasureName, number][];
  if (given.length === 0) return;
  const { beneficiary, title, call } = application;
  await addSource(tx, {
    id: report.id,
    key: `rapport-${report.id}`,
    publisher: beneficiary,
    title: { fr: `Rapport d’exécution : ${title}`, en: `Progress report: ${title}` },
    url: `${hand.publicUrl ?? ''}${applicationPath(application.id)}`,
    published: report.day,
  });
  const { standing } = call.envelope;
  const whose =
    standing === 'rehearsal'
      ? { fr: 'répétition, chiffres fictifs', en: 'rehearsal, fictitious figures' }
      : { fr: 'projets financés', en: 'funded projects' };
  for (const [measure, value] of given) {
    const { name, definition, unit } = measures[measure];
    const indicatorId = await enterIndicator(tx, {
      id: newId(at),
      slug: indicatorSlug(measure, standing),
      name: { fr: `${name.fr} (${whose.fr})`, en: `${name.en} (${whose.en})` },
      definition,
      unit: unit ?? { fr: '€', en: '€' },
    });
    await addFigure(tx, {
      id: newId(at),
      indicatorId,
      perimeter: {
        fr: `${beneficiary}, depuis le début de « ${title} »`,
        en: `${beneficiary}, since “${title}” began`,
      },
      says: { value: unit ? value : value / 100 },
      asOf: report.day,
      sourceId: report.id,
      mark: 'S',
      at,
      addedBy: `person/${hand.viewer.personId}`,
    });
  }
}

import type { VNode } from 'preact';
import { worded } from '#kit/http/objection.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { StepLink } from '../agreements/documents.component.tsx';
import { costTable, costWords, rejectionReasons } from '../applications/costs.messages.ts';
import type { Reading } from '../applications/list.component.tsx';
import type { Report } from '../model/application.rules.ts';
import { costsOf, lastCostReport } from '../model/costs.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';

/** A report's costs line by line, the reasons for what is rejected, and the corrections. None of it is public. */
export function CostDetails({ report, ...reading }: Reading & { readonly report: Report }): VNode | null {
  const { visit, application } = reading;
  const { lang } = visit;
  // The lines of a progress report are shown like any others.
  const costs = costsOf({ ...report, kind: 'tranche' });
  if (!costs) return null;
  const { head, rows } = costTable(
    costs,
    lang,
    report.review?.outcome === 'accepted' && report.kind !== 'progress',
  );
  const reasons = rejectionReasons(costs, lang);
  const corrections = report.costReviews.filter((one) => one.version > 1);
  const number = application.reports.findIndex((one) => one.id === report.id) + 1;
  const isOwnPage = visit.path.endsWith(applicationPath(application.id));
  return (
    <>
      {report.costs && (
        <DataTable
          caption={worded(costWords.tableOf, { text: `${number}` }, lang)}
          rows={rows}
          columns={head.map((name, index) => ({
            head: name,
            num: index > 0,
            cell: (row: string[]) => row[index],
          }))}
        />
      )}
      {reasons.length + corrections.length > 0 && (
        <dl class="facts">
          {reasons.length > 0 && (
            <Fact term={costWords.reasons[lang]}>
              <TypedText text={reasons.join('\n')} />
            </Fact>
          )}
          {corrections.map(({ version, day, reasons }) => (
            <Fact key={version} term={worded(costWords.corrected, { day }, lang)}>
              <TypedText text={reasons} />
            </Fact>
          ))}
        </dl>
      )}
      {isOwnPage && lastCostReport(application)?.id === report.id && (
        <StepLink {...reading} step="correctCosts" />
      )}
    </>
  );
}

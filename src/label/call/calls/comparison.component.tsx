import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Day } from '../../core/day.component.tsx';
import { labelWords } from '../../core/messages.ts';
import { callWords } from './messages.ts';
import { listCalls } from './queries.ts';
import { CallClosing, CallDuration } from './terms.component.tsx';

/** What changes from one edition of the programme to the next. */
export async function editionComparison(visit: Visit): Promise<VNode | null> {
  const calls = await listCalls(visit.ctx);
  if (calls.length === 0) return null;
  const { lang } = visit;
  const [w, label] = [inLang(callWords, lang), inLang(labelWords, lang)];
  return (
    <div>
      <h2 id="compared">{w.compared}</h2>
      <DataTable
        caption={w.compared}
        hideCaption
        scroll
        rows={calls}
        columns={[
          {
            head: w.edition,
            cell: (call) => <a href={visit.href(`/appels/${call.slug}`)}>{call.name[lang]}</a>,
          },
          { head: w.opening, cell: (call) => <Day visit={visit} date={call.opens} /> },
          { head: label.closesOn, cell: (call) => <CallClosing visit={visit} call={call} /> },
          {
            head: w.kinds,
            cell: ({ content }) =>
              content.variants.length === 0
                ? content.territory[lang]
                : content.variants.map((one) => (
                    <p key={one.key}>
                      {one.name[lang]}
                      {!one.isLabel && ` (${w.notALabel})`}
                    </p>
                  )),
          },
          { head: label.validity, cell: (call) => <CallDuration visit={visit} call={call} /> },
          { head: label.criteria, cell: (call) => formatNumber(call.content.criteria.length, lang) },
          { head: w.rulesCount, cell: (call) => formatNumber(call.content.rules.length, lang) },
          { head: w.unknownsCount, cell: (call) => formatNumber(call.content.unknowns.length, lang) },
        ]}
      />
    </div>
  );
}

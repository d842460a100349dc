import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { Day } from '../core/day.component.tsx';
import { Empty } from '../core/empty.component.tsx';
import { labelWords } from '../core/messages.ts';
import { callPermissions } from '../core/permissions.ts';
import { draftCallWords, publishCallWords } from './editor.messages.ts';
import { callWords } from './messages.ts';
import { type Call, listCalls } from './queries.ts';
import { CallClosing, CallDuration } from './terms.component.tsx';

/** GET /appels: every edition of the programme, and what changes from one to the next. */
export const showCalls: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(callWords, lang);
  const calls = await listCalls(visit.ctx);
  return page(visit, {
    title: w.calls,
    description: w.callsLead,
    heading: { lead: w.callsLead },
    actions: mayWithAny(visit.viewer, callPermissions, 'call.publish')
      ? [
          { path: '/appels/brouillons', label: draftCallWords.drafts[lang], main: true },
          { path: '/appels/nouveau', label: publishCallWords.title[lang] },
        ]
      : [],
    body:
      calls.length === 0 ? (
        <Empty title={w.noCall} hint={w.noCallHint} />
      ) : (
        <Editions visit={visit} calls={calls} />
      ),
  });
};

function Editions({ visit, calls }: { readonly visit: Visit; readonly calls: readonly Call[] }) {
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

import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Unknown } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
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
        <div class="empty">
          <h2>{w.noCall}</h2>
          <p>{w.noCallHint}</p>
        </div>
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
      <section class="table-scroll" aria-labelledby="compared" tabindex={0}>
        <table class="table">
          <caption class="visually-hidden">{w.compared}</caption>
          <thead>
            <tr>
              <th scope="col">{w.edition}</th>
              <th scope="col">{w.opening}</th>
              <th scope="col">{label.closesOn}</th>
              <th scope="col">{w.kinds}</th>
              <th scope="col">{label.validity}</th>
              <th scope="col">{label.criteria}</th>
              <th scope="col">{w.rulesCount}</th>
              <th scope="col">{w.unknownsCount}</th>
            </tr>
          </thead>
          <tbody>
            {calls.map((call) => (
              <EditionRow key={call.slug} visit={visit} call={call} />
            ))}
          </tbody>
        </table>
      </section>
    </div>
  );
}

function EditionRow({ visit, call }: { readonly visit: Visit; readonly call: Call }) {
  const { lang } = visit;
  const w = inLang(callWords, lang);
  const { variants, criteria, rules, unknowns } = call.content;
  const opens = formatPartialDate(call.opens, lang);
  return (
    <tr>
      <th scope="row">
        <a href={visit.href(`/appels/${call.slug}`)}>{call.name[lang]}</a>
      </th>
      <td>{call.opens === null ? <Unknown text={opens} /> : opens}</td>
      <td>
        <CallClosing visit={visit} call={call} />
      </td>
      <td>
        {variants.length === 0
          ? call.content.territory[lang]
          : variants.map((one) => (
              <p key={one.key}>
                {one.name[lang]}
                {!one.isLabel && ` (${w.notALabel})`}
              </p>
            ))}
      </td>
      <td>
        <CallDuration visit={visit} call={call} />
      </td>
      <td class="number">{formatNumber(criteria.length, lang)}</td>
      <td class="number">{formatNumber(rules.length, lang)}</td>
      <td class="number">{formatNumber(unknowns.length, lang)}</td>
    </tr>
  );
}

import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { MailNotice } from '#people/parts.tsx';
import { CallBadge, CallRules, callCrumbs, lastDaySaid, Tracks } from '../calls/call.component.tsx';
import { callWords, purposeNames } from '../calls/messages.ts';
import { fundingTabs, rehearsalNotice } from '../core/layout.component.tsx';
import { fundingWords } from '../core/messages.ts';
import { findCall, readCalls } from '../ledger/envelopes.queries.ts';
import { callState } from '../model/call.rules.ts';
import { callPath } from '../model/paths.rules.ts';
import { fundingPermissions, manages, withAnyMandate } from '../model/rights.rules.ts';
import { ApplicationTable } from './list.component.tsx';
import { readAwards } from './queries.ts';

/** GET /financements/appels */
export const showCalls: Screen = async (visit) => {
  const { lang } = visit;
  const [w, names] = [inLang(callWords, lang), inLang(fundingWords, lang)];
  return page(visit, {
    title: names.calls,
    heading: { lead: w.lead },
    tabs: fundingTabs(visit),
    body: (
      <DataTable
        caption={w.published}
        empty={w.none}
        rows={await readCalls(visit.ctx)}
        columns={[
          { head: names.call, cell: (one) => <a href={visit.href(callPath(one))}>{one.title[lang]}</a> },
          { head: names.envelope, cell: (one) => one.envelope.name[lang] },
          { head: w.closesOn, cell: (one) => lastDaySaid(one, lang) },
          { head: names.state, cell: (one) => <CallBadge visit={visit} call={one} /> },
        ]}
      />
    ),
  });
};

/** GET /financements/appels/:slug: its rules and its laureates; nothing of the other applications, not even their number. */
export const showCall: Screen = async (visit) => {
  const { ctx, lang, viewer } = visit;
  const w = inLang(callWords, lang);
  const hand = actionContextOf(visit);
  const call = found(await findCall(ctx, visit.params['slug']));
  const awards = await readAwards(ctx, (one) => one.id === call.id);
  const isOpen = callState(call, hand.today) === 'open';
  const isVisitor = viewer.personId === null;
  return page(visit, {
    title: call.title[lang],
    heading: { kicker: purposeNames[call.purpose][lang], lead: isOpen && isVisitor && w.access },
    crumbs: callCrumbs(lang),
    notice: rehearsalNotice(call.envelope.standing, visit.lang),
    actions: [
      ...(isOpen && (isVisitor || mayWithAny(viewer, fundingPermissions, 'funding.apply'))
        ? [{ path: `${callPath(call)}/demande`, label: w.apply, main: true }]
        : []),
      ...(callState(call, hand.today) !== 'closed' &&
      withAnyMandate(hand, (one) => manages(one, call.envelope))
        ? [{ path: `${callPath(call)}/invitation`, label: w.invite }]
        : []),
    ],
    body: (
      <>
        {visit.url.searchParams.has('invitation') && (
          <>
            <Notice kind="success" text={visit.site.mail === 'none' ? w.accountOpened : w.invited} />
            <MailNotice visit={visit} />
          </>
        )}
        <section>
          <h2>{w.rules}</h2>
          <CallRules visit={visit} call={call} />
        </section>
        <Tracks lang={lang} call={call} />
        {awards.length === 0 && <p class="muted">{w.noLaureate}</p>}
        <ApplicationTable visit={visit} id="laureats" caption={w.laureates} applications={awards} />
      </>
    ),
  });
};

import { lateFilingWords } from '#intake/parts.tsx';
import { sharedJuryWords } from '#jury/parts.tsx';
import { decisionPath, juryPath, ownApplicant } from '#jury/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { fillingWords } from '#kit/questionnaire/messages.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { MailNotice } from '#people/parts.tsx';
import { CallBadge, CallRules, callCrumbs, lastDaySaid, Tracks } from '../calls/call.component.tsx';
import { earlierCallWords } from '../calls/earlier.messages.ts';
import { callWords, purposeNames, reportFormWords } from '../calls/messages.ts';
import { CallHistory, CallSummary, Preparation } from '../calls/presentation.component.tsx';
import { askedVersion } from '../calls/versions.page.ts';
import { mayAddRules, rulesFiles } from '../calls/versions.queries.ts';
import { fundingTabs, rehearsalNotice } from '../core/layout.component.tsx';
import { fundingWords } from '../core/messages.ts';
import { publishedCalls } from '../ledger/envelopes.queries.ts';
import { type Call, callState } from '../model/call.rules.ts';
import { applyPath, callCopyPath, callPath } from '../model/paths.rules.ts';
import { applicantMandates, manages, oversees, withAnyMandate } from '../model/rights.rules.ts';
import { deadlineFor } from './drafts.queries.ts';
import { juryCallOf } from './jury.queries.ts';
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
        rows={await publishedCalls(visit.ctx)}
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
  const { ctx, lang, url } = visit;
  const w = inLang(callWords, lang);
  const call = await askedVersion(visit);
  const isLast = call.version === call.versions.length;
  const awards = await readAwards(ctx, (one) => one.id === call.id);
  const invitation = url.searchParams.get('invitation');
  const done = new Map([
    ['version', w.versionPublished],
    ['reglement', w.rulesAdded],
    ['refus', w.signUpRejected],
  ]).get(url.searchParams.get('fait') ?? '');
  return page(visit, {
    title: call.title[lang],
    heading: { kicker: purposeNames[call.purpose][lang] },
    crumbs: callCrumbs(lang),
    notice: rehearsalNotice(call.envelope.standing, visit.lang),
    actions: isLast
      ? [...(await applicantActions(visit, call)), ...(await managerActions(visit, call))]
      : [{ path: callPath(call), label: w.seeLast, main: true }],
    body: (
      <>
        {invitation !== null && (
          <>
            <Notice
              kind="success"
              text={visit.site.mail === 'none' || invitation === 'validee' ? w.accountOpened : w.invited}
            />
            <MailNotice visit={visit} />
          </>
        )}
        {done && <Notice kind="success" text={done} />}
        {!isLast && <Notice kind="warning" text={w.replaced} />}
        <CallSummary visit={visit} call={call} />
        <Tracks lang={lang} call={call} />
        <Preparation visit={visit} call={call} />
        <section>
          <h2>{w.rules}</h2>
          <CallRules visit={visit} call={call} />
        </section>
        <CallHistory
          visit={visit}
          call={call}
          files={call.versions.length > 1 ? await rulesFiles(ctx, call) : []}
        />
        {awards.length === 0 && <p class="muted">{w.noLaureate}</p>}
        <ApplicationTable visit={visit} id="laureats" caption={w.laureates} applications={awards} />
      </>
    ),
  });
};

/** The form for an applicant who may submit today; the sign-up for anybody else who does not oversee the call. */
async function applicantActions(visit: Visit, call: Call): Promise<(Crumb & { main: true })[]> {
  const hand = actionContextOf(visit);
  const mandates = applicantMandates(visit.viewer);
  const button = { label: callWords.apply[visit.lang], main: true } as const;
  if (callState(call, hand.ctx.now()) === 'open') {
    if (mandates.length > 0) return [{ ...button, path: `${callPath(call)}/demande` }];
    return oversees(hand, call.envelope) ? [] : [{ ...button, path: `${callPath(call)}/inscription` }];
  }
  for (const { organisationId } of mandates)
    if (await deadlineFor(hand, call, organisationId))
      return [{ ...button, path: applyPath(call, organisationId) }];
  return [];
}

async function managerActions(visit: Visit, call: Call): Promise<Crumb[]> {
  if (!withAnyMandate(actionContextOf(visit), (one) => manages(one, call.envelope))) return [];
  const w = inLang(callWords, visit.lang);
  const path = callPath(call);
  const { ctx, viewer } = visit;
  const jury = juryCallOf(call, ctx.now());
  const hasInterest = (await ownApplicant(ctx, await jury.applications(ctx), viewer.personId ?? '')) !== null;
  return [
    ...((await mayAddRules(visit.ctx, call)) ? [{ path: `${path}/reglement`, label: w.addRules }] : []),
    { path: `${path}/questionnaire`, label: fillingWords.questionnaire[visit.lang] },
    { path: `${path}/rapport`, label: reportFormWords.title[visit.lang] },
    { path: `${path}/modification`, label: w.correct },
    { path: callCopyPath(call.envelope, call), label: earlierCallWords.copy[visit.lang] },
    { path: `${path}/invitation`, label: w.invite },
    ...(hasInterest
      ? []
      : [
          { path: juryPath(jury), label: sharedJuryWords.jury[visit.lang] },
          { path: decisionPath(jury), label: sharedJuryWords.deciding[visit.lang] },
        ]),
    ...(call.closesOn === null
      ? []
      : [{ path: `${path}/depot-tardif`, label: lateFilingWords.title[visit.lang] }]),
  ];
}

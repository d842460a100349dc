import { callFrame } from '#intake/parts.tsx';
import { publicGridSections } from '#jury/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import type { Screen } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { MailNotice } from '#people/parts.tsx';
import { juryCallOf } from '../applications/jury.queries.ts';
import { ApplicationTable } from '../applications/list.component.tsx';
import { readAwards } from '../applications/queries.ts';
import { CallRules, Tracks } from '../calls/call.component.tsx';
import { callWords } from '../calls/messages.ts';
import { CallHistory, CallSummary, Preparation } from '../calls/presentation.component.tsx';
import { askedVersion } from '../calls/versions.page.ts';
import { rulesFiles } from '../calls/versions.queries.ts';
import { rehearsalNotice } from '../core/layout.component.tsx';
import { stateOf } from '../model/application-state.rules.ts';
import { legalUnitOf, sirenOf } from '../model/beneficiary.rules.ts';
import { callState } from '../model/call.rules.ts';
import { grantCallHead } from './head.page.ts';
import { callOverview } from './overview.component.tsx';

/** GET /financements/appels/:slug: its rules and its laureates; for a visitor, nothing of the other applications, not even their number. */
export const showCall: Screen = async (visit) => {
  const { ctx, lang, url } = visit;
  const w = inLang(callWords, lang);
  const call = await askedVersion(visit);
  const isLast = call.version === call.versions.length;
  const awards = (await readAwards(ctx, (one) => one.id === call.id)).filter(
    (one) => stateOf(one) !== 'cancelled',
  );
  const winners = awards.map((one) => ({ id: legalUnitOf(one), siren: sirenOf(one), day: one.decision.day }));
  const invitation = url.searchParams.get('invitation');
  const done = new Map([
    ['version', w.versionPublished],
    ['reglement', w.rulesAdded],
    ['refus', w.signUpRejected],
  ]).get(url.searchParams.get('fait') ?? '');
  const head = await grantCallHead(visit, call);
  const overview = head.tabs && (await callOverview(visit, call));
  return page(visit, {
    ...callFrame(visit, { ...head, undecided: overview?.undecided }),
    notice: rehearsalNotice(call.envelope.standing, visit.lang),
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
        {isLast && awards.length > 0 && callState(call, ctx.now()) === 'open' && (
          <Notice kind="info" text={w.openAfterAwards} />
        )}
        {overview?.cards}
        <CallSummary visit={visit} call={call} />
        <Tracks lang={lang} call={call} />
        <Preparation visit={visit} call={call} />
        <section>
          <h2>{w.rules}</h2>
          <CallRules visit={visit} call={call} />
        </section>
        {isLast && (await publicGridSections(visit, juryCallOf(call, ctx.now())))}
        <CallHistory
          visit={visit}
          call={call}
          files={call.versions.length > 1 ? await rulesFiles(ctx, call) : []}
        />
        {awards.length === 0 && <p class="muted">{w.noLaureate}</p>}
        <ApplicationTable visit={visit} id="laureats" caption={w.laureates} applications={awards} />
        {await visit.site.jobsSince?.(visit, 'sinceAward', winners)}
      </>
    ),
  });
};

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { type CompanyVisit, companyPath, personName } from '#register/public.ts';
import { colleagueWords, summaryStates } from './messages.ts';
import { companyApplications } from './queries.ts';
import type { CompanyApplication, SummarySource } from './rules.ts';

export { colleagueWords };

/** Its state, and who handles it. */
export function summaryText({ state, handlers }: CompanyApplication, lang: Lang): string {
  const w = inLang(colleagueWords, lang);
  const who = handlers.length > 0 ? w.handledBy(handlers.map(personName).join(', ')) : w.unhandled;
  return `${summaryStates[state][lang]} · ${who}`;
}

/** Null unless the reader knows of another application of their company to this call. `ownId` is that of the draft on screen. */
export async function secondApplicationWarning(
  visit: CompanyVisit,
  source: SummarySource,
  callId: string,
  ownId?: string,
): Promise<VNode | null> {
  const all = await companyApplications(visit, [source]);
  const others = all.filter((one) => one.call.id === callId && one.id !== ownId);
  if (others.length === 0) return null;
  const { lang, href, company } = visit;
  const w = inLang(colleagueWords, lang);
  return (
    <Notice kind="warning" title={w.alreadyApplied}>
      {others.map((one) => (
        <p key={one.id}>
          {summaryText(one, lang)}.{' '}
          {one.isReadable ? (
            <a href={href(one.path)}>{w.open}</a>
          ) : (
            <a href={href(`${companyPath(company, '/equipe')}#dossiers`)}>{w.askAccess}</a>
          )}
        </p>
      ))}
      <p>{w.secondOne}</p>
    </Notice>
  );
}

/** Above a draft's form, for one of the company's people. */
export async function companyDraftNotices(
  visit: CompanyVisit | null,
  source: SummarySource,
  callId: string,
  ownId?: string,
): Promise<VNode | null> {
  if (!visit) return null;
  return (
    <>
      {await secondApplicationWarning(visit, source, callId, ownId)}
      <p class="muted">{colleagueWords.knownToManagers[visit.lang]}</p>
    </>
  );
}

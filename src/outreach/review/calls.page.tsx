import { closingText } from '#intake/public.ts';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { eachMandate, may } from '#kit/context/viewer.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { mayManage } from '../calls/access.page.ts';
import { type Application, presentName } from '../calls/application.rules.ts';
import {
  applicationPath,
  applicationsPath,
  applyPath,
  callPath,
  callsPath,
  isOnSite,
  newCallSlug,
  type PlaceCall,
  phaseOf,
} from '../calls/call.rules.ts';
import { callWords, phaseNames, stateNames } from '../calls/messages.ts';
import { applicationsOf, listCalls, stateCounts } from '../calls/queries.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { reviewWords } from './messages.ts';

/** Those of every company for which this person applies. */
export async function ownApplications({ ctx, viewer }: Visit): Promise<Application[]> {
  const ids = eachMandate(viewer).flatMap((one) =>
    may(one, outreachPermissions, 'call.apply') ? (one.acting?.organisationId ?? []) : [],
  );
  return ids.length > 0 ? applicationsOf(ctx, ids) : [];
}

export function ownPath(call: PlaceCall, { id, state }: Application): string {
  return state === 'draft' ? `${applyPath(call)}?dossier=${id}` : applicationPath(call, id);
}

function creationLinks({ ctx, lang, viewer }: Visit): PageAction[] {
  const isMainSite = ctx.territory?.main ?? true;
  const owners = new Map(
    eachMandate(viewer)
      .filter((one) => may(one, outreachPermissions, 'call.manage'))
      .filter((one) => isMainSite || !may(one, outreachPermissions, 'outreach.steer'))
      .flatMap(({ acting }) => (acting ? [[acting.organisationId, acting.organisationName] as const] : [])),
  );
  return [...owners].map(([id, name]) => ({
    path: `${callsPath}/${newCallSlug}/edition?pour=${id}`,
    label: owners.size > 1 ? reviewWords.createFor[lang](name) : callWords.create[lang],
    main: true,
  }));
}

/** GET /places: this site's calls, with the reader's own drafts and applications. */
export const showCalls: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang({ ...callWords, ...reviewWords }, lang);
  const all = await listCalls(ctx);
  const calls = all.filter((one) => isOnSite(ctx, one) && (one.state !== 'draft' || mayManage(visit, one)));
  const managed = calls.filter((one) => one.state !== 'draft' && mayManage(visit, one));
  const counts = await stateCounts(ctx, managed);
  const total = (call: PlaceCall): number =>
    Object.values(counts.get(call.id) ?? {}).reduce((a, b) => a + b, 0);
  const own = (await ownApplications(visit)).flatMap((application) =>
    all.filter(({ id }) => id === application.callId).map((call) => ({ call, application })),
  );
  return page(visit, {
    title: w.calls,
    heading: { lead: w.lead },
    actions: creationLinks(visit),
    body: (
      <>
        <DataTable
          caption={w.own}
          rows={own}
          columns={[
            {
              head: w.call,
              // It may be on another territory's site.
              cell: ({ call, application }) => (
                <a href={addressIn(lang, ownPath(call, application))}>{call.title[lang]}</a>
              ),
            },
            { head: w.company, cell: ({ application }) => presentName(application) },
            { head: w.state, cell: ({ application }) => stateNames[application.state][lang] },
          ]}
        />
        <PagedTable
          visit={visit}
          id="page"
          caption={w.allCalls}
          empty={w.noCall}
          rows={calls}
          columns={[
            { head: w.call, cell: (one) => <a href={visit.href(callPath(one))}>{one.title[lang]}</a> },
            new Set(calls.map((one) => one.owner.id)).size > 1 && {
              head: w.organiser,
              cell: (one) => one.owner.name,
            },
            { head: w.state, cell: (one) => phaseNames[phaseOf(one, visit.ctx.now())][lang] },
            { head: w.closesOn, cell: (one) => closingText(one, lang) },
            { head: w.places, num: true, cell: (one) => one.places },
            managed.length > 0 && {
              head: w.applications,
              num: true,
              cell: (one) =>
                managed.includes(one) ? (
                  <a href={visit.href(applicationsPath(one))}>{w.count(total(one))}</a>
                ) : (
                  '—'
                ),
            },
          ]}
        />
      </>
    ),
  });
};

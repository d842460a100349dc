import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { redirect } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { accountCrumbs } from '../core/account-crumbs.component.ts';
import { sessionCookieName, sessionsPath } from '../core/session.rules.ts';
import { LinkedIdentities } from '../oidc/identities.component.tsx';
import type { IdentityProvider } from '../oidc/provider.rules.ts';
import { listIdentities } from '../oidc/queries.ts';
import { listSessions, type OpenSession } from '../sign-in/queries.ts';
import { endOtherSessions } from '../sign-in/session.actions.ts';
import { sessionWords } from './sessions.messages.ts';

/** GET /mon-compte/connexions: one's open sessions, and the identities linked to one's account. */
export function showSessions(provider: IdentityProvider | null): Screen {
  return async (visit) => {
    const w = inLang(sessionWords, visit.lang);
    const personId = found(visit.viewer.personId);
    const sessions = await listSessions(visit.ctx, personId, visit.cookie(sessionCookieName) ?? '');
    const identities = await listIdentities(visit.ctx, personId);
    return page(visit, {
      title: w.title,
      crumbs: accountCrumbs(visit.lang),
      heading: { lead: w.lead },
      body: (
        <>
          <SessionTable visit={visit} sessions={sessions} />
          {sessions.length > 1 && (
            <form method="post" action={visit.href(`${sessionsPath}/fin`)}>
              <button type="submit" class="button">
                {w.endOthers}
              </button>
            </form>
          )}
          <LinkedIdentities visit={visit} provider={provider} identities={identities} />
        </>
      ),
    });
  };
}

function SessionTable({ visit, sessions }: { visit: Visit; sessions: readonly OpenSession[] }): VNode {
  const w = inLang(sessionWords, visit.lang);
  const unknown = <span class="unknown">{w.unknown}</span>;
  const end = ({ id }: OpenSession): VNode => (
    <form method="post" action={visit.href(`${sessionsPath}/${id}/fin`)}>
      <button type="submit" class="button" data-kind="secondary" aria-describedby={`s-${id}`}>
        {w.end}
      </button>
    </form>
  );
  return (
    <DataTable
      caption={w.caption}
      rows={sessions}
      columns={[
        {
          head: w.opened,
          cell: (one) => <span id={`s-${one.id}`}>{formatInstant(one.openedAt, visit.lang)}</span>,
        },
        { head: w.device, cell: (one) => one.device ?? unknown },
        { head: w.method, cell: ({ method, demo }) => (method ? w[method] : demo ? w.demo : unknown) },
        { head: w.expires, cell: (one) => formatInstant(one.expiresAt, visit.lang) },
        { head: w.action, cell: (one) => (one.current ? <strong>{w.current}</strong> : end(one)) },
      ]}
    />
  );
}

/** POST /mon-compte/connexions/:id/fin. A session that is over, or somebody else's, is left as it is. */
export const postEndSession: Screen = (visit) => {
  const id = visit.params['id'] ?? '';
  if (!isId(id)) throw new Stop('NOT_FOUND');
  return endSessions(visit, id);
};

/** POST /mon-compte/connexions/fin */
export const postEndOtherSessions: Screen = (visit) => endSessions(visit, null);

async function endSessions(visit: Visit, sessionId: string | null): Promise<Response> {
  const sessionToken = visit.cookie(sessionCookieName) ?? '';
  await endOtherSessions(visit.ctx, { personId: found(visit.viewer.personId), sessionToken, sessionId });
  return redirect(visit, sessionsPath);
}

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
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
          {sessions.length > 1 && <endSessionsForm.Form visit={visit} thing={null} />}
          <LinkedIdentities visit={visit} provider={provider} identities={identities} />
        </>
      ),
    });
  };
}

function SessionTable({ visit, sessions }: { visit: Visit; sessions: readonly OpenSession[] }): VNode {
  const w = inLang(sessionWords, visit.lang);
  const unknown = <span class="unknown">{w.unknown}</span>;
  const end = ({ id, openedAt }: OpenSession): VNode => (
    <endSessionsForm.Form visit={visit} thing={id} about={formatInstant(openedAt, visit.lang)} />
  );
  return (
    <DataTable
      caption={w.caption}
      rows={sessions}
      columns={[
        { head: w.opened, cell: (one) => formatInstant(one.openedAt, visit.lang) },
        { head: w.device, cell: (one) => one.device ?? unknown },
        { head: w.method, cell: ({ method, demo }) => (method ? w[method] : demo ? w.demo : unknown) },
        { head: w.expires, cell: (one) => formatInstant(one.expiresAt, visit.lang) },
        { head: w.action, cell: (one) => (one.current ? <strong>{w.current}</strong> : end(one)) },
      ]}
    />
  );
}

/** Ends one session, or all the others for null. A session that is over, or somebody else's, is left as it is. */
export const endSessionsForm: DeclaredForm<string | null> = declareForm({
  load: ({ params: { id = null } }) => {
    if (id !== null && !isId(id)) throw new Stop('NOT_FOUND');
    return id;
  },
  form: ({ lang }, id) =>
    id === null
      ? { path: `${sessionsPath}/fin`, button: sessionWords.endOthers[lang] }
      : { path: `${sessionsPath}/${id}/fin`, button: { label: sessionWords.end[lang], kind: 'secondary' } },
  act: async (visit, sessionId) => {
    const sessionToken = visit.cookie(sessionCookieName) ?? '';
    return ok(
      await endOtherSessions(visit.ctx, { personId: found(visit.viewer.personId), sessionToken, sessionId }),
    );
  },
  refusals: {},
  back: () => sessionsPath,
});

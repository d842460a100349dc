import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { type Role, roleNames } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { roleWithOrganisation } from '#kit/ui/organisation-name.ts';
import { connectionsOf, lastHolders } from './departure.queries.ts';
import { type MandateHeld, mandatesOfPerson } from './mandates.queries.ts';
import { departureWords } from './messages.ts';

/** Before these mandates are ended: the roles that nobody else holds, and the tokens and webhooks that rely on them. */
export async function departureNotice(
  { ctx, lang, href }: Visit,
  rows: readonly MandateHeld[],
  { offersInvitation = true } = {},
): Promise<VNode | null> {
  const leaving = rows.filter((one) => one.state !== 'ended');
  if (leaving.length === 0) return null;
  const w = inLang(departureWords, lang);
  const titles = (await lastHolders(ctx, leaving)).map((one) =>
    roleWithOrganisation(roleNames[one.role][lang], one.organisationName),
  );
  const { tokens, webhooks } = await connectionsOf(ctx, leaving);
  if (titles.length + tokens + webhooks === 0) return null;
  return (
    <Notice kind="warning">
      {[...new Set(titles)].map((title) => (
        <p key={title}>{w.lastHolder(title)}</p>
      ))}
      {tokens > 0 && <p>{w.tokens(tokens)}</p>}
      {webhooks > 0 && <p>{w.webhooks(webhooks)}</p>}
      {titles.length > 0 && offersInvitation && (
        <p>
          <a href={href('/mandats/nouveau')}>{w.inviteSuccessor}</a>
        </p>
      )}
    </Notice>
  );
}

interface Leaver {
  readonly personId: string;
  readonly organisationId: string;
  readonly roles: readonly Role[];
}

/** The same for a module's own page, which has its own way to name a successor. */
export async function leaverNotice(
  visit: Visit,
  { personId, organisationId, roles }: Leaver,
): Promise<VNode | null> {
  const held = await mandatesOfPerson(visit.ctx, personId);
  const rows = held.filter((one) => one.organisationId === organisationId && roles.includes(one.role));
  return departureNotice(visit, rows, { offersInvitation: false });
}

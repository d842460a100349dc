import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { roleNames } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { roleWithOrganisation } from '#kit/ui/organisation-name.ts';
import { connectionsOf, lastHolders } from './departure.queries.ts';
import type { MandateHeld } from './mandates.queries.ts';
import { departureWords } from './messages.ts';

/** Before these mandates are ended: the roles that nobody else holds, and the tokens and webhooks that rely on them. */
export async function departureNotice(
  { ctx, lang, href }: Visit,
  rows: readonly MandateHeld[],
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
      {titles.length > 0 && (
        <p>
          <a href={href('/mandats/nouveau')}>{w.inviteSuccessor}</a>
        </p>
      )}
    </Notice>
  );
}

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { linkScope, scopedPath } from '#kit/context/scope.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { findScope } from '../core/organisations.queries.ts';
import { peoplePermissions } from '../core/permissions.ts';
import type { MandateHeld } from './mandates.queries.ts';
import { mandateWords } from './messages.ts';

/** Warns that ending these roles frees no seat. Only the assembly's secretariat records a departure, so only it gets the link. */
export async function seatNotice(visit: Visit, rows: readonly MandateHeld[]): Promise<VNode | null> {
  const { ctx, lang, viewer } = visit;
  const w = inLang(mandateWords, lang);
  const seated = rows.filter((row) => row.role === 'council_member' || row.role === 'council_president');
  if (seated.length === 0) return null;
  const own = seated.find((row) =>
    mayWithAny(viewer, peoplePermissions, 'council_mandate.keep', row.organisationId),
  );
  const scope = own && (await findScope(ctx, 'council', own.organisationId));
  const path =
    scope && scopedPath('council', linkScope('council', scope, viewer.mandates), '/conseil/membres');
  return (
    <Notice kind="warning" text={w.seatStays}>
      {path && (
        <p>
          <a href={visit.href(path)}>{w.councilMembers}</a>
        </p>
      )}
    </Notice>
  );
}

import type { VNode } from 'preact';
import { may } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { supportPermissions } from '../../core/permissions.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { pledgeWords as w } from './pledge.messages.ts';
import { uncountedPledges } from './pledge.queries.ts';

/** Tells the team that some signed pledges will not be followed up. */
export async function pledgeNotice(
  visit: Visit,
  { id, slug, organisationId }: Candidature,
): Promise<VNode | null> {
  if (!may(visit.viewer, supportPermissions, 'commitment.manage', organisationId)) return null;
  if ((await uncountedPledges(visit.ctx, id)).length === 0) return null;
  return (
    <Notice kind="info" text={w.uncounted[visit.lang]}>
      <p>
        <a href={visit.href(`/candidatures/${slug}/dossier/engagements#promises-title`)}>
          {w.add[visit.lang]}
        </a>
      </p>
    </Notice>
  );
}

import { sql } from 'kysely';
import type { Visit } from '#kit/http/visit.ts';
import type { Candidature } from './queries.ts';

interface Origin {
  readonly url: string;
  readonly check: 'confirmed' | 'unconfirmed' | 'otherKey';
}

/** The site of the last file imported by that moment. A key that was not pinned then is compared with the one pinned now. */
export async function dossierOrigin(
  { ctx, site }: Visit,
  candidature: Candidature,
  by: Date,
): Promise<Origin | null> {
  const { rows } = await sql<{ url: string; key: string; territoryId: string; isConfirmed: boolean }>`
    select site_url as url, public_key as key, territory_id as "territoryId", is_confirmed as "isConfirmed"
    from label.dossier_import where candidature_id = ${candidature.id} and applied_at <= ${by}
    order by applied_at desc, id desc limit 1`.execute(ctx.db);
  if (!rows[0]) return null;
  const { url, key, territoryId, isConfirmed } = rows[0];
  if (isConfirmed) return { url, check: 'confirmed' };
  const pinned = await site.applicantSite?.(ctx, candidature.organisationId);
  if (!pinned?.publicKey) return { url, check: 'unconfirmed' };
  const isSame = pinned.keys.includes(key) && pinned.remoteId === territoryId;
  return isSame ? { url: pinned.url, check: 'confirmed' } : { url, check: 'otherKey' };
}

/** The address that the office has confirmed today for the site from which this dossier (`label/candidature/<id>`) was imported. */
export async function presentSiteOf({ ctx, site }: Visit, subject: string): Promise<string | null> {
  const { rows } = await sql<{ applicantId: string; territoryId: string }>`
    select organisation_id as "applicantId", territory_id as "territoryId" from label.dossier_import
    where 'label/candidature/' || candidature_id = ${subject} and state = 'applied'
    order by applied_at desc, id desc limit 1`.execute(ctx.db);
  const [last] = rows;
  const present = last && (await site.applicantSite?.(ctx, last.applicantId));
  return present?.isConfirmed && present.remoteId === last?.territoryId ? present.url : null;
}

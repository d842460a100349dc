// On a territory's own site: what it tells the office of its commitments, and what the office has recorded of them.

import { sql } from 'kysely';
import { matchReports } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isCounted } from '../../candidature/commitments/status.queries.ts';
import type { Outcome } from '../../model/commitment-standing.rules.ts';
import type { OfficeCommitment, OfficeRecord } from '../../model/office-application.rules.ts';
import { hadHappened } from './progress.rules.ts';
import { fromOfficeCommitment, type PublicCommitment, publicCommitment } from './public-commitment.rules.ts';
import { readFollowUp } from './queries.ts';

type Reader = Pick<Ctx, 'db' | 'now'>;

interface AtOffice {
  readonly sent: OfficeCommitment;
  readonly labelSlug: string;
  readonly office: OfficeRecord['office'];
}

interface BothRecords {
  readonly own: PublicCommitment[];
  /** Those of `own` whose progress the lead has agreed to publish. */
  readonly shared: PublicCommitment[];
  readonly atOffice: AtOffice[];
}

async function readBothRecords(ctx: Reader, territoryId: string, day: string): Promise<BothRecords> {
  const { rows } = await sql<{ id: string; record: OfficeRecord; shared: string[] | null }>`
    select c.id, x.office_record as record, x.shared_commitments as shared
    from label.external_call as x join label.candidature as c on c.id = x.candidature_id
    where c.organisation_id = ${territoryId} and x.decision = 'awarded' and x.office_record is not null
    order by c.added_at, c.id`.execute(ctx.db);
  const own: PublicCommitment[] = [];
  const sharedIds = new Set<string>();
  const atOffice = new Map<string, AtOffice>();
  for (const { id, record, shared } of rows) {
    const { slug, renews, decidedOn, commitments = [] } = record.application;
    for (const sent of commitments)
      atOffice.set(sent.id, { sent, labelSlug: renews ?? slug, office: record.office });
    if (renews !== null && !hadHappened(decidedOn, day)) continue;
    for (const { commitment, deliveries } of await readFollowUp(ctx, id, true)) {
      own.push({ ...publicCommitment(slug, commitment, deliveries, day), said: null, path: null });
      // A report has no word for a pledge that was not voted, unless the team has recorded how it ended.
      const isOpenAndRefused = !isCounted(commitment) && deliveries.length === 0;
      if (shared?.includes(commitment.id) && !isOpenAndRefused) sharedIds.add(commitment.id);
    }
  }
  return { own, shared: own.filter((one) => sharedIds.has(one.id)), atOffice: [...atOffice.values()] };
}

/** By the office's id. */
function matched(
  atOffice: readonly AtOffice[],
  own: readonly PublicCommitment[],
): Map<string, PublicCommitment> {
  const recorded = atOffice.map(({ sent }) => ({ ...sent, key: sent.homeId, wording_fr: sent.wording.fr }));
  return matchReports(recorded, own);
}

function asAtOffice(
  { sent, labelSlug, office }: AtOffice,
  day: string,
  own?: PublicCommitment,
): PublicCommitment {
  const reported = own && { ...own, site: office, readOn: day };
  const commitment = { ...fromOfficeCommitment(sent), ...(reported && { reported }) };
  const shown = publicCommitment(labelSlug, commitment, sent.findings, day);
  return { ...shown, id: own?.id ?? sent.id, said: null, path: office.url + shown.path };
}

/** The territory's own statements, for its summary. They never repeat a finding of the office. */
export async function sharedCommitments(
  ctx: Reader,
  territoryId: string,
  day: string,
): Promise<PublicCommitment[]> {
  return (await readBothRecords(ctx, territoryId, day)).shared;
}

/** For its results: the commitments that are public at the office, as they read there, then the others that it shares. */
export async function ownSiteCommitments(
  ctx: Reader,
  territoryId: string,
  day: string,
): Promise<PublicCommitment[]> {
  const { shared, atOffice } = await readBothRecords(ctx, territoryId, day);
  const matches = matched(atOffice, shared);
  const onBothSites = new Set(matches.values());
  return [
    ...atOffice
      .filter(({ sent }) => hadHappened(sent.asOf, day))
      .map((one) => asAtOffice(one, day, matches.get(one.sent.id))),
    ...shared.filter((one) => !onBothSites.has(one)),
  ];
}

/** The outcomes that the office has recorded, by the commitment's id on this site. */
export async function officeFindings(
  ctx: Reader,
  territoryId: string,
  day: string,
): Promise<Map<string, Outcome>> {
  const { own, atOffice } = await readBothRecords(ctx, territoryId, day);
  const matches = matched(atOffice, own);
  return new Map(
    atOffice.flatMap((one) => {
      const [here, { outcome }] = [matches.get(one.sent.id), asAtOffice(one, day)];
      return here && outcome ? [[here.id, outcome] as const] : [];
    }),
  );
}

import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { publicReader } from '#register/actors/core/visibility.queries.ts';
import { readLabel } from '#register/actors/model/sector-labels.rules.ts';
import { benchmarkFindings } from '../benchmark/queries.ts';
import { checkKept, isShownTo, type KeptFinding, type KeptRow } from './kept.rules.ts';
import type { Audience, Finding } from './model/finding.rules.ts';
import { proposedFindings } from './proposals.queries.ts';

async function keptRows(ctx: Reader): Promise<KeptRow[]> {
  const { rows } = await sql<KeptRow>`select key, last_read as "lastRead", rewording as title,
      is_published as "isPublished"
    from register.kept_finding where ${owned(ctx)} order by position, key`.execute(ctx.db);
  return rows;
}

/** For the team alone: all that it kept, each checked against today's data. */
export async function checkedFindings(ctx: Ctx & Reader): Promise<KeptFinding[]> {
  const rows = await keptRows(ctx);
  const proposals = rows.length === 0 ? [] : await proposedFindings(ctx);
  // The team's title is about its own perimeter. Counted in other places, such as a candidature's, a finding has none.
  return rows.map((row) => checkKept(ctx.places ? { ...row, title: null } : row, proposals));
}

/** Kept, still supported and publishable, in the team's order and under its titles. Every output reads them here. */
export async function keptFindings(ctx: Ctx, audience: Audience = 'public'): Promise<Finding[]> {
  return (await checkedFindings(ctx)).flatMap((one) => (isShownTo(audience, one) && one.finding) || []);
}

/** The directory's sectors that the public specialities are about, in the team's order. */
export async function keptSectors(ctx: Ctx): Promise<string[]> {
  const rows = (await keptRows(ctx)).filter(({ key }) => key.startsWith('speciality-'));
  const proposals = rows.length === 0 ? [] : await benchmarkFindings(publicReader(ctx));
  return rows.flatMap((row) => {
    const { finding, withdrawal } = checkKept(row, proposals);
    const name = !withdrawal && finding?.values['sector']?.en;
    return name ? readLabel(name).sectors : [];
  });
}

const fewActors = 5_000;

export async function hasFewActors(ctx: Reader): Promise<boolean> {
  const { rows } =
    await sql`select from register.actor where ${owned(ctx)} offset ${fewActors} limit 1`.execute(ctx.db);
  return rows.length === 0;
}

export async function keptFinding(ctx: Ctx, key: string, audience?: Audience): Promise<Finding | null> {
  return (await keptFindings(ctx, audience)).find((one) => one.key === key) ?? null;
}

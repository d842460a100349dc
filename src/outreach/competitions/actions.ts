import type { CorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Source } from '#kit/fields/source-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { those } from '#kit/http/route-line.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { constraints, type Refused, type Written, writeAct } from '../core/actions.ts';
import type { Competition, Count, Tie } from '../core/model.rules.ts';

export interface NewCompetition {
  readonly name: Said;
  readonly tie: Tie;
}

export interface NewCount extends Pick<Count, 'stage' | 'unit' | 'value' | 'asOf'> {
  readonly source: Source;
  /** The count that it corrects. */
  readonly replaces: Count | null;
}

const allowed = those(outreachPermissions, 'outreach.write');

export function openCompetition(
  ctx: Ctx,
  { values: { name, tie }, key }: Submitted<NewCompetition>,
): Written {
  const data = { slug: slugOf(name.fr), name: JSON.stringify(name), standing: tie.standing, call_id: tie.id };
  return writeAct(ctx, key, { event: 'competition.opened', slug: data.slug, data }, (tx) =>
    tx.insertInto('outreach.competition').values(data).execute(),
  );
}

/** A first count, a rival or a correction. The database keeps the counts narrowing. */
export function countStage(
  ctx: Ctx,
  { slug }: Pick<Competition, 'slug'>,
  { values: { asOf, source, replaces, ...count }, key }: Submitted<NewCount>,
  id: string = newId(ctx.now()),
): Written {
  const data = { id, ...count, as_of: asOf, source: JSON.stringify(source), replaces: replaces?.id ?? null };
  return writeAct(ctx, key, { event: 'competition.counted', slug, data }, (tx) =>
    tx
      .insertInto('outreach.stage_count')
      .values({ ...data, competition: slug })
      .execute(),
  );
}

/** Corrects the name or the funding of a competition, or withdraws it. Its address stays. */
export function correctCompetition(
  ctx: Ctx,
  { slug }: Competition,
  request: CorrectionRequest<NewCompetition>,
): CorrectionResult<Refused['code']> {
  const typed = request.values;
  const values = typed && { name: typed.name, standing: typed.tie.standing, call_id: typed.tie.id };
  return correctRecord(
    ctx,
    { ...request, values },
    { allowed, subject: `outreach/competition/${slug}`, constraints },
  );
}

export function withdrawCount(
  ctx: Ctx,
  { slug }: Competition,
  request: CorrectionRequest<object>,
): CorrectionResult<Refused['code']> {
  return correctRecord(ctx, request, { allowed, subject: `outreach/competition/${slug}`, constraints });
}

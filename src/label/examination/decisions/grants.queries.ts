import { sql } from 'kysely';
import { isWithdrawn, piecesOf } from '#evidence/public.ts';
import { languages, type Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { listDeposits } from '../../candidature/candidatures/deposits.queries.ts';
import { selectGrantedLabel } from '../../candidature/candidatures/label-facts.queries.ts';
import { callSummaries } from '../../candidature/candidatures/progress.queries.ts';
import { renewalsOf } from '../../candidature/candidatures/renewal.queries.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import { actSlot, actSubject } from './decision.rules.ts';
import { type GrantStep, givesLabel, grantsOf, type LabelGrant } from './grants.rules.ts';

/** A candidature that was given the label, whatever became of it. Public: it names nobody. */
export interface GrantedLabel {
  readonly id: string;
  readonly slug: string;
  readonly title: Said;
  readonly carrier: string;
  readonly call: Said;
  /** INSEE codes. */
  readonly territory: string[];
  readonly suspended: boolean;
  readonly grants: readonly LabelGrant[];
}

interface Row extends Omit<GrantedLabel, 'grants'>, Pick<CallContent, 'parameters' | 'variants'> {
  readonly variant: string | null;
  readonly corrections: number;
  readonly steps: readonly (Omit<GrantStep, 'at'> & { readonly at: string | null })[];
}

/** Every label, or the one at this slug. Rehearsals are left out. */
export async function grantedLabels(ctx: Pick<Ctx, 'db'>, slug?: string): Promise<GrantedLabel[]> {
  const { rows } = await sql<Row>`
    with e as materialized (${callSummaries})
    select c.id, c.slug, c.carrier, c.state = 'suspended' as suspended, t.steps,
      coalesce(${selectGrantedLabel('c')} ->> 'key', c.variant) as variant,
      (select count(*)::int from evidence.correction where c.standing = 'historical'
        and kind in ('label/candidature', 'label/step') and split_part(record_id, '/', 1) = c.id::text) as corrections,
      jsonb_build_object('fr', c.title_fr, 'en', c.title_en) as title,
      jsonb_build_object('fr', e.name_fr, 'en', e.name_en) as call,
      e.parameters, coalesce(e.variants, '[]') as variants,
      (select coalesce(jsonb_agg(code order by code), '[]') from label.standing_territory where candidature_id = c.id) as territory
    from label.candidature as c
    join e on e.id = c.edition_id
    join lateral (
      select bool_or(event in ('labelled', 'confirmed', 'renewed')) as labelled,
        jsonb_agg(jsonb_build_object('number', number, 'event', event, 'at', at, 'knownDate', known_date,
          'until', details -> 'until') order by number) as steps
      from label.corrected_transition where candidature_id = c.id) as t on t.labelled
    where c.standing <> 'rehearsal' and not ${isWithdrawn('label/candidature', 'c.id')} and ${slug === undefined ? sql`true` : sql`c.slug = ${slug}`}
    order by c.slug`.execute(ctx.db);
  return rows.flatMap(({ steps, parameters, variants, variant, corrections, ...label }) => {
    // Each correction of a past label renumbers its grants: the credentials already issued are revoked, and new ones follow.
    const dated = steps.map((step) => ({
      ...step,
      number: step.number + 1000 * corrections,
      at: step.at === null ? null : new Date(step.at),
    }));
    const grants = grantsOf(dated, { ...parameters, validUntil: parameters.validUntil ?? null });
    return givesLabel(variants, variant) && grants.length > 0 ? [{ ...label, grants }] : [];
  });
}

/** The SHA-256 of the act behind a grant, in each language, and of the filed version that it cites. All are in the public journal. */
export async function grantHashes(
  ctx: Pick<Ctx, 'db'>,
  label: GrantedLabel,
  { at, phase }: LabelGrant,
): Promise<{ acts: string[]; dossier: string | null }> {
  const { rows } = await sql<{ id: string }>`
    select d.id from label.decision as d
    join label.decision_act as a on a.decision_id = d.id
    join label.decision_text as t on t.decision_id = d.id and t.version = a.version
    where d.candidature_id = ${label.id} and a.at = ${at} and t.outcome = ${phase}`.execute(ctx.db);
  const [decision] = rows;
  if (!decision || at === null) return { acts: [], dossier: null };
  const pieces = await piecesOf(ctx, actSubject(decision.id));
  const request = phase === 'renewed' ? await grantedRequest(ctx, label.id, at) : null;
  return {
    acts: languages.flatMap((lang) => pieces.find((one) => one.slot === actSlot(lang))?.sha256 ?? []),
    dossier: (await listDeposits(ctx, request ?? label.id)).findLast((one) => one.at <= at)?.sha256 ?? null,
  };
}

/** The id of the request that the renewal of this moment granted. */
async function grantedRequest(ctx: Pick<Ctx, 'db'>, labelId: string, at: Date): Promise<string | null> {
  const requests = await renewalsOf(ctx, labelId);
  return requests.find((one) => one.granted && one.at <= at)?.id ?? null;
}

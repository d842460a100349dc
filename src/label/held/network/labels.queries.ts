import { sql } from 'kysely';
import { commitmentOnlyEvents, isWithdrawn } from '#evidence/public.ts';
import { cached } from '#journal/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { departmentOf } from '#register/public.ts';
import { isExampleLabel, isStoryLabel } from '../../candidature/candidatures/example-label.queries.ts';
import { isGrantedRenewal, selectGrantedLabel } from '../../candidature/candidatures/label-facts.queries.ts';
import { callSummaries } from '../../candidature/candidatures/progress.queries.ts';
import type { CallContent, SourceRef } from '../../model/call-content.rules.ts';
import type { TransitionDetails } from '../../model/candidature-states.rules.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import {
  type DatedStep,
  type EndedPeriod,
  effectDays,
  endedPeriod,
  isMember,
  type LabelStanding,
  labelOn,
} from '../../model/label-on.rules.ts';
import type { CandidatureTables, LabelTables } from '../../model/tables.ts';
import { communesOf, type PlaceAbroad } from '../../model/territory.rules.ts';
import { type CarrierEpci, carrierEpci } from './map.rules.ts';

/** One label, or candidature to one, as it stood on a day. */
export interface LabelRow {
  readonly slug: string;
  readonly title: Said;
  readonly call: { readonly slug: string; readonly name: Said };
  readonly standing: LabelStanding;
  /** For the page: the dates of a label that has ended, which `standing` does not give. */
  readonly ended: EndedPeriod | null;
  /** Recorded from sources: what followed its term may not be known. */
  readonly historical: boolean;
  /** Of one of the example's fictitious territories. */
  readonly isFictitious?: true;
  /** For a renewal request: the slug of its label, and whether it was granted by that day. */
  readonly renewal: { readonly of: string; readonly granted: boolean } | null;
  /** Given outside the call (LBL-12): out of the statistics of selection. */
  readonly outsideCall: boolean;
  readonly thematic: boolean;
  readonly abroad: PlaceAbroad | null;
  /** Where what made this standing was read. */
  readonly sources: readonly SourceRef[];
  /** As granted or recorded, or else the variant that it applied for among several. */
  readonly kind?: string;
  /** For the page: the same in English, where the call gives it. */
  readonly kindEn?: string;
}

interface Row {
  readonly id: string;
  readonly organisation_id: string | null;
  readonly slug: string;
  readonly title_fr: string;
  readonly title_en: string;
  readonly call_slug: string;
  readonly name_fr: string;
  readonly name_en: string;
  readonly historical: boolean;
  readonly fictitious: boolean;
  readonly variant: Said | null;
  readonly renews: string | null;
  readonly granted: boolean;
  readonly abroad: PlaceAbroad | null;
  readonly parameters: CallContent['parameters'];
  readonly steps: readonly (Omit<DatedStep, 'at' | 'until'> & {
    readonly at: string | null;
    readonly details: TransitionDetails;
    readonly sources: readonly SourceRef[];
  })[];
}

/**
 * Every candidature that is a fact (no rehearsal) as it stood on a day, by title. Public: it names nobody. What its call
 * declares « not a label » is left out (LBL-18); without a variant, where the call gives no label at all.
 */
export async function labelsOn(
  ctx: Pick<Ctx, 'db'>,
  day: string,
  { withFictitious = false } = {},
): Promise<readonly LabelRow[]> {
  const rows = await readCandidatures(ctx, { withFictitious });
  return rows.map((row) => {
    const standing = labelOn(row.dated, day, row.parameters);
    const told = row.steps.findLast((step) => step.to === standing.state);
    const granted = row.dated.findLast((step) => step.label && step.at && civilDay(step.at) <= day)?.label;
    const recorded = row.steps.findLast((step) => step.details.labelKind)?.details.labelKind;
    const name = granted?.name ?? (recorded ? null : row.variant);
    const kind = name?.fr ?? recorded;
    return {
      slug: row.slug,
      title: { fr: row.title_fr, en: row.title_en },
      call: { slug: row.call_slug, name: { fr: row.name_fr, en: row.name_en } },
      standing,
      ended: endedPeriod(row.dated, day, row.parameters),
      historical: row.historical,
      ...(row.fictitious && { isFictitious: true }),
      renewal:
        row.renews === null ? null : { of: row.renews, granted: row.granted && standing.state === 'closed' },
      outsideCall: row.steps.some((step) => step.details.outsideCall === true),
      thematic: row.steps.some((step) => step.details.thematic === true),
      abroad: row.abroad,
      sources: told?.sources ?? [],
      ...(kind && { kind }),
      ...(name && { kindEn: name.en }),
    };
  });
}

/** The same with the example's fictitious labels, for the network and its results. Shared by the cached reads that one page makes. */
export const cachedLabelsOn: (ctx: Pick<Ctx, 'db'>, day: string) => Promise<readonly LabelRow[]> = cached({
  dependsOn: ['label', 'evidence'],
  ignoredEvents: commitmentOnlyEvents,
  load: (ctx, day) => labelsOn(ctx, day, { withFictitious: true }),
});

export async function readCandidatures(
  ctx: Pick<Ctx, 'db'>,
  { withFictitious = false } = {},
): Promise<(Row & { readonly dated: readonly (DatedStep & Pick<TransitionDetails, 'label'>)[] })[]> {
  const { rows } = await sql<Row>`
    with e as materialized (${callSummaries})
    select c.id, c.organisation_id, c.slug, c.title_fr, c.title_en, e.slug as call_slug, e.name_fr, e.name_en, e.parameters,
      c.standing = 'historical' as historical, c.state = 'closed' and ${isGrantedRenewal('c')} as granted,
      c.standing = 'rehearsal' as fictitious,
      (select v -> 'name' from jsonb_array_elements(e.variants) as v
        where v ->> 'key' = c.variant and jsonb_array_length(e.variants) > 1 limit 1) as variant,
      (select renewed.slug from label.renewal join label.candidature as renewed on renewed.id = renewal.renews
        where renewal.candidature_id = c.id) as renews,
      case when c.city is not null then jsonb_build_object('city', c.city, 'country', c.country) end as abroad,
      coalesce((select jsonb_agg(jsonb_build_object('event', t.event, 'to', t.to_state, 'at', t.at, 'knownDate', t.known_date,
        'details', t.details, 'sources', t.sources) order by t.number)
        from label.corrected_transition as t where t.candidature_id = c.id), '[]') as steps
    from label.candidature as c join e on e.id = c.edition_id
    where (c.standing <> 'rehearsal' or ${withFictitious} and (${isExampleLabel('c')} or ${isStoryLabel('c')}))
      and c.known_from <> 'never' and not ${isWithdrawn('label/candidature', 'c.id')}
      and (select bool_or((v ->> 'isLabel')::boolean) from jsonb_array_elements(e.variants) as v
        where v ->> 'key' = coalesce(${selectGrantedLabel('c')} ->> 'key', c.variant, v ->> 'key')) is not false
      and (c.known_from = 'opening' or exists (select from label.deposit as d where d.candidature_id = c.id)) order by c.title_fr, c.slug`.execute(
    ctx.db,
  );
  return rows.map((row) => ({
    ...row,
    parameters: { ...row.parameters, validUntil: row.parameters.validUntil ?? null },
    dated: row.steps.map((step) => ({
      ...step,
      at: step.at === null ? null : new Date(step.at),
      until: step.details.until ?? null,
      label: step.details.label,
    })),
  }));
}

/** Today, unless the network has no member and all its labels are from before the instance: then the day on which it had the most. */
export async function openingDay(ctx: Pick<Ctx, 'db'>, today: string): Promise<string> {
  const rows = await readCandidatures(ctx);
  const membersOn = (day: string): number =>
    rows.filter((row) => isMember(labelOn(row.dated, day, row.parameters))).length;
  const isGivenHere = rows.some(
    (row) => !row.historical && row.steps.some((one) => one.event === 'labelled'),
  );
  if (isGivenHere || membersOn(today) > 0) return today;
  const [fullest] = [...new Set(rows.flatMap((row) => effectDays(row.dated)))]
    .filter((day) => day < today)
    .map((day) => ({ day, members: membersOn(day) }))
    .sort((a, b) => b.members - a.members || b.day.localeCompare(a.day));
  return fullest && fullest.members > 0 ? fullest.day : today;
}

/** False where it certainly has no label that day. Only a label recorded from sources may have outlived its term unrecorded. */
export function mayHoldLabel({ standing, historical }: LabelRow): boolean {
  return standing.kind !== 'without' && (standing.kind !== 'past_term' || historical);
}

/** Whether it had a label, which a step or its term had ended by that day. */
export function hasEnded({ standing, ended }: LabelRow): boolean {
  return ended !== null || standing.kind === 'past_term';
}

/** A territory of the network on a day, and where it is: unknown when neither a record nor its carrier's name says it. */
export interface NetworkRow extends LabelRow {
  /** The organisation that applied. */
  readonly organisationId: string | null;
  readonly epci: CarrierEpci | null;
  readonly departments: readonly string[];
  /** The INSEE codes of the perimeter that its application declared. */
  readonly places: readonly string[];
}

/** Every territory that has, or may have, the label on a day: the « équipe de France » (F0.5). Public. */
export async function listNetwork(
  ctx: Pick<Ctx, 'db'>,
  day: string,
  { withEnded = false } = {},
): Promise<NetworkRow[]> {
  const rows = (await cachedLabelsOn(ctx, day)).filter(
    (one) => mayHoldLabel(one) || (withEnded && hasEnded(one)),
  );
  const db = ctx.db.withTables<LabelTables & LifeTables & CandidatureTables>();
  const files = await db
    .selectFrom('label.candidature')
    .select(['slug', 'carrier', 'organisation_id'])
    .execute();
  const bySlug = new Map(files.map((one) => [one.slug, one]));
  const places = await db
    .selectFrom('label.place as place')
    .innerJoin('label.candidature as candidature', 'candidature.id', 'place.candidature_id')
    .select(['candidature.slug', 'place.department'])
    .orderBy('place.department')
    .execute();
  const declared = await db
    .selectFrom('label.standing_territory as territory')
    .innerJoin('label.candidature as candidature', 'candidature.id', 'territory.candidature_id')
    .select(['candidature.slug', 'territory.code'])
    .execute();
  return rows.map((row) => {
    const { carrier = '', organisation_id: organisationId = null } = bySlug.get(row.slug) ?? {};
    const epci = carrierEpci(carrier ?? '');
    const recorded = places.filter((one) => one.slug === row.slug).map((one) => one.department);
    const codes = declared.filter((one) => one.slug === row.slug).map((one) => one.code);
    const own = [...new Set([...recorded, ...communesOf(codes).map(departmentOf)])].sort();
    return {
      ...row,
      organisationId,
      epci,
      places: codes,
      departments: own.length > 0 ? own : (epci?.departments ?? []),
    };
  });
}

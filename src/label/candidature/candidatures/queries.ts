import { type RawBuilder, sql } from 'kysely';
import { isWithdrawn, listSources } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { prepared } from '#kit/db/connection.ts';
import { findScope } from '#people/public.ts';
import type { Call } from '../../call/calls/queries.ts';
import { wholeContent } from '../../model/call-content.rules.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import { chosenLabel, type NamedLabel } from '../../model/label-request.rules.ts';
import type { CandidatureTables, LabelTables } from '../../model/tables.ts';
import { grantedLabelOf, labelFactsOf, selectGrantedLabel, selectLabelFacts } from './label-facts.queries.ts';
import type { LabelFacts } from './shown-state.rules.ts';

/** Historical: a fact of the past with its sources. Rehearsal: invented to try the tool, and marked so. Real: yours. */
export type Standing = 'historical' | 'rehearsal' | 'real';

export interface Candidature {
  readonly id: string;
  readonly slug: string;
  readonly organisationId: string;
  readonly carrier: string;
  readonly title: Said;
  readonly about: Said;
  readonly standing: Standing;
  readonly state: CandidatureState;
  /** Pages show `shownState`, which reads this, and not the stored state. */
  readonly label: LabelFacts;
  /** The key of the label that its draft asks for. `labelRequests` gives the filed one. */
  readonly variant: string | null;
  /** The label that it was last granted, where its call has several. It may have ended since. */
  readonly grantedLabel: NamedLabel | null;
  /** Grows at each change of the draft. */
  readonly version: number;
  readonly addedAt: Date;
  readonly call: Call;
  /** The slug of the label that it asks for again; null for a first candidature. */
  readonly renews: string | null;
  /** It answers a call that is run outside this instance. Only its team ever sees it, and its state stays `draft`. */
  readonly isExternal: boolean;
}

type StoredContent = Parameters<typeof wholeContent>[0];

/** Every candidature with the call it answers, oldest first. */
export function selectCandidatures(
  ctx: Pick<Ctx, 'db'>,
  content = sql.ref<StoredContent>('edition.content'),
) {
  return ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.candidature as candidature')
    .innerJoin('label.edition as edition', 'edition.id', 'candidature.edition_id')
    .select([
      'candidature.id',
      'candidature.slug',
      'candidature.organisation_id',
      'candidature.carrier',
      'candidature.title_fr',
      'candidature.title_en',
      'candidature.about_fr',
      'candidature.about_en',
      'candidature.standing',
      'candidature.state',
      'candidature.version',
      'candidature.added_at',
      'edition.id as edition_id',
      'edition.slug as edition_slug',
      'edition.version as edition_version',
      'edition.name_fr',
      'edition.name_en',
      'edition.kind',
      'edition.opens',
      'edition.closes',
      'edition.numerus_clausus',
      content.as('content'),
      selectLabelFacts('candidature').as('label_facts'),
      sql<string | null>`candidature.variant`.as('variant'),
      selectGrantedLabel('candidature').as('granted_label'),
      sql<boolean>`candidature.known_from = 'never'`.as('is_external'),
      sql<
        string | null
      >`(select renewed.slug from label.renewal join label.candidature as renewed on renewed.id = renewal.renews
        where renewal.candidature_id = candidature.id)`.as('renews'),
    ])
    .orderBy('candidature.added_at')
    .orderBy('candidature.slug');
}

type Row = Awaited<ReturnType<ReturnType<typeof selectCandidatures>['execute']>>[number];

export function candidatureOf(row: Row): Candidature {
  const content = wholeContent(row.content);
  return {
    id: row.id,
    slug: row.slug,
    organisationId: row.organisation_id,
    carrier: row.carrier,
    title: { fr: row.title_fr, en: row.title_en },
    about: { fr: row.about_fr, en: row.about_en },
    standing: row.standing,
    state: row.state,
    label: labelFactsOf(row.label_facts, row.content.parameters),
    variant: row.variant,
    grantedLabel: grantedLabelOf(row.state, row.granted_label, chosenLabel(content, row.variant)),
    version: row.version,
    addedAt: row.added_at,
    renews: row.renews,
    isExternal: row.is_external,
    call: {
      id: row.edition_id,
      slug: row.edition_slug,
      version: row.edition_version,
      name: { fr: row.name_fr, en: row.name_en },
      kind: row.kind,
      opens: row.opens,
      closes: row.closes,
      numerusClausus: row.numerus_clausus,
      content,
    },
  };
}

/** The candidature at this address, or null. What it shows to whom is the screen's business. */
export async function findCandidature(ctx: Pick<Ctx, 'db'>, slug: string): Promise<Candidature | null> {
  const row = await selectCandidatures(ctx)
    .where('candidature.slug', '=', slug)
    .modifyEnd(prepared)
    .executeTakeFirst();
  return row ? candidatureOf(row) : null;
}

/** What a candidature asks to become, and its city and country when it applies abroad; each is null otherwise. */
export function findAim(ctx: Pick<Ctx, 'db'>, candidatureId: string) {
  return ctx.db
    .withTables<CandidatureTables>()
    .selectFrom('label.candidature')
    .select(['variant', 'city', 'country'])
    .where('id', '=', candidatureId)
    .executeTakeFirstOrThrow();
}

/** Who looks: the organisation they act for (null for none), and whether they examine files for the programme. */
export interface Eyes {
  readonly organisationId: string | null;
  readonly examines: boolean;
  /** The other territories whose team they belong to. */
  readonly teams?: readonly string[];
}

/** False for the row `candidature` of an application to an external call that its team deleted. */
export const isNotDeleted = sql<boolean>`(candidature.known_from <> 'never' or candidature.state <> 'abandoned')`;

export const publicEyes: Eyes = { organisationId: null, examines: false };

/**
 * Whether these eyes may know that the row `candidature` exists: everybody from its first deposit on, its own team always, those who
 * examine from its summary on. In the query itself, so that no list, count or address tells more than another.
 * An application to an external call is known to its team alone, until the team deletes it.
 */
export function isKnownTo({ organisationId, examines, teams = [] }: Eyes): RawBuilder<boolean> {
  return sql<boolean>`(not ${isWithdrawn('label/candidature', 'candidature.id')} and (candidature.known_from = 'opening'
    or (candidature.known_from = 'deposit' and exists (select from label.deposit as known where known.candidature_id = candidature.id))
    or ((candidature.organisation_id = ${organisationId}::uuid or candidature.organisation_id = any(${teams}::uuid[]))
      and ${isNotDeleted})
    or (${examines}::boolean and exists (select from label.summary as sent where sent.candidature_id = candidature.id))))`;
}

/** Every candidature that these eyes may know of; the content of drafts is never here. */
export async function listCandidatures(
  ctx: Pick<Ctx, 'db'>,
  eyes: Eyes = publicEyes,
): Promise<Candidature[]> {
  // A call's content is long: only the first row of each call carries it.
  const once = sql<StoredContent>`case when row_number() over (partition by edition.id) = 1 then edition.content end`;
  const rows = await selectCandidatures(ctx, once).where(isKnownTo(eyes)).execute();
  const contents = new Map(rows.filter((row) => row.content).map((row) => [row.edition_id, row.content]));
  return rows.map((row) => candidatureOf({ ...row, content: contents.get(row.edition_id) ?? row.content }));
}

/** The candidature at this address, if these eyes may know of it. */
export async function findKnownCandidature(
  ctx: Pick<Ctx, 'db'>,
  eyes: Eyes,
  slug: string,
): Promise<Candidature | null> {
  const row = await selectCandidatures(ctx)
    .where('candidature.slug', '=', slug)
    .where(isKnownTo(eyes))
    .executeTakeFirst();
  return row ? candidatureOf(row) : null;
}

/** The sources that a commitment may cite: those of its territory, or of the main one when it has none. */
export async function pastSources(
  ctx: Ctx,
  { organisationId }: Pick<Candidature, 'organisationId'>,
): ReturnType<typeof listSources> {
  const territory = await findScope(ctx, 'territory', organisationId);
  return listSources(territory ? { ...ctx, territory } : ctx);
}

/** For a record that refers to it. It checks no right. */
export async function candidatureById(ctx: Pick<Ctx, 'db'>, id: string): Promise<Candidature | null> {
  const row = await selectCandidatures(ctx).where('candidature.id', '=', id).executeTakeFirst();
  return row ? candidatureOf(row) : null;
}

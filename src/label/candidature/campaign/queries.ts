import { sql } from 'kysely';
import { isWithdrawn } from '#evidence/public.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { findScope } from '#people/public.ts';
import { actorLogos, listedActors, type StoredLogo } from '#register/public.ts';
import { candidatureStates } from '../../model/candidature-states.rules.ts';
import { frozenPart } from '../../model/deposit-content.rules.ts';
import type { Plan } from '../../model/plan.rules.ts';
import type { AnswerBlock } from '../../model/rich-answer.rules.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { countedBlock } from '../dossier/embeds/resolve.queries.ts';
import { openDrafts } from '../drafting/drafts.queries.ts';
import { readWrittenPart } from '../filing/queries.ts';
import { letterDeadline } from '../letters/deadline/queries.ts';
import type { LetterDeadline } from '../letters/deadline/rules.ts';
import { readModel } from '../letters/model/queries.ts';
import { countPersonalSupporters } from '../letters/offers/queries.ts';
import { readSupporters } from '../letters/supporters/queries.ts';
import type { NamedSupporter } from '../letters/supporters/rules.ts';
import { filedPlan } from '../plan/filed.rules.ts';
import { publicPlan } from '../plan/public.rules.ts';
import { readPlan } from '../plan/queries.ts';
import { shownPlan } from './plan.queries.ts';
import type { AnnouncedFigure, Announcement, AnnouncementDraft } from './rules.ts';

export interface StoredAnnouncement {
  readonly draft: AnnouncementDraft;
  readonly published: Announcement | null;
}

export async function findAnnouncement(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<StoredAnnouncement | undefined> {
  const { rows } = await sql<StoredAnnouncement>`
    select draft, published from label.announcement where candidature_id = ${candidatureId}`.execute(ctx.db);
  return rows[0];
}

export interface Announced
  extends Pick<Candidature, 'id' | 'slug' | 'organisationId' | 'standing' | 'isExternal'> {
  readonly content: Announcement;
}

/** The published pages, or the one at this slug. Nothing else of their candidatures becomes public. */
export async function listAnnounced(ctx: Ctx, slug?: string): Promise<Announced[]> {
  const { rows } = await sql<Announced>`
    select c.id, c.slug, c.organisation_id as "organisationId", c.standing, c.known_from = 'never' as "isExternal",
      published as content
    from label.announcement join label.candidature as c on c.id = candidature_id
    where published is not null and c.state <> 'abandoned' and not ${isWithdrawn('label/candidature', 'c.id')}
      ${slug === undefined ? sql`` : sql`and c.slug = ${slug}`}
    order by c.slug`.execute(ctx.db);
  return rows.filter((one) => !one.isExternal || hasArea(ctx, 'applying'));
}

/** The dossier's figures that have a value, a source and a date, without the team's remarks. */
export async function publishableFigures(ctx: Ctx, candidature: Candidature): Promise<AnnouncedFigure[]> {
  const { figures } = frozenPart((await readWrittenPart(ctx, candidature, [], () => false)).toFreeze);
  return candidature.call.content.indicators.flatMap(({ key, name, definition }) => {
    const filled = figures.find((one) => one.indicator === key)?.figure;
    if (!filled || !('given' in filled)) return [];
    const { note: _note, earlier: _earlier, ...figure } = filled.given;
    return figure.value !== null && figure.source && figure.asOf ? { key, name, definition, figure } : [];
  });
}

/** What publishing this draft would make public now. */
export async function announcementOf(
  ctx: Ctx,
  candidature: Candidature,
  draft: AnnouncementDraft,
): Promise<Announcement> {
  const figures = draft.indicators.length > 0 ? await publishableFigures(ctx, candidature) : [];
  const plan = draft.showsPlan && filedPlan(await readPlan(ctx, candidature.id));
  return {
    ...draft,
    ...(plan && { plan: publicPlan(plan) }),
    title: candidature.title,
    carrier: candidature.carrier,
    call: candidature.call.name,
    // The page words a floor itself, so one that was published before release 0.9 has no change to publish.
    figures: figures
      .filter(({ key }) => draft.indicators.includes(key))
      .map(({ figure: { isMinimum: _isMinimum, ...figure }, ...one }) => ({ ...one, figure })),
    model: draft.takesOffers ? (await readModel(ctx, candidature)).body : null,
  };
}

type Page = Pick<Announced, 'id' | 'slug' | 'organisationId' | 'content'>;

export async function takesOffers(ctx: Ctx, { id, organisationId, content }: Page): Promise<boolean> {
  return content.takesOffers && (await openDrafts(ctx, organisationId)).some((one) => one.id === id);
}

/** Those of a territory's real candidatures that await their decision. */
export async function openAnnouncements(ctx: Ctx, organisationId: string): Promise<Announced[]> {
  const undecided = candidatureStates.slice(0, candidatureStates.indexOf('labelled_trial'));
  const { rows } = await sql<{ id: string }>`
    select id from label.candidature
    where organisation_id = ${organisationId} and standing = 'real' and state = any(${undecided}::text[])
      and not exists (select from label.external_call where candidature_id = candidature.id and decision is not null)`.execute(
    ctx.db,
  );
  return (await listAnnounced(ctx)).filter(({ id }) => rows.some((one) => one.id === id));
}

export interface Supporter {
  readonly name: string;
  /** Both come from its public profile, if it has one. */
  readonly path: string | null;
  readonly logo: StoredLogo | undefined;
}

async function withLogos(ctx: Ctx, named: readonly NamedSupporter[]): Promise<Supporter[]> {
  const slugs = (
    await listedActors(
      ctx,
      named.flatMap((one) => (one.showsLogo && one.actorSlug) || []),
    )
  ).map((one) => one.slug);
  const logos = await actorLogos(ctx, slugs);
  return named.map(({ structureName, actorSlug }) => ({
    name: structureName,
    path: slugs.includes(actorSlug ?? '')
      ? scopedPath('territory', ctx.territory, `/acteurs/${actorSlug}`)
      : null,
    logo: logos.get(actorSlug ?? ''),
  }));
}

export interface ShownPage extends Page {
  readonly blocks: readonly AnswerBlock[];
  readonly plan: Plan | null;
  readonly supporters: readonly Supporter[];
  /** With those that are not named. */
  readonly supporterCount: number;
  readonly personalCount: number;
  readonly deadline: LetterDeadline | null;
  readonly championsPath: string;
  readonly isOpen: boolean;
}

/** Adds what the directory and the signatories have made public. */
export async function readShownPage(reader: Ctx, page: Page): Promise<ShownPage> {
  const territory = (await findScope(reader, 'territory', page.organisationId)) ?? undefined;
  const ctx = { ...reader, territory, seesTeamOnly: false };
  const blocks: (AnswerBlock | null)[] = [];
  for (const id of page.content.blocks) blocks.push(await countedBlock(ctx, page, id));
  const { count, named } = await readSupporters(ctx, page.id);
  return {
    ...page,
    blocks: blocks.flatMap((one) => (one?.fr.items.length ? one : [])),
    plan: await shownPlan(ctx, page),
    supporters: await withLogos(ctx, named),
    supporterCount: count,
    personalCount: await countPersonalSupporters(ctx, page.id),
    deadline: await letterDeadline(ctx, page.id),
    championsPath: scopedPath('territory', territory, '/champions'),
    isOpen: await takesOffers(ctx, page),
  };
}

import { allFigures, findFigures } from '#evidence/public.ts';
import { runAction } from '#journal/action.ts';
import { addressIn, inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { unspelledWords } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { addressesOf, findScope, personCards, teamOf } from '#people/public.ts';
import { addMessage } from '#people/writes.ts';
import { withLateFiling } from '../../call/calls/late-filing.queries.ts';
import { type CallDoor, callDoor } from '../../call/calls/opening-period.rules.ts';
import { type Call, lastEdition } from '../../call/calls/queries.ts';
import { instructionMail } from '../../core/mail.messages.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { labelPermissions, ownCandidature, signature } from '../../core/permissions.ts';
import { transition } from '../../model/candidature-steps.rules.ts';
import { type SummaryContent, summaryHash } from '../../model/deposit-content.rules.ts';
import type { CandidatureTables, LabelTables } from '../../model/tables.ts';
import { openingWords } from '../candidatures/messages.ts';
import { tellOffice } from '../candidatures/notifications.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { takeStep } from '../candidatures/steps.actions.ts';
import { frozenFigure } from '../filing/queries.ts';
import { candidatureSlug, type Opening } from './form.rules.ts';

export type OpenRefusal =
  /** The call takes no candidature at this instant; its dates say why. */
  | { readonly code: 'CALL_NOT_OPEN'; readonly door: CallDoor }
  /** A figure of the summary is not one of evidence. */
  | { readonly code: 'FIGURE_NOT_OFFERED' }
  /** The same organisation already has a candidature of this title; `slug` is its address. */
  | { readonly code: 'TITLE_TAKEN'; readonly slug: string }
  | { readonly code: 'ALREADY_DONE' };

export interface Opened {
  readonly id: string;
  readonly slug: string;
}

type Input = {
  readonly call: Call;
  readonly opening: Opening;
  readonly once: string;
  readonly linkTo: (path: string) => string;
};

/**
 * Opens a candidature: a draft (T3), or the summary that the call wants first (T1). The version of the call, hence of its template, is
 * the one the team was shown and stays (F1.3). Nobody else knows of it before its first deposit. Only a team's lead opens one.
 */
export async function openCandidature(
  ctx: Ctx,
  viewer: Viewer,
  input: Input,
): Promise<Result<Opened, OpenRefusal>> {
  const organisation = viewer.acting;
  if (organisation === null || !may(viewer, labelPermissions, 'candidature.open'))
    throw new Stop('FORBIDDEN');
  const at = ctx.now();
  // The dates are those in force: a form names its version, and an older one must not reopen a call.
  const inForce = (await lastEdition(ctx, input.call.slug)) ?? input.call;
  const { organisationId } = organisation;
  const door = await withLateFiling(ctx, callDoor(inForce, at), { slug: inForce.slug, organisationId, at });
  if (door.kind !== 'open') return refuse({ code: 'CALL_NOT_OPEN', door });
  const summary = await summaryOf(ctx, organisation.organisationId, input);
  if (!summary.ok) return summary;
  const card = (await personCards(ctx, [viewer.personId ?? ''])).get(viewer.personId ?? '');
  // Those who act here under a name that everybody may read are the numbered people of the rehearsal.
  const standing = card?.naming === 'public' ? 'rehearsal' : 'real';
  const slug = await slugFor(ctx, organisation, input.opening.title.fr);
  const write = (address: string) =>
    store(ctx, viewer, { ...input, at, standing, slug: address, summary: summary.value });
  const first = await write(slug);
  if (first.ok || first.refusals[0]?.code !== 'TITLE_TAKEN') return first;
  const ours = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.candidature')
    .select('id')
    .where('slug', '=', slug)
    .where('organisation_id', '=', organisation.organisationId)
    .executeTakeFirst();
  // Another's address is not a refusal: it would tell what they prepare.
  return ours ? first : write(`${slug}-${newId(at).slice(-6)}`);
}

type Kept = Input & {
  readonly at: Date;
  readonly slug: string;
  readonly standing: 'rehearsal' | 'real';
  readonly summary: SummaryContent | null;
};

function store(ctx: Ctx, viewer: Viewer, kept: Kept): Promise<Result<Opened, OpenRefusal>> {
  const { at, slug, summary, once } = kept;
  const id = newId(at);
  const { slug: call, version } = kept.call;
  return runAction<Opened, OpenRefusal>(ctx, {
    allowed: those(labelPermissions, 'candidature.open'),
    once,
    events: {
      event: summary === null ? 'candidature.opened' : 'summary.filed',
      subject: `label/draft/${id}`,
      data: { call, version },
    },
    work: async (tx) => {
      await storeOpening(tx, viewer, { ...kept, id });
      return ok({ id, slug });
    },
    constraints: { candidature_slug: { code: 'TITLE_TAKEN', slug } },
  });
}

type NewCandidature = Omit<Kept, 'once'> & { readonly id: string };

/** Adds a candidature inside the caller's action. The office is told of its summary, if it has one. */
export async function storeOpening(tx: Tx, viewer: Viewer, kept: NewCandidature): Promise<void> {
  const { at, slug, summary } = kept;
  await addCandidature(tx, viewer, kept);
  if (summary === null) return;
  await addSummary(tx, viewer, { ...kept, summary });
  const link = kept.linkTo(`/candidatures/${slug}/synthese`);
  await tellOffice(tx, at, instructionMail('summary', summary.title, link));
}

/** A title that the territory already used keeps its stored slug, even one from before œ was spelled out, so that the repeat is noticed. */
async function slugFor(
  ctx: Ctx,
  owner: { readonly organisationId: string; readonly organisationSlug: string },
  title: string,
): Promise<string> {
  const slug = candidatureSlug(owner.organisationSlug, title);
  const earlier = candidatureSlug(owner.organisationSlug, title, unspelledWords);
  if (earlier === slug) return slug;
  const stored = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.candidature')
    .select('slug')
    .where('slug', '=', earlier)
    .where('organisation_id', '=', owner.organisationId)
    .executeTakeFirst();
  return stored?.slug ?? slug;
}

async function addCandidature(tx: Tx, viewer: Viewer, kept: NewCandidature): Promise<void> {
  const { id, at, call, opening, summary } = kept;
  const event = summary === null ? 'draft_opened' : 'summary_filed';
  const step = transition(null, event, 'carrier');
  const { to } = present(step.ok ? step.value : null, 'a candidature may begin');
  const basis: Said = summary === null ? openingWords.draftBasis : openingWords.summaryBasis;
  const signed = signature(viewer, at);
  const { organisationId } = present(viewer.acting, 'an act of the team has a mandate');
  const db = tx.withTables<LabelTables & Pick<CandidatureTables, 'label.candidature_territory'>>();
  await tx
    .withTables<{
      'label.candidature': LabelTables['label.candidature'] & CandidatureTables['label.candidature'];
    }>()
    .insertInto('label.candidature')
    .values({
      id,
      slug: kept.slug,
      edition_id: call.id,
      organisation_id: organisationId,
      carrier: opening.carrier,
      title_fr: opening.title.fr,
      title_en: opening.title.en,
      about_fr: opening.about?.fr ?? '',
      about_en: opening.about?.en ?? '',
      standing: kept.standing,
      state: to,
      version: 0,
      added_at: at,
      known_from: 'deposit',
      variant: opening.variant,
      ...opening.abroad,
    })
    .execute();
  if (opening.territories.length > 0)
    await db
      .insertInto('label.candidature_territory')
      .values(opening.territories.map(({ kind, code }) => ({ candidature_id: id, kind, code })))
      .execute();
  await db
    .insertInto('label.candidature_transition')
    .values({
      ...{
        id: newId(at),
        candidature_id: id,
        number: 1,
        from_state: null,
        event,
        to_state: to,
        actor: 'carrier',
      },
      known_date: null,
      date_fr: null,
      date_en: null,
      mark: null,
      basis_fr: `${basis.fr} ${openingWords.template.fr(call.name.fr, call.version)}`,
      basis_en: `${basis.en} ${openingWords.template.en(call.name.en, call.version)}`,
      sources: JSON.stringify([]),
      details: JSON.stringify({}),
      ...signed,
    })
    .execute();
}

/** The summary, frozen, and its figures as the first choices of the draft to come. */
async function addSummary(
  tx: Tx,
  viewer: Viewer,
  kept: NewCandidature & { summary: SummaryContent },
): Promise<void> {
  const { id, at, summary, opening } = kept;
  const signed = signature(viewer, at);
  const db = tx.withTables<LabelTables & Pick<CandidatureTables, 'label.summary'>>();
  await db
    .insertInto('label.summary')
    .values({ candidature_id: id, content: JSON.stringify(summary), sha256: summaryHash(summary), ...signed })
    .execute();
  const figures = opening.summary?.figures ?? [];
  if (figures.length === 0) return;
  await db
    .insertInto('label.figure_choice')
    .values(
      figures.map(({ indicator, figureId, blankReason }) => ({
        candidature_id: id,
        indicator,
        figure_id: figureId,
        blank_reason: blankReason,
        version: 1,
        edited_by: signed.person_id,
        edited_at: at,
      })),
    )
    .execute();
}

async function summaryOf(
  ctx: Ctx,
  organisationId: string,
  input: Input,
): Promise<Result<SummaryContent | null, OpenRefusal>> {
  const { call, opening } = input;
  if (opening.summary === null) return ok(null);
  const { figures, text } = opening.summary;
  const wanted = figures.flatMap((one) => (one.figureId === null ? [] : [one.figureId]));
  const found = await findFigures(ctx, wanted);
  const territory = await findScope(ctx, 'territory', organisationId);
  const own = territory ? (await allFigures({ ...ctx, territory })).flatMap((one) => one.figures) : [];
  if (wanted.some((id) => !own.some((one) => one.id === id))) return refuse({ code: 'FIGURE_NOT_OFFERED' });
  const filled = figures.map(({ indicator, figureId, blankReason }) => {
    const given = found.find((one) => one.figure.id === figureId);
    return { indicator, figure: given ? { given: frozenFigure(given) } : { blank: blankReason ?? '' } };
  });
  return ok(summaryContent(call, opening, text, filled));
}

export function summaryContent(
  call: Call,
  opening: Opening,
  text: string,
  figures: SummaryContent['figures'],
): SummaryContent {
  return {
    format: 'totem-summary-1',
    call: { slug: call.slug, version: call.version },
    carrier: opening.carrier,
    title: opening.title,
    text,
    territories: opening.abroad
      ? [`${opening.abroad.city}, ${opening.abroad.country}`]
      : opening.territories.map((one) => one.code),
    figures,
  };
}

export interface Reader {
  readonly lang: Lang;
  readonly publicUrl: string;
}

/** The summary respects the specification (T2): the Mission invites the team to open a full file, and writes to its leads. */
export async function inviteFullFile(
  ctx: Ctx,
  viewer: Viewer,
  { id, slug, title, organisationId }: Candidature,
  { lang, publicUrl }: Reader,
): Promise<Result<null, 'NOT_FROM_THIS_STATE'>> {
  const leads = (await teamOf(ctx, organisationId)).filter((one) => one.role === 'territory_lead');
  const addresses = await addressesOf(
    ctx,
    leads.map((one) => one.personId),
  );
  const event = { event: 'summary.accepted', subject: `label/draft/${id}` };
  return runAction<null, 'NOT_FROM_THIS_STATE'>(ctx, {
    allowed: those(officePermissions, 'instruction.keep'),
    once: null,
    events: event,
    work: async (tx) => {
      const at = ctx.now();
      const step = await takeStep(tx, at, viewer, {
        candidatureId: id,
        event: 'invited',
        basis: openingWords.invitedBasis,
      });
      if (!step.ok) return refuse('NOT_FROM_THIS_STATE');
      const words = translatedMail((each) => {
        const w = inLang(openingWords, each);
        const href = publicUrl + addressIn(each, `/candidatures/${slug}/synthese`);
        return { subject: w.inviteSubject(title[each]), body: w.inviteBody(title[each], href) };
      }, lang);
      for (const recipient of addresses.values())
        if (recipient !== null) await addMessage(tx, { recipient, ...words }, at);
      return ok(null);
    },
  });
}

/** The invited team opens its draft (T3). */
export async function openInvitedDraft(
  ctx: Ctx,
  viewer: Viewer,
  slug: string,
): Promise<Result<null, 'NOT_FROM_THIS_STATE'>> {
  const { id } = await ownCandidature(ctx, viewer, slug);
  const event = { event: 'candidature.opened', subject: `label/draft/${id}` };
  return runAction<null, 'NOT_FROM_THIS_STATE'>(ctx, {
    allowed: those(labelPermissions, 'candidature.open'),
    once: null,
    events: event,
    work: async (tx) => {
      const step = await takeStep(tx, ctx.now(), viewer, {
        candidatureId: id,
        event: 'draft_opened',
        basis: openingWords.draftBasis,
      });
      return step.ok ? ok(null) : refuse('NOT_FROM_THIS_STATE');
    },
  });
}

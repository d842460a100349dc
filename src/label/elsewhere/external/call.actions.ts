import { keyWithContent, type Repeated, runAction } from '#journal/action.ts';
import { madePrivate } from '#journal/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/declare-form.tsx';
import type { Form } from '#kit/http/form.ts';
import { hidden } from '#kit/http/route-line.ts';
import { type FollowRefusal, followAnswer, unansweredFollows } from '#kit/questionnaire/follow-question.ts';
import { personCards } from '#people/public.ts';
import type { ExternalRecord } from '../../candidature/candidatures/external.queries.ts';
import { holdCandidature } from '../../candidature/candidatures/locks.queries.ts';
import { type Candidature, findCandidature } from '../../candidature/candidatures/queries.ts';
import { copyDraft } from '../../candidature/dossier/copy.actions.ts';
import { readDraft } from '../../candidature/dossier/draft.queries.ts';
import type { BlankLabel } from '../../candidature/dossier/word/blank-form.rules.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { carryPlan } from '../../held/project/renewal.actions.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import { indicatorState, pieceState, questionState } from '../../model/completeness.rules.ts';
import type { CandidatureTables, ExternalCallTables, LabelTables } from '../../model/tables.ts';
import { readItemHistory } from './items.queries.ts';
import { type CallItem, callItems, itemId } from './items.rules.ts';
import { type OutlineFault, replacedLines, withOutline } from './outline.rules.ts';
import { withWordForm } from './word-form.rules.ts';

export interface CallDetails {
  readonly title: string;
  readonly carrier: string;
  readonly callName: string | Said;
  readonly organiser: string;
  readonly closes: string | null;
  /** Null removes the call's hour. Left out, it stays. */
  readonly closesAt?: string | null | undefined;
}

interface Edition {
  readonly slug: string;
  readonly version: number;
  readonly organisationId: string;
  readonly content: CallContent;
}

type Tables = ExternalCallTables & {
  'label.candidature': LabelTables['label.candidature'] & CandidatureTables['label.candidature'];
};

export interface NewExternal {
  readonly details: CallDetails;
  readonly content: CallContent;
  /** With `renews`, the draft starts as a copy of that dossier, which is the caller's own. */
  readonly origin?: Partial<
    Pick<ExternalRecord, 'office_url' | 'call_slug' | 'call_version' | 'call_id' | 'renews'>
  >;
  readonly once: string;
}

/** Starts a private application, with the first version of its call. Answers its slug. */
export async function startExternal(
  ctx: Ctx,
  viewer: Viewer,
  { details, content, origin, once }: NewExternal,
): Promise<Result<string, Repeated>> {
  const { organisationId } = present(viewer.acting, 'a team member acts under a mandate');
  const at = ctx.now();
  const id = newId(at);
  // The random end keeps a title from clashing with, and so revealing, another team's.
  const slug = `${slugOf(details.title.slice(0, 50))}-${id.slice(-8)}`;
  const personId = viewer.personId ?? '';
  const isFictitious = (await personCards(ctx, [personId])).get(personId)?.naming === 'public';
  const subject = `label/draft/${id}`;
  return runAction<string>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.open'),
    once,
    events: [
      { event: madePrivate, subject },
      { event: 'external_call.started', subject },
    ],
    work: async (tx) => {
      const db = tx.withTables<Tables>();
      const edition = { slug: `externe-${id}`, version: 1, organisationId, content };
      const editionId = await addPrivateEdition(tx, at, edition, details);
      await db
        .insertInto('label.candidature')
        .values({
          id,
          slug,
          edition_id: editionId,
          organisation_id: organisationId,
          carrier: details.carrier,
          title_fr: details.title,
          title_en: details.title,
          about_fr: '',
          about_en: '',
          standing: isFictitious ? 'rehearsal' : 'real',
          state: 'draft',
          version: 0,
          added_at: at,
          known_from: 'never',
        })
        .execute();
      await db
        .insertInto('label.external_call')
        .values({ candidature_id: id, organiser: details.organiser, ...origin })
        .execute();
      if (origin?.renews) {
        const copy = { from: origin.renews, to: id, content, by: personId };
        await copyDraft(ctx, tx, copy);
        await carryPlan(ctx, tx, copy);
      }
      return ok(slug);
    },
  });
}

interface CallEdit {
  readonly details: CallDetails;
  readonly outline: string;
  /** Those of the blank Word form that proposed the outline. */
  readonly labels: readonly BlankLabel[] | null;
  readonly lang: Lang;
  readonly mayDropAnswers: boolean;
  /** Holds the answers about replaced lines. */
  readonly posted: Form;
  readonly sent: Sent;
}

type EditRefusal =
  | FollowRefusal
  | {
      readonly field: 'questions';
      readonly code: OutlineFault['code'] | 'DROPS_ANSWER';
      readonly text?: string;
    };

/** Adds a version of the call. Submitted versions keep the one that they answered. */
export function editExternalCall(
  ctx: Ctx,
  { id, slug, organisationId }: Candidature,
  edit: CallEdit,
): Promise<Result<null, EditRefusal | Repeated>> {
  const { details } = edit;
  return runAction<null, EditRefusal>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.manage'),
    once: keyWithContent(edit.sent),
    events: { event: 'external_call.edited', subject: `label/draft/${id}` },
    work: async (tx) => {
      await holdCandidature(tx, id);
      const held: Ctx = { ...ctx, db: readOnly(tx) };
      const candidature = present(await findCandidature(held, slug), 'a held candidature exists');
      const { call } = candidature;
      const content = await editedContent(held, candidature, edit);
      if (!content.ok) return content;
      const edition = { slug: call.slug, version: call.version + 1, organisationId, content: content.value };
      const editionId = await addPrivateEdition(tx, ctx.now(), edition, details);
      const db = tx.withTables<Tables>();
      await db
        .updateTable('label.candidature')
        .set({
          edition_id: editionId,
          carrier: details.carrier,
          title_fr: details.title,
          title_en: details.title,
        })
        .where('id', '=', id)
        .execute();
      await db
        .updateTable('label.external_call')
        .set({ organiser: details.organiser })
        .where('candidature_id', '=', id)
        .execute();
      return ok(null);
    },
  });
}

async function editedContent(
  ctx: Ctx,
  candidature: Candidature,
  { outline, labels, lang, posted, mayDropAnswers }: CallEdit,
): Promise<Result<CallContent, EditRefusal>> {
  const before = candidature.call.content;
  const history = await readItemHistory(ctx, candidature);
  const replaced = replacedLines(before, outline, lang, history);
  const followed = new Set(replaced.filter((one) => followAnswer(posted, one)).map((one) => one.id));
  const content = withOutline(before, outline, lang, { history, followed });
  if (!content.ok) return refuse(...content.refusals.map((one) => ({ ...one, field: 'questions' as const })));
  const dropped = mayDropAnswers ? [] : await droppedAnswers(ctx, candidature.id, before, content.value);
  const refusals: EditRefusal[] = [
    ...unansweredFollows(posted, replaced),
    ...dropped
      .filter((item) => !replaced.some((one) => one.id === itemId(item)))
      .map(({ name }) => ({ field: 'questions', code: 'DROPS_ANSWER', text: name[lang] }) as const),
  ];
  if (refusals.length > 0) return refuse(...refusals);
  return labels ? ok(withWordForm(content.value, labels, lang)) : content;
}

/** The items that are filled in and that `after` no longer asks for. */
async function droppedAnswers(
  ctx: Ctx,
  id: string,
  before: CallContent,
  after: CallContent,
): Promise<CallItem[]> {
  const draft = await readDraft(ctx, id);
  const kept = new Set(callItems(after).map(itemId));
  const stateOf = { question: questionState, figure: indicatorState, piece: pieceState };
  return callItems(before)
    .filter((item) => !kept.has(itemId(item)))
    .filter(
      ({ kind, key }) => kind !== 'section' && ['done', 'in-progress'].includes(stateOf[kind](key, draft)),
    );
}

export async function addPrivateEdition(
  tx: Tx,
  at: Date,
  edition: Edition,
  {
    callName,
    closes,
    closesAt = edition.content.closesAt,
  }: Pick<CallDetails, 'callName' | 'closes' | 'closesAt'>,
): Promise<string> {
  const name = typeof callName === 'string' ? { fr: callName, en: callName } : callName;
  const id = newId(at);
  await tx
    .withTables<LabelTables>()
    .insertInto('label.edition')
    .values({
      id,
      slug: edition.slug,
      version: edition.version,
      organisation_id: edition.organisationId,
      name_fr: name.fr,
      name_en: name.en,
      kind: closes === null ? 'permanent' : 'dated',
      closes,
      content: JSON.stringify({ ...edition.content, closesAt: closesAt ?? undefined }),
      added_at: at,
    })
    .execute();
  return id;
}

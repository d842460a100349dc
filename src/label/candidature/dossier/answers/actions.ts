import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { labelPermissions, ownCandidature } from '../../../core/permissions.ts';
import type { Readiness } from '../../../model/completeness.rules.ts';
import type { DossierAsset } from '../../../model/rich-answer.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import type { LabelTables } from '../../../model/tables.ts';
import { findCandidature } from '../../candidatures/queries.ts';
import { lockDraft } from '../draft.actions.ts';
import { findAnswer, readAnswers, type SavedAnswer } from '../draft.queries.ts';
import { storeAssets } from '../embeds/actions.ts';
import { embedsMax, embedsOf, type LimitFault, limitFault, type WrittenText } from './rules.ts';

export interface AnswerInput extends WrittenText {
  readonly slug: string;
  readonly question: string;
  /** What the text shows, if the dossier does not have it yet. */
  readonly assets?: readonly DossierAsset[];
  /** Null keeps the text; a reason leaves the question blank and the text stays in the revisions. */
  readonly blankReason: string | null;
  readonly readiness: Readiness;
  /** The version the writer was shown; 0 when nothing was saved yet. */
  readonly version: number;
}

export type SaveAnswerRefusal =
  | { readonly code: 'DRAFT_CLOSED' }
  | LimitFault
  /** A colleague saved meanwhile: `theirs` is what is kept, and nothing of it was overwritten. */
  | { readonly code: 'STALE'; readonly theirs: SavedAnswer | null };

export interface AnswerSaved {
  readonly version: number;
  readonly savedAt: Date;
}

/**
 * Saves one answer of the draft if nobody changed it since the version the writer saw; refuses otherwise with what the
 * colleague wrote. Saving again what is already there does nothing: a repeated autosave is harmless.
 */
export async function saveAnswer(
  ctx: Ctx,
  viewer: Viewer,
  input: AnswerInput,
): Promise<Result<AnswerSaved, SaveAnswerRefusal>> {
  await ownCandidature(ctx, viewer, input.slug);
  const candidature = present(await findCandidature(ctx, input.slug), 'an owned candidature exists');
  const asked = candidature.call.content.criteria.flatMap((one) => one.questions);
  if (!asked.some((one) => one.key === input.question)) throw new Stop('NOT_FOUND');
  const before = await findAnswer(ctx, candidature.id, input.question);
  if (before && saysTheSame(before, input)) return ok({ version: before.version, savedAt: before.editedAt });
  if (!mayStillChange(candidature.state)) return refuse({ code: 'DRAFT_CLOSED' });
  const fault = limitFault(input) ?? (await embedsFault(ctx, candidature.id, input, before));
  if (fault) return refuse(fault);
  const savedAt = ctx.now();
  const version = input.version + 1;
  const saved = await runAction<null, 'STALE'>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.edit'),
    once: null,
    events: answerEvent(candidature.id, input),
    work: async (tx) => {
      await lockDraft(tx, candidature.id);
      if (!(await writeAnswer(tx, viewer, candidature.id, input, savedAt))) return refuse('STALE');
      await storeAssets(tx, candidature.id, input.assets ?? []);
      return ok(null);
    },
    constraints: answerConstraints,
  });
  if (saved.ok) return ok({ version, savedAt });
  const theirs = await findAnswer(ctx, candidature.id, input.question);
  // The same save sent twice at the same instant: one of them lost the race against itself, which is no conflict.
  if (theirs && saysTheSame(theirs, input)) return ok({ version: theirs.version, savedAt: theirs.editedAt });
  return refuse({ code: 'STALE', theirs });
}

export type AnswerWrite = Omit<AnswerInput, 'slug' | 'assets'>;

export const answerConstraints = { answer_once: 'STALE', answer_revision_once: 'STALE' } as const;

export function answerEvent(candidatureId: string, { question, version }: AnswerWrite): JournalEvent {
  return {
    event: 'answer.saved',
    subject: `label/draft/${candidatureId}`,
    data: { question, version: version + 1 },
  };
}

/** The caller holds the draft's lock. False, or one of `answerConstraints`, if the answer is no longer at that version. */
export async function writeAnswer(
  tx: Tx,
  viewer: Viewer,
  candidatureId: string,
  input: AnswerWrite,
  at: Date,
): Promise<boolean> {
  const db = tx.withTables<LabelTables>();
  const values = {
    text: input.blankReason === null ? input.text : '',
    syntax: (input.blankReason === null && input.syntax) || null,
    blank_reason: input.blankReason,
    readiness: input.readiness,
    version: input.version + 1,
    edited_by: present(viewer.personId, 'a team member is a person'),
    edited_at: at,
  };
  const key = { candidature_id: candidatureId, question: input.question };
  if (input.version === 0)
    await db
      .insertInto('label.answer')
      .values({ ...key, ...values })
      .execute();
  else {
    const changed = await db
      .updateTable('label.answer')
      .set(values)
      .where('candidature_id', '=', candidatureId)
      .where('question', '=', input.question)
      .where('version', '=', input.version)
      .executeTakeFirst();
    if (changed.numUpdatedRows === 0n) return false;
  }
  await db
    .insertInto('label.answer_revision')
    .values({ ...key, ...values })
    .execute();
  return true;
}

function saysTheSame(before: SavedAnswer, input: AnswerInput): boolean {
  if (before.blankReason !== input.blankReason || before.readiness !== input.readiness) return false;
  return input.blankReason !== null || (before.text === input.text && before.syntax === input.syntax);
}

async function embedsFault(
  ctx: Ctx,
  candidatureId: string,
  input: AnswerInput,
  before: SavedAnswer | null,
): Promise<LimitFault | null> {
  const added = embedsOf(input).length - (before ? embedsOf(before).length : 0);
  if (added <= 0) return null;
  const count = (await readAnswers(ctx, candidatureId)).flatMap(embedsOf).length + added;
  return count > embedsMax ? { code: 'TOO_MANY_EMBEDS', text: String(count) } : null;
}

// Places the parts of a Word file, writes the accepted answers, and takes them back.
import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { labelPermissions } from '../../../core/permissions.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { type AnswerWrite, answerConstraints, answerEvent, writeAnswer } from '../answers/actions.ts';
import { embedsMax, embedsOf, type LimitFault, limitFault, type WrittenText } from '../answers/rules.ts';
import { lockDraft } from '../draft.actions.ts';
import { findRevision, readAnswers, type SavedAnswer } from '../draft.queries.ts';
import { storeAssets } from '../embeds/actions.ts';
import type { Place } from './parts.rules.ts';
import { type Proposal, withoutImport } from './proposals.rules.ts';
import type { ImportedAnswer, WordImport } from './queries.ts';

const allowed = hidden(labelPermissions, 'candidature.edit');

export interface OnImport {
  readonly candidature: Candidature;
  readonly imported: WordImport;
}

/** `STALE`: the import or one of its answers changed since the page was loaded. */
type Refusal = 'DRAFT_CLOSED' | 'STALE';

/** An import that was undone waits for its preview again. */
export async function placeParts(
  ctx: Ctx,
  { candidature, imported }: OnImport,
  places: readonly Place[],
): Promise<Result<null, Refusal>> {
  if (!mayStillChange(candidature.state)) return refuse('DRAFT_CLOSED');
  return runAction<null, Refusal>(ctx, {
    allowed,
    once: null,
    events: { event: 'word_file.updated', subject: `label/draft/${candidature.id}` },
    work: async (tx) => {
      const { rows } = await sql`update label.word_import
        set places = ${JSON.stringify(places)}, state = 'draft', changes = '[]'
        where id = ${imported.id} and state <> 'applied' returning id`.execute(tx);
      return rows.length === 0 ? refuse('STALE') : ok(null);
    },
  });
}

/** The answers stay as they are. */
export function removeImport(ctx: Ctx, { candidature, imported }: OnImport): Promise<Result<null, never>> {
  return runAction<null, never>(ctx, {
    allowed,
    once: null,
    events: { event: 'word_file.deleted', subject: `label/draft/${candidature.id}` },
    work: async (tx) => {
      await sql`delete from label.word_import where id = ${imported.id}`.execute(tx);
      return ok(null);
    },
  });
}

export interface Accepted {
  readonly proposal: Proposal;
  readonly written: WrittenText;
}

/** How many pictures and data blocks the dossier would have, if that is more than it may and than it has. */
export function embedsFault(
  answers: readonly SavedAnswer[],
  writes: readonly (WrittenText & { readonly question: string })[],
): LimitFault | null {
  const kept = answers.filter(({ question }) => !writes.some((one) => one.question === question));
  const count = [...kept, ...writes].flatMap(embedsOf).length;
  const isOver = count > Math.max(embedsMax, answers.flatMap(embedsOf).length);
  return isOver ? { code: 'TOO_MANY_EMBEDS', text: String(count) } : null;
}

/** Writes them all, or none if a colleague saved one of them since its proposal was made. */
export async function applyImport(
  ctx: Ctx,
  viewer: Viewer,
  on: OnImport,
  accepted: readonly Accepted[],
): Promise<Result<null, Refusal | LimitFault>> {
  const answers = await readAnswers(ctx, on.candidature.id);
  const writes = accepted.map(({ proposal: { question, version, situation }, written }): AnswerWrite => {
    const isCorrection = situation === 'corrected' || situation === 'merged';
    const current = answers.find((one) => one.question === question);
    const readiness = isCorrection && current && written.text !== '' ? current.readiness : 'in_progress';
    return { ...written, question, version, readiness, blankReason: null };
  });
  const fault = writes.map(limitFault).find(Boolean) ?? embedsFault(answers, writes);
  if (fault) return refuse(fault);
  const changes = writes.map(({ question, version }) => ({ question, version: version + 1 }));
  return writeAll(ctx, viewer, on, { from: 'draft', to: 'applied', writes, changes });
}

/** For each imported answer, what undoing would write. Null for one whose later edits cannot be told apart from the import. */
export async function undoWrites(
  ctx: Ctx,
  { candidature, imported }: OnImport,
): Promise<Map<string, AnswerWrite | null>> {
  const answers = await readAnswers(ctx, candidature.id);
  const writes = new Map<string, AnswerWrite | null>();
  for (const { question, version } of imported.changes) {
    const before = await findRevision(ctx, candidature.id, question, String(version - 1));
    const after = await findRevision(ctx, candidature.id, question, String(version));
    const current = answers.find((one) => one.question === question);
    writes.set(question, after && current ? undoWrite(before, after, current) : null);
  }
  return writes;
}

function undoWrite(before: SavedAnswer | null, after: SavedAnswer, current: SavedAnswer): AnswerWrite | null {
  const { question, version } = current;
  if (current.blankReason !== null) return null;
  if (current.text === after.text)
    return { text: '', blankReason: null, readiness: 'in_progress', ...before, question, version };
  const written = withoutImport(before, after, current);
  if (!written || limitFault(written)) return null;
  return { ...written, question, version, blankReason: null, readiness: 'in_progress' };
}

export async function undoImport(ctx: Ctx, viewer: Viewer, on: OnImport): Promise<Result<null, Refusal>> {
  const undone = await undoWrites(ctx, on);
  const writes = [...undone.values()].filter((one) => one !== null);
  const changes = on.imported.changes.map((one) =>
    undone.get(one.question) ? one : { ...one, isKept: true as const },
  );
  return writeAll(ctx, viewer, on, { from: 'applied', to: 'undone', writes, changes });
}

interface Step {
  readonly from: WordImport['state'];
  readonly to: WordImport['state'];
  readonly writes: readonly AnswerWrite[];
  readonly changes: readonly ImportedAnswer[];
}

async function writeAll(
  ctx: Ctx,
  viewer: Viewer,
  { candidature, imported }: OnImport,
  { from, to, writes, changes }: Step,
): Promise<Result<null, Refusal>> {
  if (!mayStillChange(candidature.state)) return refuse('DRAFT_CLOSED');
  const at = ctx.now();
  return runAction<null, Refusal>(ctx, {
    allowed,
    once: null,
    events: [
      { event: `word_import.${to}`, subject: `label/draft/${candidature.id}` },
      ...writes.map((write) => answerEvent(candidature.id, write)),
    ],
    work: async (tx: Tx) => {
      await lockDraft(tx, candidature.id);
      const { rows } =
        await sql`update label.word_import set state = ${to}, changes = ${JSON.stringify(changes)}
        where id = ${imported.id} and state = ${from} returning id`.execute(tx);
      if (rows.length === 0) return refuse('STALE');
      for (const write of writes)
        if (!(await writeAnswer(tx, viewer, candidature.id, write, at))) return refuse('STALE');
      const shown = new Set(writes.flatMap(embedsOf).map(({ id }) => id));
      const pictures = imported.content.pictures.filter(({ id }) => shown.has(id));
      await storeAssets(
        tx,
        candidature.id,
        pictures.map((content) => ({ kind: 'image', content })),
      );
      return ok(null);
    },
    constraints: answerConstraints,
  });
}

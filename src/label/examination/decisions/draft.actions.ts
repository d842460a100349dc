import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { hidden, those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdCandidature } from '../../candidature/candidatures/locks.queries.ts';
import { tellTeam } from '../../candidature/candidatures/notifications.queries.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { signature } from '../../core/permissions.ts';
import { answersFor } from '../../model/approval-chain.rules.ts';
import type { DecisionTables } from '../../model/decision.tables.ts';
import { type DecisionText, outcomesFrom } from './decision.rules.ts';
import { lockLabelLimit } from './label-limit.queries.ts';
import { droppedMail, type MailPlace } from './mail.messages.ts';
import {
  chainFor,
  defaultLabel,
  findDecisionFile,
  presentText,
  stepsToWrite,
  writtenChains,
} from './queries.ts';

export interface DecisionInput {
  readonly slug: string;
  /** The version that the writer had before them; 0 for a draft that they open. */
  readonly seen: number;
  readonly text: DecisionText;
}

export type WriteDecisionRefusal =
  | 'NOTHING_TO_DECIDE'
  /** The first step of the chain writes. */
  | 'NOT_YOUR_STEP'
  /** It is being approved: it is written again only when somebody asks for a modification. */
  | 'IN_APPROVAL'
  /** A colleague saved another version meanwhile. */
  | 'TEXT_CHANGED';

interface DecisionSaved {
  readonly decisionId: string;
  readonly version: number;
}

/** Saves what a draft decision says, as another version; opens the draft with the chain of that day when there is none. */
export async function writeDecision(
  ctx: Ctx,
  viewer: Viewer,
  { slug, seen, text }: DecisionInput,
): Promise<Result<DecisionSaved, WriteDecisionRefusal>> {
  const { candidature } = found(await findDecisionFile(ctx, slug));
  const newDraft = newId(ctx.now());
  return runAction<DecisionSaved, WriteDecisionRefusal>(ctx, {
    allowed: hidden(officePermissions, 'instruction.read'),
    once: null,
    // The journal is public: it does not say on which candidature somebody works, nor towards what.
    events: ({ decisionId }) => ({ event: 'decision.prepared', subject: `label/decision/${decisionId}` }),
    work: async (tx) => {
      await lockLabelLimit(tx, candidature);
      const { state } = await holdCandidature(tx, candidature.id);
      const held = { db: readOnly(tx) };
      const { draft, decisions } = found(await findDecisionFile(held, slug));
      const steps = stepsToWrite(
        draft?.steps,
        chainFor(await writtenChains(held), candidature.call.slug),
        viewer,
      );
      const refusals: WriteDecisionRefusal[] = [];
      if (outcomesFrom(state).length === 0) refusals.push('NOTHING_TO_DECIDE');
      if (!steps[0] || !answersFor(steps[0], viewer.acting)) refusals.push('NOT_YOUR_STEP');
      if (draft?.state === 'in_approval') refusals.push('IN_APPROVAL');
      else if (seen !== (draft ? presentText(draft).version : 0)) refusals.push('TEXT_CHANGED');
      if (refusals.length > 0) return refuse(...refusals);
      const chosen = text.label ?? (draft && presentText(draft).label);
      const label = (text.outcome === 'labelled' && chosen) || (await defaultLabel(held, candidature));
      const id = draft?.id ?? newDraft;
      const number = decisions.length + 1;
      if (!draft)
        await open(tx, { id, candidature_id: candidature.id, number, steps: JSON.stringify(steps) });
      else if (steps !== draft.steps)
        await tx
          .withTables<DecisionTables>()
          .updateTable('label.decision')
          .set({ steps: JSON.stringify(steps) })
          .where('id', '=', id)
          .execute();
      await tx
        .withTables<DecisionTables>()
        .insertInto('label.decision_text')
        .values({
          ...{
            decision_id: id,
            version: seen + 1,
            outcome: text.outcome,
            considerations: text.considerations,
          },
          until: text.until,
          label: label && JSON.stringify(label),
          letter: text.letter ? JSON.stringify(text.letter) : null,
          reasons: JSON.stringify(text.reasons),
          recommendations: JSON.stringify(text.recommendations),
          ...signature(viewer, ctx.now()),
        })
        .execute();
      return ok({ decisionId: id, version: seen + 1 });
    },
  });
}

async function open(
  tx: Tx,
  row: { id: string; candidature_id: string; number: number; steps: string },
): Promise<void> {
  await tx
    .withTables<DecisionTables>()
    .insertInto('label.decision')
    .values({ ...row, state: 'writing' })
    .execute();
}

type DropRefusal = 'AUTHORITY_ONLY' | 'NOT_OPEN';

/** The authority gives up withdrawing a label (T26): an answer must be able to convince it. A team that was told of it is told so. */
export async function dropWithdrawal(
  ctx: Ctx,
  viewer: Viewer,
  { slug, place }: { readonly slug: string; readonly place: MailPlace },
): Promise<Result<string, DropRefusal>> {
  if (!may(viewer, officePermissions, 'decision.take')) return refuse('AUTHORITY_ONLY');
  const { candidature } = found(await findDecisionFile(ctx, slug));
  return runAction<string, DropRefusal>(ctx, {
    allowed: those(officePermissions, 'decision.take'),
    once: null,
    events: (id) => ({ event: 'decision.prepared', subject: `label/decision/${id}` }),
    work: async (tx) => {
      await holdCandidature(tx, candidature.id);
      const held = { ...ctx, db: readOnly(tx) };
      const { draft } = found(await findDecisionFile(held, slug));
      if (!draft || presentText(draft).outcome !== 'revoked') return refuse('NOT_OPEN');
      await tx
        .withTables<DecisionTables>()
        .updateTable('label.decision')
        .set({ state: 'dropped' })
        .where('id', '=', draft.id)
        .execute();
      if (draft.notices.length > 0) await tellTeam(tx, ctx.now(), candidature, droppedMail(place));
      return ok(draft.id);
    },
  });
}

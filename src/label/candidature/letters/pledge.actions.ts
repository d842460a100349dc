import { isDeepStrictEqual } from 'node:util';
import { commitmentsOf } from '#evidence/public.ts';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { supportPermissions } from '../../core/permissions.ts';
import { mayAddCommitment } from '../../model/support-window.rules.ts';
import { holdCandidature } from '../candidatures/locks.queries.ts';
import { reviseCommitment } from '../commitments/revision.actions.ts';
import { draftOf } from '../commitments/revision.rules.ts';
import { comparePledges } from '../commitments/sameness.rules.ts';
import type { LetterContent, StoredLetter } from './letter.rules.ts';
import { pledgeWords } from './pledge.messages.ts';
import { uncountedPledges } from './pledge.queries.ts';
import { pledgeId, pledgeOf } from './pledge.rules.ts';
import { letterVersions } from './queries.ts';

/** Called once a version of a letter is stored. A pledge that may be a duplicate is left for the team to add. */
export async function recordPledge(tx: Tx, letter: LetterContent): Promise<void> {
  const reader = { db: readOnly(tx) };
  const { candidatureId, invitationId, signedAt: at } = letter;
  const [id, draft] = [pledgeId(letter), pledgeOf(letter)];
  const [, previous] = await letterVersions(reader, invitationId);
  if (isDeepStrictEqual(draft, previous ? pledgeOf(previous) : null)) return;
  const commitments = await commitmentsOf(reader, `label/candidature/${candidatureId}`);
  const isCounted = commitments.some((one) => one.id === id);
  if (draft && !isCounted && commitments.some((one) => comparePledges(draft, draftOf(one)) !== 'different'))
    return;
  const reason = pledgeWords[letter.addedBy ? 'added' : 'corrected'][letter.lang];
  const addedBy = letter.addedBy ? `person/${letter.addedBy}` : `link/${invitationId}`;
  await reviseCommitment(tx, { candidatureId, id, draft, reason, at, addedBy });
}

export async function withdrawPledge(tx: Tx, viewer: Viewer, invitationId: string, at: Date): Promise<void> {
  const [letter] = await letterVersions({ db: readOnly(tx) }, invitationId);
  if (!letter) return;
  await reviseCommitment(tx, {
    candidatureId: letter.candidatureId,
    id: pledgeId(letter),
    draft: null,
    reason: pledgeWords.withdrawn[letter.lang],
    at,
    addedBy: `person/${viewer.personId}`,
  });
}

/** Before one of two copies is withdrawn: if its pledge was the one counted, the other's is counted instead. */
export async function takeOverPledge(
  tx: Tx,
  viewer: Viewer,
  ids: { readonly kept: string; readonly dropped: string },
  at: Date,
): Promise<void> {
  const reader = { db: readOnly(tx) };
  const [dropped] = await letterVersions(reader, ids.dropped);
  if (!dropped?.promise) return;
  const uncounted = await uncountedPledges(reader, dropped.candidatureId);
  const kept = uncounted.find((one) => one.invitationId === ids.kept);
  if (kept && !uncounted.some((one) => one.id === dropped.id)) await countPledge(tx, viewer, kept, at);
}

async function countPledge(tx: Tx, viewer: Viewer, letter: StoredLetter, at: Date): Promise<void> {
  await reviseCommitment(tx, {
    candidatureId: letter.candidatureId,
    id: pledgeId(letter),
    draft: pledgeOf(letter),
    reason: pledgeWords.added[letter.lang],
    at,
    addedBy: `person/${viewer.personId}`,
  });
}

/** Adds these letters' pledges to the commitments of the caller's own candidature. */
export function addPledges(
  ctx: Ctx,
  viewer: Viewer,
  candidatureId: string,
  { letterIds, once }: { readonly letterIds: readonly string[]; readonly once: string },
): Promise<Result<string[], 'FILE_CLOSED' | Repeated>> {
  return runAction<string[], 'FILE_CLOSED'>(ctx, {
    allowed: those(supportPermissions, 'commitment.manage'),
    once,
    events: (commitments) => ({
      event: 'pledges.added',
      subject: `label/draft/${candidatureId}`,
      data: { commitments },
    }),
    work: async (tx) => {
      if (!mayAddCommitment(await holdCandidature(tx, candidatureId))) return refuse('FILE_CLOSED');
      const uncounted = await uncountedPledges({ db: readOnly(tx) }, candidatureId);
      const letters = uncounted.filter(({ id }) => letterIds.includes(id));
      for (const letter of letters) await countPledge(tx, viewer, letter, ctx.now());
      return ok(letters.map(pledgeId));
    },
  });
}

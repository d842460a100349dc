import { isDeepStrictEqual } from 'node:util';
import { sql } from 'kysely';
import { commitmentsOf, findCommitment } from '#evidence/public.ts';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { isSameOrganisation } from '#register/public.ts';
import { supportPermissions } from '../../core/permissions.ts';
import { mayAddCommitment } from '../../model/support-window.rules.ts';
import { holdCandidature } from '../candidatures/locks.queries.ts';
import { reviseCommitment } from '../commitments/revision.actions.ts';
import { draftOf } from '../commitments/revision.rules.ts';
import { comparePledges } from '../commitments/sameness.rules.ts';
import type { LetterContent, StoredLetter } from './letter.rules.ts';
import { requestedLine } from './line.queries.ts';
import { type AskedLine, promisesFunding } from './line.rules.ts';
import { pledgeWords } from './pledge.messages.ts';
import { commitmentIds, uncountedPledges } from './pledge.queries.ts';
import { pledgeId, pledgeOf } from './pledge.rules.ts';
import { lettersInForce, letterVersions } from './queries.ts';

async function storeLine(tx: Tx, invitationId: string, line: AskedLine | null): Promise<void> {
  await sql`update label.letter_invitation set funding_line = ${line && JSON.stringify(line)}::text::jsonb
    where id = ${invitationId}`.execute(tx);
}

/** The letters in force that promise this line, but for this request's. */
async function otherLettersOn(
  tx: Tx,
  { candidatureId, invitationId }: LetterContent | StoredLetter,
  lineId: string,
): Promise<StoredLetter[]> {
  const reader = { db: readOnly(tx) };
  const idOf = await commitmentIds(reader, candidatureId);
  const letters = await lettersInForce(reader, candidatureId);
  return letters.filter(
    (one) => one.invitationId !== invitationId && promisesFunding(one) && idOf(one) === lineId,
  );
}

/** The line that this letter answers. If it is now another funder's, or another organisation has already promised it, the letter's pledge is a line of its own. */
async function takeLine(tx: Tx, letter: LetterContent): Promise<AskedLine | null> {
  const line = promisesFunding(letter) && (await requestedLine({ db: readOnly(tx) }, letter.invitationId));
  if (!line) return null;
  const others = await otherLettersOn(tx, letter, line.id);
  const stored = await findCommitment({ db: readOnly(tx) }, line.id, { withdrawn: true });
  const isStillTheirs =
    !stored ||
    [line.funder, letter.structureName].some(
      (name) => name === stored.owner || isSameOrganisation(name, stored.owner),
    );
  if (isStillTheirs && others.every((one) => isSameOrganisation(one.structureName, letter.structureName)))
    return line;
  await storeLine(tx, letter.invitationId, null);
  return null;
}

/** The line takes the letter's terms, and keeps the team's name for its funder. A pledge that the letter had apart is withdrawn. */
async function answerLine(
  tx: Tx,
  letter: StoredLetter | LetterContent,
  line: AskedLine,
  by: { readonly reason: string; readonly at: Date; readonly addedBy: string },
): Promise<void> {
  const { candidatureId } = letter;
  const pledge = present(pledgeOf(letter), 'the letter promises funding');
  const stored = await findCommitment({ db: readOnly(tx) }, line.id, { withdrawn: true });
  const wording = stored && pledge.wording.fr === line.wording ? stored.wording : pledge.wording;
  const owner = stored && isSameOrganisation(stored.owner, line.funder) ? stored.owner : line.funder;
  await reviseCommitment(tx, { ...by, candidatureId, id: line.id, draft: { ...pledge, wording, owner } });
  if (line.id !== pledgeId(letter))
    await reviseCommitment(tx, { ...by, candidatureId, id: pledgeId(letter), draft: null });
}

/** Called once a version of a letter is stored. A pledge that may be a duplicate is left for the team to add. */
export async function recordPledge(tx: Tx, letter: LetterContent): Promise<void> {
  const reader = { db: readOnly(tx) };
  const { candidatureId, invitationId, signedAt: at } = letter;
  const id = pledgeId(letter);
  const draft = pledgeOf(letter);
  const [, previous] = await letterVersions(reader, invitationId);
  if (isDeepStrictEqual(draft, previous ? pledgeOf(previous) : null)) return;
  const reason = pledgeWords[letter.addedBy ? 'added' : 'corrected'][letter.lang];
  const addedBy = letter.addedBy ? `person/${letter.addedBy}` : `link/${invitationId}`;
  const line = await takeLine(tx, letter);
  if (line) return answerLine(tx, letter, line, { reason: pledgeWords.added[letter.lang], at, addedBy });
  const commitments = await commitmentsOf(reader, `label/candidature/${candidatureId}`);
  const isCounted = commitments.some((one) => one.id === id);
  if (draft && !isCounted && commitments.some((one) => comparePledges(draft, draftOf(one)) !== 'different'))
    return;
  await reviseCommitment(tx, { candidatureId, id, draft, reason, at, addedBy });
}

/** A line that the team had entered stays in the plan. So does one that a later letter promises. */
export async function withdrawPledge(tx: Tx, viewer: Viewer, invitationId: string, at: Date): Promise<void> {
  const [letter] = await letterVersions({ db: readOnly(tx) }, invitationId);
  if (!letter || (await otherLettersOn(tx, letter, pledgeId(letter))).length > 0) return;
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
  const line = await requestedLine(reader, ids.dropped);
  if (line && !(await requestedLine(reader, ids.kept))) {
    const [kept] = await letterVersions(reader, ids.kept);
    await storeLine(tx, ids.kept, line);
    if (kept && promisesFunding(kept)) return countPledge(tx, viewer, kept, at);
  }
  if (!dropped?.promise) return;
  const uncounted = await uncountedPledges(reader, dropped.candidatureId);
  const kept = uncounted.find((one) => one.invitationId === ids.kept);
  if (kept && !uncounted.some((one) => one.id === dropped.id)) await countPledge(tx, viewer, kept, at);
}

async function countPledge(tx: Tx, viewer: Viewer, letter: StoredLetter, at: Date): Promise<void> {
  const { candidatureId } = letter;
  const by = { reason: pledgeWords.added[letter.lang], at, addedBy: `person/${viewer.personId}` };
  const line = promisesFunding(letter) && (await requestedLine({ db: readOnly(tx) }, letter.invitationId));
  if (line) return answerLine(tx, letter, line, by);
  await reviseCommitment(tx, { ...by, candidatureId, id: pledgeId(letter), draft: pledgeOf(letter) });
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

import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { isSamePerson } from '#kit/imports/person-names.ts';
import { supportPermissions } from '../../../core/permissions.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { holdCandidature } from '../../candidatures/locks.queries.ts';
import { storeRevocation } from '../invitation.actions.ts';
import { takeOverPledge } from '../pledge.actions.ts';
import { storedRequests } from '../requests/queries.ts';
import type { TeamLetter } from '../requests/rules.ts';
import { readSignatories } from '../signatory.queries.ts';
import type { Pair, PairChoice } from './rules.ts';

export interface PairAnswer extends Pair {
  readonly choice: PairChoice;
}

/** Without it, whoever signed both would have no way back to the letter. */
async function takeOverAddress(tx: Tx, kept: string, dropped: string): Promise<void> {
  const reader = { db: readOnly(tx) };
  const [own] = await readSignatories(reader, kept);
  const [other] = await readSignatories(reader, dropped);
  if (!own?.name || !other?.name || !isSamePerson(own.name, other.name)) return;
  await sql`update label.letter_signatory set email = ${other.email}
    where letter_id = ${own.letterId} and email is null`.execute(tx);
}

/** What the team said of the dropped copy, such as which request it answers, holds for the kept one. */
async function takeOverAnswers(tx: Tx, kept: string, dropped: string): Promise<void> {
  await sql`insert into label.letter_pair (first_id, second_id, is_same)
    select least(other, ${kept}::uuid), greatest(other, ${kept}::uuid), is_same
    from label.letter_pair, unnest(array[first_id, second_id]) as other
    where ${dropped}::uuid in (first_id, second_id) and other not in (${kept}::uuid, ${dropped}::uuid)
    on conflict do nothing`.execute(tx);
}

/** The letter that stays keeps what was said of naming the organisation with either of the two. */
async function keepOne(tx: Tx, viewer: Viewer, kept: string, dropped: string, at: Date): Promise<void> {
  await sql`update label.letter_invitation as kept
    set signatory_lists = least(kept.signatory_lists, dropped.signatory_lists), team_lists = least(kept.team_lists, dropped.team_lists),
      signatory_hides = kept.signatory_hides or dropped.signatory_hides
    from label.letter_invitation as dropped where kept.id = ${kept} and dropped.id = ${dropped}`.execute(tx);
  await takeOverAddress(tx, kept, dropped);
  await takeOverAnswers(tx, kept, dropped);
  await takeOverPledge(tx, viewer, { kept, dropped }, at);
  await storeRevocation(tx, viewer, dropped, at);
}

type Refusal = 'FILE_CLOSED' | 'NOT_OFFERED' | 'NO_CHOICE';

export function answerPairs(
  ctx: Ctx,
  viewer: Viewer,
  candidatureId: string,
  answers: readonly PairAnswer[],
  once: string,
): Promise<Result<string[], Refusal | Repeated>> {
  const subject = `label/draft/${candidatureId}`;
  return runAction<string[], Refusal>(ctx, {
    allowed: those(supportPermissions, 'letter.manage'),
    once,
    events: (withdrawn) => [
      { event: 'letter_pair.recorded', subject, data: { count: answers.length } },
      ...withdrawn.map((invitation) => ({ event: 'letter.revoked', subject, data: { invitation } })),
    ],
    work: async (tx) => {
      if (!mayStillChange((await holdCandidature(tx, candidatureId)).state)) return refuse('FILE_CLOSED');
      if (answers.length === 0) return refuse('NO_CHOICE');
      const stored = await storedRequests({ db: readOnly(tx), now: ctx.now }, candidatureId);
      const isAsRead = ({ invitationId, version }: TeamLetter): boolean =>
        stored.some(
          (one) => one.invitationId === invitationId && one.version === version && one.state !== 'revoked',
        );
      const withdrawn: string[] = [];
      for (const { first, letter, choice } of answers) {
        if (!isAsRead(first) || !isAsRead(letter)) return refuse('NOT_OFFERED');
        const [a, b] = [first.invitationId, letter.invitationId];
        // Of three copies, the two that remain are compared next.
        if (withdrawn.includes(a) || withdrawn.includes(b)) continue;
        await sql`insert into label.letter_pair (first_id, second_id, is_same)
          values (least(${a}::uuid, ${b}::uuid), greatest(${a}::uuid, ${b}::uuid), ${choice !== 'different'})
          on conflict (first_id, second_id) do update set is_same = excluded.is_same`.execute(tx);
        if (choice === 'same' || choice === 'different') continue;
        const [kept, dropped] = choice === 'first' ? [a, b] : [b, a];
        await keepOne(tx, viewer, kept, dropped, ctx.now());
        withdrawn.push(dropped);
      }
      return ok(withdrawn);
    },
  });
}

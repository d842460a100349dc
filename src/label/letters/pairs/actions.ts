import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { holdCandidature } from '../../candidatures/locks.queries.ts';
import { supportPermissions } from '../../core/permissions.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { storeRevocation } from '../invitation.actions.ts';
import { takeOverPledge } from '../pledge.actions.ts';
import { storedRequests } from '../requests/queries.ts';
import type { TeamLetter } from '../requests/rules.ts';
import type { Pair, PairChoice } from './rules.ts';

export interface PairAnswer extends Pair {
  readonly choice: PairChoice;
}

/** The letter that stays keeps what was said of naming the organisation with either of the two. */
async function keepOne(tx: Tx, viewer: Viewer, kept: string, dropped: string, at: Date): Promise<void> {
  await sql`update label.letter_invitation as kept
    set signatory_lists = least(kept.signatory_lists, dropped.signatory_lists), team_lists = least(kept.team_lists, dropped.team_lists),
      signatory_hides = kept.signatory_hides or dropped.signatory_hides
    from label.letter_invitation as dropped where kept.id = ${kept} and dropped.id = ${dropped}`.execute(tx);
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

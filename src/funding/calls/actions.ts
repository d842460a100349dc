import { newId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { Stop } from '#kit/http/stop.ts';
import { recordAct } from '../ledger/record.actions.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { callSubject } from '../model/paths.rules.ts';
import { manages } from '../model/rights.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import { readCall } from './form.rules.ts';

/** Publishes a call on an envelope, as its version 1. Answers its address. */
export async function publishCall(hand: ActionContext, envelope: Envelope, sent: Sent) {
  if (!manages(hand, envelope)) throw new Stop('FORBIDDEN');
  const typed = readCall(sent.form);
  if (!typed.ok) return typed;
  const { title, purpose, opensOn, closesOn, rules } = typed.value;
  const at = hand.ctx.now();
  const [id, slug] = [newId(at), slugOf(title.fr)];
  const done = await recordAct<'NAME_TAKEN'>(
    hand,
    'envelope.manage',
    sent,
    async (tx) => {
      await tx
        .withTables<FundingTables>()
        .insertInto('funding.call')
        .values({
          id,
          slug,
          envelope_id: envelope.id,
          title: JSON.stringify(title),
          purpose,
          opens_on: opensOn,
          closes_on: closesOn,
          rules: JSON.stringify(rules),
          at,
        })
        .execute();
      return ok({ event: 'funding_call.published', subject: callSubject(id) });
    },
    { funding_call_slug: { field: 'titleFr', code: 'NAME_TAKEN' } },
  );
  return done.ok ? ok({ slug }) : done;
}

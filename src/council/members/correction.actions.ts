import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { personCards } from '#people/public.ts';
import { correctPerson } from '#people/writes.ts';
import { lockAssembly } from '../assemblies/lock.actions.ts';
import { memberPermissions } from '../core/permissions.ts';
import { storeCommune } from './communes.actions.ts';
import type { correctionRefusals } from './correction.messages.ts';
import { heldNow, type MemberFault, nameFaults } from './faults.rules.ts';
import { memberEvent } from './seats.actions.ts';

type CorrectionFault = MemberFault | Fault<keyof typeof correctionRefusals>;

/** Corrects the name, address or commune of whoever holds the seat. The journal is public: it says which changed, not the values. */
export function correctMember(
  ctx: Ctx,
  viewer: Viewer,
  number: number,
  { form, once }: Sent,
): Promise<Result<JournalEvent, CorrectionFault>> {
  const given = { name: form.text('name'), email: form.text('email').toLowerCase() };
  const commune = 'commune' in form.values ? form.text('commune') : undefined;
  return runAction(ctx, {
    allowed: those(memberPermissions, 'members.keep'),
    once,
    lock: (tx) => lockAssembly(tx, viewer),
    work: async (tx, assembly): Promise<Result<JournalEvent, CorrectionFault>> => {
      const held = heldNow(assembly, number, form.text('holding'));
      if ('code' in held) return refuse(held);
      const faults = nameFaults({ ...given, commune });
      if (faults.length > 0) return refuse(...faults);
      const moved = commune !== undefined && (await storeCommune(tx, assembly.id, held.personId, commune));
      const card = (await personCards({ db: tx }, [held.personId])).get(held.personId);
      // The commune belongs to the assembly, so it can be set even where the account cannot be edited.
      const isCommuneOnly = moved && card?.name === given.name && (card.email ?? '') === given.email;
      const done = isCommuneOnly
        ? ok([])
        : await correctPerson(
            tx,
            { id: held.personId, name: given.name, email: given.email || null },
            { organisationId: assembly.organisationId, roles: ['council_member', 'council_president'] },
            { at: ctx.now(), data: ctx.data },
          );
      if (!done.ok) return done;
      const fields = [...done.value, ...(moved ? ['commune'] : [])];
      const data = { seat: number, person: held.personId, fields: fields.join(' ') };
      return ok(memberEvent('member.corrected', assembly, data));
    },
    events: (event) => event,
    constraints: { person_email_key: { field: 'email', code: 'ADDRESS_TAKEN' } },
  });
}

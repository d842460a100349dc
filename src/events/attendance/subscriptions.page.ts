// The attendees who answered yes to the territory's news in the imported file.
import type { Ctx } from '#kit/context/ctx.ts';
import { agreedUnder } from '#kit/imports/mail-refusals/consent.ts';
import { refusalsOfRow } from '#kit/imports/mail-refusals/rows.ts';
import { personOf } from '#kit/imports/person-columns.ts';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import { isMovedPerson, readLaterAddresses, unsubscribedAmong } from '#people/public.ts';
import { readRemovedConsents, type SubscriberValues, subscribedAmong } from '#register/public.ts';
import type { ImportedRegistration } from '../registrations/rules.ts';
import { attendanceWords } from './messages.ts';

export type Attendee = ImportedRegistration & { readonly subscriber?: SubscriberValues };

/** A file lifts no refusal, and does not subscribe an address that its owner has replaced. */
export async function withSubscriptions(
  ctx: Ctx,
  plan: ImportPlan<ImportedRegistration>,
  file: ImportFile,
  eventTitle: string,
): Promise<ImportPlan<Attendee>> {
  const planned = new Set(plan.items.map((row) => row.email));
  const agreeing = new Map<string, SubscriberValues>();
  for (const row of file.rows) {
    const { email, ...person } = personOf(row);
    const column = email !== null && planned.has(email) && agreedUnder(row.texts, file);
    if (!column) continue;
    const consent = { source: 'import', text: `${column.heading} (${eventTitle})`, on: null } as const;
    agreeing.set(email, {
      ...person,
      email,
      firstName: row.cell('firstName') || null,
      tags: [],
      lang: null,
      consent,
    });
  }
  if (agreeing.size === 0) return plan;
  const emails = [...agreeing.keys()];
  const leftOut = [
    ...(await unsubscribedAmong(ctx, emails)),
    ...emails.filter(await readRemovedConsents(ctx)),
    ...file.rows.flatMap((row) => refusalsOfRow(row.texts, file.choices.columns).map((one) => one.email)),
  ];
  for (const email of leftOut) agreeing.delete(email);
  for (const [former, moved] of await readLaterAddresses(ctx))
    if (isMovedPerson(moved, agreeing.get(former)?.name ?? null)) agreeing.delete(former);
  if (agreeing.size === 0) return plan;
  const items = plan.items.map((row): Attendee => {
    const subscriber = agreeing.get(row.email ?? '');
    return subscriber ? { ...row, subscriber } : row;
  });
  // The yes of those who already subscribe is kept too, in case the import that gave them is undone.
  const count = agreeing.size - (await subscribedAmong(ctx, [...agreeing.keys()])).size;
  const notes = count > 0 ? [attendanceWords.subscribing[file.lang](count)] : [];
  return { ...plan, items, notes: [...(plan.notes ?? []), ...notes] };
}

// Whom the forms of memberships mail. The mail itself is sent by the job in `announcements.actions.ts`.
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Mailed } from '#kit/forms/mailed.ts';
import { companyAddressees } from '../companies/people.queries.ts';
import { readCompanySettings } from '../companies/settings.queries.ts';
import { readReceipts } from './receipt.queries.ts';
import { earnsReceipt, receiptsOf } from './receipt.rules.ts';
import type { Membership } from './rules.ts';

export const ifNews: Said = {
  fr: 'Pour une nouvelle adhésion ou un paiement',
  en: 'For a new membership or a payment',
};

const ifPaid: Said = { fr: 'Si la cotisation est marquée payée', en: 'If the dues are marked as paid' };

const ifReplaced: Said = { fr: 'Si un nouveau reçu est nécessaire', en: 'If a new receipt is needed' };

const companiesAtOnce = 2_000;

export async function toDuesContacts(ctx: Ctx, actorIds: readonly string[]): Promise<Mailed> {
  const ids = [...new Set(actorIds)];
  let to = 0;
  for (let from = 0; from < ids.length; from += companiesAtOnce) {
    const addressees = await companyAddressees(ctx, ids.slice(from, from + companiesAtOnce), 'dues');
    for (const own of addressees.values()) to += own.length;
  }
  return { to };
}

/** For what the team records of these companies. A closed one, or a past year, is not announced. */
export async function toMembers(
  ctx: Ctx,
  actorIds: readonly (string | null)[],
  when?: Said,
): Promise<Mailed | null> {
  const ids = actorIds.filter((id) => id !== null);
  if (ids.length === 0 || !(await readCompanySettings(ctx)).mailsMembers) return null;
  return { ...(await toDuesContacts(ctx, ids)), when, atMost: ids.length > 1 };
}

/** For a button that marks these memberships as paid. */
export function toPayers(ctx: Ctx, rows: readonly Membership[]): Promise<Mailed | null> {
  const paying = rows.filter((row) => !row.paid && earnsReceipt({ ...row, paid: true }));
  return toMembers(
    ctx,
    paying.map((row) => row.actorId),
  );
}

/** For the forms of a payment. `maySettle`: the form can add to what was received. */
export async function mailedByPayment(ctx: Ctx, row: Membership, maySettle: boolean): Promise<Mailed | null> {
  const hasReceipt = receiptsOf(row, await readReceipts(ctx.db, [row])).some(
    (one) => one.replacedBy === null,
  );
  if (hasReceipt) return toMembers(ctx, [row.actorId], ifReplaced);
  return maySettle ? mailedByMembership(ctx, row) : null;
}

/** For the form of a membership, or of a new one whose organisation is still to be typed. */
export async function mailedByMembership(ctx: Ctx, row: Membership | null): Promise<Mailed | null> {
  if (row) return row.paid ? null : toMembers(ctx, [row.actorId], ifPaid);
  if (!(await readCompanySettings(ctx)).mailsMembers) return null;
  return {
    when: { fr: 'Pour une organisation de l’annuaire', en: 'For an organisation of the directory' },
    to: {
      fr: 'la personne qui suit ses cotisations, ou à défaut à ses contacts',
      en: 'the person who handles its dues, or else its contacts',
    },
  };
}

// Unpaid dues, for the home page.
import { counted } from '#kit/base/grammar.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Task } from '#kit/http/workspace.ts';
import { mailPath } from '#kit/lists/list.ts';
import { cachedByActor } from '#register/actors/core/cache.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { readMemberships } from '#register/community/memberships/queries.ts';
import {
  amountDue,
  type Membership,
  membersPath,
  owesDues,
  withoutDuplicates,
} from '#register/community/memberships/rules.ts';
import { readUnreachableDues } from './dues.queries.ts';

export const duesWords = {
  unpaid: {
    fr: (count: number, year: number) =>
      `${counted(count, 'fr', 'cotisation impayée', 'cotisations impayées')} en ${year}`,
    en: (count: number, year: number) => `${counted(count, 'en', 'unpaid membership')} in ${year}`,
  },
  owed: { fr: (amount: string) => `${amount} à recevoir`, en: (amount: string) => `${amount} to collect` },
  noAmount: {
    fr: (count: number) => `${counted(count, 'fr', 'montant non connu', 'montants non connus')}`,
    en: (count: number) => `${counted(count, 'en', 'amount')} not known`,
  },
  unreachable: {
    fr: (member: string) => `Trouver une adresse valide pour la cotisation de « ${member} »`,
    en: (member: string) => `Find a working address for the dues of “${member}”`,
  },
  remind: { fr: 'Relancer', en: 'Remind' },
} as const;

const yearsShown = 3;

function yearLine(year: number, unpaid: readonly Membership[]): Task[] {
  const owing = unpaid.filter(owesDues);
  if (owing.length === 0) return [];
  const amounts = owing.flatMap((one) => amountDue(one) ?? []);
  const total = amounts.reduce((sum, one) => sum + one, 0n);
  const detail = (lang: Lang): string =>
    [
      amounts.length > 0 && duesWords.owed[lang](formatAmount(total, lang)),
      amounts.length < owing.length && duesWords.noAmount[lang](owing.length - amounts.length),
    ]
      .filter(Boolean)
      .join(' · ');
  const withoutFree = owing.length < unpaid.length ? '&cotisation-min=0.01&cotisation-vide=oui' : '';
  const query = `annee=${year}&paiement=non${withoutFree}`;
  return [
    {
      due: null,
      // Waiting for a payment is no badge on the members' entry.
      count: 0,
      path: `${membersPath}?${query}`,
      label: { fr: duesWords.unpaid.fr(owing.length, year), en: duesWords.unpaid.en(owing.length, year) },
      detail: { fr: detail('fr'), en: detail('en') },
      action: { path: `${mailPath(membersPath)}?${query}&selection=tout`, label: duesWords.remind },
    },
  ];
}

/** One line for each of the latest years that have any. */
const unpaidDues: (ctx: Reader) => Promise<readonly Task[]> = cachedByActor({
  reloadOn: ['membership', 'merge', 'merge_undo'],
  load: async (ctx): Promise<readonly Task[]> => {
    const unpaid = withoutDuplicates(await readMemberships(ctx)).filter((one) => !one.paid);
    return [...Map.groupBy(unpaid, (one) => one.year)]
      .sort(([a], [b]) => b - a)
      .flatMap(([year, rows]) => yearLine(year, rows))
      .slice(0, yearsShown);
  },
  update: async (before) => before,
});

export async function unpaidDuesTasks(ctx: Ctx): Promise<readonly Task[]> {
  return hasArea(ctx, 'members') ? unpaidDues(ctx) : [];
}

const unreachableShown = 10;

export async function unreachableDuesTasks(ctx: Ctx): Promise<Task[]> {
  const rows = hasArea(ctx, 'members') ? await readUnreachableDues(ctx) : [];
  return rows.slice(0, unreachableShown).map(({ id, organisation, name }) => {
    const member = organisation ?? name ?? '';
    const label = { fr: duesWords.unreachable.fr(member), en: duesWords.unreachable.en(member) };
    return { path: `${membersPath}/${id}`, label, due: null };
  });
}

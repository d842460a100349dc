import type { Lang, Said } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import { formOf } from '#kit/http/form.ts';
import type { AwardLabels } from '#kit/http/network-reads.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Award } from '../model/application.rules.ts';
import { isDeclined } from '../model/application-state.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import { type Axis, managerOn } from '../model/envelope.rules.ts';
import { type Position, totalsOfAwards } from '../model/position.rules.ts';

/** As `?par=` names them. */
export const groupings = ['axe', 'label', 'territoire', 'annee', 'beneficiaire', 'gestionnaire'] as const;
export type Grouping = (typeof groupings)[number];

/** The three totals that an award has (FND-12). */
export const spendingTotals = ['committed', 'payable', 'paid'] as const;

interface GroupNames {
  readonly axes: Record<Axis, string>;
  readonly labels: AwardLabels | undefined;
  readonly lang: Lang;
}

const elsewhere: Said = { fr: 'Ailleurs', en: 'Elsewhere' };

/** Each award that was not declined, in one row: years in their order, otherwise the largest first. A beneficiary is a legal unit, a manager the one of that day. */
export function breakdownOf({ awards, day }: Position, by: Grouping, { axes, labels, lang }: GroupNames) {
  const groups: Record<Grouping, (award: Award) => { key: string | null; name: string | null }> = {
    axe: ({ call: { envelope } }) => ({ key: envelope.axis, name: axes[envelope.axis] }),
    label: ({ id }) => ({
      key: labels?.get(id)?.labelSlug ?? null,
      name: (labels?.get(id)?.labelTitle ?? elsewhere)[lang],
    }),
    territoire: ({ territory }) => ({ key: territory.toLowerCase(), name: territory }),
    annee: ({ decision }) => ({ key: decision.day.slice(0, 4), name: decision.day.slice(0, 4) }),
    beneficiaire: (award) => ({ key: legalUnitOf(award), name: award.beneficiary }),
    gestionnaire: ({ call }) => {
      const manager = managerOn(call.envelope, day);
      return { key: manager?.organisationId ?? null, name: manager?.name ?? null };
    },
  };
  const groupOf = groups[by];
  const kept = awards.filter((one) => !isDeclined(one));
  return [...Map.groupBy(kept, (one) => groupOf(one).key).values()]
    .map((own) => {
      const { key, name } = groupOf(present(own.at(-1), 'a group has an award'));
      return { key, name, awards: own, totals: totalsOfAwards(own) };
    })
    .sort((a, b) =>
      by === 'annee' ? Number(a.key) - Number(b.key) : Number(b.totals.committed - a.totals.committed),
    );
}

export type Look = ReturnType<typeof readLook>;

/** What an address asks of the books. What cannot be read is a fault, and gives way to today, by axis. */
export function readLook(visit: Visit) {
  const { today } = actionContextOf(visit);
  const query = visit.url.searchParams;
  const read = new FormReader(formOf(query));
  const typed = read.result(read.has('au') ? read.day('au', today) : today);
  const day = typed.ok ? typed.value : today;
  const by = groupings.find((one) => one === (query.get('par') || 'axe'));
  const faults = [
    ...(typed.ok ? [] : [{ field: 'au', code: 'BAD_DAY' } as const]),
    ...(by ? [] : [{ field: null, code: 'BAD_GROUPING' } as const]),
  ];
  const books = query.get('livres');
  const kept = { ...(books && { livres: books }), ...(by && by !== 'axe' && { par: by }) };
  return {
    day,
    by: by ?? 'axe',
    books,
    kept,
    state: { values: { au: typed.ok ? day : (query.get('au') ?? '') }, faults },
    status: faults.length > 0 ? 400 : 200,
    /** The same question at another address, or with a change. */
    to(path: string, change: Record<string, string> = {}) {
      const asked = new URLSearchParams({ ...(day !== today && { au: day }), ...kept, ...change });
      return asked.size > 0 ? `${path}?${asked}` : path;
    },
  };
}

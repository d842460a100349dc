import type { VNode } from 'preact';
import type { Lang } from '../base/i18n.ts';
import { type Cents, formatAmount } from '../base/money.ts';
import { DataTable } from '../ui/data-table.tsx';

export const totalWords = {
  caption: { fr: 'Montants ajoutés aux totaux', en: 'Amounts added to the totals' },
  negative: {
    fr: 'Un total baisse quand le fichier remplace un montant déjà compté, ou le date d’une autre année.',
    en: 'A total goes down when the file replaces an amount that was counted, or dates it in another year.',
  },
  total: { fr: 'Total', en: 'Total' },
  amount: { fr: 'Montant', en: 'Amount' },
  public: { fr: 'Dans les totaux publics', en: 'In public totals' },
  local: { fr: 'Dans les chiffres du territoire', en: 'In the territory’s figures' },
} as const;

/** What one total gains from an import. */
export interface PreviewTotal {
  readonly label: string;
  readonly cents: Cents;
  /** Where the public may see less than the team. */
  readonly publicCents?: Cents;
  /** The part of that which counts in the territory. */
  readonly localCents?: Cents;
}

export function PreviewTotals({
  lang,
  totals,
}: {
  readonly lang: Lang;
  readonly totals: readonly PreviewTotal[];
}): VNode {
  const differs = totals.some(({ cents, publicCents = cents }) => publicCents !== cents);
  return (
    <DataTable<PreviewTotal>
      id="totals"
      caption={totalWords.caption[lang]}
      note={totals.some(({ cents }) => cents < 0n) ? totalWords.negative[lang] : undefined}
      dense
      rows={totals}
      columns={[
        { head: totalWords.total[lang], cell: ({ label }) => label },
        { head: totalWords.amount[lang], cell: ({ cents }) => formatAmount(cents, lang) },
        differs && {
          head: totalWords.public[lang],
          cell: ({ cents, publicCents = cents }) => formatAmount(publicCents, lang),
        },
        totals.some(({ publicCents, localCents = publicCents }) => localCents !== publicCents) && {
          head: totalWords.local[lang],
          cell: ({ cents, localCents = cents }) => formatAmount(localCents, lang),
        },
      ]}
    />
  );
}

// What the file says was received may differ from what is recorded, and the preview says so.
import type { Lang } from '#kit/base/i18n.ts';
import { type Cents, formatAmount } from '#kit/base/money.ts';
import type { Ask } from '#kit/imports/questions.ts';
import type { RowTerms } from './import-terms.rules.ts';
import { questions, remarks } from './import-words.rules.ts';
import type { Balance } from './rules.ts';

const partPaid = {
  name: 'part-paid',
  label: questions.partPaid,
  options: [
    { value: 'part', label: questions.partKept },
    { value: 'unpaid', label: questions.partUnpaid },
    { value: 'received', label: questions.partReceived },
  ],
};

/** Asks, once for the file, what a part payment counts as. */
export function withPartPayment<Entry extends RowTerms>(
  entry: Entry,
  who: string,
  ask: Ask,
  lang: Lang,
): Entry & Partial<Pick<Balance, 'partPaidCents'>> {
  if (!entry.isPartPaid) return entry;
  const amounts = [entry.receivedCents, entry.duesCents].map((one) =>
    one === null ? '?' : formatAmount(one, lang),
  );
  const answer = ask(partPaid, `${who} (${amounts.join(' / ')})`);
  if (answer === 'part') return { ...entry, partPaidCents: entry.receivedCents };
  return answer === 'received' ? { ...entry, duesCents: entry.receivedCents, paid: true } : entry;
}

const linesShown = 20;

function linesText(lines: ReadonlySet<number>): string {
  const shown = [...lines].sort((a, b) => a - b).slice(0, linesShown);
  return shown.join(', ') + (lines.size > linesShown ? '…' : '');
}

/** Compares, for each membership and for the file, what was received with what counts as paid. */
export class ReceivedTotals {
  readonly #lang: Lang;
  readonly #differing = new Set<number>();
  readonly #conflicting = new Set<number>();
  #received: Cents = 0n;
  #counted: Cents = 0n;

  constructor(lang: Lang) {
    this.#lang = lang;
  }

  /** Adds a membership, as the file gives it and as it will be recorded, or only the file's own payments. Answers the remarks for its row. */
  add(entry: RowTerms & { readonly line: number }, recorded: Pick<Balance, 'receivedCents'>): string[] {
    const counted = recorded.receivedCents ?? 0n;
    const received = entry.receivedCents ?? counted;
    this.#received += received;
    this.#counted += counted;
    if (received !== counted) this.#differing.add(entry.line);
    if (entry.conflict) this.#conflicting.add(entry.line);
    return [entry.conflict, received !== counted && remarks.received(received, counted)].flatMap((one) =>
      one ? [one[this.#lang]] : [],
    );
  }

  get notes(): string[] {
    const lang = this.#lang;
    const totals = remarks.received(this.#received, this.#counted)[lang];
    return [
      ...(this.#differing.size > 0
        ? [`${totals}. ${remarks.receivedRows(linesText(this.#differing))[lang]}`]
        : []),
      ...(this.#conflicting.size > 0 ? [remarks.conflicts(linesText(this.#conflicting))[lang]] : []),
    ];
  }
}

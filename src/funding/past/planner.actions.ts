// What each row of a list does to the ledger. The envelope's money goes to the rows in the file's order.

import { isCurrency } from '#kit/base/currency.ts';
import { type Cents, sumCents } from '#kit/base/money.ts';
import { plainWords } from '#kit/base/text.ts';
import { type Objection, worded } from '#kit/http/objection.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import { nameSettler } from '#register/public.ts';
import { instrumentNames } from '../core/messages.ts';
import { pendingAmendment } from '../model/amendment.rules.ts';
import { isImported } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { legalUnitOf, sirenOf } from '../model/beneficiary.rules.ts';
import { isStandingPayment } from '../model/entry.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import {
  addStep,
  amountOf,
  ByBeneficiary,
  byAct,
  compare,
  comparedMax,
  countAlike,
  isSame,
  type KnownAward,
  resemblance,
  statementOf,
  traitsOf,
  wasDecidedHere,
} from './likeness.rules.ts';
import { moveWords, paymentNotes, rowFaults } from './messages.ts';
import { datedPayments, statedPayments } from './payments.actions.ts';
import { awardQuestions, type LikeAnswer, rowQuestions } from './questions.messages.ts';
import {
  askSeparate,
  confirmedInstrument,
  differInCell,
  otherCurrencyOf,
  type ReadRows,
} from './rows.actions.ts';
import {
  type AwardRow,
  type EarlierImport,
  isByImport,
  lastCommitmentDay,
  lastingEntries,
  type Move,
  type PlannedAward,
  type Room,
  type RowFault,
  roomOn,
  type StatedPayment,
  sumOf,
  takeRoom,
} from './rules.ts';
import { addedTerms, termsText } from './terms.actions.ts';
import { isUnnamed } from './unnamed.rules.ts';

/** What a file is compared with. */
export interface Books {
  readonly envelope: Envelope;
  readonly today: string;
  readonly room: Room;
  /** Of every envelope of the same books. Planning changes them. */
  readonly awards: readonly KnownAward[];
  readonly earlier: readonly EarlierImport[];
  /** The legal units in which the person who imports has an interest. */
  readonly ownUnits: ReadonlySet<string>;
}

type Fault = RowFault | Omit<Objection<RowFault>, 'field'>;

function totalOf(payments: readonly { readonly cents: Cents }[]): Cents {
  return sumCents(payments.map((one) => one.cents));
}

function isSamePayment(one: StatedPayment, other: StatedPayment): boolean {
  return one.cents === other.cents && one.day === other.day;
}

/** Above so many rows that resemble each other, one question is asked for them all. */
const askedApartMax = 20;

/** A row that was asked about, and the award that it resembles. */
interface Asked {
  readonly row: AwardRow;
  readonly like: KnownAward;
}

class Planner {
  readonly #file: ImportFile;
  readonly #books: Books;
  readonly #known = new ByBeneficiary<KnownAward>(traitsOf);
  readonly #byId = new Map<string, KnownAward>();
  readonly #earlier: Map<string, EarlierImport[]>;
  readonly #added: KnownAward[] = [];
  readonly #outcomes = new Map<number, PreviewRow>();
  readonly #asked = new Map<string, Asked>();
  /** By line: why a payment is left out. */
  readonly #notes = new Map<number, string[]>();
  readonly #repeats = new Set<number>();
  readonly #hasSeveralFunders: boolean;
  #hasManyAlike = false;

  constructor(file: ImportFile, books: Books) {
    this.#file = file;
    this.#books = books;
    this.#earlier = Map.groupBy(books.earlier, (one) => one.key);
    this.#hasSeveralFunders =
      new Set(file.rows.map((row) => plainWords(row.cell('funder'))).filter(Boolean)).size > 1;
    for (const known of books.awards) {
      if (!known.recorded?.entries.length) continue;
      this.#known.add(known);
      this.#byId.set(known.recorded.id, known);
    }
  }

  plan(read: ReadRows): ImportPlan<PlannedAward> {
    for (const [cells, row] of read)
      if (typeof row === 'string')
        this.#skip(cells, row === 'NOT_EUROS' ? { code: row, text: this.#currency(cells) } : row);
    const rows = this.#identified(this.#named([...read.values()].filter((row) => typeof row !== 'string')));
    // Recorded awards go first to the rows that state them exactly, wherever those are in the file.
    const others = rows.filter((row) => row.cents > 0n && !this.#recognise(row));
    this.#hasManyAlike = countAlike(rows) > askedApartMax;
    for (const row of others) this.#place(row);
    const recorded = [...this.#byId.values()];
    for (const known of recorded) if (known.rows.length > 0) this.#addPaymentsSince(known);
    for (const row of rows) if (row.cents < 0n) this.#takeBack(row);
    for (const known of [...this.#added, ...recorded]) this.#addTerms(known);
    const changed = recorded.filter((one) => one.moves.length > 0 || one.terms);
    for (const row of rows) this.#noteNotMade(row);
    return { items: this.#items([...this.#added, ...changed]), rows: this.#previewRows() };
  }

  #addTerms(known: KnownAward): void {
    const row = known.rows.find((one) => one.terms);
    // An amendment must match the ledger, so terms wait for a file that does not also lower the award.
    const isLowered = known.recorded !== null && sumOf(known.moves, 'decommitment') > 0n;
    known.terms = row && !isLowered && this.#fault(known, []) === null ? addedTerms(known) : undefined;
    const before = row && this.#outcomes.get(row.line);
    if (!known.terms || !before) return;
    const text = termsText(known.terms, this.#file.lang);
    this.#outcomes.set(
      before.line,
      before.outcome === 'unchanged'
        ? { ...before, outcome: 'updated', detail: text }
        : { ...before, detail: `${before.detail} ${text}` },
    );
  }

  #currency(cells: ImportRow): string {
    const currency = otherCurrencyOf(cells) ?? '';
    if (!isCurrency(currency)) return currency;
    return `${currency} (${new Intl.DisplayNames(this.#file.lang, { type: 'currency' }).of(currency)})`;
  }

  #note({ line }: AwardRow, note: keyof typeof paymentNotes, { cents }: StatedPayment): void {
    const said = worded(paymentNotes[note], { amount: cents }, this.#file.lang);
    this.#notes.set(line, [...new Set([...(this.#notes.get(line) ?? []), said])]);
  }

  #noteNotMade(row: AwardRow): void {
    for (const payment of row.notMade ?? []) {
      const known = this.#candidates(row).find((one) => one.rows.includes(row));
      const isRecorded = byAct(known?.recorded?.entries.filter(isStandingPayment) ?? []).some((same) =>
        isSamePayment(payment, { cents: totalOf(same), day: same[0]?.day ?? null }),
      );
      const isMadeAgain = known?.rows.some((one) =>
        one.payments.some((other) => isSamePayment(payment, other)),
      );
      this.#note(row, isRecorded && !isMadeAgain ? 'notMadeButRecorded' : 'notMade', payment);
    }
  }

  /** A payment that is left out is listed with the rows that are, besides the outcome of its award. */
  #previewRows(): PreviewRow[] {
    return [...this.#outcomes.values()].flatMap((row) => {
      const notes = this.#notes.get(row.line);
      if (!notes) return [row];
      const leftOut: PreviewRow = { ...row, outcome: 'skipped', detail: notes.join(' ') };
      if (this.#repeats.has(row.line)) return [leftOut];
      return row.outcome === 'skipped' ? [row] : [row, leftOut];
    });
  }

  /** Asks about a name that may be another beneficiary's, unless this very row was imported before. */
  #named(rows: readonly AwardRow[]): AwardRow[] {
    const named = (one: AwardRow | KnownAward) => ({ name: one.beneficiary, siren: sirenOf(one) });
    const settle = nameSettler(this.#file.ask, [...this.#byId.values()].map(named));
    return rows.map((row) => {
      const beneficiary = this.#candidates(row).length > 0 ? row.beneficiary : settle(named(row));
      return beneficiary === row.beneficiary ? row : { ...row, beneficiary };
    });
  }

  /** A row without a SIREN gets that of the only beneficiary of its name, in the books or in the file. */
  #identified(rows: readonly AwardRow[]): AwardRow[] {
    const listed = new ByBeneficiary<AwardRow | KnownAward>();
    const named = [...this.#byId.values(), ...rows].filter((one) => !isUnnamed(one));
    const distinct = new Map(
      named.map((one) => [[one.beneficiary, legalUnitOf(one), one.siret].join('\n'), one]),
    );
    for (const one of distinct.values()) listed.add(one);
    return rows.map((row) => {
      if (sirenOf(row) !== null || isUnnamed(row)) return row;
      const namesakes = listed.find(row);
      const registered = namesakes.filter((one) => sirenOf(one) !== null || one.country !== 'FR');
      const units = new Set(registered.map(legalUnitOf));
      if (units.size > 1) return row;
      const { siret, country, registration } = registered[0] ?? namesakes[0] ?? row;
      const isKept = siret === row.siret && country === row.country && registration === row.registration;
      return isKept ? row : { ...row, siret, country, registration };
    });
  }

  #candidates(row: AwardRow): KnownAward[] {
    const earlier = this.#earlier.get(row.key) ?? [];
    // Among many equal awards, those that earlier rows took are passed over for good.
    while (earlier.length > comparedMax && this.#byId.get(earlier[0]?.awardId ?? '')?.rows.length !== 0)
      earlier.shift();
    const byKey = earlier.slice(0, comparedMax).flatMap((one) => this.#byId.get(one.awardId) ?? []);
    return [...new Set([...byKey, ...this.#known.find(row, row.cents < 0n ? undefined : traitsOf(row))])];
  }

  #say(cells: ImportRow, outcome: PreviewRow['outcome'], detail: string): void {
    const before = this.#outcomes.get(cells.line);
    // A row may both amend an award and pay it.
    const isSecond = before?.outcome === 'updated';
    this.#outcomes.set(cells.line, {
      line: cells.line,
      name: cells.cell('beneficiary'),
      outcome: isSecond ? 'updated' : outcome,
      detail: isSecond ? `${before.detail} ${detail}` : detail,
    });
  }

  #skip(cells: ImportRow, fault: Fault, outcome: PreviewRow['outcome'] = 'skipped'): void {
    const objection = typeof fault === 'string' ? { code: fault } : fault;
    this.#say(cells, outcome, worded(rowFaults[objection.code], objection, this.#file.lang));
  }

  #fault(known: KnownAward, moves: readonly Move[]): Fault | null {
    const { envelope, ownUnits, room } = this.#books;
    const { recorded } = known;
    if (ownUnits.has(legalUnitOf(known))) return 'OWN_ORGANISATION';
    if (
      recorded &&
      (!isImported(recorded) || recorded.call.envelope.id !== envelope.id || pendingAmendment(recorded))
    )
      return 'DIFFERS';
    const amounts = [...known.moves, ...moves].filter(
      ({ kind }) => kind === 'commitment' || kind === 'decommitment',
    );
    if (recorded && amounts.length > 1 && sumOf(amounts, 'commitment') > 0n) return 'AMENDED_TWICE';
    const { closedThrough } = envelope;
    if (closedThrough !== null && moves.some((one) => one.day <= closedThrough))
      return { code: 'PERIOD_CLOSED', day: closedThrough };
    return takeRoom({ ...room, ...known.room }, moves);
  }

  /** Adds these moves to the award and says so on the row, or says why not. */
  #book(row: AwardRow, known: KnownAward, moves: readonly Move[] | RowFault): boolean {
    const { lang } = this.#file;
    const fault = typeof moves === 'string' ? moves : this.#fault(known, moves);
    if (fault !== null) this.#skip(row.cells, fault);
    if (fault !== null || typeof moves === 'string') return false;
    known.moves.push(...moves);
    for (const { kind, day, cents } of moves)
      if (kind === 'commitment' || kind === 'decommitment')
        addStep(known.steps, day, kind === 'commitment' ? cents : -cents);
    const title = `${known.purpose} (${instrumentNames[known.instrument][lang]}${known.isDeMinimis ? ', de minimis' : ''}).`;
    const said = moves.map(({ kind, cents, day, isUndated }) =>
      worded(moveWords[isUndated ? 'undated' : kind], { amount: cents, day }, lang),
    );
    const inFile = known.line === row.line ? 'added' : 'merged';
    const isFirst = this.#outcomes.get(row.line)?.outcome !== 'updated';
    this.#say(
      row.cells,
      known.recorded ? 'updated' : inFile,
      [...(isFirst ? [title] : []), ...said].join(' '),
    );
    return true;
  }

  #recognise(row: AwardRow): boolean {
    const candidates = this.#candidates(row).toSorted((a, b) => a.rows.length - b.rows.length);
    const known = candidates.find((one) => isSame(row, one) && !this.#isSeparate(row, one));
    if (known) this.#keep(row, known);
    return known !== undefined;
  }

  #keep(row: AwardRow, known: KnownAward): void {
    known.rows.push(row);
    const amount = amountOf(known);
    this.#skip(
      row.cells,
      { code: amount === row.cents ? 'KNOWN' : 'KNOWN_OTHER_AMOUNT', amount },
      'unchanged',
    );
  }

  /**
   * Asks about a row that would be a repeat of this award's rows, although one of its cells differs. Rows with one key were asked about
   * when they were read; these are equal only once their names are matched. While the question is open they count as separate.
   */
  #isSeparate(row: AwardRow, known: KnownAward): boolean {
    const { ask, choices } = this.#file;
    const equal = known.rows.filter((one) => one.day === row.day && one.cents === row.cents);
    const [first] = equal;
    if (!first || row.notMade !== null || !isSame(row, known)) return false;
    const stated = known.rows.flatMap((one) => one.payments);
    if (!row.payments.every((one) => stated.some((other) => isSamePayment(one, other)))) return false;
    if (equal.some((one) => one.key === row.key || !differInCell(row, one, choices))) return false;
    return askSeparate(ask, rowQuestions.twins, first, [first, row]) !== 'same';
  }

  #place(row: AwardRow): void {
    const candidates = this.#candidates(row).filter((one) => !this.#isSeparate(row, one));
    const decided = candidates.find((one) => wasDecidedHere(row, one));
    if (decided) {
      this.#keep(row, decided);
      return;
    }
    const same = candidates.find((one) => !one.recorded && isSame(row, one));
    if (same && this.#joinSame(row, same)) return;
    const asked = same ? undefined : this.#asked.get(statementOf(row));
    if (asked) {
      this.#follow(row, asked);
      return;
    }
    const ranked = candidates.map((known) => ({ known, score: resemblance(row, known) }));
    const like = same ?? ranked.filter((one) => one.score > 0).sort((a, b) => b.score - a.score)[0]?.known;
    const answer = like ? this.#askLike(row, like) : 'another';
    if (like && answer !== 'another') this.#asked.set(statementOf(row), { row, like });
    if (!like || answer === 'another') this.#add(row);
    else if (answer === 'amendment') this.#change(row, like, row.cents - amountOf(like));
    else if (answer === 'instalment') this.#change(row, like, row.cents);
    else if (answer !== 'same') this.#skip(row.cells, 'RESEMBLES');
    else if (like.recorded) this.#keep(row, like);
    else if (!this.#joinSame(row, like)) this.#skip(row.cells, 'PAID_ABOVE');
  }

  /** The answer about an award's first row holds for its other rows, which only add their payments. */
  #follow(row: AwardRow, { row: first, like }: Asked): void {
    const before = this.#outcomes.get(first.line);
    if (before && !like.rows.includes(first) && !this.#repeats.has(first.line))
      this.#say(row.cells, before.outcome, before.detail);
    else if (like.recorded) this.#keep(row, like);
    else if (!this.#joinSame(row, like)) this.#skip(row.cells, 'PAID_ABOVE');
  }

  #askLike(row: AwardRow, like: KnownAward): string | undefined {
    const { isSamePurpose, isSameDay, reference } = compare(row, like);
    if (this.#hasManyAlike && isSamePurpose && like.rows.length > 0 && !isSame(row, like)) {
      // While the question is open they count as separate, or each row would raise its own question too.
      if (this.#file.ask(rowQuestions.alike, row.beneficiary) !== 'each') return 'another';
    }
    const isUnlisted = like.recorded !== null && like.rows.length === 0;
    const isChanged = row.cents !== amountOf(like);
    // The row gives the recorded award anew: adding its amount would count the award twice.
    const isRestated = isUnlisted && isSameDay && isSamePurpose && reference === 'same';
    const answers: LikeAnswer[] = [
      ...(isChanged ? ['amendment' as const] : []),
      ...(isRestated ? [] : ['instalment' as const]),
      'another',
      'same',
      'skip',
    ];
    return this.#file.ask(awardQuestions.like(row, like, amountOf(like), answers));
  }

  #payments(row: AwardRow, awardedOn: string): Move[] | RowFault {
    const stated = statedPayments(row, this.#file, this.#books.today);
    return typeof stated === 'string' ? stated : this.#dated(row, stated, awardedOn);
  }

  #dated(row: AwardRow, payments: readonly StatedPayment[], awardedOn: string): Move[] | RowFault {
    const dated = datedPayments(payments, { beneficiary: row.beneficiary, day: awardedOn }, this.#file);
    if (typeof dated === 'string') return dated;
    for (const payment of dated.leftOut) this.#note(row, 'undated', payment);
    return dated.moves;
  }

  #addPayment(row: AwardRow, known: KnownAward, payment: StatedPayment): void {
    const moves = this.#dated(row, [payment], known.day);
    if (moves.length > 0) this.#book(row, known, moves);
  }

  /** A second row of an award that the file adds: one more payment, or a repeat. False if its payment does not fit. */
  #joinSame(row: AwardRow, known: KnownAward): boolean {
    const stated = this.#payments(row, known.day);
    const paid = known.moves.filter((one) => one.kind === 'past_payment');
    const moves =
      typeof stated === 'string'
        ? stated
        : stated.filter((one) => !paid.some((other) => isSamePayment(one, other)));
    if (typeof moves !== 'string' && totalOf([...paid, ...moves]) > amountOf(known)) return false;
    if (moves.length === 0) {
      this.#repeats.add(row.line);
      this.#skip(row.cells, 'REPEATED');
    } else if (this.#book(row, known, moves)) known.rows.push(row);
    return true;
  }

  #add(row: AwardRow): void {
    const instrument = confirmedInstrument(row, this.#file, this.#hasSeveralFunders);
    if (instrument === null) {
      this.#skip(row.cells, 'LEFT_OUT');
      return;
    }
    const { cells: _, payments: __, notMade: ___, instrument: ____, cents, ...award } = row;
    const room = { committed: new Map(), outstanding: new Map() };
    const known: KnownAward = {
      instrument,
      recorded: null,
      steps: [],
      room,
      rows: [row],
      moves: [],
      ...award,
    };
    const paid = this.#payments(row, row.day);
    const moves =
      typeof paid === 'string' ? paid : [{ kind: 'commitment', cents, day: row.day } as const, ...paid];
    if (!this.#book(row, known, moves)) return;
    this.#known.add(known);
    this.#added.push(known);
  }

  /** Dated as the row is, but never before the award's last change, and today if that day is closed. */
  #change(row: AwardRow, known: KnownAward, change: Cents): void {
    const { envelope, today } = this.#books;
    const last = known.recorded ? lastCommitmentDay(known.recorded) : known.day;
    const stated = [row.day, last, ...known.steps.map((one) => one.day)].sort().at(-1) ?? row.day;
    const day = stated <= (envelope.closedThrough ?? '') ? today : stated;
    const limit = roomOn(known.room.committed, day);
    if (-change > limit) {
      this.#skip(row.cells, { code: 'BELOW_PAID', limit });
      return;
    }
    const move: Move =
      change > 0n
        ? { kind: 'commitment', cents: change, day }
        : { kind: 'decommitment', cents: -change, day };
    const paid = known.recorded ? [] : this.#payments(row, known.day);
    const isNew = (one: Move): boolean =>
      !known.moves.some((other) => other.kind === one.kind && isSamePayment(one, other));
    if (this.#book(row, known, typeof paid === 'string' ? paid : [move, ...paid.filter(isNew)]))
      known.rows.push(row);
  }

  /** Compares what the rows of a recorded award say was paid with the ledger. It only ever adds. */
  #addPaymentsSince(known: KnownAward): void {
    const award = known.recorded;
    if (!award) return;
    // A payment that an import stated and somebody reversed since is not added again.
    const entries = lastingEntries(award).filter(
      (one) => isStandingPayment(one) || (one.kind === 'past_payment' && isByImport(one)),
    );
    const recorded = byAct(entries).map((same) => ({ cents: totalOf(same), day: same[0]?.day ?? '' }));
    const paid = totalOf(recorded);
    const stated = known.rows
      .flatMap((row) => {
        const payments =
          paid < amountOf(known) ? statedPayments(row, this.#file, this.#books.today) : row.payments;
        return typeof payments === 'string' ? [] : payments.map((one) => ({ ...one, row }));
      })
      .filter((one, index, all) => all.findIndex((other) => isSamePayment(one, other)) === index);
    const isRecorded = ({ cents, day }: StatedPayment): boolean => {
      if (day === null)
        return cents <= paid - totalOf(stated.filter((one) => one.day !== null && isRecorded(one)));
      const through = recorded.filter((one) => one.day <= day);
      const isListed =
        entries.some((one) => isSamePayment(one, { cents, day })) ||
        recorded.some((one) => isSamePayment(one, { cents, day }));
      return isListed || (totalOf(through) === cents && through.some((one) => one.day === day));
    };
    const fresh = stated.filter((one) => !isRecorded(one));
    const last = fresh.at(-1);
    if (!last) return;
    const [total, due] = [totalOf(stated), amountOf(known) - awardTotals(award).paid];
    const isFurther = total - totalOf(fresh) === paid;
    const canAdd = totalOf(fresh) <= due && fresh.every((one) => one.day !== null);
    if (!isFurther && !canAdd && total <= paid) return;
    const isTotal = !isFurther && !canAdd;
    const asked = (): string | undefined =>
      this.#file.ask(awardQuestions.paidSince(last.row, paid, total, totalOf(fresh)));
    const answer = isFurther ? 'further' : isTotal ? 'total' : asked();
    if (answer === 'total') this.#addPayment(last.row, known, { ...last, cents: total - paid });
    else if (answer === 'further') for (const one of fresh) this.#addPayment(one.row, known, one);
    else this.#skip(last.row.cells, 'DIFFERS');
  }

  /** A negative row lowers one of its beneficiary's awards, or is money that came back. */
  #takeBack(row: AwardRow): void {
    const [cents, { day }] = [-row.cents, row];
    const candidates = this.#candidates(row).filter((one) => one.day <= day);
    const isRecorded = ({ recorded }: KnownAward): boolean =>
      byAct(recorded ? lastingEntries(recorded) : []).some(
        (same) =>
          same.every((one) => ['decommitment', 'repayment'].includes(one.kind) && one.day === day) &&
          totalOf(same) === cents,
      );
    if (candidates.some(isRecorded)) {
      this.#skip(row.cells, 'KNOWN', 'unchanged');
      return;
    }
    const choices = candidates.flatMap((known) =>
      (['decommitment', 'repayment'] as const)
        .filter(
          (kind) => roomOn(known.room[kind === 'repayment' ? 'outstanding' : 'committed'], day) >= cents,
        )
        .map((kind) => ({ known, kind, value: `${kind}-${known.recorded?.id ?? known.line}` })),
    );
    if (choices.length === 0) {
      this.#skip(row.cells, 'NOTHING_TO_REDUCE');
      return;
    }
    const answer = this.#file.ask(awardQuestions.negative(row, choices));
    const chosen = choices.find((one) => one.value === answer);
    if (chosen) this.#book(row, chosen.known, [{ kind: chosen.kind, cents, day }]);
    else this.#skip(row.cells, 'LEFT_OUT');
  }

  #items(awards: readonly KnownAward[]): PlannedAward[] {
    const { envelope, earlier } = this.#books;
    const versions = new Map(
      earlier.toSorted((a, b) => a.version - b.version).map((one) => [one.key, one.version]),
    );
    // Never an organisation that signed up: anybody may have typed this SIRET.
    const holders = new Map<string, string>();
    for (const known of this.#books.awards.toReversed()) {
      const one = known.recorded;
      if (one && isImported(one) && one.call.envelope.id === envelope.id && one.amendments.length === 0)
        holders.set(legalUnitOf(known), one.organisationId);
    }
    return awards.map(({ recorded, steps: _, room: __, rows, ...award }) => {
      const version = (versions.get(award.key) ?? 0) + 1;
      versions.set(award.key, version);
      const organisationId = holders.get(legalUnitOf(award)) ?? null;
      return {
        ...award,
        line: rows[0]?.line ?? award.line,
        recordedId: recorded?.id ?? null,
        version,
        organisationId,
      };
    });
  }
}

export function planRows(read: ReadRows, file: ImportFile, books: Books): ImportPlan<PlannedAward> {
  return new Planner(file, books).plan(read);
}

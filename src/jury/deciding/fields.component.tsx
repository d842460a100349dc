import type { Lang, Said } from '#kit/base/i18n.ts';
import { type Cents, hundredthsText } from '#kit/base/money.ts';
import { typedNumber } from '#kit/base/numbers.ts';
import { ask } from '#kit/fields/ask.ts';
import { FormField, type Label } from '#kit/fields/form-field.ts';
import type { FormFields } from '#kit/fields/grouped-fields.ts';
import type { Deciding, Limit } from '../model/deciding.rules.ts';
import { type Choice, choices } from './line.rules.ts';
import { choiceNamesFor, decidingWords as w } from './messages.ts';
import {
  type CallState,
  exclusionOf,
  type LineSettings,
  type OpenRow,
  type RowAnswer,
  rowField,
  type SheetAnswers,
} from './rules.ts';

const reasonsMax = 4500;

/** `choice` is there once the rows are planned. */
type Row = OpenRow & { readonly choice?: Choice | null };

interface Subject {
  readonly deciding: Deciding;
  readonly state: CallState;
  readonly rows: readonly Row[];
}

/** Shown without zero cents, and with the reader's decimal mark. */
function amountField(label: Label, min?: 0): FormField<Cents> {
  return new FormField({
    ...ask.amount(label, { min }).parts,
    texts: (name, cents, lang) => ({ [name]: typedNumber(hundredthsText(cents), lang) }),
  });
}

/** Any choice is read, even one that the list does not offer, and another text counts as blank. */
function lenient(asked: FormField<Choice>, fallback: Choice): FormField<Choice> {
  return asked.asText().map<Choice>((text) => choices.find((one) => one === text) ?? fallback, String);
}

function lineField(lang: Lang, { deciding, state, rows }: Subject): FormField<LineSettings> {
  const { limit } = deciding;
  const [names, hasAmounts] = [choiceNamesFor(limit), limit?.unit === 'cents'];
  const hasRanked = rows.some((row) => row.order !== null);
  // Once something is decided, what was left for later stays so.
  const isFirstRound =
    state.waiting.length === 0 &&
    state.scored.every(
      ({ application: { id, isOpen } }) => isOpen || deciding.standing(id).outcome === 'refused',
    );
  const target = hasAmounts ? amountField(w.targetCents, 0) : ask.integer(w.targetPlaces).map(BigInt, Number);
  const redraw = (
    <p>
      <button type="submit" class="button" data-kind="secondary" name="lineStep" value="redraw">
        {w.redraw[lang]}
      </button>
    </p>
  );
  const fields = {
    target: target.optional().named('lineTarget').askedIf(hasRanked),
    waitingCount: ask
      .integer(w.waitingCount, { hint: w.waitingCountHint })
      .optional()
      .named('lineWaiting')
      .askedIf(hasRanked),
    below: lenient(
      ask.choice<Choice>(w.below, names, { among: ['refused', 'waiting', 'later'], prompt: false }),
      isFirstRound ? 'refused' : 'later',
    )
      .named('lineBelow')
      .askedIf(hasRanked || rows.some(exclusionOf)),
    unranked: lenient(ask.choice(w.unranked, names, { prompt: false }), 'later')
      .named('lineUnranked')
      .askedIf(rows.some((row) => row.order === null && !exclusionOf(row))),
    redraw: ask.note(w.redraw, redraw),
  };
  const hint = hasAmounts ? w.lineHint : w.placesLineHint;
  return ask.group<LineSettings>(ask.section(w.line, fields, { kind: 'group', hint, folded: 'always' }));
}

/** Its questions are the folded part, the choice, and with money the amount. */
export function rowFields(lang: Lang, row: Row, limit: Limit | null, rowCount: number): FormField<RowAnswer> {
  const { id, application } = row;
  const about = (label: Said): string => `${label[lang]}, ${application.title}`;
  const more = {
    reasons: ask.long(w.ownReasons, { lines: 2, max: reasonsMax }).or('').named(rowField('reasons', id)),
    position: ask.integer(w.position, { min: 1, max: rowCount }).optional().named(rowField('position', id)),
  };
  return ask.group<RowAnswer>({
    ...ask.section(w.more, more, { kind: 'group', folded: true }),
    choice: ask
      .choice(about(w.decision), choiceNamesFor(limit), { prompt: row.choice === null && w.undecided })
      .codes({ default: 'UNSETTLED' })
      .ifBlank(null)
      .ifSent()
      .named(rowField('choice', id)),
    cents: amountField(about(w.amount), 0)
      .ifBlank(null)
      .named(rowField('amount', id))
      .askedIf(limit?.unit === 'cents'),
  });
}

/** Each accepts a blank, since the page is worked out from whatever was typed. */
export function sheetFields(lang: Lang, subject: Subject): FormFields<SheetAnswers> {
  const { deciding, state, rows } = subject;
  return {
    acceptsOpenCall: ask.tick(w.acceptOpen).named('lineOpen').askedIf(Boolean(deciding.stillOpen)),
    settings: lineField(lang, subject),
    rows: ask.each(rows, (row) => rowFields(lang, row, deciding.limit, rows.length)),
    refusalReasons: ask.long(w.refusalReasons, { hint: w.refusalReasonsHint, max: reasonsMax }).ifBlank(''),
    citesMeeting: ask
      .tick(w.cite)
      .or(false)
      .named('lineAdvice')
      .askedIf(state.meeting !== null),
    own: deciding.fields ?? ask.fixed(null),
    step: ask.hidden().named('lineStep'),
    confirmed: ask.hidden().named('lineConfirm'),
    seen: ask.hidden(),
  };
}

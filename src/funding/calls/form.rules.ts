import { closingHourFault, type closingRefusals } from '#intake/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { hundredthsText } from '#kit/base/money.ts';
import { parseHour } from '#kit/dates/parse-hour.ts';
import { FormReader, rowsMax } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Item, Questionnaire } from '#kit/questionnaire/definition.ts';
import {
  type CallContent,
  type CallRules,
  demands,
  instruments,
  purposes,
  type ScheduleLine,
  shareRules,
} from '../model/call.rules.ts';
import { rowItem, rowKinds } from '../model/questionnaire.rules.ts';
import { readSchedule, type ScheduleRefusal } from './schedule.rules.ts';

/** Sent by the call's form, which leaves the questions to the questionnaire's editor. */
export const keepsQuestions = 'keepsQuestions';

export const paymentRates = ['call', 'own'] as const;

/**
 * A program may still send the rows `question-<n>-…` and `document-<n>-…`. Each adds or rewords the question of that number.
 * Without `keepsQuestions`, a number that is not sent is removed.
 */
function withRows(read: FormReader<string>, held: Questionnaire): Questionnaire {
  const sent = rowKinds.flatMap((kind) =>
    read.rows(kind).map((row) =>
      rowItem(kind, {
        key: row.slice(kind.length + 1, -1),
        text: read.said(`${row}text`),
        optional: read.has(`${row}optional`),
      }),
    ),
  );
  const kept = held.items.flatMap((item): Item[] => {
    const row = sent.find(({ key }) => key === item.key);
    if (row && item.kind === 'question') return [{ ...item, label: row.label, required: row.required }];
    return read.has(keepsQuestions) || Number(item.key.replace(/^d/, '')) > rowsMax ? [item] : [];
  });
  return { ...held, items: [...kept, ...sent.filter(({ key }) => !kept.some((one) => one.key === key))] };
}

type ClosingRefusal = keyof typeof closingRefusals;

function readClosingHour(read: FormReader<string>, closesOn: string | null): string | null {
  if (!read.has('closesAt')) return null;
  const closesAt = parseHour(read.text('closesAt'));
  const fault = closesAt === null ? 'HOUR_INVALID' : closingHourFault({ closesOn, closesAt });
  if (fault) read.object('closesAt', fault);
  return closesAt;
}

/** A call from its form, with everything that is wrong or contradictory in it (FND-01). */
export function readCall(
  form: Form,
  held: Questionnaire = { items: [], rules: [], lastKey: rowsMax },
  heldSchedule: readonly ScheduleLine[] = [],
  heldHour?: string,
  hadOwnRate = false,
) {
  const read = new FormReader<
    'NO_INSTRUMENT' | 'DAY_BEFORE' | 'CAP_UNDER_FLOOR' | ScheduleRefusal | ClosingRefusal
  >(form);
  const title = read.said('title');
  const purpose = read.choice('purpose', purposes);
  const [opensOn, closesOn] = [read.day('opensOn'), read.optional('day', 'closesOn')];
  if (read.sound('opensOn') && closesOn !== null && closesOn < opensOn)
    read.object('closesOn', 'DAY_BEFORE', { day: opensOn });
  // A program that knows nothing of closing hours does not remove one.
  const closesAt = 'closesAt' in form.values ? readClosingHour(read, closesOn) : closesOn && heldHour;
  const bound = (field: string) => (read.has(field) ? Number(read.amount(field)) : null);
  // A program that knows nothing of schedules does not remove one.
  const sendsSchedule = Object.keys(form.values).some((name) => name.startsWith('schedule-'));
  const schedule = sendsSchedule ? readSchedule(read) : heldSchedule;
  const hasOwnRate = read.has('paymentRate')
    ? read.choice('paymentRate', paymentRates) === 'own'
    : hadOwnRate;
  const rules: CallRules = {
    ...(hasOwnRate && { ownRate: true }),
    ...(schedule.length > 0 && { schedule }),
    ...(closesAt && { closesAt }),
    ...((read.has('descriptionFr') || read.has('descriptionEn')) && {
      description: read.said('description', 10_000, 'markdown'),
    }),
    ...(read.has('contact') && { contact: read.text('contact') }),
    ...(read.has('allowsFounders') && { allowsFounders: true as const }),
    questionnaire: withRows(read, held),
    instruments: instruments.filter((one) => read.has(one)),
    checklist: read.rows('check').map((row) => read.said(`${row}text`)),
    tracks: read.rows('track', 1).map((row) => {
      const [name, minCents, maxCents] = [read.text(`${row}name`), bound(`${row}min`), bound(`${row}max`)];
      if (minCents !== null && maxCents !== null && maxCents < minCents)
        read.object(`${row}max`, 'CAP_UNDER_FLOOR');
      return { name, minCents, maxCents };
    }),
    demands: demands.filter((one) => read.has(one)),
    costShareMax: read.optional('share', 'costShareMax'),
    stakeBelow: read.optional('share', 'stakeBelow'),
    privateShareMin: read.optional('share', 'privateShareMin'),
    acceptMonths: read.has('acceptMonths') ? read.count('acceptMonths', 1, 36) : null,
    threshold: {
      cents: Number(read.amountOrZero('threshold')),
      operator: read.choice('operator', ['above', 'from']),
    },
  };
  if (rules.instruments.length === 0) read.object(null, 'NO_INSTRUMENT');
  return read.result({ title, purpose, opensOn, closesOn, rules });
}

/** The form that `readCall` reads as this call, its questionnaire aside. */
export function callValues({
  title,
  purpose,
  opensOn,
  closesOn,
  rules,
}: CallContent): Record<string, string> {
  const values: Record<string, string> = {
    purpose,
    opensOn,
    closesOn: closesOn ?? '',
    closesAt: rules.closesAt ?? '',
    contact: rules.contact ?? '',
    paymentRate: rules.ownRate ? 'own' : 'call',
    acceptMonths: String(rules.acceptMonths ?? ''),
    threshold: hundredthsText(rules.threshold.cents),
    operator: rules.threshold.operator,
  };
  const setText = (name: string, { fr, en }: Said): void => {
    values[`${name}Fr`] = fr;
    values[`${name}En`] = en === fr ? '' : en;
  };
  setText('title', title);
  if (rules.allowsFounders) values['allowsFounders'] = 'yes';
  if (rules.description) setText('description', rules.description);
  for (const name of [...rules.instruments, ...rules.demands]) values[name] = 'yes';
  for (const name of shareRules) values[name] = hundredthsText(rules[name]);
  for (const [index, text] of rules.checklist.entries()) setText(`check-${index + 1}-text`, text);
  for (const [index, track] of rules.tracks.entries()) {
    values[`track-${index + 1}-name`] = track.name;
    values[`track-${index + 1}-min`] = hundredthsText(track.minCents);
    values[`track-${index + 1}-max`] = hundredthsText(track.maxCents);
  }
  for (const [index, { basis, share, months }] of (rules.schedule ?? []).entries()) {
    const isRest = index + 1 === rules.schedule?.length;
    values[`schedule-${index + 1}-basis`] = basis;
    values[`schedule-${index + 1}-share`] = isRest ? '' : hundredthsText(share);
    values[`schedule-${index + 1}-months`] = months === 0 ? '' : String(months);
  }
  return values;
}

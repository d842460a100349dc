import { closingHourFault, type closingRefusals } from '#intake/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { hundredthsText } from '#kit/base/money.ts';
import { parseHour } from '#kit/dates/parse-hour.ts';
import { FormReader, rowsMax } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import {
  type CallContent,
  type CallRules,
  demands,
  instruments,
  purposes,
  shareRules,
} from '../model/call.rules.ts';
import { readSchedule, type ScheduleRefusal } from './schedule.rules.ts';

export const paymentRates = ['call', 'own'] as const;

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
  questionnaire: Questionnaire = { items: [], rules: [], lastKey: rowsMax },
) {
  const read = new FormReader<
    'NO_INSTRUMENT' | 'DAY_BEFORE' | 'CAP_UNDER_FLOOR' | ScheduleRefusal | ClosingRefusal
  >(form);
  const title = read.said('title');
  const purpose = read.choice('purpose', purposes);
  const [opensOn, closesOn] = [read.day('opensOn'), read.optional('day', 'closesOn')];
  if (read.sound('opensOn') && closesOn !== null && closesOn < opensOn)
    read.object('closesOn', 'DAY_BEFORE', { day: opensOn });
  const closesAt = readClosingHour(read, closesOn);
  const bound = (field: string) => (read.has(field) ? Number(read.amount(field)) : null);
  const schedule = readSchedule(read);
  const hasOwnRate = read.has('paymentRate') && read.choice('paymentRate', paymentRates) === 'own';
  const rules: CallRules = {
    ...(hasOwnRate && { ownRate: true }),
    ...(schedule.length > 0 && { schedule }),
    ...(closesAt && { closesAt }),
    ...((read.has('descriptionFr') || read.has('descriptionEn')) && {
      description: read.said('description', 10_000, 'markdown'),
    }),
    ...(read.has('contact') && { contact: read.text('contact') }),
    ...(read.has('allowsFounders') && { allowsFounders: true as const }),
    questionnaire,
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

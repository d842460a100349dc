import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { momentOf } from '#kit/dates/calendar.ts';
import { civilDay, formatHour } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { momentsOf } from '../minutes/build.rules.ts';
import { readExcused } from '../minutes/full-record.queries.ts';
import { seatChoices, seatName } from '../model/seat-names.rules.ts';
import type { SeatNow, SittingNow } from '../model/sitting.rules.ts';
import type { HeldSitting } from '../sittings/history.rules.ts';
import { rollCallWords } from '../votes/roll-call.messages.ts';
import { positions } from '../votes/roll-call.rules.ts';
import type { Reader } from './actions.ts';
import { correctAttendance } from './attendance.rules.ts';
import { withExcuse } from './excuse.actions.ts';
import { correctionRefusals, correctionWords } from './messages.ts';
import { type Attendance, attendanceOf, attendanceWords, type Period, statusOf } from './periods.rules.ts';
import { clerkSitting, correct, correctionPage, savedPath } from './request.page.tsx';

const statuses = ['present', 'represented', 'absent'] as const;

function seatIn(visit: Visit, sitting: SittingNow): SeatNow {
  return found(sitting.seats.find((seat) => String(seat.number) === visit.params['number']));
}

function excuseQuestion({ lang }: Visit): Question {
  const w = inLang(correctionWords, lang);
  const choices = choicesOf({ yes: w.isExcused, no: w.isNotExcused });
  return {
    kind: 'radio',
    name: 'excused',
    label: w.excuse,
    choices,
    when: { name: 'status', is: ['absent'] },
  };
}

export const attendanceForm: ActScreens = actScreens({
  load: async (visit) => {
    const held = await clerkSitting(visit);
    const seat = seatIn(visit, held.sitting);
    return { ...held, seat, isExcused: (await readExcused(visit.ctx.db, held.sitting.id)).has(seat.id) };
  },
  page: (visit, { seat, start, isExcused, ...held }) => {
    const { lang } = visit;
    const { sitting } = held;
    const w = inLang(correctionWords, lang);
    const now = attendanceOf(held, seat.id, start);
    const choices = seatChoices(
      sitting.seats.filter((one) => one.id !== seat.id),
      lang,
    );
    const holder = { kind: 'picker', name: 'holder', choices, prompt: w.nobody, optional: true } as const;
    const numberOf = (id: string | null): string =>
      String(sitting.seats.find((one) => one.id === id)?.number ?? '');
    const { against, abstain, none, for: inFavour } = inLang(rollCallWords, lang);
    const questions: Question[] = [
      {
        kind: 'radio',
        name: 'status',
        label: w.attendance,
        choices: statuses.map((value) => ({ value, label: w[value] })),
      },
      excuseQuestion(visit),
      {
        ...holder,
        label: w.holder,
        hint: w.holderHint,
        when: { name: 'status', is: ['present', 'represented'] },
      },
      {
        kind: 'rows',
        name: 'period',
        label: w.period,
        more: w.anotherPeriod,
        when: { name: 'status', is: ['present'] },
        questions: [
          { kind: 'hour', name: 'from', label: w.from, hint: w.fromHint, optional: true },
          { kind: 'hour', name: 'to', label: w.to, hint: w.toHint, optional: true },
          { ...holder, label: w.holderAfter },
        ],
      },
      {
        kind: 'choice',
        name: 'position',
        label: w.position,
        hint: w.positionHint,
        optional: true,
        choices: choicesOf({ for: inFavour, against, abstain, none }),
      },
    ];
    return {
      ...correctionPage(visit, sitting, questions),
      kicker: seatName(seat, lang),
      title: w.correctAttendance,
      lead: w.recorded(attendanceWords(now)[lang]),
      saved: Object.fromEntries([
        ['status', statusOf(now)],
        ['excused', isExcused ? 'yes' : 'no'],
        ['holder', numberOf(now.holderId)],
        ...now.periods.flatMap(({ from, to, holderId }, index) => [
          [`period-${index + 1}-from`, from && formatHour(from, 'fr')],
          [`period-${index + 1}-to`, to && formatHour(to, 'fr')],
          [`period-${index + 1}-holder`, numberOf(holderId)],
        ]),
      ]),
    };
  },
  act: (visit, { sitting, start }, sent) =>
    correct(visit, { slug: sitting.slug, kind: 'attendance' }, sent, async (held, read, tx) => {
      const seat = seatIn(visit, held.sitting);
      const now = visit.ctx.now();
      const isAbsent = sent.form.text('status') === 'absent';
      const excused = isAbsent && read.has('excused') ? read.choice('excused', ['yes', 'no']) : null;
      const given = read.result({
        ...readAttendance(read, held, seat, start, momentsOf(held.sitting).closedAt ?? now),
        position: read.has('position') ? read.choice('position', positions) : null,
      });
      const body = given.ok ? correctAttendance(held, seat, given.value, { start, now }) : given;
      if (!body.ok || excused === null) return body;
      return ok(await withExcuse(tx, { sitting: held.sitting, seat }, excused === 'yes', body.value));
    }),
  refusals: correctionRefusals,
  next: (_done, _visit, { sitting }) => savedPath(sitting),
});

function readAttendance(read: Reader, held: HeldSitting, seat: SeatNow, start: Date, end: Date): Attendance {
  const holderIn = (field: string): string | null => {
    const holder = held.sitting.seats.find(
      (one) => read.has(field) && String(one.number) === read.text(field),
    );
    if (read.has(field) && (!holder || holder.id === seat.id)) read.object(field, 'NOT_OFFERED');
    return holder?.id ?? null;
  };
  const status = read.choice('status', statuses);
  if (status === 'represented') read.text('holder');
  if (status !== 'present') return { holderId: status === 'absent' ? null : holderIn('holder'), periods: [] };
  const recorded = held.past.presences.filter((one) => one.seatId === seat.id && one.at > start);
  let previous = start;
  const moment = (field: string, kind: 'arrived' | 'left'): Date | null => {
    if (!read.has(field)) return null;
    const hour = read.text(field);
    // An hour that is left as it was keeps its seconds; a sitting may end after midnight.
    const at =
      recorded.find((one) => one.kind === kind && one.at >= previous && formatHour(one.at, 'fr') === hour)
        ?.at ??
      [start, end]
        .map((day) => momentOf(civilDay(day), hour))
        .find((one) => one && one > previous && one <= end);
    if (!at)
      read.object(field, 'HOUR_OUTSIDE', { text: `${formatHour(previous, 'fr')}–${formatHour(end, 'fr')}` });
    previous = at ?? previous;
    return at ?? null;
  };
  const rows = read.rows('period', 1);
  const periods = rows.map((row, index): Period => {
    if (index > 0) read.text(`${row}from`);
    if (index < rows.length - 1) read.text(`${row}to`);
    const [from, to] = [moment(`${row}from`, 'arrived'), moment(`${row}to`, 'left')];
    return { from, to, holderId: to && holderIn(`${row}holder`) };
  });
  return { holderId: periods[0]?.from ? holderIn('holder') : null, periods };
}

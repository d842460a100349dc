import type { ComponentChildren } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { byField, declareForm, type Sent } from '#kit/forms/declare-form.tsx';
import type { WordedRefusal } from '#kit/forms/faults.ts';
import { wasRefusedWith } from '#kit/forms/page-forms.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { citation } from '../core/wording.rules.ts';
import { receiveAmendment } from '../debate/amendments.actions.ts';
import { minutesAndSeconds } from '../debate/clock-face.rules.ts';
import { decideClosedSession } from '../debate/closed-session.actions.ts';
import { ClosedSessionDesk, ClosedSessionHistory } from '../debate/closed-session.component.tsx';
import { closedSessionWords } from '../debate/closed-session.messages.ts';
import { type ClosedSessionCounts, closedSession } from '../debate/closed-session.rules.ts';
import { giveGroupTimes } from '../debate/group-times.actions.ts';
import { presentOrRepresented } from '../model/item-voices.rules.ts';
import { councilWords } from '../model/messages.ts';
import { seatChoices } from '../model/seat-names.rules.ts';
import { closedSessionNow, type ItemNow, presentSeats, type SittingNow } from '../model/sitting.rules.ts';
import { debateWords } from '../sittings/debate.messages.ts';
import { namedSittingOf } from '../sittings/names.page.ts';
import { addressOf, deskOf, rankOf } from '../sittings/request.page.ts';
import { Amendments } from './amendments.component.tsx';
import { numberIn, seatNumbersIn, withLaw } from './form-reading.page.ts';
import { memberTicks } from './voices-forms.page.tsx';

interface Place {
  readonly sitting: SittingNow;
  readonly item: ItemNow;
}

async function sittingAndItem(visit: Visit): Promise<Place> {
  const sitting = await namedSittingOf(visit, 'sitting.chair');
  return { sitting, item: found(sitting.items.find((one) => one.rank === rankOf(visit))) };
}

function deskAddress(visit: Visit, sitting: SittingNow): string {
  return addressOf(sitting, deskOf(visit));
}

/** A page reached from a desk, with a breadcrumb that leads back to it. */
function deskPage(
  visit: Visit,
  sitting: SittingNow,
  shown: { readonly title: string; readonly lead: string; readonly body: ComponentChildren },
): Response {
  const { lang } = visit;
  const desk = deskOf(visit) === '/bureau' ? councilWords.chairDesk : councilWords.secretariat;
  return page(visit, {
    title: shown.title,
    heading: { lead: shown.lead },
    crumbs: [
      { path: addressOf(sitting), label: sitting.title[lang] },
      { path: deskAddress(visit, sitting), label: desk[lang] },
    ],
    body: shown.body,
  });
}

const amendmentForm = declareForm({
  load: sittingAndItem,
  form: ({ lang, path }, { sitting }) => {
    const w = inLang(debateWords, lang);
    const groups = sitting.groups.map((group) => ({ value: group.id, label: group.name }));
    return {
      path,
      intro: <h2>{w.amendmentsLink}</h2>,
      questions: [
        {
          kind: 'picker',
          name: 'seat',
          label: w.authorSeat,
          choices: seatChoices(sitting.seats, lang),
          optional: true,
        },
        {
          kind: 'choice',
          name: 'group',
          label: w.authorGroup,
          prompt: w.noGroup,
          choices: groups,
          optional: true,
        },
        { kind: 'long', name: 'text', label: w.amendmentText, lines: 8 },
      ],
      button: w.receive,
    };
  },
  act: async ({ ctx, viewer, lang }, { sitting, item }, { form, once }) => {
    const done = await receiveAmendment(ctx, viewer, {
      slug: sitting.slug,
      rank: item.rank,
      seatNumber: form.text('seat') === '' ? null : numberIn(form.text('seat')),
      groupId: form.text('group') || null,
      text: form.text('text'),
      once,
    });
    return withLaw(done, lang);
  },
  refusals: {},
  back: (visit, { sitting }) => deskAddress(visit, sitting),
});

/** GET /conseil/seances/:slug/points/:rank/amendements: those received, and the form for one more. */
export const showAmendments: Screen = async (visit) => {
  const place = await sittingAndItem(visit);
  const { sitting, item } = place;
  const w = inLang(debateWords, visit.lang);
  return deskPage(visit, sitting, {
    title: w.amendmentsFor(item.rank),
    lead: w.amendmentsLead,
    body: (
      <>
        <p>
          <strong>{item.title[visit.lang]}</strong>
        </p>
        {item.amendments.length === 0 && <p>{w.amendmentsNone}</p>}
        <Amendments visit={visit} item={item} level={2} />
        <amendmentForm.Form visit={visit} thing={place} />
      </>
    ),
  });
};

export const postAmendment: Screen = amendmentForm.postOn(showAmendments);

/** `by` is seats (with `total`) or group (one field each, by rank of group). */
async function saveGroupTimes(
  { ctx, viewer, lang }: Visit,
  { sitting, item }: Place,
  { form, once }: Sent,
): Promise<Result<unknown, WordedRefusal>> {
  const minutes = Object.fromEntries(
    sitting.groups.map((group) => [group.id, form.text(`minutes-${group.rank}`)]),
  );
  const done = await giveGroupTimes(ctx, viewer, {
    slug: sitting.slug,
    rank: item.rank,
    asked:
      form.text('by') === 'seats' ? { by: 'seats', total: form.text('total') } : { by: 'group', minutes },
    once,
  });
  return withLaw(done, lang);
}

const timesBySeatsForm = declareForm({
  load: sittingAndItem,
  form: ({ lang, path }) => {
    const w = inLang(debateWords, lang);
    return {
      path,
      intro: <h2>{w.bySeats}</h2>,
      questions: [{ kind: 'text', name: 'total', label: w.total, hint: w.bySeatsHint, width: 'short' }],
      button: { label: w.bySeats, name: 'by', value: 'seats' },
    };
  },
  act: saveGroupTimes,
  refusals: {},
  back: (visit, { sitting }) => deskAddress(visit, sitting),
});

const timesByGroupForm = declareForm({
  load: sittingAndItem,
  form: ({ lang, path }, { sitting, item }) => {
    const w = inLang(debateWords, lang);
    const questions: Question[] = [{ kind: 'note', name: 'hint', label: w.byGroupHint }];
    const saved: Record<string, string> = {};
    for (const group of sitting.groups) {
      const name = `minutes-${group.rank}`;
      const seats = sitting.seats.filter((seat) => seat.groupId === group.id).length;
      const quotaS = item.groupTimes.find((one) => one.groupId === group.id)?.quotaS ?? null;
      questions.push({ kind: 'text', name, label: `${group.name}, ${w.seatsOf(seats)}`, width: 'short' });
      saved[name] = quotaS === null ? '' : minutesAndSeconds(quotaS);
    }
    return {
      path,
      intro: <h2>{w.byGroup}</h2>,
      questions,
      saved,
      button: { label: w.setTimes, kind: 'secondary', name: 'by', value: 'group' },
    };
  },
  act: saveGroupTimes,
  refusals: {},
  back: (visit, { sitting }) => deskAddress(visit, sitting),
});

/** GET /conseil/seances/:slug/points/:rank/temps: the time of each group on this item. */
export const showGroupTimes: Screen = async (visit) => {
  const place = await sittingAndItem(visit);
  const w = inLang(debateWords, visit.lang);
  return deskPage(visit, place.sitting, {
    title: w.timesTitle,
    lead: w.timesLead,
    body: (
      <>
        <p>
          <strong>{place.item.title[visit.lang]}</strong>
        </p>
        <timesBySeatsForm.Form visit={visit} thing={place} />
        <timesByGroupForm.Form visit={visit} thing={place} />
      </>
    ),
  });
};

export const postGroupTimes: Screen = byField('by', {
  seats: timesBySeatsForm.postOn(showGroupTimes),
  '': timesByGroupForm.postOn(showGroupTimes),
});

const closedSessionForm = declareForm({
  load: (visit) => namedSittingOf(visit, 'sitting.chair'),
  form: (visit, sitting) => {
    const w = inLang(closedSessionWords, visit.lang);
    const { present, represented } = presentOrRepresented(sitting);
    const base = { requestedBy: 'president', members: 0, for: 0 } as const;
    const { required } = closedSession(
      { ...base, presentOrRepresented: present + represented },
      sitting.rules,
    );
    const requesters = [
      { value: 'president', label: w.president },
      { value: 'members', label: w.members(sitting.rules.closedSessionMembers.value) },
    ];
    const counts = (['for', 'against', 'abstain'] as const).map(
      (name): Question => ({ kind: 'number', name, label: w[name], width: 'short' }),
    );
    if (wasRefusedWith(visit, 'COUNTS_TO_CONFIRM'))
      counts.push({ kind: 'tick', name: 'rest', label: w.confirm });
    return {
      path: visit.path,
      questions: [
        { kind: 'radio', name: 'by', label: w.whoAsks, choices: requesters },
        ...memberTicks(visit.lang, w.seats, presentSeats(sitting)).map((one) => ({
          ...one,
          when: { name: 'by', is: ['members'] },
        })),
        {
          kind: 'section',
          name: 'counts',
          label: w.counted,
          hint: w.base(present, represented, required),
          questions: counts,
        },
      ],
      data: { members: 'yes' },
      values: { by: 'president' },
      button: w.record,
    };
  },
  act: async ({ ctx, viewer, lang }, { slug }, { form, once }) => {
    const done = await decideClosedSession(ctx, viewer, {
      slug,
      requestedBy: form.text('by') === 'members' ? 'members' : 'president',
      requesters: seatNumbersIn(form),
      counts: countsOf(form),
      confirmed: form.text('rest') === 'yes' ? 'confirmed' : 'asked',
      once,
    });
    return withLaw(done, lang);
  },
  refusals: {},
  back: deskAddress,
});

function countsOf(form: Form): ClosedSessionCounts | null {
  const read = (name: string) => (/^\d{1,4}$/.test(form.text(name)) ? Number(form.text(name)) : null);
  const [inFavour, against, abstain] = [read('for'), read('against'), read('abstain')];
  if (inFavour === null || against === null || abstain === null) return null;
  return { for: inFavour, against, abstain };
}

/** GET /conseil/seances/:slug/huis-clos: who asks, and the votes counted. */
export const showClosedSession: Screen = async (visit) => {
  const sitting = await namedSittingOf(visit, 'sitting.chair');
  const w = inLang(closedSessionWords, visit.lang);
  const rule = sitting.rules.closedSessionMembers;
  return deskPage(visit, sitting, {
    title: w.title,
    lead: w.lead(rule.value, citation(rule.article ?? 'L2121-18 CGCT', visit.lang)),
    body: (
      <>
        {closedSessionNow(sitting) ? (
          <ClosedSessionDesk visit={visit} sitting={sitting} />
        ) : (
          <closedSessionForm.Form visit={visit} thing={sitting} />
        )}
        <ClosedSessionHistory visit={visit} sitting={sitting} />
      </>
    ),
  });
};

export const postClosedSession: Screen = closedSessionForm.postOn(showClosedSession);

import type { VNode } from 'preact';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { inLang } from '#kit/base/i18n.ts';
import { bareAddress } from '#kit/base/pasted-address.ts';
import type { Result } from '#kit/base/result.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { mailConditions } from '#kit/forms/mailed.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { MailNotice } from '#people/parts.tsx';
import { hiddenFromDemo } from '#people/public.ts';
import { refusalsIn } from '../core/form.rules.ts';
import { citation } from '../core/wording.rules.ts';
import { fictitiousName, groupsCommunes, openSubstitute } from '../model/assembly.rules.ts';
import { departures, openHolding } from '../model/holding.rules.ts';
import { departureWarning } from './departure-warning.component.ts';
import { beginningArticles, endingArticles, type MemberFault } from './faults.rules.ts';
import { changeGroup } from './groups.actions.ts';
import { memberName, RehearsalNotice } from './members.component.tsx';
import { leftWords, memberFormWords, memberWords } from './messages.ts';
import type { MembersFound } from './queries.ts';
import {
  checkInvited,
  departureOf,
  membersPath,
  newMemberOf,
  noticeOf,
  ownMembersOf,
  seatOfVisit,
} from './request.page.ts';
import { installMember, recordDeparture, replaceMember } from './seats.actions.ts';

/** One seat of the secretariat's own assembly. */
export interface Seat extends MembersFound {
  readonly number: number;
  readonly posted: Form['values'];
}

export async function loadSeat(visit: Visit): Promise<Seat> {
  const members = await ownMembersOf(visit);
  const number = seatOfVisit(visit, members.assembly);
  const hidden = await hiddenFromDemo(visit);
  const { holdings, substitutes } = members.assembly;
  if ([...holdings, ...substitutes].some((one) => one.number === number && hidden.has(one.personId)))
    throw new Stop('NOT_FOUND');
  const form = visit.request.method === 'POST' ? await visit.form() : null;
  if (form) await checkInvited(visit, [bareAddress(form.text('email'))]);
  return { ...members, number, posted: form?.values ?? {} };
}

interface SeatForm {
  readonly title: Said;
  readonly lead: Said;
  readonly sendsMail?: boolean;
  readonly leaver?: 'member' | 'substitute';
  questions(lang: Lang, seat: Seat): Question[];
  act(visit: Visit, seat: Seat, sent: Sent): Promise<Result<unknown, MemberFault>>;
}

export function seatForm({ title, lead, sendsMail, leaver, questions, act }: SeatForm): ActScreens {
  return actScreens({
    load: async (visit: Visit) => {
      const seat = await loadSeat(visit);
      return {
        ...seat,
        warning: leaver && (await departureWarning(visit, seat.assembly, seat.number, leaver)),
      };
    },
    page: (visit, seat: Seat & { readonly warning: VNode | null | undefined }) => {
      const { lang } = visit;
      const { assembly, number, day, posted } = seat;
      const w = inLang(memberWords, lang);
      const open = openHolding(assembly.holdings, number);
      return {
        kicker: w.seatNumber(number) + (open ? `, ${memberName(visit, seat, open.personId)}` : ''),
        title: title[lang],
        lead: lead[lang],
        crumbs: [
          { path: '/conseil', label: w.council },
          { path: membersPath, label: w.title },
          { path: `${membersPath}/${number}`, label: w.seatNumber(number) },
        ],
        before: (
          <>
            <RehearsalNotice visit={visit} assembly={assembly} />
            {seat.warning}
            {sendsMail && assembly.standing === 'real' && <MailNotice visit={visit} />}
          </>
        ),
        // A refused form keeps its ids: sent again, it must not apply to whoever took the seat meanwhile.
        hidden: {
          holding: posted['holding'] ?? open?.id ?? '',
          substitute: posted['substitute'] ?? openSubstitute(assembly, number)?.id ?? '',
        },
        values: { starts: day, ends: day, day },
        questions: questions(lang, seat),
      };
    },
    mails: (_, { assembly }) =>
      sendsMail && assembly.standing !== 'rehearsal' ? { to: 1, when: mailConditions.addressGiven } : null,
    act,
    refusals: refusalsIn(memberFormWords),
  });
}

/** /conseil/membres/:number/installation: who takes this seat, in which group, from when. */
export const installationForm: ActScreens = seatForm({
  title: memberWords.install,
  lead: memberFormWords.installLead,
  sendsMail: true,
  questions: (lang, seat) => arrivalQuestions(lang, seat, memberFormWords.startsHint[lang]),
  act: (visit, { assembly, number }, sent) =>
    installMember(visit.ctx, visit.viewer, newMemberOf(sent, number), noticeOf(visit, assembly)),
});

/** /conseil/membres/:number/depart: why and from when the member no longer sits. */
export const departureForm: ActScreens = seatForm({
  title: memberWords.depart,
  lead: memberFormWords.departLead,
  leaver: 'member',
  questions: departureQuestions,
  act: (visit, { number }, sent) => recordDeparture(visit.ctx, visit.viewer, departureOf(sent, number)),
});

/** /conseil/membres/:number/remplacement: one leaves, another takes the seat. */
export const replacementForm: ActScreens = seatForm({
  title: memberWords.replace,
  lead: memberFormWords.replaceLead,
  leaver: 'member',
  sendsMail: true,
  questions: (lang, seat) => {
    const w = inLang(memberFormWords, lang);
    const law = beginningArticles.replaces;
    return [
      { kind: 'group', name: 'leaving', label: w.leaving, questions: departureQuestions(lang) },
      {
        kind: 'group',
        name: 'arriving',
        label: w.arriving,
        hint: `${citation(law.article, lang)}${lang === 'fr' ? '\u00a0: ' : ': '}${law[lang]}.`,
        questions: arrivalQuestions(lang, seat, w.replaceStartsHint),
      },
    ];
  },
  act: (visit, { assembly, number }, sent) => {
    const given = { ...departureOf(sent, number), ...newMemberOf(sent, number) };
    return replaceMember(visit.ctx, visit.viewer, given, noticeOf(visit, assembly));
  },
});

/** /conseil/membres/:number/groupe: in which group the member sits from which day. */
export const groupChangeForm: ActScreens = seatForm({
  title: memberWords.changeGroup,
  lead: memberFormWords.groupLead,
  questions: groupChangeQuestions,
  act: (visit, { number }, { form, once }) =>
    changeGroup(visit.ctx, visit.viewer, {
      number,
      holdingId: form.text('holding'),
      groupId: form.text('group'),
      day: form.text('day'),
      once,
    }),
});

/** A rehearsal asks for no name: `fictitiousNote` says which one it gives. */
export function personQuestions(lang: Lang, { assembly }: Seat, fictitiousNote: string): Question[] {
  if (assembly.standing === 'rehearsal') return [{ kind: 'note', name: 'given', label: fictitiousNote }];
  const w = inLang(memberFormWords, lang);
  return [
    { kind: 'text', name: 'name', label: w.name, hint: w.nameHint, maxlength: 200 },
    { kind: 'email', name: 'email', label: w.email, hint: w.emailHint, optional: true },
  ];
}

export function communeQuestions(lang: Lang, { assembly }: MembersFound): Question[] {
  if (assembly.standing === 'rehearsal' || !groupsCommunes(assembly.profile)) return [];
  const w = inLang(memberWords, lang);
  return [
    { kind: 'text', name: 'commune', label: w.commune, hint: w.communeHint, maxlength: 120, optional: true },
  ];
}

function arrivalQuestions(lang: Lang, seat: Seat, startsHint: string): Question[] {
  const w = inLang(memberFormWords, lang);
  return [
    ...personQuestions(lang, seat, w.nameGiven(fictitiousName(seat.assembly, seat.number))),
    ...communeQuestions(lang, seat),
    groupQuestion(lang, seat, w.group),
    { kind: 'day', name: 'starts', label: w.starts, hint: startsHint },
  ];
}

function departureQuestions(lang: Lang): Question[] {
  const w = inLang(memberFormWords, lang);
  const choices = departures.map((cause) => ({
    value: cause,
    label: `${leftWords[cause][lang]} (${citation(endingArticles[cause].article, lang)})`,
  }));
  return [
    { kind: 'choice', name: 'cause', label: w.cause, choices },
    { kind: 'day', name: 'ends', label: w.ends, hint: w.endsHint },
  ];
}

export function groupChangeQuestions(lang: Lang, members: MembersFound): Question[] {
  return [
    groupQuestion(lang, members, memberFormWords.newGroup[lang]),
    { kind: 'day', name: 'day', label: memberFormWords.day[lang], hint: memberFormWords.dayHint[lang] },
  ];
}

function groupQuestion(lang: Lang, { assembly }: MembersFound, label: string): Question {
  const choices = assembly.groups.map((group) => ({ value: group.id, label: group.name }));
  const hint = choices.length === 0 ? memberFormWords.noGroup[lang] : undefined;
  return { kind: 'choice', name: 'group', label, hint, choices, prompt: memberFormWords.choose[lang] };
}

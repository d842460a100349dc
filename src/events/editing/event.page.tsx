// An event's work page: one heading and one menu, above a tab for its registrations and one for its invitations.

import type { VNode } from 'preact';
import { meaningColours } from '#kit/base/colours.ts';
import { inLang } from '#kit/base/i18n.ts';
import { daysBetween } from '#kit/dates/calendar.ts';
import { civilDayIn } from '#kit/dates/instant.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { ChoiceTag } from '#kit/lists/cells.tsx';
import { eventParameter, invitationAct, mailPath, thanksTemplate } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { CopyLink } from '#kit/ui/copy-link.tsx';
import { Unknown } from '#kit/ui/fact.tsx';
import { type PageOptions, page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { FigureRow } from '#kit/ui/record/figure-row.tsx';
import type { Stage } from '#kit/ui/record/stages.tsx';
import { ownEvent } from '../core/access.page.ts';
import { eventWords } from '../core/messages.ts';
import {
  checkInPath,
  eventsPath,
  isOver,
  publicEventPath,
  publicPlace,
  registrationsPath,
  type TerritoryEvent,
} from '../core/rules.ts';
import { firstDayOf, whenText } from '../core/schedule.rules.ts';
import { inviteeList } from '../invitations/list.page.tsx';
import { inviteeWords } from '../invitations/messages.ts';
import { readInvitees } from '../invitations/queries.ts';
import { inviteesPath, takesInvitations } from '../invitations/rules.ts';
import { pictureWords } from '../pictures/messages.ts';
import { questionWords } from '../questions/messages.ts';
import { questionsPath } from '../questions/rules.ts';
import { changeNotice, registrationList } from '../registrations/list.page.tsx';
import { registrationWords } from '../registrations/messages.ts';
import { editWords } from './messages.ts';
import { type NextStep, nextStepOf } from './next-step.rules.ts';
import { mayTake, stateMeanings, stepPaths } from './rules.ts';

/** How full it is, who was invited and, from its first day, who came. */
async function eventFigures({ ctx, lang, href }: Visit, event: TerritoryEvent): Promise<VNode> {
  const [w, e] = [inLang(editWords, lang), inLang(eventWords, lang)];
  const { registered, capacity, waiting, attended } = event;
  const invitees = await readInvitees(ctx, event.id);
  const unanswered = invitees.filter((one) => one.answer === 'none').length;
  const hasBegun = firstDayOf(event) <= civilDayIn(ctx.now(), event.timeZone);
  const figures = [
    {
      label: e.registered,
      value: registered,
      detail: capacity !== null && `/ ${capacity}`,
      note: capacity === null || isOver(event, ctx.now()) ? null : w.seatsLeft(capacity - registered),
    },
    (capacity !== null || waiting > 0) && { label: e.waiting, value: waiting },
    {
      label: inviteeWords.title[lang],
      value: invitees.length,
      ...(unanswered > 0 && {
        note: w.unanswered(unanswered),
        href: href(`${inviteesPath(event)}?reponse=none`),
      }),
    },
    (hasBegun || attended !== null) && {
      label: e.attended,
      value: attended ?? <Unknown text={w.notCounted} />,
    },
  ];
  return <FigureRow label={e.event} figures={figures.filter((one) => one !== false)} />;
}

const stageRanks = { publish: 0, invite: 1, checkIn: 2, thank: 3, import: 2, duplicate: 3 } as const;

/** Totem does not know whether people were thanked: that stage is left out once it is too late. */
function stagesOf({ ctx, lang }: Visit, event: TerritoryEvent, next: NextStep | null): Stage[] {
  const w = inLang(editWords, lang);
  if (next === null) return [];
  const days = daysBetween(civilDayIn(ctx.now(), event.timeZone), firstDayOf(event));
  const countdown = next === 'checkIn' ? w.today : days > 0 ? w.inDays(days) : null;
  const current = stageRanks[next];
  return w.stages.slice(0, next === 'duplicate' ? current : undefined).map((label, rank) => ({
    label,
    detail: rank === stageRanks.checkIn ? countdown : null,
    state: rank < current ? 'done' : rank === current ? 'current' : 'to-come',
  }));
}

/** A message to those who came or, if nobody was checked in, to those who had a seat. */
function thanksPath(event: TerritoryEvent): string {
  const filter = event.attended === null ? 'etat=registered' : 'presence=oui';
  return `${mailPath(registrationsPath(event))}?selection=tout&${filter}&modele=${thanksTemplate}`;
}

/** `own` are the tab's actions. Without a dark button among them, the event's next step is one. */
function eventFrame(
  visit: Visit,
  event: TerritoryEvent,
  own: readonly PageAction[],
): Pick<PageOptions, 'crumbs' | 'heading' | 'actions' | 'stages' | 'tabs'> {
  const { lang } = visit;
  const w = inLang(editWords, lang);
  const base = `${eventsPath}/${event.id}`;
  const next = nextStepOf(event, visit.ctx.now());
  const steps = (['cancel', 'delete'] as const).filter((step) => mayTake(step, event));
  return {
    crumbs: [{ path: eventsPath, label: eventWords.events[lang] }],
    heading: {
      text: event.title,
      state: (
        <ChoiceTag
          label={eventWords.states[lang][event.state]}
          colour={meaningColours[stateMeanings[event.state]]}
        />
      ),
      details: <p>{`${whenText(event, lang)} · ${publicPlace(event, lang)}`}</p>,
    },
    stages: stagesOf(visit, event, next),
    actions: [
      { path: `${base}/modifier`, label: w.edit, icon: 'edit' },
      ...own,
      mayTake('publish', event)
        ? { path: `${base}/${stepPaths.publish}`, label: w.steps.publish, main: next === 'publish' }
        : { path: checkInPath(event), label: w.checkIn, main: next === 'checkIn' },
      (next === 'thank' || next === 'duplicate') && {
        path: thanksPath(event),
        label: w.thank,
        main: next === 'thank',
      },
      { path: `${base}/import`, label: registrationWords.import[lang], main: next === 'import' },
      { path: `${base}/image`, label: pictureWords.title[lang] },
      { path: questionsPath(event), label: questionWords.title[lang] },
      { path: publicEventPath(event), label: w.publicPage },
      { path: `${eventsPath}/nouveau?depuis=${event.id}`, label: w.duplicate, main: next === 'duplicate' },
      ...steps.map((step) => ({ path: `${base}/${stepPaths[step]}`, label: w.steps[step], destroys: true })),
    ],
    tabs: [
      { path: registrationsPath(event), label: inviteeWords.registrations[lang] },
      { path: inviteesPath(event), label: inviteeWords.title[lang] },
    ],
  };
}

/** GET /territoire/evenements/:id/inscrits: an event and its registrations. */
export const showRegistrations: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const event = await ownEvent(visit);
  const r = inLang(registrationWords, lang);
  return page(visit, {
    title: event.title,
    ...eventFrame(visit, event, [
      takesInvitations(event, ctx.now()) && {
        path: inviteesPath(event),
        label: inviteeWords.invite[lang],
        main: nextStepOf(event, ctx.now()) === 'invite',
      },
      { path: `${registrationsPath(event)}/nouvelle`, label: r.add },
    ]),
    notice: await changeNotice(visit, event),
    body: (
      <>
        {await eventFigures(visit, event)}
        {event.state === 'published' && !isOver(event, ctx.now()) && (
          <CopyLink lang={lang} address={visit.site.publicUrl + visit.href(publicEventPath(event))} />
        )}
        {await listView(visit, await registrationList(visit, event))}
      </>
    ),
  });
};

/** The first two open the ready message, which shows its recipients before anything is sent. */
function inviteActions({ lang }: Visit, { id, membersOnly }: TerritoryEvent): PageAction[] {
  const w = inLang(inviteeWords, lang);
  const toAll = (list: string): string =>
    `${mailPath(list)}?selection=tout&act=${invitationAct}&${eventParameter}=${id}`;
  return [
    !membersOnly && { path: toAll('/territoire/acteurs'), label: w.inviteAll, main: true },
    { path: toAll('/territoire/adherents'), label: w.inviteMembers, main: membersOnly },
    { path: '/territoire/acteurs', label: w.chooseInTable },
  ];
}

/** GET /territoire/evenements/:id/invites */
export const showInvitees: Screen = async (visit) => {
  const event = await ownEvent(visit);
  return page(visit, {
    title: `${event.title} – ${inviteeWords.title[visit.lang]}`,
    ...eventFrame(visit, event, takesInvitations(event, visit.ctx.now()) ? inviteActions(visit, event) : []),
    body: await listView(visit, await inviteeList(visit, event)),
  });
};

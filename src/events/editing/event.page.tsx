// An event's work page: one heading and one menu, above a tab for its registrations and one for its invitations.

import type { VNode } from 'preact';
import { meaningColours } from '#kit/base/colours.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { ChoiceTag } from '#kit/lists/cells.tsx';
import { eventParameter, invitationAct, mailPath } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { CopyLink } from '#kit/ui/copy-link.tsx';
import { type PageOptions, page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { ownEvent } from '../core/access.page.ts';
import { eventWords } from '../core/messages.ts';
import {
  eventsPath,
  isOver,
  publicEventPath,
  publicPlace,
  registrationsPath,
  type TerritoryEvent,
} from '../core/rules.ts';
import { whenText } from '../core/schedule.rules.ts';
import { inviteeList } from '../invitations/list.page.tsx';
import { inviteeWords } from '../invitations/messages.ts';
import { inviteesPath, takesInvitations } from '../invitations/rules.ts';
import { pictureWords } from '../pictures/messages.ts';
import { questionWords } from '../questions/messages.ts';
import { questionsPath } from '../questions/rules.ts';
import { changeNotice, registrationList } from '../registrations/list.page.tsx';
import { registrationWords } from '../registrations/messages.ts';
import { editWords } from './messages.ts';
import { mayTake, stateMeanings, stepPaths } from './rules.ts';

function EventState({ visit, event }: { visit: Visit; event: TerritoryEvent }): VNode {
  const e = inLang(eventWords, visit.lang);
  const counts = [
    `${e.registered} ${event.registered}${event.capacity === null ? '' : ` / ${event.capacity}`}`,
    event.waiting > 0 && `${e.waiting} ${event.waiting}`,
    event.attended !== null && `${e.attended} ${event.attended}`,
  ];
  return (
    <p>
      <ChoiceTag label={e.states[event.state]} colour={meaningColours[stateMeanings[event.state]]} />{' '}
      {counts.filter(Boolean).join(' · ')}
    </p>
  );
}

/** `own` are the tab's actions. Without a dark button among them, the event's next step is one. */
function eventFrame(
  visit: Visit,
  event: TerritoryEvent,
  own: readonly PageAction[],
): Pick<PageOptions, 'crumbs' | 'heading' | 'actions' | 'tabs'> {
  const { lang } = visit;
  const w = inLang(editWords, lang);
  const base = `${eventsPath}/${event.id}`;
  const steps = (['cancel', 'delete'] as const).filter((step) => mayTake(step, event));
  return {
    crumbs: [{ path: eventsPath, label: eventWords.events[lang] }],
    heading: {
      text: event.title,
      lead: `${whenText(event, lang)} · ${publicPlace(event, lang)}`,
      state: <EventState visit={visit} event={event} />,
    },
    actions: [
      ...own,
      mayTake('publish', event)
        ? { path: `${base}/${stepPaths.publish}`, label: w.steps.publish, main: true }
        : { path: `${base}/presences`, label: w.checkIn, main: true },
      { path: `${base}/modifier`, label: w.edit },
      { path: `${base}/image`, label: pictureWords.title[lang] },
      { path: questionsPath(event), label: questionWords.title[lang] },
      { path: publicEventPath(event), label: w.publicPage },
      { path: `${eventsPath}/nouveau?depuis=${event.id}`, label: w.duplicate },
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
      takesInvitations(event, ctx.now()) && { path: inviteesPath(event), label: inviteeWords.invite[lang] },
      { path: `${registrationsPath(event)}/nouvelle`, label: r.add },
      { path: `${eventsPath}/${event.id}/import`, label: r.import },
    ]),
    notice: await changeNotice(visit, event),
    body: (
      <>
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

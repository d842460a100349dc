import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { unstoredImportRoutes } from '#kit/imports/unstored-routes.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { showAgenda, showAgendaFrame, showCalendar } from './agenda/agenda.page.tsx';
import { postEvent, showEvent, showEventCalendar, showPicture } from './agenda/event.page.tsx';
import { postInvitation, showInvitation } from './agenda/invitation.page.tsx';
import { postRegistration, showOwnCalendar, showRegistration } from './agenda/registration.page.tsx';
import { showCheckIn, tickForm, walkInForm } from './attendance/check-in.page.tsx';
import { attendeesImport } from './attendance/import.page.ts';
import { ownEvent } from './core/access.page.ts';
import { eventPermissions } from './core/permissions.ts';
import { eventsPath } from './core/rules.ts';
import { showInvitees, showRegistrations } from './editing/event.page.tsx';
import { editEventForm, newEventForm, stepForm } from './editing/forms.page.ts';
import { eventList, showEvents } from './editing/overview.page.tsx';
import { stepPaths } from './editing/rules.ts';
import { inviteeList } from './invitations/list.page.tsx';
import { pictureForm } from './pictures/form.page.tsx';
import { questionsEditor } from './questions/editor.page.ts';
import { bulkForm, registrationForm } from './registrations/forms.page.tsx';
import { registrationList, undoForm } from './registrations/list.page.tsx';

const team = those(eventPermissions, 'event.manage');
const event = `${eventsPath}/:id`;
const registrations = `${event}/inscrits`;

export const eventRoutes: readonly Route[] = [
  at('GET', '/agenda', everybody(), showAgenda, { steady: 'for a moment' }),
  at('GET', '/integrer/agenda', everybody(), showAgendaFrame, { steady: 'for a moment' }),
  at('GET', '/agenda.ics', everybody(), showCalendar),
  at('GET', '/agenda/:id', everybody(), showEvent),
  at('POST', '/agenda/:id', everybody(), postEvent, { mailsStrangers: true }),
  at('GET', '/agenda/:id/evenement.ics', everybody(), showEventCalendar),
  at('GET', '/agenda/:id/image.jpg', everybody(), showPicture),
  at('GET', '/agenda/inscription/:token', everybody(), showRegistration),
  at('POST', '/agenda/inscription/:token', everybody(), postRegistration),
  at('GET', '/agenda/inscription/:token/evenement.ics', everybody(), showOwnCalendar),
  at('GET', '/agenda/invitation/:token', everybody(), showInvitation),
  at('POST', '/agenda/invitation/:token', everybody(), postInvitation),
  at('GET', eventsPath, team, showEvents),
  ...listRoutes(eventsPath, { readers: team, load: eventList }),
  ...form(`${eventsPath}/nouveau`, team, newEventForm),
  ...form(`${event}/modifier`, team, editEventForm),
  ...form(`${event}/image`, team, pictureForm),
  ...form(`${event}/questionnaire`, team, questionsEditor),
  ...(['publish', 'cancel', 'delete'] as const).flatMap((step) =>
    form(`${event}/${stepPaths[step]}`, team, stepForm(step)),
  ),
  at('GET', registrations, team, showRegistrations),
  ...listRoutes(registrations, {
    readers: team,
    writers: team,
    load: async (visit) => registrationList(visit, await ownEvent(visit)),
  }),
  ...form(`${registrations}/selection/presence`, team, bulkForm('markPresent')),
  ...form(`${registrations}/selection/retrait`, team, bulkForm('remove')),
  at('POST', `${registrations}/annulation`, team, undoForm.postOn(showRegistrations)),
  ...form(`${registrations}/nouvelle`, team, registrationForm),
  ...form(`${registrations}/:registration`, team, registrationForm),
  at('GET', `${event}/invites`, team, showInvitees),
  ...listRoutes(`${event}/invites`, {
    readers: team,
    load: async (visit) => inviteeList(visit, await ownEvent(visit)),
  }),
  ...unstoredImportRoutes(`${event}/import`, team, attendeesImport),
  at('GET', `${event}/presences`, team, showCheckIn),
  at('POST', `${event}/presences`, team, tickForm.postOn(showCheckIn)),
  at('POST', `${event}/presences/ajout`, team, walkInForm.postOn(showCheckIn)),
];

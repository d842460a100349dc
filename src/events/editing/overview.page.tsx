import { inLang } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import { may } from '#kit/context/viewer.ts';
import type { ZipEntry } from '#kit/files/zip-stream.ts';
import type { SourceWithCards } from '#kit/http/home-cards.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { shortcut, tab } from '#kit/http/workspace.ts';
import { exportList } from '#kit/lists/export.ts';
import { fieldColumns } from '#kit/lists/field-column.ts';
import type { List } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { stateChoices } from '#kit/lists/states.ts';
import { page } from '#kit/ui/page.tsx';
import { requireTeam } from '../core/access.page.ts';
import { eventExportNames } from '../core/export-names.rules.ts';
import { type EventValues, eventDetails, eventFields } from '../core/fields.rules.ts';
import { eventWords } from '../core/messages.ts';
import { eventPermissions } from '../core/permissions.ts';
import { readEvents } from '../core/queries.ts';
import { eventsPath, registrationsPath, type TerritoryEvent } from '../core/rules.ts';
import { firstDayOf, whenText } from '../core/schedule.rules.ts';
import { inviteeList } from '../invitations/list.page.tsx';
import { registrationList } from '../registrations/list.page.tsx';
import { eventFormFields } from './form.rules.ts';
import { nextEventCards } from './home.page.tsx';
import { editWords } from './messages.ts';
import { stateMeanings } from './rules.ts';

export const workspace: SourceWithCards = {
  dependsOn: ['events/event'],
  tools: (viewer) =>
    may(viewer, eventPermissions, 'event.manage')
      ? [tab('events', eventsPath, eventWords.events), shortcut(`${eventsPath}/nouveau`, editWords.add)]
      : [],
  tasks: async () => [],
  cards: async (visit) =>
    hasArea(visit.ctx, 'events') && may(visit.viewer, eventPermissions, 'event.manage')
      ? nextEventCards(visit)
      : [],
};

export async function eventList(visit: Visit): Promise<List<TerritoryEvent>> {
  requireTeam(visit);
  const { lang } = visit;
  const [w, e] = [inLang(editWords, lang), inLang(eventWords, lang)];
  const columns = fieldColumns(eventFields, lang);
  return {
    path: eventsPath,
    title: e.events,
    fileName: 'evenements',
    exportNames: eventExportNames,
    count: e.count,
    rows: (await readEvents(visit.ctx)).reverse(),
    key: (row) => row.id,
    name: (row) => row.title,
    columns: [
      { ...columns.title, cell: (row) => <a href={visit.href(registrationsPath(row))}>{row.title}</a> },
      { id: 'date', head: e.date, type: 'date', filter: true, value: (row) => firstDayOf(row) },
      {
        id: 'horaire',
        head: eventFormFields.hour.label[lang],
        type: 'text',
        exportOnly: true,
        sortable: false,
        value: (row) => whenText(row, lang),
      },
      columns.venue,
      { ...columns.place, exportOnly: true },
      {
        id: 'etat',
        head: e.state,
        type: 'choice',
        filter: true,
        choices: stateChoices(e.states, stateMeanings),
        value: (row) => row.state,
      },
      { ...columns.capacity, exportOnly: true },
      { id: 'inscrits', head: e.registered, type: 'number', value: (row) => row.registered },
      { id: 'attente', head: e.waiting, type: 'number', value: (row) => row.waiting },
      { id: 'presents', head: e.attended, type: 'number', value: (row) => row.attended },
      { ...columns.description, exportOnly: true },
      ...eventDetails.map((field) => ({ ...columns[field.key as keyof EventValues], exportOnly: true })),
      { ...columns.titleEn, exportOnly: true },
      { ...columns.descriptionEn, exportOnly: true },
    ],
    empty: {
      title: w.empty,
      text: w.emptyHint,
      action: { path: `${eventsPath}/nouveau`, label: w.addFirst },
    },
  };
}

/** GET /territoire/evenements */
export const showEvents: Screen = async (visit) => {
  const [w, e] = [inLang(editWords, visit.lang), inLang(eventWords, visit.lang)];
  return page(visit, {
    title: e.events,
    actions: [
      { path: `${eventsPath}/nouveau`, label: w.add, main: true },
      { path: '/agenda', label: w.agenda },
    ],
    notice: visit.url.searchParams.has('fait') && { kind: 'success', text: e.saved },
    body: await listView(visit, await eventList(visit)),
  });
};

/** The events and their registrations, for the team's download of all its data. */
export async function* eventFiles(visit: Visit): AsyncGenerator<ZipEntry> {
  const events = await readEvents(visit.ctx);
  if (events.length === 0) return;
  yield {
    path: ['evenements.xlsx'],
    content: (await exportList(visit, await eventList(visit), 'xlsx')).body,
  };
  for (const [rank, event] of events.entries()) {
    const name = `${rank + 1}-${firstDayOf(event)}-${event.title}`;
    yield {
      path: ['evenements', `${name}.xlsx`],
      content: (await exportList(visit, await registrationList(visit, event), 'xlsx')).body,
    };
    if (event.picture)
      yield { path: ['evenements', `${name}.jpg`], content: await visit.ctx.files.get(event.picture.sha256) };
    const invitees = await inviteeList(visit, event);
    if (invitees.rows.length > 0)
      yield {
        path: ['invitations', `${name}.xlsx`],
        content: (await exportList(visit, invitees, 'xlsx')).body,
      };
  }
}

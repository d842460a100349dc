import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { foldedText } from '#kit/base/text.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { ownEvent } from '../core/access.page.ts';
import { checkInPath, registrationsPath, type TerritoryEvent } from '../core/rules.ts';
import { whenText } from '../core/schedule.rules.ts';
import { changeRegistrations, saveRegistration } from '../registrations/actions.ts';
import { personFields } from '../registrations/fields.rules.ts';
import { personName } from '../registrations/list.page.tsx';
import { registrationRefusals, registrationWords } from '../registrations/messages.ts';
import { readRegistrations } from '../registrations/queries.ts';
import { isActive, type Registration, withAttendance } from '../registrations/rules.ts';
import { attendanceWords } from './messages.ts';
import { ticketParameter, ticketPath, ticketState } from './rules.ts';

const rowsShown = 300;

function searchOf({ url }: Visit): string {
  return (url.searchParams.get('q') ?? '').trim().slice(0, 100);
}

function withSearch(visit: Visit, path: string): string {
  return searchOf(visit) === '' ? path : `${path}?${new URLSearchParams({ q: searchOf(visit) })}`;
}

function scannedId({ url }: Visit): string | null {
  return url.searchParams.get(ticketParameter);
}

/** It sends the value wanted, so that two people at the door who tick the same name agree. */
export const tickForm: DeclaredForm<{ event: TerritoryEvent; id: string; attended: boolean }> = fieldForm({
  load: async (visit) => ({
    event: await ownEvent(visit),
    id: await hiddenField(visit, 'registration'),
    attended: (await hiddenField(visit, 'attended')) === 'yes',
  }),
  form: (visit, { event, id, attended }) => ({
    path: scannedId(visit) ? ticketPath(event, id) : withSearch(visit, checkInPath(event)),
    hidden: { registration: id, attended: attended ? 'yes' : 'no' },
    button: {
      label: attendanceWords[attended ? 'checkIn' : 'undo'][visit.lang],
      kind: attended ? (scannedId(visit) ? undefined : 'secondary') : 'quiet',
    },
    data: { 'turbo-action': 'replace', 'keep-focus': '' },
  }),
  act: (visit, { event, id, attended }) =>
    changeRegistrations(
      visit,
      event.id,
      (held) =>
        held
          .filter((row) => row.id === id && isActive(row) && row.attended !== attended)
          .map((row) => withAttendance(row, attended)),
      null,
    ),
  refusals: registrationRefusals,
  back: (visit, { event, id }) =>
    scannedId(visit) ? `${ticketPath(event, id)}&fait=1` : withSearch(visit, checkInPath(event)),
});

export const walkInForm: DeclaredForm<TerritoryEvent> = fieldForm({
  fields: ask.record(personFields),
  load: ownEvent,
  form: ({ lang }, event) => ({
    path: `${checkInPath(event)}/ajout`,
    folded: attendanceWords.walkIn[lang],
    button: attendanceWords.addPresent[lang],
  }),
  act: (visit, event, { values: { values, faults }, once }) =>
    saveRegistration(
      visit,
      { eventId: event.id, id: newId(visit.ctx.now()), lang: visit.lang },
      { values: { ...values, state: 'registered', attended: true }, faults },
      once,
    ),
  refusals: registrationRefusals,
  faultFields: { ALREADY_REGISTERED: 'email' },
  back: (_, event) => checkInPath(event),
});

function Row({ visit, event, row }: { visit: Visit; event: TerritoryEvent; row: Registration }): VNode {
  const w = inLang(registrationWords, visit.lang);
  const name = personName(row, visit.lang);
  const notes = [
    row.attended && `✓ ${w.present}`,
    row.state === 'waiting' && w.states.waiting,
    row.organisation,
  ];
  return (
    <li id={`inscrit-${row.id}`} data-state={row.attended ? 'present' : undefined}>
      <p>
        <strong>{name}</strong> <span>{notes.filter(Boolean).join(' · ')}</span>
      </p>
      <tickForm.Form visit={visit} thing={{ event, id: row.id, attended: !row.attended }} about={name} />
    </li>
  );
}

/** What a QR code opens. Opening it changes nothing. */
async function ticketPage(visit: Visit, event: TerritoryEvent): Promise<Response> {
  const { ctx, lang, url } = visit;
  const w = inLang(attendanceWords, lang);
  const row = (await readRegistrations(ctx, event.id)).find(({ id }) => id === scannedId(visit));
  const state =
    row?.attended && url.searchParams.has('fait') ? 'checkedIn' : ticketState(event, row, ctx.now());
  const isGood = state === 'valid' || state === 'checkedIn';
  return page(visit, {
    title: w.title,
    crumbs: [{ path: registrationsPath(event), label: event.title }],
    heading: { lead: `${event.title} · ${whenText(event, lang)}` },
    notice: { kind: isGood ? 'success' : 'warning', role: 'status', text: w.tickets[state] },
    body: (
      <div class="check-in">
        {row && !isActive(row) && <p>{personName(row, lang)}</p>}
        {row && isActive(row) && (
          <ul>
            <Row visit={visit} event={event} row={row} />
          </ul>
        )}
        <p>{w.tally(event.attended ?? 0, event.registered)}</p>
        <a href={visit.href(checkInPath(event))}>{w.showAll}</a>
      </div>
    ),
  });
}

/** GET /territoire/evenements/:id/presences?q=&billet= */
export const showCheckIn: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(attendanceWords, lang);
  const event = await ownEvent(visit);
  if (scannedId(visit)) return ticketPage(visit, event);
  const words = foldedText(searchOf(visit)).split(' ');
  const { compare } = new Intl.Collator(lang);
  const rows = (await readRegistrations(visit.ctx, event.id))
    .filter((row) => {
      const text = foldedText([row.name, row.organisation, row.email].join(' '));
      return isActive(row) && words.every((word) => text.includes(word));
    })
    .sort((a, b) => compare(personName(a, lang), personName(b, lang)));
  return page(visit, {
    title: w.title,
    crumbs: [{ path: registrationsPath(event), label: event.title }],
    heading: { lead: <span role="status">{w.tally(event.attended ?? 0, event.registered)}</span> },
    body: (
      <div class="check-in">
        <form class="check-in-search" method="get" action={visit.href(checkInPath(event))}>
          <div class="field">
            <label for="check-in-q">{w.search}</label>
            <input
              id="check-in-q"
              type="search"
              name="q"
              maxlength={100}
              value={searchOf(visit)}
              autocomplete="off"
            />
          </div>
          <button class="button" data-kind="secondary" type="submit">
            {w.find}
          </button>
        </form>
        {searchOf(visit) !== '' && <a href={visit.href(checkInPath(event))}>{w.showAll}</a>}
        {event.venue !== 'online' && <p class="muted">{w.scanHint}</p>}
        <walkInForm.Form visit={visit} thing={event} />
        {rows.length === 0 ? (
          <p>{w.nobody}</p>
        ) : (
          <ul>
            {rows.slice(0, rowsShown).map((row) => (
              <Row key={row.id} visit={visit} event={event} row={row} />
            ))}
          </ul>
        )}
        {rows.length > rowsShown && <p>{w.more}</p>}
      </div>
    ),
  });
};

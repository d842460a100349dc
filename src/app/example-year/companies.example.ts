// The year's own companies, and the contacts, needs and notes of all the fictitious ones.
import { record } from '#journal/record.ts';
import { ok, present } from '#kit/base/result.ts';
import { addMonths } from '#kit/dates/calendar.ts';
import { createColumn } from '#register/actors/fields/create.actions.ts';
import { writeFields } from '#register/actors/fields/values.actions.ts';
import { tagLabel } from '#register/actors/model/tags.rules.ts';
import { needCell, needKey } from '#register/actors/needs/cells.rules.ts';
import { readNeeds } from '#register/actors/needs/queries.ts';
import { storeNeeds } from '#register/actors/needs/store.actions.ts';
import { saveNote, upsertContacts } from '#register/community/contacts/actions.ts';
import { storeFictitiousActors } from '#register/directory/example/companies.example.ts';
import { switchMorningMail } from '#register/directory/follow-ups/actions.ts';
import { runChange } from '#register/team-table/table/change.actions.ts';
import { actingOn, companyId, dayOf, saved, type Year } from './year.ts';

export function addCompanies({ ctx, content }: Year): Promise<number> {
  const contacts = content.contacts.map((one) => ({ ...one, actorId: companyId(one.company), phone: null }));
  const events = content.companies.map(({ slug }) => ({
    event: 'actor.added',
    subject: `register/actor/${companyId(slug)}`,
  }));
  return saved(
    record<number, never>(ctx, events, async (tx) => {
      await storeFictitiousActors(tx, content.companies, ctx.now());
      await upsertContacts({ db: tx, territory: ctx.territory, at: ctx.now(), data: ctx.data }, contacts);
      return ok(content.companies.length + contacts.length);
    }),
  );
}

/** One change of the table. A company that already has needs keeps its own. */
export async function addNeeds(year: Year): Promise<number> {
  const endsOn = addMonths(year.today, 12);
  const needs = year.content.needs.map((one) => ({
    actorId: companyId(one.company),
    key: needKey(one.kind),
    value: needCell({ countries: [], ...one, endsOn }),
  }));
  const actorIds = needs.map((one) => one.actorId);
  const change = await saved(
    runChange(actingOn(year, -8), 'example/year/needs', async (writer) => {
      const stored = await readNeeds(writer, actorIds);
      const edits = needs.filter(({ actorId }) => !stored.get(actorId)?.needs.length);
      const cells = await storeNeeds(writer.db, edits, { mandateId: writer.acting.id, at: writer.at });
      return { cells, detail: cells.length };
    }),
  );
  return change.detail;
}

/** A public column, unless the team has one of that name. */
export async function addTags(year: Year): Promise<number> {
  const change = await saved(
    runChange(actingOn(year, -9), 'example/year/tags', async (writer) => {
      const column = await createColumn(
        writer.db,
        writer,
        { label: tagLabel, type: 'text', public: true },
        writer,
      );
      const edits = year.content.tags.flatMap(({ company, text }) =>
        column.ok ? { actorId: companyId(company), key: column.value, value: text } : [],
      );
      const cells = await writeFields(writer.db, writer, edits, writer);
      return { cells, detail: cells.length };
    }),
  );
  return change.detail;
}

/** Each follow-up has an owner, whose morning mail is turned off: the example sends no mail of its own. */
export async function addNotes(year: Year): Promise<number> {
  for (const [rank, { company, when, by, body, due }] of year.content.notes.entries()) {
    const { ctx, viewer } = actingOn(year, when, year[by]);
    const note = {
      id: null,
      actorId: companyId(company),
      notedOn: dayOf(year, when),
      body,
      contactId: null,
      mandateId: present(viewer.acting, 'a note’s author has a mandate').id,
      ...(due !== undefined && {
        followUp: { dueOn: dayOf(year, due), ownerId: viewer.personId, doneOn: null },
      }),
    };
    await saved(saveNote(ctx, note, `example/year/note/${rank}`));
  }
  for (const owner of ['lead', 'editor'] as const) {
    const personId = present(year[owner].personId, 'a follow-up’s owner is a person');
    await saved(switchMorningMail(year.ctx, personId, true, `example/year/morning-mail/${owner}`));
  }
  return year.content.notes.length;
}

// The forms of the panel and of an organisation's page. Each is sent to the address that shows it, so that it comes back to the same view.

import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { hasArea } from '#kit/context/areas.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { isChoice } from '#kit/fields/field.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { fieldQuestion, formValue, readAnswer } from '#kit/fields/form.ts';
import { byField, type DeclaredForm, declareForm, type Sent } from '#kit/forms/declare-form.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import type { Button, FormSpec } from '#kit/forms/form-spec.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import type { Need } from '#register/actors/needs/need.rules.ts';
import { readNeeds } from '#register/actors/needs/queries.ts';
import {
  deleteRows,
  restoreRows,
  type SavedRecord,
  saveContact,
} from '#register/community/contacts/actions.ts';
import { contactFields } from '#register/community/contacts/fields.rules.ts';
import { isTeam } from '#register/community/contacts/forms.page.tsx';
import { contactRefusals, contactWords } from '#register/community/contacts/messages.ts';
import {
  type NoteOnActor,
  noteFields,
  readNoteOn,
  shownNote,
  submitNote,
} from '#register/community/contacts/note-form.page.ts';
import { type Contact, readContacts, readDeleted } from '#register/community/contacts/queries.ts';
import { saveMembership } from '#register/community/memberships/actions.ts';
import { formFieldsOf } from '#register/community/memberships/fields.rules.ts';
import { refusals as memberRefusals } from '#register/community/memberships/forms.page.tsx';
import { mailedByMembership, toMembers, toPayers } from '#register/community/memberships/mailed.component.ts';
import type { Price } from '#register/community/memberships/offer.rules.ts';
import { duesHint } from '#register/community/memberships/payments/lines.rules.ts';
import { readMemberships } from '#register/community/memberships/queries.ts';
import type { Membership } from '#register/community/memberships/rules.ts';
import { saveNeeds } from '#register/for-companies/needs/actions.ts';
import { answersOf, editsOf } from '#register/for-companies/needs/answers.rules.ts';
import { needsField } from '#register/for-companies/needs/fields.component.ts';
import { needRefusals, needWords } from '#register/for-companies/needs/messages.ts';
import { saveCells } from '#register/team-table/table/cells.actions.ts';
import type { Saved } from '#register/team-table/table/change.actions.ts';
import { currentYear, readActors, readTableFields } from '#register/team-table/table/rows.queries.ts';
import { undoChange } from '#register/team-table/table/undo.actions.ts';
import { type FollowUpForms, followUpForms, followUpHandlers } from '../follow-ups/forms.page.ts';
import { sameView } from './address.rules.ts';
import { panelWords } from './messages.ts';
import { findProfiles, type Profiles } from './queries.ts';

interface OnActor {
  readonly actor: Pick<Profiles, 'id' | 'slug' | 'name'>;
}

/** The organisation that a form names, and the id of its row; null in a form that adds one. */
async function posted(visit: Visit): Promise<OnActor & { readonly id: string | null }> {
  const form = await visit.form();
  const slug = visit.params['slug'] ?? form.text('actor');
  return {
    actor: found(isTeam(visit) ? await findProfiles(visit.ctx, { slug }) : null),
    id: form.text('id') || null,
  };
}

function rowWithId<Row extends { readonly id: string }>(rows: readonly Row[], id: string | null): Row | null {
  return id === null ? null : found(rows.find((one) => one.id === id));
}

function sentTo(
  visit: Visit,
  act: string,
  { actor }: OnActor,
  id = '',
): Pick<FormSpec, 'path' | 'hidden' | 'data'> {
  // Turbo would merge the answer into a page of the same address, and leave the form unfolded.
  return {
    path: sameView(visit),
    hidden: { act, actor: actor.slug, id },
    data: { 'turbo-action': 'advance' },
  };
}

function saveOrDelete({ lang }: Visit, canDelete: boolean): Button[] {
  const w = inLang(contactWords, lang);
  const deletion = { label: w.delete, kind: 'quiet', name: 'delete', value: 'yes' } as const;
  return [{ label: w.save, kind: 'secondary' }, ...(canDelete ? [deletion] : [])];
}

function afterSave(visit: Visit): string {
  return sameView(visit, { enregistre: 'oui' });
}

/** A text is a deletion's id. */
function afterSaveOrDeletion(done: string | SavedRecord, visit: Visit): string {
  return sameView(
    visit,
    typeof done === 'string'
      ? { supprime: done }
      : { enregistre: done.changeId ?? 'rien', ...(done.isPhoneCleared && { successeur: 'oui' }) },
  );
}

interface ContactOnActor extends OnActor {
  readonly contact: Contact | null;
  readonly isFirst: boolean;
}

export const contactForm: DeclaredForm<ContactOnActor> = fieldForm({
  fields: { contact: ask.record(contactFields), delete: ask.hidden() },
  load: async (visit): Promise<ContactOnActor> => {
    const { actor, id } = await posted(visit);
    const contacts = await readContacts(visit.ctx, [actor.id]);
    return { actor, contact: rowWithId(contacts, id), isFirst: contacts.length === 0 };
  },
  form: (visit, thing) => ({
    ...sentTo(visit, 'contact', thing, thing.contact?.id),
    values: { contact: { main: thing.isFirst } },
    saved: thing.contact && { contact: thing.contact },
    button: saveOrDelete(visit, thing.contact !== null),
  }),
  act: async ({ ctx }, { actor, contact }, { values, once }) => {
    if (contact && values.delete === 'yes') return deleteRows(ctx, 'contact', [contact.id], once);
    const saved = await saveContact(
      ctx,
      { id: contact?.id ?? null, actorId: actor.id },
      values.contact,
      once,
    );
    return saved.ok ? ok<string | SavedRecord>(saved.value) : saved;
  },
  refusals: contactRefusals,
  next: afterSaveOrDeletion,
  back: afterSave,
});

export const noteForm: DeclaredForm<NoteOnActor> = fieldForm({
  fields: noteFields,
  load: async (visit): Promise<NoteOnActor> => {
    const { actor, id } = await posted(visit);
    return readNoteOn(visit, actor, id);
  },
  form: (visit, thing) => ({
    ...shownNote(visit, thing),
    ...sentTo(visit, 'note', thing, thing.note?.id),
    button: thing.note
      ? saveOrDelete(visit, true)
      : { label: contactWords.addNote[visit.lang], kind: 'secondary' },
  }),
  act: submitNote,
  refusals: contactRefusals,
  next: afterSaveOrDeletion,
  back: afterSave,
});

export const panelFollowUpForms: FollowUpForms = followUpForms({
  path: (visit) => sameView(visit),
  next: (visit, changeId) => sameView(visit, { enregistre: changeId ?? 'rien' }),
});

interface DuesOnActor extends OnActor {
  readonly membership: Membership | null;
  /** A new one is suggested for the year after `latest`, at this price. */
  readonly latest?: Membership | undefined;
  readonly price?: Price;
}

async function loadDues(visit: Visit): Promise<DuesOnActor> {
  if (!hasArea(visit.ctx, 'members')) throw new Stop('NOT_FOUND');
  const { actor, id } = await posted(visit);
  return { actor, membership: rowWithId(await readMemberships(visit.ctx, [actor.id]), id) };
}

export const duesForm: DeclaredForm<DuesOnActor> = fieldForm({
  fields: (visit: Visit, { membership }: DuesOnActor) => {
    const { organisation: _organisation, name: _name, email: _email, ...terms } = formFieldsOf(membership);
    return ask.record(terms, { duesCents: duesHint(membership, visit.lang) });
  },
  load: loadDues,
  form: (visit, thing) => ({
    ...sentTo(visit, 'dues', thing, thing.membership?.id),
    values: {
      year: Math.max(currentYear(visit.ctx), (thing.latest?.year ?? 0) + 1),
      category: thing.price?.category ?? null,
      duesCents: thing.price?.duesCents ?? null,
    },
    saved: thing.membership,
    button: saveOrDelete(visit, false),
  }),
  mails: ({ ctx }, { actor, membership }) =>
    membership ? mailedByMembership(ctx, membership) : toMembers(ctx, [actor.id]),
  act: ({ ctx }, { actor, membership }, { values: changes, once }) =>
    saveMembership(ctx, { id: membership?.id ?? null, profile: actor }, changes, once),
  refusals: memberRefusals,
  back: afterSave,
});

export const paymentForm: DeclaredForm<DuesOnActor> = fieldForm({
  load: loadDues,
  form: (visit, thing) => ({
    ...sentTo(visit, 'payment', thing, thing.membership?.id),
    button: { label: panelWords.markPaid[visit.lang], kind: 'secondary' },
  }),
  mails: ({ ctx }, { membership }) => toPayers(ctx, membership ? [membership] : []),
  act: ({ ctx }, { actor, membership }, { once }) =>
    saveMembership(
      ctx,
      { id: found(membership).id, profile: actor },
      { values: { paid: true }, faults: [] },
      once,
    ),
  refusals: memberRefusals,
  back: afterSave,
});

interface NeedsOnActor extends OnActor {
  readonly needs: readonly Need[];
}

export const needsForm: DeclaredForm<NeedsOnActor> = fieldForm({
  fields: { ...ask.section(needWords.teamQuestion, { needs: needsField }, { kind: 'group' }) },
  load: async (visit): Promise<NeedsOnActor> => {
    const { actor } = await posted(visit);
    return { actor, needs: (await readNeeds(visit.ctx, [actor.id])).get(actor.id)?.needs ?? [] };
  },
  form: (visit, thing) => ({
    ...sentTo(visit, 'needs', thing),
    saved: { needs: answersOf(thing.needs, civilDay(visit.ctx.now())) },
    button: { label: needWords.save[visit.lang], kind: 'secondary' },
  }),
  act: (visit, { actor }, { values, key }) =>
    saveNeeds(visit, [actor.id], (stored, day) => editsOf(values.needs, stored, day), key),
  refusals: needRefusals,
  next: ({ changeId }: Saved<number>, visit) => sameView(visit, { enregistre: changeId ?? 'rien' }),
  back: afterSave,
});

interface CellOnActor extends OnActor {
  readonly field: Field;
  readonly stored: StoredActor;
}

/** Saves one value as a cell of the table does, and answers the change's id. */
async function saveCell(
  visit: Visit,
  { actor, field }: CellOnActor,
  { form, once }: Sent,
): Promise<Result<string | null, FormRefusal<FieldRefusal>>> {
  const { lang } = visit;
  const fault = (sentence: string) => refuse({ code: 'INVALID', field: field.key, sentence });
  const chosen = isChoice(field) ? readAnswer(field, form, lang) : null;
  if (chosen && !chosen.ok) return fault(chosen.refusals.map((one) => one.message[lang]).join(' '));
  const text = chosen ? field.show(chosen.value, lang) : form.text(field.key);
  const done = await saveCells(visit, {
    rows: [{ id: actor.id, cells: [{ column: field.key, text }] }],
    lang,
    once,
  });
  if (!done.ok) return done;
  const sentence = done.value.detail[0]?.faults.get(field.key);
  return sentence === undefined ? ok(done.value.changeId) : fault(sentence);
}

export const cellForm: DeclaredForm<CellOnActor> = declareForm({
  load: async (visit): Promise<CellOnActor> => {
    const { actor, id } = await posted(visit);
    const field = found((await readTableFields(visit.ctx)).find((one) => one.key === id && one.editable));
    const [stored] = await readActors(visit.ctx, { ids: [actor.id] }, [field.key]);
    return { actor, field, stored: found(stored) };
  },
  form: (visit, thing) => {
    const { field, stored } = thing;
    return {
      ...sentTo(visit, 'cell', thing, field.key),
      questions: [fieldQuestion(field, visit.lang)],
      saved: { [field.key]: formValue(field, field.read(stored), visit.lang) },
      button: saveOrDelete(visit, false),
    };
  },
  act: saveCell,
  refusals: {},
  next: (changeId: string | null, visit) => sameView(visit, { enregistre: changeId ?? 'rien' }),
  back: afterSave,
});

interface Undoing extends OnActor {
  /** A changed value, or a deleted contact or note. */
  readonly what: 'change' | 'deletion';
  readonly id: string;
}

/** Answers whether anything was put back. */
async function undo(
  visit: Visit,
  { what, id }: Undoing,
  { once }: Sent,
): Promise<Result<boolean, FormRefusal<keyof typeof contactRefusals | FieldRefusal>>> {
  if (what === 'change') {
    const undone = await undoChange(visit, id);
    return undone.ok ? ok(undone.value.length > 0) : undone;
  }
  const ids = (await readDeleted(visit.ctx)).filter((row) => row.deletionId === id).map((row) => row.id);
  const restored = await restoreRows(visit.ctx, ids, once);
  return restored.ok ? ok(true) : restored;
}

export const undoForm: DeclaredForm<Undoing> = declareForm({
  load: async (visit): Promise<Undoing> => {
    const { actor, id } = await posted(visit);
    const what = (await visit.form()).text('act') === 'undo-change' ? 'change' : 'deletion';
    return { actor, what, id: found(id) };
  },
  form: (visit, thing) => ({
    ...sentTo(visit, `undo-${thing.what}`, thing, thing.id),
    button: { label: panelWords.undo[visit.lang], kind: 'secondary' },
  }),
  act: undo,
  refusals: contactRefusals,
  next: (isUndone: boolean, visit) => sameView(visit, { enregistre: isUndone ? 'annule' : 'conserve' }),
  back: (visit) => sameView(visit, { enregistre: 'annule' }),
});

/** The POST handler of a page that shows an organisation. A refusal draws `page` again. */
export function recordForms(page: Screen): Screen {
  return byField('act', {
    contact: contactForm.postOn(page),
    note: noteForm.postOn(page),
    ...followUpHandlers(panelFollowUpForms, page),
    dues: duesForm.postOn(page),
    payment: paymentForm.postOn(page),
    needs: needsForm.postOn(page),
    cell: cellForm.postOn(page),
    'undo-change': undoForm.postOn(page),
    'undo-deletion': undoForm.postOn(page),
  });
}

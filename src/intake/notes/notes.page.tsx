import { correctionScreens } from '#evidence/parts.tsx';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { Gate } from '#kit/http/route.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { addNote, correctNote } from './actions.ts';
import { noteRefusals, noteWords } from './messages.ts';
import { noteFields, noteForm } from './notes.component.tsx';
import { listNotes } from './queries.ts';
import { type NotedApplication, noteMax, notesPath, pageOf, sharedNotes } from './rules.ts';

type Load = (visit: Visit) => Promise<NotedApplication>;

/** A refused note comes back alone on its page. */
export function noteAddition(allowed: Gate, load: Load): Screen {
  const { Form, postOn } = fieldForm({
    load: async (visit) => ({ application: await load(visit), query: await hiddenField(visit, 'list') }),
    fields: noteFields,
    form: ({ lang }, { application, query }) => noteForm(lang, application, query),
    act: (visit, { application }, sent) => addNote(visit, allowed, application, sent),
    refusals: noteRefusals,
    back: (_, { application, query }) =>
      query === ''
        ? `${pageOf(application)}#notes`
        : `${application.path.replace(/\/[^/]+$/, '')}?${new URLSearchParams(query)}`,
  });
  return postOn((visit, thing) =>
    page(visit, {
      title: noteWords.note[visit.lang],
      heading: { lead: noteWords.hint[visit.lang] },
      crumbs: [{ path: pageOf(thing.application), label: thing.application.title }],
      body: <Form visit={visit} thing={thing} />,
    }),
  );
}

/** `parameter` names the note in the address. */
export function noteCorrection(allowed: Gate, load: Load, parameter: string): ActScreens {
  return correctionScreens({
    load: async (visit) => {
      const application = await load(visit);
      const notes = await listNotes(visit.ctx, application, { withdrawn: true });
      return { application, note: found(notes.find((one) => one.id === visit.params[parameter])) };
    },
    fields: { said: ask.long(noteWords.text, { lines: 6, max: noteMax }) },
    page: (_, { application, note }) => ({
      record: {
        kind: (application.store ?? sharedNotes).subject,
        id: note.id,
        title: noteWords.note,
        // No page lists these corrections: the application's own may be public.
        listedOn: notesPath(application),
      },
      crumbs: [{ path: pageOf(application), label: application.title }],
      saved: note,
      isPrivate: true,
    }),
    act: ({ ctx }, _, request) => correctNote(ctx, allowed, request),
    refusals: {},
  });
}

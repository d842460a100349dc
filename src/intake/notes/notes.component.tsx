import type { VNode } from 'preact';
import { CorrectionLink } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay, formatInstant } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { formContent } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { FormSpec } from '#kit/forms/form-spec.ts';
import { FormView } from '#kit/forms/form-view.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Activity } from '#kit/ui/record/activity.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { noteWords } from './messages.ts';
import { listNotes } from './queries.ts';
import { type NotedApplication, type NoteText, noteMax, notesPath } from './rules.ts';

export const noteFields: FormField<NoteText> = ask.group({
  said: ask.long(noteWords.newNote, { max: noteMax }).codes({ REQUIRED: 'NOTE_REQUIRED' }).named('note'),
});

/** With `listQuery`, the form leads back to the list's side panel. */
export function noteForm(
  lang: Lang,
  application: NotedApplication,
  listQuery = '',
): Pick<FormSpec, 'path' | 'hidden' | 'button'> {
  return {
    path: notesPath(application),
    hidden: listQuery === '' ? undefined : { list: listQuery },
    button: { label: noteWords.add[lang], kind: 'secondary' },
  };
}

/** An application's notes and the form that adds one. The caller has checked that the reader may examine it. */
export async function notesSection(
  visit: Visit,
  application: NotedApplication,
  listQuery = '',
): Promise<VNode> {
  const { lang } = visit;
  const w = inLang(noteWords, lang);
  // The application comes below, and should stay in view.
  const isInPanel = listQuery !== '';
  const notes = await listNotes(visit.ctx, application);
  return (
    <section aria-labelledby="notes" class={isInPanel ? 'no-print' : 'panel no-print'}>
      <h2 id="notes">{w.notes}</h2>
      <p class="muted">{w.hint}</p>
      <Activity
        lang={lang}
        entries={notes.map(({ id, by, at, said }) => ({
          kind: 'note',
          text: `${by ?? w.erased},`,
          day: civilDay(at),
          when: formatInstant(at, lang),
          details: (
            <>
              <TypedText text={said} />
              <CorrectionLink
                visit={visit}
                path={`${notesPath(application)}/${id}`}
                about={formatInstant(at, lang)}
              />
            </>
          ),
        }))}
      />
      <FormView
        visit={visit}
        declaration={noteForm}
        spec={{
          ...noteForm(lang, application, listQuery),
          ...formContent(noteFields, {}, lang),
          folded: isInPanel ? w.write : undefined,
        }}
        upload={false}
      />
    </section>
  );
}

import type { VNode } from 'preact';
import { CorrectionLink } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { FormSpec } from '#kit/forms/form-spec.ts';
import { FormView } from '#kit/forms/form-view.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { noteWords } from './messages.ts';
import { listNotes } from './queries.ts';
import { type NotedApplication, noteMax, notesPath } from './rules.ts';

/** With `listQuery`, the form leads back to the list's side panel. */
export function noteForm(lang: Lang, application: NotedApplication, listQuery = ''): FormSpec {
  return {
    path: notesPath(application),
    hidden: listQuery === '' ? undefined : { list: listQuery },
    questions: [{ kind: 'long', name: 'note', label: noteWords.newNote[lang], maxlength: noteMax }],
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
    <section aria-labelledby="notes" class="no-print">
      <h2 id="notes">{w.notes}</h2>
      <p class="muted">{w.hint}</p>
      {notes.length === 0 && !isInPanel && <p>{w.none}</p>}
      {notes.map((note) => (
        <article key={note.id} class="panel">
          <p class="muted">
            {note.by ?? w.erased},{' '}
            <time datetime={note.at.toISOString()}>{formatInstant(note.at, lang)}</time>{' '}
            <CorrectionLink
              visit={visit}
              path={`${notesPath(application)}/${note.id}`}
              about={formatInstant(note.at, lang)}
            />
          </p>
          <TypedText text={note.said} />
        </article>
      ))}
      <FormView
        visit={visit}
        declaration={noteForm}
        spec={{ ...noteForm(lang, application, listQuery), folded: isInPanel ? w.write : undefined }}
        upload={false}
      />
    </section>
  );
}

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { documentExtensions, documentTypes } from '#kit/files/file-types.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { refusalsIn } from '../core/form.rules.ts';
import { type Draft, type DraftItem, type NoteVersion, noteOf } from '../model/draft.rules.ts';
import { NoteText, PieceLine } from './item.component.tsx';
import { noteField } from './item-fields.component.ts';
import { attachItemPiece, withdrawItemPiece, writeNote } from './items.actions.ts';
import { preparationWords } from './messages.ts';
import { draftOf, itemOf, preparationPath } from './request.page.ts';

export interface DraftedItem {
  readonly draft: Draft;
  readonly item: DraftItem;
}

type ItemProps = DraftedItem & { readonly visit: Visit };

export async function loadItem(visit: Visit): Promise<DraftedItem> {
  const draft = await draftOf(visit);
  return { draft, item: itemOf(visit, draft) };
}

export function itemPath({ draft, item }: DraftedItem, rest = ''): string {
  return preparationPath(draft.slug, `/points/${item.id}${rest}`);
}

const refusals = refusalsIn(preparationWords);

export const itemNoteForm: DeclaredForm<DraftedItem> = fieldForm({
  load: loadItem,
  fields: {
    text: noteField(preparationWords.noteText, { lines: 12 }).codes({ REQUIRED: 'NOTE_REQUIRED' }),
    basedOn: ask.version().named('version'),
  },
  form: (visit, drafted) => {
    const w = inLang(preparationWords, visit.lang);
    const last = noteOf(drafted.item);
    return {
      path: itemPath(drafted, '/note'),
      hidden: { version: String(last?.version ?? 0) },
      values: { text: last?.text },
      button: { label: w.saveNote, kind: 'secondary' },
      beside: last && <p class="muted">{versionLine(visit, last)}</p>,
    };
  },
  act: ({ ctx, viewer }, { draft, item }, { values, once }) =>
    writeNote(ctx, viewer, { slug: draft.slug, itemId: item.id, ...values, once }),
  refusals,
  back: (_visit, drafted) => itemPath(drafted, '#note'),
});

export const pieceForm: DeclaredForm<DraftedItem> = fieldForm({
  load: loadItem,
  files: { maxBytes: 20_000_000, allowed: documentTypes },
  fields: {
    file: ask
      .file(preparationWords.file, {
        hint: preparationWords.fileHint,
        accept: documentExtensions,
      })
      .codes({ REQUIRED: 'FILE_MISSING' }),
  },
  form: ({ lang }, drafted) => ({
    path: itemPath(drafted, '/pieces'),
    // The browser shows the progress of a long upload.
    data: { turbo: 'false' },
    button: { label: preparationWords.attach[lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer }, { draft, item }, { values: { file }, once }) =>
    attachItemPiece(ctx, viewer, { slug: draft.slug, itemId: item.id, file, once }),
  refusals,
  back: (_visit, drafted) => itemPath(drafted, '#pieces'),
});

export const pieceRemovalForm: DeclaredForm<DraftedItem & { readonly pieceId: string }> = fieldForm({
  load: async (visit) => ({ ...(await loadItem(visit)), pieceId: visit.params['piece'] ?? '' }),
  form: ({ lang }, drafted) => ({
    path: itemPath(drafted, `/pieces/${drafted.pieceId}/retrait`),
    button: { label: preparationWords.remove[lang], kind: 'quiet' },
  }),
  act: ({ ctx, viewer }, { draft, item, pieceId }, { once }) =>
    withdrawItemPiece(ctx, viewer, { slug: draft.slug, itemId: item.id, pieceId, once }),
  refusals,
  back: (_visit, drafted) => itemPath(drafted, '#pieces'),
});

/** The explanatory note of an item and its earlier versions. `refused`: the saved text is shown beside the typed one. */
export function DraftNote({ visit, draft, item, refused }: ItemProps & { readonly refused: boolean }): VNode {
  const w = inLang(preparationWords, visit.lang);
  const { profile } = draft.assembly;
  const drafted = draft.state === 'drafted';
  const last = noteOf(item);
  return (
    <section class="panel stack" id="note" aria-labelledby="note-title">
      <h2 class="panel-title" id="note-title">
        {w.note}
      </h2>
      <p class="muted">{profile === 'commune_under_3500' ? w.noteSmallCommune : w.noteLead}</p>
      {last && !drafted && <NoteText text={last.text} topHeading={3} />}
      {drafted && <itemNoteForm.Form visit={visit} thing={{ draft, item }} />}
      {refused && last && (
        <details open>
          <summary>{w.noteTheirs}</summary>
          <TypedText text={last.text} />
        </details>
      )}
      {item.notes.length > 1 && (
        <details>
          <summary>{w.noteEarlier}</summary>
          {item.notes
            .slice(0, -1)
            .toReversed()
            .map((note) => (
              <article key={note.version}>
                <h3>{versionLine(visit, note)}</h3>
                <NoteText text={note.text} topHeading={4} />
              </article>
            ))}
        </details>
      )}
    </section>
  );
}

function versionLine(visit: Visit, note: NoteVersion): string {
  return preparationWords.noteVersion[visit.lang](note.version, formatInstant(note.at, visit.lang));
}

/** The pieces of an item being prepared: what is attached, how to withdraw it, how to attach one more. */
export function DraftPieces({ visit, draft, item }: ItemProps): VNode {
  const w = inLang(preparationWords, visit.lang);
  return (
    <section class="panel stack" id="pieces" aria-labelledby="pieces-title">
      <h2 class="panel-title" id="pieces-title">
        {w.pieces}
      </h2>
      <p class="muted">{w.piecesLead}</p>
      {item.pieces.length === 0 && <p>{w.piecesNone}</p>}
      {item.pieces.map((piece) => (
        <div key={piece.id}>
          <ul class="pieces">
            <PieceLine visit={visit} piece={piece} path={`${visit.path}/pieces/${piece.id}`} />
          </ul>
          {draft.state === 'drafted' && (
            <pieceRemovalForm.Form
              visit={visit}
              thing={{ draft, item, pieceId: piece.id }}
              about={piece.filename}
            />
          )}
        </div>
      ))}
      {draft.state === 'drafted' && <pieceForm.Form visit={visit} thing={{ draft, item }} />}
    </section>
  );
}

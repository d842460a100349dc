import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { shownActor } from '../actors/values.queries.ts';
import { whoDecided } from '../core/author.queries.ts';
import { deletionNotice } from './deleted.page.tsx';
import { isTeam } from './forms.page.tsx';
import { contactWords } from './messages.ts';
import { contactName, readContacts, readNotes } from './queries.ts';

/** A profile's contacts and notes; null for anybody outside the territory's team. */
export async function contactsSection(
  visit: Visit,
  { slug }: { readonly slug: string },
): Promise<VNode | null> {
  const { ctx, lang } = visit;
  if (!ctx.territory || !isTeam(visit)) return null;
  const w = inLang(contactWords, lang);
  const { id } = found(await shownActor(ctx.db, slug));
  const contacts = await readContacts(ctx, [id]);
  const notes = await readNotes(ctx, [id]);
  const mandates = notes.map((note) => note.mandateId);
  const authors = await whoDecided(ctx, mandates, ctx.territory.id);
  const href = (path: string): string => visit.href(`/acteurs/${slug}/${path}`);
  return (
    <section class="stack" aria-labelledby="contacts-notes">
      <h2 id="contacts-notes">{w.section}</h2>
      <p>{w.private}</p>
      {await deletionNotice(visit, slug)}
      {contacts.length > 0 && (
        <DataTable
          id="contacts"
          caption={w.title}
          rows={contacts}
          columns={[
            { head: w.name, cell: (one) => <a href={href(`contacts/${one.id}`)}>{contactName(one)}</a> },
            { head: w.jobTitle, cell: (one) => one.jobTitle },
            { head: w.email, cell: (one) => one.email },
            { head: w.phone, cell: (one) => one.phone },
            { head: w.main, cell: (one) => (one.main ? w.yes : w.no) },
          ]}
        />
      )}
      {notes.map((note) => (
        <div key={note.id}>
          <p>
            <strong>{formatPartialDate(note.notedOn, lang)}</strong> {authors.get(note.mandateId)?.name} ·{' '}
            <a href={href(`notes/${note.id}`)}>{w.editNote}</a>
          </p>
          {note.body.split(/\n+/).map((line, rank) => (
            <p key={rank}>{line}</p>
          ))}
        </div>
      ))}
      <div class="page-actions">
        <a class="button" data-kind="secondary" href={href('contacts/nouveau')}>
          {w.add}
        </a>
        <a class="button" data-kind="secondary" href={href('notes/nouvelle')}>
          {w.addNote}
        </a>
      </div>
    </section>
  );
}

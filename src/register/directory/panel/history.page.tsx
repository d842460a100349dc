import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { offered } from '#kit/context/areas.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { Activity, type ActivityEntry } from '#kit/ui/record/activity.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { contactsOffered } from '#register/community/contacts/note-form.page.ts';
import { type Contact, contactName, type Note, readNotes } from '#register/community/contacts/queries.ts';
import { followUpWords } from '../follow-ups/messages.ts';
import { closingMandates } from '../follow-ups/queries.ts';
import { sameView } from './address.rules.ts';
import { Block, type BlockProps } from './block.component.tsx';
import { noteForm } from './forms.page.ts';
import { askedEntries, type HistoryEntry, newestFirst, withOlderEntries } from './history.rules.ts';
import { historyWords, panelWords } from './messages.ts';
import { teamNames } from './queries.ts';
import type { HistorySource } from './record.component.ts';
import { SentCopies } from './sent-copies.component.tsx';
import { registerSources } from './sources.component.ts';

interface Entry extends HistoryEntry {
  /** A note is corrected in place. */
  readonly edited?: { readonly note: Note; readonly contacts: readonly Contact[] };
}

function followUpText({ dueOn, doneOn }: Note, doneBy: string | undefined, lang: Lang): string | null {
  if (!doneOn) return dueOn && followUpWords.plannedOn[lang](formatPartialDate(dueOn, lang));
  const done = followUpWords.doneOn[lang](formatPartialDate(doneOn, lang));
  return doneBy ? `${done} ${historyWords.by[lang](doneBy)}` : done;
}

async function noteEntries({ visit, record }: BlockProps, limit: number): Promise<Entry[]> {
  const { ctx, lang } = visit;
  const notes = (await readNotes(ctx, [record.id])).slice(0, limit);
  const followUps = notes.filter((note) => note.dueOn);
  const closers = await closingMandates(
    ctx,
    followUps.filter((note) => note.doneOn),
  );
  const mandateIds = new Set([...followUps.map((note) => note.mandateId), ...closers.values()]);
  const names = mandateIds.size > 0 ? await teamNames(ctx, [...mandateIds]) : new Map<string, string>();
  const entries: Entry[] = [];
  for (const note of notes) {
    const contacts = await contactsOffered(visit, record.contacts, note);
    // A follow-up's author is named before it: after it, the name would seem to be that of the person who does it.
    const author = note.dueOn ? names.get(note.mandateId) : undefined;
    entries.push({
      kind: 'note',
      when: note.notedOn,
      label: historyWords.note[lang],
      details: [
        ...contacts.filter((one) => one.id === note.contactId).map(contactName),
        author ? historyWords.writtenBy[lang](author) : null,
        followUpText(note, names.get(closers.get(note.id) ?? ''), lang),
      ],
      mandateId: note.dueOn ? undefined : note.mandateId,
      edited: { note, contacts },
    });
  }
  return entries;
}

/** Notes, mail, answers, changes and what the other modules know, the newest first. `?historique=` says how many. */
export async function historyBlock(props: BlockProps, sources: readonly HistorySource[]): Promise<VNode> {
  const { visit, record, level } = props;
  const w = inLang(historyWords, visit.lang);
  const count = askedEntries(visit.url.searchParams.get('historique'));
  const read = await Promise.all([
    noteEntries(props, count + 1),
    ...[...sources, ...registerSources].map((source) => source(visit, record, count + 1)),
  ]);
  const all = newestFirst<Entry>(offered(visit.ctx, read.flat()), civilDay);
  const entries = all.slice(0, count);
  const authors = await teamNames(visit.ctx, [...new Set(entries.flatMap((one) => one.mandateId ?? []))]);
  const older = sameView(visit, { historique: String(withOlderEntries(count)) });
  return (
    <Block id="record-history" title={w.title} level={level}>
      <Activity
        lang={visit.lang}
        entries={entries.map((entry, rank) =>
          activityEntry({ ...props, entry, rank, author: authors.get(entry.mandateId ?? '') }),
        )}
      />
      {all.length > count && (
        <p class="record-links">
          <a href={`${visit.href(older)}#entree-${count}`}>{w.older}</a>
        </p>
      )}
    </Block>
  );
}

interface RowProps extends BlockProps {
  readonly entry: Entry;
  readonly rank: number;
  readonly author: string | undefined;
}

function activityEntry({ visit, record, entry, rank, author }: RowProps): ActivityEntry {
  const { lang } = visit;
  const { kind, when, label, title, path, lines = [], details = [], edited } = entry;
  const day = typeof when === 'string' ? when : civilDay(when);
  const date = formatPartialDate(day, lang);
  const facts = [...details, author && historyWords.by[lang](author)].filter(Boolean);
  return {
    id: `entree-${rank}`,
    kind,
    day,
    text: <strong>{label}</strong>,
    details: (
      <>
        {title && <p>{path ? <a href={visit.href(path)}>{title}</a> : <bdi>{title}</bdi>}</p>}
        {lines.map((line, at) => (
          <p key={at}>{line}</p>
        ))}
        {edited && <TypedText text={edited.note.body} />}
        {facts.length > 0 && <p class="record-details">{facts.join(' · ')}</p>}
        {entry.copies?.[0] && <SentCopies copies={entry.copies} subject={title} lang={lang} />}
      </>
    ),
    form: edited && (
      <noteForm.Form
        visit={visit}
        thing={{ actor: record, team: record.team, ...edited }}
        folded={panelWords.edit[lang]}
        about={`${label}, ${date}`}
      />
    ),
  };
}

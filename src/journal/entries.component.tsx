import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { withholdsAuthor } from './chain.rules.ts';
import type { JournalRow } from './entries.queries.ts';
import { journalWords } from './messages.ts';
import { actionText } from './sentences/messages.ts';

/** By the id of a person or of a mandate, the names that this reader may read. */
export type Names = ReadonlyMap<string, { readonly name: string; readonly role: string | null }>;

/** A record that entries are about. `id` is the one in their subject. */
export interface NamedRecord {
  readonly id: string;
  readonly name: string;
  readonly path: string;
}

interface Named {
  readonly names: Names;
  readonly records: readonly NamedRecord[];
}

interface RowProps {
  readonly visit: Visit;
  readonly row: JournalRow;
}

function isWithheld(row: JournalRow): boolean {
  return row.isPrivate || row.veiled || row.closedDebate || withholdsAuthor(row.subject);
}

/** The ids under which an entry's author, and the person whom it is about, may be named. */
export function idsToName(row: JournalRow): { readonly author?: string; readonly about?: string } {
  if (isWithheld(row)) return {};
  const about = /^people\/(?:person|mandate)\/(.+)$/.exec(row.subject)?.[1];
  return {
    ...(row.authorKind === 'person' && { author: row.mandateId ?? row.authorId }),
    ...(about && about !== row.authorId && { about }),
  };
}

/** The id of the record that an entry is about, unless it is private or was taken behind closed doors. */
export function recordIdOf(row: JournalRow): string | null {
  const id = row.subject.split('/')[2] ?? '';
  const isBehindClosedDoors = row.closedDebate || (row.veiled && !withholdsAuthor(row.subject));
  return row.isPrivate || isBehindClosedDoors || !isId(id) ? null : id;
}

function Sentence({ visit, row, names, records }: RowProps & Named): VNode {
  const { lang } = visit;
  const w = inLang(journalWords, lang);
  if (row.isPrivate || row.closedDebate)
    return (
      <>
        {row.isPrivate ? w.privateAction : w.closedDebate}. <small class="muted">({w.withheld})</small>
      </>
    );
  const ids = idsToName(row);
  const author = names.get(ids.author ?? '');
  const about = names.get(ids.about ?? '');
  const recordId = recordIdOf(row);
  const record = records.find((one) => one.id === recordId);
  const note = isWithheld(row) ? w.withheld : author?.role;
  return (
    <>
      {author ? <strong>{author.name}</strong> : w[isWithheld(row) ? 'person' : row.authorKind]}{' '}
      {actionText(row.event, lang) ?? w.otherAction}
      {about && w.about([about.name, about.role].filter(Boolean).join(', '))}
      {record && w.about('')}
      {record ? <a href={visit.href(record.path)}>{record.name}</a> : '.'}{' '}
      {note && <small class="muted">({note})</small>}
    </>
  );
}

/** The stored values, for whoever compares them with a checkpoint or a file. */
function StoredValues({ visit, row }: RowProps): VNode {
  const w = inLang(journalWords, visit.lang);
  return (
    <details class="journal-values">
      <summary>
        {w.rank} {String(row.seq)}
      </summary>
      <dl class="facts" data-narrow="yes">
        {!isWithheld(row) && (
          <>
            <Fact term={w.author}>
              <code>{row.authorId.slice(0, 8)}</code>
            </Fact>
            <Fact term={w.mandate}>
              {row.mandateId ? <code>{row.mandateId.slice(0, 8)}</code> : w.noMandate}
            </Fact>
          </>
        )}
        {!row.isPrivate && !row.closedDebate && (
          <Fact term={w.act}>
            <code>{row.event}</code>
          </Fact>
        )}
        {!row.isPrivate && (
          <Fact term={w.subject}>
            <a href={visit.href(`/journal?sujet=${encodeURIComponent(row.subject)}`)}>
              <code>{row.subject}</code>
            </a>
          </Fact>
        )}
        <Fact term={w.hash}>
          <code class="hash" title={row.hash}>
            {row.hash.slice(0, 12)}
          </code>
        </Fact>
      </dl>
    </details>
  );
}

export function EntryTable(props: { visit: Visit; rows: readonly JournalRow[] } & Named): VNode {
  const { visit, rows, ...named } = props;
  const w = inLang(journalWords, visit.lang);
  return (
    <div class="journal">
      <DataTable
        caption={w.title}
        hideCaption
        dense
        scroll
        rows={rows}
        columns={[
          { head: w.act, cell: (row) => <Sentence visit={visit} row={row} {...named} /> },
          {
            head: w.when,
            cell: ({ at }) => <time datetime={at.toISOString()}>{formatInstant(at, visit.lang)}</time>,
          },
          { head: w.details, cell: (row) => <StoredValues visit={visit} row={row} /> },
        ]}
      />
    </div>
  );
}

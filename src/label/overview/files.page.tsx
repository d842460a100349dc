import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { present } from '#kit/base/result.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { pageLinks } from '#kit/ui/paged.tsx';
import { personName } from '#people/public.ts';
import { candidatureConflicts, type TeamConflicts } from '../candidatures/membership.queries.ts';
import { OfficeLink } from '../candidatures/navigation.component.tsx';
import { expectedSentence, expectedWords } from '../candidatures/progress.messages.ts';
import type { FileNow } from '../candidatures/progress.queries.ts';
import { stateNames } from '../core/messages.ts';
import { instructionWords } from '../core/office.messages.ts';
import { mayInstruct } from '../core/office.permissions.ts';
import { FileBadges } from '../examination/desk.component.tsx';
import { type WaitingSummary, waitingSummaries } from '../opening/summary.queries.ts';
import { waveRehearsed } from '../rehearsal/queries.ts';
import { WaveRehearsal } from '../rehearsal/wave.page.tsx';
import {
  type FileFilters,
  filedStates,
  fileListAddress,
  fileSorts,
  readFileFilters,
} from './file-filters.rules.ts';
import { filesPerPage, listFiles } from './files.queries.ts';

export interface FileTableProps {
  readonly visit: Visit;
  readonly files: readonly FileNow[];
  readonly filters: FileFilters;
  readonly conflicts: TeamConflicts;
  readonly names: ReadonlyMap<string, string | null>;
}

/** The filed candidatures, one line each: where, since when, who follows it, what is expected and of whom. */
export function FileTable({ visit, files, filters, names, conflicts }: FileTableProps) {
  const w = inLang(instructionWords, visit.lang);
  return (
    <DataTable
      caption={w.title}
      hideCaption
      id="files"
      rows={files}
      columns={[
        {
          head: w.file,
          cell: (file) => (
            <>
              <OfficeLink
                visit={visit}
                path={`/instruction/${file.slug}`}
                title={file.title}
                conflict={conflicts.get(file.slug)}
              />
              {file.carrier !== '' && <p class="muted">{file.carrier}</p>}
            </>
          ),
        },
        {
          head: w.state,
          cell: (file) => (
            <>
              <FileBadges visit={visit} file={file} />
              <p class="muted">
                {file.since === null ? w.sinceUnknown : w.since(formatDay(file.since, visit.lang))}
              </p>
            </>
          ),
        },
        { head: w.expected, cell: (file) => <Expected visit={visit} file={file} /> },
        {
          head: w.contact,
          cell: (file) => <Contact visit={visit} file={file} filters={filters} names={names} />,
        },
        { head: w.open, cell: (file) => formatNumber(file.open, visit.lang) },
      ]}
    />
  );
}

function Expected({ visit, file }: { visit: Visit; file: FileNow }) {
  if (file.expected.length === 0) return <>{expectedWords.nothing[visit.lang]}</>;
  return file.expected.map((one) => {
    const sentence = expectedSentence(one, visit.lang);
    return <p key={one.act}>{(one.days ?? 0) < 0 ? <strong>{sentence}</strong> : sentence}</p>;
  });
}

function Contact({
  visit,
  file,
  filters,
  names,
}: Omit<FileTableProps, 'files' | 'conflicts'> & { file: FileNow }) {
  const w = inLang(instructionWords, visit.lang);
  const { contactId } = file;
  if (contactId === null) return <span class="unknown">{w.noContact}</span>;
  return (
    <a href={visit.href(fileListAddress({ ...filters, contact: contactId, page: 1 }))}>
      {names.get(contactId) ?? w.erased}
    </a>
  );
}

type Props = { readonly visit: Visit; readonly summaries: readonly WaitingSummary[] };

/** A summary has no desk yet: it is listed apart from the files, and leads to where it is read and answered. */
export function WaitingSummaries({ visit, summaries }: Props) {
  const { lang } = visit;
  const w = inLang(instructionWords, lang);
  if (summaries.length === 0) return null;
  return (
    <section aria-labelledby="summaries">
      <h2 id="summaries">{w.summaries}</h2>
      <ul>
        {summaries.map(({ slug, title, at }) => (
          <li key={slug}>
            <a href={visit.href(`/candidatures/${slug}/synthese`)}>{title[lang]}</a>,{' '}
            {w.summaryReceived(formatDay(at, lang))}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** GET /instruction?q=&etat=&interlocuteur=&retard=&tri=&page=: every filed candidature, for the office and whoever decides. */
export const showFiles: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(instructionWords, lang);
  const filters = readFileFilters(visit.url.searchParams);
  const { files, total } = await listFiles(
    ctx,
    filters,
    present(visit.viewer.personId, 'the gate lets nobody else in'),
  );
  const names = await personName(
    ctx,
    files.flatMap((one) => one.contactId ?? []),
  );
  const conflicts = await candidatureConflicts(ctx, visit.viewer);
  return page(visit, {
    title: w.title,
    headers: { 'cache-control': 'private, no-store' },
    body: (
      <>
        <header class="page-head">
          <h1>{w.title}</h1>
          <p class="lead">{w.lead}</p>
        </header>
        <WaitingSummaries
          visit={visit}
          summaries={(await waitingSummaries(ctx)).filter((one) => !conflicts.has(one.slug))}
        />
        <Filters visit={visit} filters={filters} names={names} />
        {files.length === 0 ? (
          <div class="empty">
            <h2>{w.none}</h2>
            <p>{w.noneHint}</p>
            <p>
              <a href={visit.href('/instruction')}>{w.all}</a>
            </p>
          </div>
        ) : (
          <>
            <p class="results-count">{w.count(formatNumber(total, lang), total > 1)}</p>
            <FileTable visit={visit} files={files} conflicts={conflicts} filters={filters} names={names} />
            {pageLinks(visit, total, { label: w.title, size: filesPerPage })}
          </>
        )}
        {visit.site.demo && visit.site.example && mayInstruct(visit.viewer) && (
          <WaveRehearsal visit={visit} rehearsed={await waveRehearsed(ctx)} />
        )}
      </>
    ),
  });
};

type FilterProps = { readonly visit: Visit; readonly filters: FileFilters };

function Filters({ visit, filters, names }: FilterProps & { names: ReadonlyMap<string, string | null> }) {
  const { lang } = visit;
  const w = inLang(instructionWords, lang);
  const { state, contact, late, q, sort } = filters;
  const person = contact === null || contact === 'me' || contact === 'nobody' ? null : contact;
  const contacts = [
    ['', w.anyContact, contact === null],
    ['moi', w.mine, contact === 'me'],
    ['personne', w.nobody, contact === 'nobody'],
    ...(person === null ? [] : [[person, names.get(person) ?? w.thisPerson, true] as const]),
  ] as const;
  const states = filedStates.map((one) => [one, stateNames[one][lang], one === state] as const);
  const sorts = fileSorts.map((one) => [one, w[one], one === sort] as const);
  return (
    <form class="stack" method="get" action={visit.href('/instruction')} aria-label={w.title}>
      <div class="search-box">
        <div class="field">
          <label for="q">{w.search}</label>
          <input id="q" name="q" type="search" maxlength={100} value={q} />
        </div>
        <Select name="etat" label={w.state} choices={[['', w.anyState, state === null], ...states]} />
        <Select name="interlocuteur" label={w.contact} choices={contacts} />
        <Select name="tri" label={w.sort} choices={sorts} />
      </div>
      <div class="row">
        <div class="choice">
          <input type="checkbox" id="retard" name="retard" value="oui" checked={late !== null} />
          <label for="retard">{w.lateOnly}</label>
        </div>
        <button class="button" type="submit">
          {w.show}
        </button>
      </div>
    </form>
  );
}

type SelectProps = {
  readonly name: string;
  readonly label: string;
  readonly choices: readonly (readonly [value: string, label: string, chosen: boolean])[];
};

function Select({ name, label, choices }: SelectProps) {
  return (
    <div class="field">
      <label for={name}>{label}</label>
      <select id={name} name={name}>
        {choices.map(([value, text, chosen]) => (
          <option key={value} value={value} selected={chosen}>
            {text}
          </option>
        ))}
      </select>
    </div>
  );
}

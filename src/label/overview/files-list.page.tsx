import type { VNode } from 'preact';
import { deskList } from '#intake/parts.tsx';
import type { DeskList } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { present } from '#kit/base/result.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { type Condition, isOneOf } from '#kit/lists/filters.ts';
import {
  type ChoiceFilter,
  dataColumns,
  type List,
  type ListColumn,
  type Recipient,
  type RowReader,
  type Slice,
} from '#kit/lists/list.ts';
import { queryParameters, readQuery } from '#kit/lists/query.ts';
import { readFiltered } from '#kit/lists/rows.ts';
import { meaningsOfTones, stateChoices } from '#kit/lists/states.ts';
import { sortedRows } from '#kit/lists/values.ts';
import { addressesByOrganisation, personName } from '#people/public.ts';
import { listCalls } from '../call/calls/queries.ts';
import { FileBadges } from '../candidature/candidatures/desk.component.tsx';
import { candidatureConflicts, type TeamConflicts } from '../candidature/candidatures/membership.queries.ts';
import { OfficeLink } from '../candidature/candidatures/navigation.component.tsx';
import { lastOpinions } from '../candidature/candidatures/opinions.queries.ts';
import { expectedSentence, expectedWords } from '../candidature/candidatures/progress.messages.ts';
import type { FileNow } from '../candidature/candidatures/progress.queries.ts';
import { stepActions } from '../candidature/candidatures/selection.component.ts';
import type { PlanSums } from '../candidature/plan/sums.rules.ts';
import { labelRequestWords } from '../core/label-request.messages.ts';
import { labelWords, stateNames, stateTones } from '../core/messages.ts';
import { instructionWords } from '../core/office.messages.ts';
import { officePermissions } from '../core/office.permissions.ts';
import { requestExportNames } from '../examination/scoring/export-names.rules.ts';
import { labelColumn, requestColumns } from '../examination/scoring/request-columns.component.tsx';
import { depositedPlanSums } from './answers.queries.ts';
import { fileExportNames } from './export-names.rules.ts';
import {
  type FileFilters,
  filedStates,
  fileListAddress,
  fileSorts,
  readFileFilters,
} from './file-filters.rules.ts';
import { filedLabels } from './filed-labels.queries.ts';
import { fileContactIds, filedByCall, listFiles } from './files.queries.ts';
import { labelDesk } from './files-desk.component.ts';
import { depositSheets } from './files-sheets.component.ts';
import { planColumns } from './plan-columns.component.ts';

export interface FileRow extends FileNow {
  readonly contactName: string | null;
}

/** The filed candidatures: where each stands, since when, who follows it, what is expected and of whom. */
export async function filesList(visit: Visit): Promise<DeskList<FileRow>> {
  const { ctx, lang, viewer } = visit;
  const w = inLang(instructionWords, lang);
  const filters = readFileFilters(visit.url.searchParams);
  const conflicts = await candidatureConflicts(ctx, viewer);
  const keeps = mayWithAny(viewer, officePermissions, 'instruction.keep');
  const me = present(viewer.personId, 'the gate lets nobody else in');
  const { requests, granted } = await filedLabels(ctx);
  const opinions = await lastOpinions(ctx);
  const plans = await depositedPlanSums(ctx);
  const sumsOf = (file: FileRow): PlanSums | undefined =>
    conflicts.has(file.slug) ? undefined : plans.get(file.id);
  const own: List<FileRow> = {
    path: '/instruction',
    title: w.title,
    fileName: lang === 'fr' ? 'candidatures' : 'applications',
    exportNames: { ...fileExportNames, ...requestExportNames },
    count: (count) => w.count(formatNumber(count, lang), count > 1),
    rows: (slice) => readListed(visit, list, me, slice),
    key: (file) => file.slug,
    name: (file) => file.title[lang],
    columns: [
      ...columnsOf(visit, filters, conflicts),
      ...requestColumns<FileRow>(lang, { requests, opinions }, (file) => !conflicts.has(file.slug)),
      labelColumn({ id: 'label-attribue', head: labelRequestWords.granted[lang] }, granted, lang),
      ...(plans.size > 0 ? planColumns(lang, sumsOf) : []),
    ],
    // A team reads its opinion only with the decision.
    notMerged: ['avis-comite'],
    filters: [...(await filtersOf(visit, me)), await callFilter(visit)],
    sortedBy: 'echeance',
    empty: { title: w.none, text: w.noneHint, action: { path: '/appels', label: w.seeCalls } },
    actions: [
      ...(keeps ? [{ path: '/instruction/selection/affectation', label: w.changeContact }] : []),
      ...stepActions(visit, ['presentation', 'avis', 'decision']),
      ...stepActions(visit, mayWithAny(viewer, officePermissions, 'decision.take') ? ['signature'] : []),
    ],
    recipients: keeps && ((files) => teamLeads(visit, files, conflicts)),
  };
  const options = { reads: true, examines: keeps, hidesCompleteness: true };
  const desk = await labelDesk(visit, conflicts);
  const sheets = depositSheets(visit, own, desk.mayRead);
  const list: DeskList<FileRow> = deskList<FileRow>(visit, { ...own, sheets }, desk, options);
  return list;
}

const sqlFilters = ['etat', 'interlocuteur', 'retard'];

/** SQL reads one page. A filter or an order that it does not know, such as an answer's, is applied to all the rows that it keeps. */
async function readListed(
  visit: Visit,
  list: List<FileRow>,
  me: string,
  slice: Slice | null,
): ReturnType<RowReader<FileRow>> {
  const query = readQuery(list, visit.url.searchParams, visit.lang);
  const withClosed = query.conditions.some(
    ({ filter, oneOf }) => filter.id === 'appel' || (filter.id === 'etat' && oneOf.includes('closed')),
  );
  const isInSql = (one: Condition<FileRow>): boolean =>
    sqlFilters.includes(one.filter.id) && isOneOf(one) && one.oneOf.length === 1;
  const read: RowReader<FileRow> = (wanted) =>
    readFiltered(query, wanted, isInSql, (conditions, part) => {
      const applied = readFileFilters(new URLSearchParams(queryParameters({ ...query, conditions })));
      return readFileRows(visit, { ...applied, withClosed }, me, part);
    });
  const { sort } = query;
  const column = dataColumns(list).find(({ id }) => id === sort?.id && !fileSorts.some((one) => one === id));
  if (!sort || !column) return read(slice);
  const rows = sortedRows((await read(null)).rows, column, sort.descending, visit.lang);
  return { rows: slice ? rows.slice(slice.offset, slice.offset + slice.limit) : rows, total: rows.length };
}

async function readFileRows(
  { ctx, lang }: Visit,
  filters: FileFilters,
  me: string,
  slice: Slice | null,
): ReturnType<RowReader<FileRow>> {
  const { files, total } = await listFiles(ctx, filters, me, slice);
  const names = await personName(
    ctx,
    files.flatMap((one) => one.contactId ?? []),
  );
  const erased = instructionWords.erased[lang];
  const rows = files.map((file) => ({
    ...file,
    contactName: file.contactId === null ? null : (names.get(file.contactId) ?? erased),
  }));
  return { rows, total };
}

function columnsOf(visit: Visit, filters: FileFilters, conflicts: TeamConflicts): ListColumn<FileRow>[] {
  const { lang } = visit;
  const w = inLang(instructionWords, lang);
  return [
    {
      type: 'text',
      id: 'nom',
      head: w.file,
      value: (file) => file.title[lang],
      cell: (file) => (
        <>
          <OfficeLink
            visit={visit}
            path={`/instruction/${file.slug}`}
            title={file.title}
            conflict={conflicts.get(file.slug)}
          />
          {file.carrier !== '' && <p class="cell-note">{file.carrier}</p>}
        </>
      ),
    },
    {
      type: 'text',
      id: 'porteur',
      head: w.carrier,
      value: (file) => file.carrier || null,
      exportOnly: true,
      sortable: false,
    },
    {
      type: 'choice',
      id: 'etat',
      head: w.state,
      value: (file) => file.state,
      choices: stateChoices(inLang(stateNames, lang), meaningsOfTones(stateTones), filedStates).map(
        (one) => ({
          ...one,
          label: one.label.replace(/^./, (first) => first.toUpperCase()),
        }),
      ),
      cell: (file) => <FileBadges visit={visit} file={file} />,
      filter: true,
    },
    { type: 'date', id: 'depuis', head: w.sinceHead, value: (file) => file.since && civilDay(file.since) },
    {
      type: 'text',
      id: 'echeance',
      head: w.expected,
      value: (file) => file.expected.map((one) => expectedSentence(one, lang)).join(' ') || null,
      cell: (file) => <Expected visit={visit} file={file} />,
    },
    {
      type: 'date',
      id: 'pour-le',
      head: w.dueOn,
      value: (file) => file.expected.flatMap((one) => one.due ?? []).sort()[0] ?? null,
      exportOnly: true,
      sortable: false,
    },
    {
      type: 'text',
      id: 'interlocuteur',
      head: w.contact,
      value: (file) => file.contactName,
      cell: ({ contactId, contactName }) =>
        contactId === null ? (
          <span class="unknown">{w.noContact}</span>
        ) : (
          <a href={visit.href(fileListAddress({ ...filters, contact: contactId }))}>{contactName}</a>
        ),
      sortable: false,
    },
    { type: 'number', id: 'demandes', head: w.open, value: (file) => file.open },
  ];
}

async function filtersOf({ ctx, lang, url }: Visit, me: string): Promise<ChoiceFilter<FileRow>[]> {
  const w = inLang(instructionWords, lang);
  const today = civilDay(ctx.now());
  const names = await personName(ctx, await fileContactIds(ctx));
  const asked = url.searchParams.getAll('interlocuteur').filter(isId);
  const contacts: Choice[] = [
    { value: 'moi', label: w.mine },
    { value: 'personne', label: w.nobody },
    ...[...new Set([...names.keys(), ...asked])].map((id) => ({
      value: id,
      label: names.get(id) ?? w.thisPerson,
      parent: id === me ? 'moi' : null,
    })),
  ];
  const isLate = (file: FileRow): boolean => file.expected.some((one) => (one.due ?? today) < today);
  return [
    {
      id: 'interlocuteur',
      label: w.contact,
      filter: true,
      choices: contacts,
      values: (file) => [file.contactId ?? 'personne'],
    },
    {
      id: 'retard',
      label: w.dueOn,
      filter: true,
      groupable: false,
      choices: [{ value: 'oui', label: w.lateOnly }],
      values: (file) => (isLate(file) ? ['oui'] : []),
    },
  ];
}

async function callFilter({ ctx, lang }: Visit): Promise<ChoiceFilter<FileRow>> {
  const slugOf = new Map([...(await filedByCall(ctx))].flatMap(([slug, ids]) => ids.map((id) => [id, slug])));
  return {
    id: 'appel',
    label: labelWords.call[lang],
    choices: (await listCalls(ctx)).map(({ slug, name }) => ({ value: slug, label: name[lang] })),
    values: (file) => [slugOf.get(file.id) ?? ''],
  };
}

function Expected({ visit, file }: { visit: Visit; file: FileNow }): VNode {
  if (file.expected.length === 0) return <>{expectedWords.nothing[visit.lang]}</>;
  return (
    <>
      {file.expected.map((one) => {
        const sentence = expectedSentence(one, visit.lang);
        return <p key={one.act}>{(one.days ?? 0) < 0 ? <strong>{sentence}</strong> : sentence}</p>;
      })}
    </>
  );
}

async function teamLeads(
  { ctx, lang }: Visit,
  files: readonly FileNow[],
  conflicts: TeamConflicts,
): Promise<Recipient[]> {
  const addresses = await addressesByOrganisation(
    ctx,
    files.map((one) => one.organisationId),
    ['territory_lead'],
  );
  return files.map((file) => {
    const conflict = conflicts.get(file.slug);
    return {
      name: file.title[lang],
      organisation: file.carrier || null,
      addresses: addresses.get(file.organisationId) ?? [],
      excluded: conflict && conflictOfInterest(conflict)[lang],
    };
  });
}

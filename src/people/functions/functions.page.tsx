import { inLang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import { type ActPage, type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { listOrganisations, type Organisation } from '../core/organisations.queries.ts';
import { functionNames, type InstitutionalFunction } from '../core/roles.rules.ts';
import { mandateWords } from '../mandates/messages.ts';
import { organisationChoices } from '../mandates/organisations.component.ts';
import { removeEntry, type SourcedEntry, saveEntry } from './actions.ts';
import { functionRefusals, functionWords } from './messages.ts';
import { type FunctionHeld, listFunctions, listPublicRoles, type PublicRole } from './queries.ts';

/** GET /mandats/fonctions: what the programme page says of institutions and people, each entry linked to its form. */
export const showFunctions: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(functionWords, lang);
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    actions: [
      { path: '/mandats/fonctions/nouvelle', label: w.addFunction, main: true },
      { path: '/mandats/roles-publics/nouveau', label: w.addRole },
    ],
    body: (
      <>
        <DataTable
          caption={w.functions}
          empty={w.noFunction}
          rows={await listFunctions(ctx)}
          columns={[
            {
              head: w.function,
              cell: (row) => (
                <a href={visit.href(`/mandats/fonctions/${row.id}`)}>
                  {row.organisation.name} {functionNames[row.function][lang]} {row.of?.name}
                </a>
              ),
            },
            { head: w.source, cell: (row) => row.source.title },
          ]}
        />
        <DataTable
          caption={w.roles}
          empty={w.noRole}
          rows={await listPublicRoles(ctx)}
          columns={[
            {
              head: w.roleTitle,
              cell: (row) => (
                <a href={visit.href(`/mandats/roles-publics/${row.id}`)}>
                  {row.personName}, {row.title[lang]}
                </a>
              ),
            },
            { head: w.source, cell: (row) => row.source.title },
          ]}
        />
      </>
    ),
  });
};

interface Loaded<Entry = FunctionHeld | PublicRole> {
  readonly organisations: readonly Organisation[];
  readonly all: readonly Entry[];
  /** Null when adding. */
  readonly entry: Entry | null;
}

type Reader = FormReader<keyof typeof functionRefusals>;

const towardsAnother: readonly InstitutionalFunction[] = ['coordinated', 'hosts', 'carries'];

/** /mandats/fonctions/nouvelle and /mandats/fonctions/:id. */
export const functionForm: ActScreens = actScreens({
  refusals: functionRefusals,
  load: async (visit) => load(visit, await listFunctions(visit.ctx)),
  page: (visit, loaded) => {
    const w = inLang(functionWords, visit.lang);
    const { entry, organisations } = loaded;
    return entryPage(visit, loaded, {
      title: entry ? w.editFunction : w.addFunction,
      questions: [
        {
          kind: 'choice',
          name: 'function',
          label: w.function,
          choices: choicesOf(inLang(functionNames, visit.lang)),
        },
        {
          kind: 'picker',
          name: 'of',
          label: w.of,
          hint: w.ofHint,
          optional: true,
          choices: organisationChoices(organisations, visit.lang),
        },
      ],
      values: { function: entry?.function ?? '', of: idOf(loaded, entry?.of?.slug) },
    });
  },
  act: async (visit, loaded, { form, once }) => {
    const read: Reader = new FormReader(form);
    if (loaded.entry && read.has('remove')) return removeEntry(visit.ctx, 'function', loaded.entry.id);
    const entry = readEntry(visit, loaded, read);
    const held = read.choice('function', Object.keys(functionNames) as InstitutionalFunction[]);
    const other = read.has('of') ? readOrganisation(loaded, read, 'of') : null;
    const needsOther = towardsAnother.includes(held);
    if (needsOther && (other === null || other === entry.organisationId)) read.object('of', 'OTHER_NEEDED');
    if (!needsOther && other !== null && read.sound('function')) read.object('of', 'OTHER_UNUSED');
    const given = read.result({ ...entry, function: held, ofOrganisationId: other });
    return given.ok ? saveEntry(visit.ctx, given.value, once) : given;
  },
});

/** /mandats/roles-publics/nouveau and /mandats/roles-publics/:id. */
export const publicRoleForm: ActScreens = actScreens({
  refusals: functionRefusals,
  load: async (visit) => load(visit, await listPublicRoles(visit.ctx)),
  page: (visit, loaded) => {
    const w = inLang(functionWords, visit.lang);
    const { entry } = loaded;
    const { fr, en } = entry?.title ?? { fr: '', en: '' };
    return entryPage(visit, loaded, {
      title: entry ? w.editRole : w.addRole,
      questions: [
        { kind: 'text', name: 'name', label: mandateWords.name[visit.lang] },
        { kind: 'said', name: 'title', label: w.roleTitle },
        { kind: 'date', name: 'attested', label: w.attested, hint: w.dateHint, optional: true },
      ],
      values: {
        name: entry?.personName ?? '',
        titleFr: fr,
        titleEn: en === fr ? '' : en,
        attested: entry?.attested ?? '',
      },
    });
  },
  act: async (visit, loaded, { form, once }) => {
    const read: Reader = new FormReader(form);
    if (loaded.entry && read.has('remove')) return removeEntry(visit.ctx, 'public_role', loaded.entry.id);
    const name = read.text('name', 200);
    const given = read.result({
      name,
      personId: loaded.all.find((one) => one.personName === name)?.personId ?? newId(visit.ctx.now()),
      title: read.said('title'),
      attested: readDate(read, 'attested'),
      ...readEntry(visit, loaded, read),
    });
    return given.ok ? saveEntry(visit.ctx, given.value, once) : given;
  },
});

async function load<Entry extends { id: string }>(
  visit: Visit,
  all: readonly Entry[],
): Promise<Loaded<Entry>> {
  const id = visit.params['id'];
  const organisations = (await listOrganisations(visit.ctx)).filter((one) => one.kind !== 'instance');
  return { all, organisations, entry: id === undefined ? null : found(all.find((one) => one.id === id)) };
}

function idOf({ organisations }: Loaded, slug: string | undefined): string {
  return organisations.find((one) => one.slug === slug)?.id ?? '';
}

/** Adds the questions that both forms ask: organisation, dates and source. */
function entryPage(
  { lang }: Visit,
  loaded: Loaded,
  own: Pick<ActPage, 'title' | 'questions' | 'values'>,
): ActPage {
  const w = inLang(functionWords, lang);
  const { entry } = loaded;
  const removal: Question[] = entry ? [{ kind: 'tick', name: 'remove', label: w.remove }] : [];
  return {
    title: own.title,
    lead: w.lead,
    button: mandateWords.save[lang],
    crumbs: [{ path: '/mandats/fonctions', label: w.title }],
    questions: [
      {
        kind: 'picker',
        name: 'organisation',
        label: mandateWords.organisation[lang],
        choices: organisationChoices(loaded.organisations, lang),
      },
      ...(own.questions ?? []),
      { kind: 'date', name: 'starts', label: w.starts, hint: w.dateHint, optional: true },
      { kind: 'date', name: 'ends', label: w.ends, optional: true },
      { kind: 'text', name: 'source', label: w.source },
      { kind: 'text', name: 'url', label: w.url, hint: w.urlHint, optional: true },
      { kind: 'choice', name: 'mark', label: w.mark, choices: choicesOf(w.marks) },
      ...removal,
    ],
    values: { mark: 'S' },
    saved: entry
      ? {
          ...own.values,
          organisation: idOf(loaded, entry.organisation.slug),
          starts: entry.starts ?? '',
          ends: entry.ends ?? '',
          source: entry.source.title,
          url: entry.source.url,
          mark: entry.source.mark,
        }
      : undefined,
  };
}

function readEntry(visit: Visit, loaded: Loaded, read: Reader): SourcedEntry {
  const organisationId = readOrganisation(loaded, read, 'organisation');
  const [starts, ends] = [readDate(read, 'starts'), readDate(read, 'ends')];
  // Compared at the precision of the end: what starts in 2026-06 may end in 2026.
  if (starts && ends && read.sound('starts') && ends < starts.slice(0, ends.length))
    read.object('ends', 'END_BEFORE_START');
  const title = read.text('source');
  const url = read.has('url') ? read.text('url', 2000) : '';
  if (url !== '' && !(/^https?:\/\//i.test(url) && URL.canParse(url))) read.object('url', 'URL_INVALID');
  const source = { title, url, mark: read.choice('mark', ['S', 'P', 'I', '?']) };
  return { id: loaded.entry?.id ?? newId(visit.ctx.now()), organisationId, starts, ends, source };
}

function readOrganisation({ organisations }: Loaded, read: Reader, field: string): string {
  const ids = organisations.map((one) => one.id);
  return read.choice(field, ids);
}

function readDate(read: Reader, field: string): string | null {
  const date = read.optional('text', field);
  if (date !== null && !isPartialDate(date)) read.object(field, 'DATE_INVALID');
  return date;
}

import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type ZipEntry, zipStream } from '#kit/files/zip-stream.ts';
import { type Batches, csvChunks, inBatches, readAhead } from '#kit/formats/csv-stream.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import type { Visit } from '#kit/http/visit.ts';
import { startStep, withProgress } from '#kit/jobs/export-progress.ts';
import { progressField } from '#kit/jobs/job-request.ts';
import { takeTurn } from '#kit/jobs/progress.ts';
import { exportList } from '#kit/lists/export.ts';
import type { List } from '#kit/lists/list.ts';
import { actorsWithLinks } from '#register/actors/actors/links.queries.ts';
import { factHeads, factLines } from '#register/actors/company-facts/export.rules.ts';
import { companiesById } from '#register/actors/company-facts/facts.queries.ts';
import type { ActorRelation } from '#register/actors/core/actor.rules.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { territoryUrl } from '#register/actors/core/territory.page.ts';
import { teamReader } from '#register/actors/core/visibility.queries.ts';
import type { Audience } from '#register/actors/figures/data/figures.queries.ts';
import { figureFileColumns } from '#register/actors/figures/export.rules.ts';
import {
  hasRowsIn,
  listedActorsWith,
  type NamedHolder,
  teamFigureBatches,
} from '#register/actors/figures/figures.queries.ts';
import { actorLogos } from '#register/actors/logos/queries.ts';
import { relationFileColumns, teamCells } from '#register/actors/model/export-columns.rules.ts';
import { readTeam } from '#register/community/contacts/follow-up.queries.ts';
import { contactList } from '#register/community/contacts/list.page.tsx';
import { notedActorIds, readNotes } from '#register/community/contacts/queries.ts';
import { listOf as memberList } from '#register/community/memberships/list.page.tsx';
import { readMemberships } from '#register/community/memberships/queries.ts';
import { exportedIntroductions } from '#register/for-companies/introductions/list.page.tsx';
import { submissionList } from '#register/for-companies/submissions/queue.page.tsx';
import { answerList } from '#register/for-companies/survey/answers.page.tsx';
import { readCampaigns } from '#register/for-companies/survey/queries.ts';
import { listOfFindings } from '#register/imports/discovery/list.page.tsx';
import { readProposals } from '#register/imports/discovery/queries.ts';
import { relationBatches } from '#register/observatory/open-data/batches.queries.ts';
import { archivedActors } from '#register/team-table/editing/queries.ts';
import { actorTable } from '#register/team-table/table/list.page.tsx';
import { recordDownload } from './actions.ts';
import { archivedTable } from './archives.page.ts';
import { declaredFiles } from './declared.page.ts';
import { downloadWords } from './messages.ts';
import {
  archivedRelations,
  archivedWithFacts,
  citedSources,
  importedFiles,
  siteColumns,
  sourceColumns,
  territorySites,
} from './queries.ts';

type Cells = readonly (string | null)[];

function csv<Row>(
  name: string,
  heads: readonly string[],
  batches: Batches<Row>,
  cellsOf: (row: Row) => Cells,
): ZipEntry {
  return { path: name.split('/'), content: streamOf(csvChunks(heads, batches, cellsOf)) };
}

function plainCsv(name: string, heads: readonly string[], batches: Batches<Cells>): ZipEntry {
  return csv(name, heads, batches, (cells) => cells);
}

function relationsFile(visit: Visit, name: string, batches: Batches<ActorRelation>): ZipEntry {
  const [heads, url] = [relationFileColumns.map((one) => one.name), territoryUrl(visit)];
  return csv(name, heads, batches, (row) => teamCells(relationFileColumns, row, url));
}

function figuresFile(visit: Visit, name: string, actors: readonly NamedHolder[]): ZipEntry {
  const [heads, url] = [figureFileColumns.map((one) => one.name), territoryUrl(visit)];
  const batches = teamFigureBatches(visit.ctx, actors);
  return csv(name, heads, batches, (row) => teamCells(figureFileColumns, row, url));
}

/** `ids` are in the order of their names. */
function factsFile({ ctx }: Visit, name: string, ids: readonly string[], audience: Audience): ZipEntry {
  async function* lines(): AsyncGenerator<Cells[]> {
    for await (const some of withProgress(ctx, ids.length, inBatches(ids, 500)))
      yield factLines(await companiesById(ctx, some, audience), 'team');
  }
  return plainCsv(name, factHeads, lines());
}

async function notesFile({ ctx }: Visit): Promise<ZipEntry> {
  const team = new Map((await readTeam(ctx)).map((one) => [one.id, one.name]));
  const notes = readAhead(await notedActorIds(ctx), (some) => readNotes(ctx, some));
  return csv(
    'notes.csv',
    ['actor', 'actor_name', 'date', 'note', 'due_on', 'owner', 'done_on'],
    notes,
    (one) => [
      ...[one.slug, one.actorName, one.notedOn, one.body],
      ...[one.dueOn, team.get(one.ownerId ?? '') ?? null, one.doneOn],
    ],
  );
}

async function workbook<Row>(visit: Visit, list: List<Row>): Promise<ZipEntry> {
  return { path: [`${list.fileName}.xlsx`], content: (await exportList(visit, list, 'xlsx')).body };
}

async function* logoFiles(
  { ctx }: Visit,
  folder: readonly string[],
  actors: readonly { readonly slug: string }[],
): AsyncGenerator<ZipEntry> {
  const slugs = actors.map((one) => one.slug);
  for (const [slug, { sha256 }] of await actorLogos(ctx, slugs, { withArchived: true }))
    yield { path: [...folder, `${slug}.png`], content: await ctx.files.get(sha256) };
}

async function* archiveFiles(visit: Visit): AsyncGenerator<ZipEntry> {
  const { ctx } = visit;
  const archived = await archivedActors(ctx);
  yield workbook(visit, await archivedTable(visit, archived));
  if (archived.length === 0) return;
  yield relationsFile(visit, 'archives/relations.csv', archivedRelations(ctx));
  yield figuresFile(visit, 'archives/chiffres.csv', archived);
  const ids = await archivedWithFacts(ctx);
  yield factsFile(visit, 'archives/faits.csv', ids, 'team');
  yield factsFile(visit, 'archives/faits-publics.csv', ids, 'public');
  yield* logoFiles(visit, ['archives', 'logos'], archived);
}

async function* otherWorkbooks(visit: Visit): AsyncGenerator<ZipEntry> {
  const { ctx } = visit;
  yield workbook(visit, await contactList(visit));
  const memberships = await readMemberships(ctx);
  if (memberships.length > 0) yield workbook(visit, memberList(visit, memberships));
  yield workbook(visit, await submissionList(visit));
  const findings = await readProposals(ctx);
  if (findings.length > 0) yield workbook(visit, listOfFindings(visit, findings));
  yield workbook(visit, await exportedIntroductions(visit));
  for (const campaign of await readCampaigns(ctx)) yield workbook(visit, await answerList(visit, campaign));
}

/** The steps are percentages of the bar, by each part's usual share of the time. */
export async function* registerFiles(visit: Visit): AsyncGenerator<ZipEntry> {
  const { ctx } = visit;
  startStep(ctx, 0, 60);
  yield workbook(visit, await actorTable(visit));
  startStep(ctx, 60, 65);
  yield* archiveFiles(visit);
  startStep(ctx, 65, 75);
  yield* otherWorkbooks(visit);
  yield notesFile(visit);
  startStep(ctx, 75, 80);
  yield relationsFile(visit, 'relations.csv', await relationBatches(ctx));
  const links = (await actorsWithLinks(teamReader(ctx))).flatMap(({ slug, name, links: own }) =>
    own.map((link) => [slug, name, link]),
  );
  if (links.length > 0) yield plainCsv('autres-liens.csv', ['actor', 'actor_name', 'url'], inBatches(links));
  yield plainCsv('implantations.csv', siteColumns, territorySites(ctx));
  startStep(ctx, 80, 85);
  yield figuresFile(visit, 'chiffres.csv', await listedActorsWith(ctx, hasRowsIn('actor_figure')));
  const ids = (await listedActorsWith(ctx, hasRowsIn('actor_figure', 'company_fact'))).map((one) => one.id);
  startStep(ctx, 85, 90);
  yield factsFile(visit, 'faits.csv', ids, 'team');
  startStep(ctx, 90, 95);
  yield factsFile(visit, 'faits-publics.csv', ids, 'public');
  startStep(ctx, 95, 99);
  yield plainCsv('sources.csv', sourceColumns, citedSources(ctx));
  yield* logoFiles(visit, ['logos'], await listedActorsWith(ctx, hasRowsIn('logo')));
  for (const [rank, { name, sha256 }] of (await importedFiles(ctx)).entries())
    yield { path: ['imports', `${rank + 1}-${name}`], content: await ctx.files.get(sha256) };
}

async function* entries(visit: Visit): AsyncGenerator<ZipEntry> {
  const w = inLang(downloadWords, visit.lang);
  const lines = new Set<string>();
  for (const files of declaredFiles(visit.ctx.data))
    for await (const entry of files.write(visit)) {
      lines.add(files.contents[visit.lang]);
      yield entry;
    }
  const contents = [...lines].join('\n');
  yield { path: ['README.txt'], content: `${w.lead}\n\n${contents}\n\n${w.format}\n` };
}

/** /territoire/donnees */
export const downloadForm: ActScreens = actScreens({
  load: ({ ctx, viewer }) => {
    const { id } = found(ctx.territory);
    return found(may(viewer, registerPermissions, 'territory.download', id) ? id : null);
  },
  page: ({ lang }) => {
    const { title, lead, button } = inLang(downloadWords, lang);
    return { title, lead, button, crumbs: [], hidden: progressField, data: { turbo: 'false' } };
  },
  act: async ({ ctx }, id) => {
    await takeTurn(ctx, 'large');
    return recordDownload(ctx, id);
  },
  refusals: {},
  next: (_, visit) => {
    // Without a query, so that no list is filtered.
    const body = zipStream(
      entries({ ...visit, ctx: teamReader(visit.ctx), url: new URL(visit.url.pathname, visit.url) }),
    );
    const response = download(body, `totem-${civilDay(visit.ctx.now())}.zip`, 'application/zip');
    response.headers.set('cache-control', 'private, no-store');
    return response;
  },
});

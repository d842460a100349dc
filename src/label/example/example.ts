import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { listSources, type Source } from '#evidence/public.ts';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { assert, ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import type { Tx } from '#kit/db/database.ts';
import { findScope } from '#people/public.ts';
import { addEdition } from '../call/call-editor/publish.actions.ts';
import type { PublishFault } from '../call/calls/call-file.queries.ts';
import { readCallFile } from '../call/calls/call-file.rules.ts';
import { type Candidature, findCandidature } from '../candidature/candidatures/queries.ts';
import { storeLocalTeam } from '../candidature/plan/team/actions.ts';
import {
  type PastCandidature,
  type PastWaiver,
  storePastCandidature,
  storePastStep,
  storePastWaiver,
} from '../elsewhere/past/actions.ts';
import type { JuryTables } from '../model/jury.tables.ts';
import type { PastStep } from '../model/past-step.rules.ts';
import {
  addRehearsal,
  examplePerson,
  fillRehearsal,
  type Profile,
  type Rehearsal,
} from './candidature.example.ts';
import { addRehearsalNote } from './council-note.example.ts';

const said = z.object({ fr: z.string().min(1), en: z.string().min(1) });
const step = z.object({
  from: z.enum(['advised', 'in_audit']),
  event: z.enum(['labelled', 'refused', 'confirmed']),
  to: z.enum(['labelled_trial', 'refused', 'confirmed']),
  actor: z.literal('state'),
  knownDate: z.string().refine(isPartialDate).nullable(),
  dateWords: said.nullable(),
  basis: said,
  sources: z.array(z.object({ ref: z.string(), mark: z.enum(['S', 'P', 'I', '?']) })).min(1),
  until: z.string().refine(isPartialDate).nullable(),
});
const knownFile = z.object({
  sources: z.record(z.string(), z.object({ name: z.string(), url: z.string().nullable() })),
  candidatures: z.array(
    z.object({
      slug: z.string(),
      title: said,
      about: said,
      kind: z.enum(['metropole', 'thematique']),
      outsideCall: z.boolean(),
      /** Deduced from the names of the territory; none where they do not say it. */
      departments: z.array(z.string()),
      steps: z.array(step).min(1),
    }),
  ),
});
type KnownFile = z.output<typeof knownFile>;

/** The other candidatures of 2014 and 2015, with what sources tell of them and nothing more: who carried them is not known. */
export async function addKnownLabels(tx: Tx, editionId: string, at: Date): Promise<number> {
  const text = await readFile(new URL('../../../example/labels.json', import.meta.url), 'utf8');
  const file = knownFile.parse(JSON.parse(text));
  const organisationId = exampleId('organisation/porteur-non-connu');
  let rows = 0;
  for (const one of file.candidatures)
    rows += await addPastExample(
      tx,
      at,
      { ...one, editionId, organisationId, carrier: '' },
      stepsOf(file, one),
    );
  return rows;
}

/** Stores a past candidature as its form does, under the example's stable ids. Answers the rows added. */
export async function addPastExample(
  tx: Tx,
  at: Date,
  past: Omit<PastCandidature, 'id'>,
  steps: readonly PastStep[],
): Promise<number> {
  const candidatureId = exampleId(`candidature/${past.slug}`);
  await storePastCandidature(tx, at, { ...past, id: candidatureId });
  for (const [rank, one] of steps.entries())
    await storePastStep(
      tx,
      { id: exampleId(`transition/${past.slug}/${rank + 1}`), candidatureId, number: rank + 1 },
      one,
    );
  return 1 + past.departments.length + steps.length;
}

function stepsOf(
  file: KnownFile,
  { steps, outsideCall, kind }: KnownFile['candidatures'][number],
): PastStep[] {
  return steps.map((one) => ({
    ...one,
    sources: one.sources.map(({ ref, mark }) => ({
      ...(file.sources[ref] ?? { name: ref, url: null }),
      mark,
    })),
    details: {
      ...(one.until !== null && { until: one.until }),
      ...(outsideCall && { outsideCall }),
      ...(kind === 'thematique' && { thematic: true }),
    },
  }));
}

/** The shape of `example/candidatures.json`. */
interface ExampleFile {
  readonly calls: readonly string[];
  readonly call: string;
  readonly organisation: string;
  readonly carrier: string;
  readonly waiver: PastWaiver;
  readonly past: Pick<Candidature, 'slug' | 'title' | 'about'> & { readonly steps: readonly PastStep[] };
  readonly rehearsal: Rehearsal;
  readonly councilNote: { readonly council: string; readonly project: string };
  readonly pastMission: { readonly leaderTitle: string; readonly building: string; readonly place: string };
  readonly experts: readonly Profile[];
}

async function addPastTeam(
  tx: Tx,
  slug: string,
  { leaderTitle, building, place }: ExampleFile['pastMission'],
  source: Source | undefined,
): Promise<void> {
  const leader = {
    id: exampleId(`post/${slug}/leader`),
    title: leaderTitle,
    line: '',
    isFilled: true,
    since: null,
    name: null,
    portrait: null,
    isLeader: true,
    source: source ? { name: `${source.publisher}, ${source.title.fr}`, url: source.url } : null,
  };
  await storeLocalTeam(tx, exampleId(`candidature/${slug}`), {
    posts: [leader],
    place: { name: place, squareMetres: null, opening: null, provider: null, picture: null },
    building,
  });
}

async function readShipped(name: string): Promise<unknown> {
  return JSON.parse(await readFile(new URL(`../../../example/${name}.json`, import.meta.url), 'utf8'));
}

/** Loads the example's calls, past candidatures and rehearsal. Answers the rows added, 0 when loaded before. */
export async function loadLabelExample(ctx: Ctx): Promise<number> {
  const loaded = await ctx.db
    .withTables<JuryTables>()
    .selectFrom('label.session')
    .select('id')
    .where('id', '=', exampleId('session/repetition'))
    .executeTakeFirst();
  if (loaded) return 0;
  const file = (await readShipped('candidatures')) as ExampleFile;
  const opened = await findCandidature(ctx, file.rehearsal.slug);
  const rows = opened ? 0 : await addCallsAndCandidatures(ctx, file);
  return rows === null ? 0 : rows + (await fillRehearsal(ctx, file.call, file.rehearsal, file.experts));
}

/** Answers the rows added, or null when the instance already has one of these calls. */
async function addCallsAndCandidatures(ctx: Ctx, file: ExampleFile): Promise<number | null> {
  const lead = await examplePerson(ctx, 'territory-lead');
  const office = await examplePerson(ctx, 'programme-office');
  const calls = await Promise.all(file.calls.map(readShipped));
  const { past, rehearsal, waiver, carrier } = file;
  const organisationId = exampleId(`organisation/${file.organisation}`);
  const territory = await findScope(ctx, 'territory', organisationId);
  const sources = await listSources(territory ? { ...ctx, territory } : ctx);
  const source = sources.find((one) => one.key === rehearsal.commitmentSource);
  const sourceId = source?.id ?? null;
  const editionId = exampleId(`edition/${file.call}/1`);
  const owner = { editionId, organisationId, carrier };
  const done = await record<number, PublishFault>(
    ctx,
    { event: 'example.loaded', subject: 'label/example' },
    async (tx) => {
      const at = ctx.now();
      for (const call of calls.map(readCallFile)) {
        assert(call.ok, 'the shipped call is well formed');
        const added = await addEdition(tx, call.value, {
          id: exampleId(`edition/${call.value.slug}/${call.value.version}`),
          at,
        });
        if (!added.ok) return added;
      }
      let rows = calls.length;
      rows += await addPastExample(tx, at, { ...past, ...owner, departments: [] }, past.steps);
      rows += await addKnownLabels(tx, editionId, at);
      rows += await addRehearsal(tx, at, rehearsal, { ...owner, sourceId, lead, office });
      await addPastTeam(tx, past.slug, file.pastMission, source);
      await addRehearsalNote(tx, file.councilNote);
      for (const { slug } of [past, rehearsal])
        await storePastWaiver(
          tx,
          {
            id: exampleId(`waiver/${slug}/${waiver.item}`),
            candidatureId: exampleId(`candidature/${slug}`),
            at,
          },
          waiver,
        );
      return ok(rows + 2);
    },
  );
  return done.ok ? done.value : null;
}

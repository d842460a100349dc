// Writes the dossier of the example's story. It replaces what the rehearsal's draft borrowed from 2014.
import { readFile } from 'node:fs/promises';
import type { Figure } from '#evidence/public.ts';
import { addCorrection } from '#evidence/writes.ts';
import { record } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import { exampleId, sha256 } from '#kit/base/ids.ts';
import { assert, ok, present, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { findTerritory } from '#register/public.ts';
import { type Candidature, findCandidature } from '../candidature/candidatures/queries.ts';
import { reviseCommitment } from '../candidature/commitments/revision.actions.ts';
import { dossierPledges } from '../candidature/council-note/queries.ts';
import { saveAnswer } from '../candidature/dossier/answers/actions.ts';
import { findAnswer } from '../candidature/dossier/draft.queries.ts';
import { saveCover } from '../candidature/dossier/embeds/actions.ts';
import { citedIndicator, enterFigure } from '../candidature/dossier/figures/actions.ts';
import { registerCount } from '../candidature/dossier/figures/counts.queries.ts';
import { saveGovernance } from '../candidature/dossier/governance/actions.ts';
import { findGovernance } from '../candidature/dossier/governance/queries.ts';
import { explainPieceBlank } from '../candidature/dossier/pieces/actions.ts';
import { writePlan } from '../candidature/plan/store.actions.ts';
import { storeLocalTeam } from '../candidature/plan/team/actions.ts';
import { correctTitle } from '../corrections/actions.ts';
import type { SeatGroup } from '../model/governance.rules.ts';
import type { AnswerImage, Cover, DossierAsset } from '../model/rich-answer.rules.ts';
import { addRehearsalNote } from './council-note.example.ts';
import { examplePlanChanges, exampleTeam, readExamplePlan } from './plan.example.ts';

type Shipped<Image> = Omit<Image, 'sha256'> & { readonly file: string };

export type Board = readonly Pick<SeatGroup, 'college' | 'seats' | 'holder' | 'presides'>[];

/** The shape of `example/dossier.json`. */
interface Content {
  readonly slug: string;
  readonly carrier: string;
  readonly about: Said;
  /** The SIREN of each EPCI. Together they hold every company of the directory. */
  readonly areas: readonly string[];
  readonly cover: Shipped<Cover>;
  readonly images: readonly Shipped<AnswerImage>[];
  /** By question. An answer stores one text: the French one, until the story is played in English. */
  readonly answers: Readonly<Record<string, Said>>;
  /** By indicator: what the directory counts for it, or an invented number. */
  readonly figures: Readonly<Record<string, 'jobs' | number>>;
  readonly perimeter: Said;
  readonly sources: Readonly<Record<'counted' | 'invented', Said>>;
  readonly board: Board;
  readonly templateReason: string;
  readonly councilNote: string;
}

interface Draft {
  readonly ctx: Ctx;
  readonly lead: Viewer;
  readonly candidature: Candidature;
  readonly content: Content;
  /** The slug of the building's profile. */
  readonly building: string;
}

const folder = new URL('../../../example/', import.meta.url);
const once = 'example/year/dossier';
const reason = 'Repris de 2014';

/** The shipped pictures have their final size. */
async function storeFile(ctx: Ctx, name: string): Promise<string> {
  const bytes = await readFile(new URL(name, folder));
  await ctx.files.put(sha256(bytes), bytes, 'image/jpeg');
  return sha256(bytes);
}

export async function readDossierContent(): Promise<Content> {
  return JSON.parse(await readFile(new URL('dossier.json', folder), 'utf8'));
}

/** Leaves only the question `directeur` and the council's resolution to add. Answers how many answers it wrote. */
export async function writeStoryDossier(ctx: Ctx, lead: Viewer, building: string): Promise<number> {
  const content = await readDossierContent();
  const { slug } = content;
  const candidature = present(await findCandidature(ctx, slug), 'the example has its rehearsal');
  const { file, ...photo } = content.cover;
  const covered = await saveCover(ctx, candidature, { ...photo, sha256: await storeFile(ctx, file) });
  if (!covered.ok) return 0;
  const draft = { ctx, lead, candidature, content, building };
  for (const write of [describe, writeAnswers, enterFigures, composeBoard, addPlan, withdrawWaiver])
    await write(draft);
  check(
    await explainPieceBlank(ctx, lead, { slug, slot: 'dossier-type', reason: content.templateReason, once }),
  );
  return Object.keys(content.answers).length;
}

async function describe({ ctx, candidature, content }: Draft): Promise<void> {
  const { id, slug, title, carrier, about } = candidature;
  const path = `/candidatures/${slug}/intitule`;
  const request = {
    record: { kind: 'label/candidature', id, title, listedOn: path },
    action: 'corrected',
    values: { title, carrier: content.carrier, about: content.about },
    former: { carrier, aboutFr: about.fr },
    reason,
    formPath: path,
    key: `${once}/description`,
  } as const;
  const territories = content.areas.map((code) => present(findTerritory(code), `${code} is an EPCI`));
  check(await correctTitle(ctx, id, request, { variant: null, territories, abroad: null }));
}

async function writeAnswers({ ctx, lead, candidature, content }: Draft): Promise<void> {
  const assets: DossierAsset[] = [];
  for (const { file, ...image } of content.images)
    assets.push({ kind: 'image', content: { ...image, sha256: await storeFile(ctx, file) } });
  for (const [question, { fr: text }] of Object.entries(content.answers)) {
    const before = await findAnswer(ctx, candidature.id, question);
    const done = await saveAnswer(ctx, lead, {
      slug: candidature.slug,
      question,
      text,
      syntax: 2,
      assets: text.includes('(image:') ? assets : [],
      blankReason: null,
      readiness: 'ready',
      version: before?.version ?? 0,
    });
    check(done);
  }
}

export function exampleFigure(
  given: Pick<Figure, 'id' | 'indicatorId' | 'value' | 'precision' | 'perimeter'>,
  title: Said,
  day: string,
): Figure {
  const { id } = given;
  return {
    ...given,
    asOf: day,
    source: { id, key: id, publisher: 'Totem', title, url: null, published: day, note: null },
    mark: 'S',
    standing: 'equal',
    unit: null,
    text: null,
    unknownReason: null,
    note: null,
    replaces: null,
    replacedBy: null,
  };
}

/** They are kept with the dossier, and no public list of figures reads them. */
async function enterFigures({ ctx, lead, candidature, content }: Draft): Promise<void> {
  const day = civilDay(ctx.now());
  for (const asked of candidature.call.content.indicators) {
    const given = present(content.figures[asked.key], `example/dossier.json gives ${asked.key}`);
    const isInvented = typeof given === 'number';
    const { value, precision } = isInvented
      ? ({ value: given, precision: 'exact' } as const)
      : present(await registerCount(ctx, candidature.id, given), `the directory counts ${given}`);
    const id = exampleId(`figure/story/${asked.key}`);
    const indicator = citedIndicator(asked, ctx.now());
    const title = content.sources[isInvented ? 'invented' : 'counted'];
    const { perimeter } = content;
    const figure = exampleFigure({ id, indicatorId: indicator.id, value, precision, perimeter }, title, day);
    const kept = { indicator, figure, presentedFor: asked.key };
    check(await enterFigure(ctx, lead, candidature.id, kept, `${once}/${asked.key}`));
  }
}

export function exampleSeats(board: Board): SeatGroup[] {
  return board.map((one) => ({ ...one, capacity: '', name: null, laureates: null, byRight: null }));
}

async function composeBoard({ ctx, lead, candidature, content }: Draft): Promise<void> {
  const seats = exampleSeats(content.board);
  const version = (await findGovernance(ctx, candidature.id))?.version ?? 0;
  check(await saveGovernance(ctx, lead, { slug: candidature.slug, content: { seats, means: {} }, version }));
}

/** It replaces the pledges. The draft was carried by the council, whose note asks for its two lines. */
async function addPlan({ ctx, lead, candidature, content, building }: Draft): Promise<void> {
  const { id: candidatureId, carrier: council } = candidature;
  const at = ctx.now();
  const firstYear = Number(civilDay(at).slice(0, 4)) - 1;
  const writer = { candidatureId, at, addedBy: `person/${lead.personId}` };
  const plan = await readExamplePlan();
  const { file, width, height } = present(content.images[0], 'the dossier shows its building');
  const picture = { sha256: await storeFile(ctx, file), width, height };
  const team = exampleTeam(plan, { provider: council, firstYear, picture, building });
  const borrowed = await dossierPledges(ctx, candidatureId);
  const subject = `label/draft/${candidatureId}`;
  const events = ['plan.changed', 'local_team.saved', 'council_note.saved'].map((event) => ({
    event,
    subject,
  }));
  await record(ctx, events, async (tx) => {
    for (const { id } of borrowed) await reviseCommitment(tx, { ...writer, reason, id, draft: null });
    check(await writePlan(tx, writer, examplePlanChanges(plan, council, firstYear)));
    await storeLocalTeam(tx, candidatureId, team);
    await addRehearsalNote(tx, { council, project: content.councilNote });
    return ok(null);
  });
}

/** The office's own form applies only to a submitted dossier. */
async function withdrawWaiver({ ctx, candidature: { id, slug } }: Draft): Promise<void> {
  const waiver = {
    kind: 'label/waiver',
    id: `${id}/directeur`,
    title: { fr: 'Dispense de 2014', en: 'Waiver of 2014' },
    listedOn: `/candidatures/${slug}`,
  };
  const formPath = `/instruction/${slug}/dispenses/directeur`;
  await record(ctx, { event: 'waiver.withdrawn', subject: `label/candidature/${id}` }, async (tx) =>
    ok(await addCorrection(tx, { record: waiver, action: 'withdrawn', reason, formPath, at: ctx.now() })),
  );
}

function check(done: Result<unknown, unknown>): void {
  assert(done.ok, `example/dossier.json was refused: ${JSON.stringify(done.ok || done.refusals)}`);
}

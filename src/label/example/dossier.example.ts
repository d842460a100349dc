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
import type { CommitmentDraft } from '../candidature/commitments/commitment-form.rules.ts';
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
import { correctTitle } from '../corrections/actions.ts';
import type { SeatGroup } from '../model/governance.rules.ts';
import type { AnswerImage, Cover, DossierAsset } from '../model/rich-answer.rules.ts';
import { addRehearsalNote } from './council-note.example.ts';

type Shipped<Image> = Omit<Image, 'sha256'> & { readonly file: string };

export type Board = readonly Pick<SeatGroup, 'college' | 'seats' | 'holder' | 'presides'>[];

/** The shape of `example/dossier.json`. */
interface Content {
  readonly slug: string;
  readonly about: Said;
  /** The SIREN of each EPCI. Together they hold every company of the directory. */
  readonly areas: readonly string[];
  readonly cover: Shipped<Cover>;
  readonly images: readonly Shipped<AnswerImage>[];
  /** By question. An answer stores one text: the French one, until the story is played in English. */
  readonly answers: Readonly<Record<string, Said>>;
  /** By indicator: what the directory counts for it, or an invented number. */
  readonly figures: Readonly<Record<string, 'companies' | 'jobs' | number>>;
  readonly perimeter: Said;
  readonly sources: Readonly<Record<'counted' | 'invented', Said>>;
  readonly board: Board;
  readonly pledges: readonly (Pick<CommitmentDraft, 'wording' | 'kind'> & { euros: number; years: number })[];
  readonly templateReason: string;
  readonly councilNote: string;
}

interface Draft {
  readonly ctx: Ctx;
  readonly lead: Viewer;
  readonly candidature: Candidature;
  readonly content: Content;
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
export async function writeStoryDossier(ctx: Ctx, lead: Viewer): Promise<number> {
  const content = await readDossierContent();
  const { slug } = content;
  const candidature = present(await findCandidature(ctx, slug), 'the example has its rehearsal');
  const { file, ...photo } = content.cover;
  const covered = await saveCover(ctx, candidature, { ...photo, sha256: await storeFile(ctx, file) });
  if (!covered.ok) return 0;
  const draft = { ctx, lead, candidature, content };
  for (const write of [describe, writeAnswers, enterFigures, composeBoard, replacePledges, withdrawWaiver])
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
    values: { title, carrier, about: content.about },
    former: { aboutFr: about.fr },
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

/** The council's note asks for the new ones. */
async function replacePledges({ ctx, lead, candidature, content }: Draft): Promise<void> {
  const { id: candidatureId, carrier: owner } = candidature;
  const at = ctx.now();
  const year = Number(civilDay(at).slice(0, 4));
  const by = { candidatureId, reason, at, addedBy: `person/${lead.personId}` };
  const borrowed = await dossierPledges(ctx, candidatureId);
  const event = {
    event: 'council_note.saved',
    subject: `label/draft/${candidatureId}`,
  };
  await record(ctx, event, async (tx) => {
    for (const { id } of borrowed) await reviseCommitment(tx, { ...by, id, draft: null });
    for (const { wording, kind, euros, years } of content.pledges) {
      const draft = { wording, kind, owner, amountCents: BigInt(euros) * 100n, due: `${year + years}-12-31` };
      await reviseCommitment(tx, { ...by, id: exampleId(`commitment/story/${kind}`), draft });
    }
    await addRehearsalNote(tx, { council: owner, project: content.councilNote });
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

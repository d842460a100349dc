import { type CitedFigure, type CommitmentKind, findFigures, findPiece } from '#evidence/public.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Visit } from '#kit/http/visit.ts';
import { answerTexts } from '#kit/questionnaire/answers.ts';
import { perimeterText, territoryPerimeter } from '#register/public.ts';
import { slotName } from '../../model/completeness.rules.ts';
import type { Filled } from '../../model/deposit-content.rules.ts';
import { ownAddress } from '../candidatures/own-address.queries.ts';
import { countedFigures } from '../dossier/figures/queries.ts';
import { findQuestionnaire } from '../dossier/questionnaire/queries.ts';
import type { SignedLetter } from '../letters/queries.ts';
import { hiddenPublishedLetters } from '../letters/supporters/queries.ts';
import {
  type DossierFile,
  dossierFormat,
  type FileFigure,
  type FileLetter,
  type FileVote,
} from './dossier-file.rules.ts';
import type { PrintedDossier } from './queries.ts';

/** The content of dossier.json, from the same reading as the PDF beside it. */
export async function readDossierFile(visit: Visit, dossier: PrintedDossier): Promise<DossierFile> {
  const { ctx, site } = visit;
  const { candidature, content, call } = dossier;
  const external = present(dossier.external, 'only a dossier for an external call is exported');
  const territoryId = candidature.organisationId;
  const url = await ownAddress(visit, territoryId);
  const questions = call.content.criteria.flatMap((one) => one.questions);
  return {
    kind: 'totem-dossier',
    format: dossierFormat,
    id: candidature.id,
    exportedAt: dossier.at.toISOString(),
    site: { url, territoryId, example: site.example },
    call: { name: call.name, slug: external.call_slug, version: external.call_version, id: external.call_id },
    title: content.title,
    carrier: content.carrier,
    ...(content.label && { label: content.label }),
    ...(content.summary && { summary: content.summary }),
    perimeter: perimeterText(await territoryPerimeter(ctx, territoryId)),
    answers: content.answers.map(({ question: key, answer }) => ({
      key,
      name: present(
        questions.find((one) => one.key === key),
        'a version answers its own call',
      ).ask,
      blankReason: reasonOf(answer),
      text: 'given' in answer ? answer.given : '',
    })),
    figures: await readFigures(ctx, dossier),
    documents: [
      ...content.pieces.map(({ slot: key, piece }) => ({
        key,
        name: slotName(call.content, key),
        blankReason: reasonOf(piece),
        files: 'given' in piece ? piece.given.map(({ filename, sha256 }) => ({ filename, sha256 })) : [],
      })),
    ],
    questionnaire: await readQuestionnaire(ctx, dossier),
    governance: content.governance ? { ...content.governance, seats: [...content.governance.seats] } : null,
    ...(content.plan && { plan: content.plan }),
    commitments: content.commitments.map(({ votes, ...one }) => ({
      ...one,
      kind: one.kind as CommitmentKind,
      target: one.target ?? null,
      ...(votes?.length === 0 && { isProposed: true as const }),
    })),
    letters: dossier.letters.map(letterOf),
    ...(await hiddenLetters(ctx, dossier)),
    votes: await readVotes(ctx, dossier),
  };
}

async function hiddenLetters(
  ctx: Ctx,
  { candidature, letters }: PrintedDossier,
): Promise<Pick<DossierFile, 'hiddenLetters'>> {
  const hidden = await hiddenPublishedLetters(ctx, candidature.id);
  const ids = letters.map((one) => one.invitationId).filter((id) => hidden.includes(id));
  return ids.length > 0 ? { hiddenLetters: ids } : {};
}

function reasonOf(filled: Filled<unknown>): string | null {
  return ('blank' in filled && filled.blank) || null;
}

async function readQuestionnaire(
  ctx: Ctx,
  { candidature, content, deposit }: PrintedDossier,
): Promise<DossierFile['questionnaire']> {
  if (!deposit) return (await findQuestionnaire(ctx, candidature.id))?.typed ?? null;
  if (!content.questionnaire) return null;
  const { asked, answers } = content.questionnaire;
  return { under: asked, texts: answerTexts(asked, answers, 'fr'), lang: 'fr' };
}

async function readFigures(
  ctx: Ctx,
  { candidature, content, call }: PrintedDossier,
): Promise<DossierFile['figures']> {
  const ids = new Map(
    content.figures.map(({ indicator, figure }) => [
      indicator,
      'given' in figure ? [...(figure.given.earlier ?? []), figure.given].map(({ id }) => id) : [],
    ]),
  );
  const all = [...ids.values()].flat();
  const cited = [...(await findFigures(ctx, all)), ...(await countedFigures(ctx, candidature.id, all))];
  const byId = new Map(cited.map((one) => [one.figure.id, one]));
  return content.figures.map(({ indicator: key, figure }) => {
    const asked = present(
      call.content.indicators.find((one) => one.key === key),
      'a version answers its own call',
    );
    const values = (ids.get(key) ?? []).flatMap((id) => byId.get(id) ?? []);
    const { definition } = values.at(-1)?.indicator ?? asked;
    return {
      key,
      name: asked.name,
      blankReason: reasonOf(figure),
      definition,
      values: values.map(fileFigureOf),
    };
  });
}

function fileFigureOf({ indicator, figure }: CitedFigure): FileFigure {
  const { value, precision, text, definition, perimeter, note, asOf, mark, source } = figure;
  return {
    value,
    precision,
    text,
    unit: figure.unit ?? indicator.unit,
    ...(definition && { definition }),
    perimeter,
    ...(figure.places && { places: [...figure.places] }),
    ...(figure.shortPerimeter && { shortPerimeter: figure.shortPerimeter }),
    note,
    asOf,
    mark,
    source: source && {
      publisher: source.publisher,
      title: source.title,
      url: source.url,
      ...(source.internal && { internal: true }),
      published: source.published,
    },
  };
}

function letterOf({
  candidatureId,
  hashHolds,
  addedBy,
  promise,
  signedAt,
  ...letter
}: SignedLetter): FileLetter {
  return {
    ...letter,
    promise: promise && { ...promise, amountCents: promise.amountCents?.toString() ?? null },
    signedAt: signedAt.toISOString(),
  };
}

async function readVotes(ctx: Ctx, { votes: recorded, deliberations }: PrintedDossier): Promise<FileVote[]> {
  const votes = recorded.held.map(
    (one): FileVote => ({
      id: one.id,
      assembly: one.assembly.name,
      date: one.date,
      number: one.number?.text ?? '',
      object: one.title.fr,
      outcome: one.outcome,
      for: one.counts.for.value,
      against: one.counts.against.value,
      abstain: one.counts.abstain.value,
      page: { slug: one.slug, wording: one.wording, isRehearsal: one.standing === 'rehearsal' },
      file: null,
    }),
  );
  for (const { id, content, pieceId } of recorded.outside) {
    const piece = pieceId === null ? null : await findPiece(ctx, pieceId);
    votes.push({
      ...content,
      id,
      page: null,
      file: piece && { filename: piece.filename, sha256: piece.sha256 },
    });
  }
  return votes.filter(({ id }) => deliberations.some((cited) => cited.id === id));
}

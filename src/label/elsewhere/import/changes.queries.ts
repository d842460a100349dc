// What an import would write, by comparing the file with the draft. What the file leaves empty stays as it is.

import { isDeepStrictEqual } from 'node:util';
import { type CitedFigure, findFigures, type Piece } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { nameBasedId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { readDraft, type SavedAnswer, type SavedDraft } from '../../candidature/dossier/draft.queries.ts';
import { brandingAmong, readAssets } from '../../candidature/dossier/embeds/queries.ts';
import { countedFigures, evidenceSlug } from '../../candidature/dossier/figures/queries.ts';
import { findGovernance } from '../../candidature/dossier/governance/queries.ts';
import type { Attachment } from '../../candidature/downloads/dossier-file.rules.ts';
import { annexSlot, blankInForce } from '../../model/completeness.rules.ts';
import type { DepositPiece } from '../../model/deposit-content.rules.ts';
import type { GovernanceContent } from '../../model/governance.rules.ts';
import type { TypedAnswers } from '../../model/questionnaire.rules.ts';
import { attachmentKey } from './archive.queries.ts';
import { type Fit, fitToCall } from './fit.rules.ts';
import { brandingHash, importedText } from './illustrations.rules.ts';
import { type LabelChange, readLabelChange } from './label.queries.ts';
import { type PlanImport, readPlanImport } from './plan.queries.ts';
import { appliedImports, type Upload } from './queries.ts';
import { readSupportChanges, type SupportChanges } from './support.queries.ts';
import type { Target } from './target.queries.ts';

interface ItemChange {
  readonly key: string;
  readonly name: Said;
  readonly blankReason: string | null;
}

export interface Changes extends SupportChanges {
  readonly answers: readonly (ItemChange & {
    readonly text: string;
    readonly syntax?: 2;
    readonly before: SavedAnswer | undefined;
  })[];
  readonly figures: readonly (ItemChange & {
    readonly values: readonly CitedFigure[];
    readonly version: number;
    /** The figure, or the reason for a blank. */
    readonly before: CitedFigure | string | null;
  })[];
  /** Set when the cover, the colour or the logo is not that of the last import. */
  readonly branding: string | null;
  readonly label: LabelChange | null;
  readonly plan: PlanImport | null;
  readonly addedPieces: readonly Piece[];
  readonly removedPieces: readonly DepositPiece[];
  readonly blanks: readonly { readonly slot: string; readonly reason: string }[];
  readonly governance: {
    readonly content: GovernanceContent;
    readonly version: number;
    readonly before: GovernanceContent | undefined;
  } | null;
  readonly questionnaire: { readonly content: TypedAnswers; readonly before: TypedAnswers | null } | null;
}

export interface Plan {
  readonly fit: Fit;
  readonly changes: Changes;
  readonly isLabelLeftOut: boolean;
  /** The file's plan breaks a rule of this site's. */
  readonly isPlanLeftOut: boolean;
  readonly askedQuestionnaire: Questionnaire | undefined;
  /** Signed by organisations that already have a letter here, where the call takes only one. */
  readonly refusedLetters: Upload['file']['letters'];
}

export function hasChanges(changes: Changes): boolean {
  return Object.values(changes)
    .flat()
    .some((one) => one !== null);
}

export async function readPlan(ctx: Ctx, upload: Upload, target: Target): Promise<Plan> {
  const { governance, questionnaire, illustrations } = upload.file;
  const fit = fitToCall(upload.file, target.call.content);
  const draft = await readDraft(ctx, target.id);
  const body = await findGovernance(ctx, target.id);
  const typed = draft.questionnaire?.typed ?? null;
  const askedQuestionnaire =
    target.kind === 'draft' ? draft.questionnaire?.asked : target.call.content.questionnaire;
  const { refusedLetters, importedIds, ...support } = await readSupportChanges(ctx, upload, target, fit);
  const branding = illustrations ? brandingHash(illustrations) : null;
  const label = await readLabelChange(ctx, upload.file, target);
  const plan = await readPlanImport(ctx, target.id, upload.file.plan, importedIds);
  const changes: Changes = {
    ...support,
    plan: plan === 'left_out' ? null : plan,
    label: label === 'left_out' ? null : label,
    answers: answerChanges(upload, fit, draft),
    branding: branding === brandingAmong(await readAssets(ctx, target.id))?.importedAs ? null : branding,
    figures: await figureChanges(ctx, target.id, fit, draft),
    ...(await pieceChanges(ctx, upload, target.id, fit, draft)),
    governance:
      governance && !isDeepStrictEqual(governance, body?.content)
        ? { content: governance, version: (body?.version ?? 0) + 1, before: body?.content }
        : null,
    questionnaire:
      questionnaire && askedQuestionnaire && !isDeepStrictEqual(questionnaire, typed)
        ? { content: questionnaire, before: typed }
        : null,
  };
  return {
    fit,
    changes,
    askedQuestionnaire,
    refusedLetters,
    isLabelLeftOut: label === 'left_out',
    isPlanLeftOut: plan === 'left_out',
  };
}

function answerChanges({ file }: Upload, fit: Fit, draft: SavedDraft): Changes['answers'] {
  return fit.answers.placed.flatMap(({ given: { key, text: plain, blankReason: reason }, place }) => {
    const rich = importedText(file.illustrations, key);
    const { text, syntax } = rich ? { text: rich, syntax: 2 as const } : { text: plain };
    const before = draft.answers.find((one) => one.question === place.key);
    const blankReason = text === '' ? reason : null;
    return before?.text === text && before.syntax === syntax && before.blankReason === blankReason
      ? []
      : { ...place, text, syntax, blankReason, before };
  });
}

async function figureChanges(
  ctx: Ctx,
  candidatureId: string,
  fit: Fit,
  draft: SavedDraft,
): Promise<Changes['figures']> {
  const chosenIds = draft.figures.flatMap((one) => one.figureId ?? []);
  const known = [...(await findFigures(ctx, chosenIds)), ...(await countedFigures(ctx, candidatureId))];
  const byId = new Map(known.map((one) => [one.figure.id, one]));
  return fit.figures.placed.flatMap((placed) => {
    const { key, name } = placed.place;
    const values = citedValues(candidatureId, placed);
    const choice = draft.figures.find((one) => one.indicator === key);
    const blankReason = values.length === 0 ? placed.given.blankReason : null;
    const isChosen =
      choice?.figureId === (values.at(-1)?.figure.id ?? null) && choice.blankReason === blankReason;
    if (isChosen && values.every((one) => byId.has(one.figure.id))) return [];
    const before = isChosen ? null : (byId.get(choice?.figureId ?? '') ?? choice?.blankReason ?? null);
    return {
      key,
      name,
      blankReason,
      values: replacing(values, before),
      before,
      version: (choice?.version ?? 0) + 1,
    };
  });
}

/** A replaced figure of an earlier date that the file does not list was wrong: it must not become a point of the chart. */
function replacing(values: CitedFigure[], before: CitedFigure | string | null): CitedFigure[] {
  const last = values.at(-1);
  if (!last || before === null || typeof before === 'string') return values;
  const { id, asOf } = before.figure;
  if ((asOf ?? '') >= (last.figure.asOf ?? '') || values.some((one) => one.figure.id === id)) return values;
  return values.with(-1, { ...last, figure: { ...last.figure, replaces: id } });
}

/** An id comes from the figure's content, so a second upload finds it again. */
function citedValues(
  candidatureId: string,
  { given, place }: Fit['figures']['placed'][number],
): CitedFigure[] {
  const { definition } = given;
  // A dossier shows the call's definition, so the territory's own is given in the figure's remark.
  const ownDefinition = definition.fr === '' || definition.fr === place.definition.fr ? null : definition;
  return given.values.map(({ source, note, ...value }) => {
    const id = nameBasedId(JSON.stringify([candidatureId, place.key, definition, source, note, value]));
    const remarks = [ownDefinition, note].filter((one) => one !== null);
    const joined = (lang: keyof Said): string => remarks.map((one) => one[lang]).join(' ');
    return {
      indicator: {
        id,
        slug: evidenceSlug(place),
        name: place.name,
        definition,
        unit: value.unit,
        reading: 'rivals',
        note: null,
      },
      figure: {
        ...value,
        id,
        indicatorId: id,
        source: source && { ...source, id, key: `import-${id}`, note: null },
        note: remarks.length === 0 ? null : { fr: joined('fr'), en: joined('en') },
        unknownReason: null,
        standing: 'equal',
        replaces: null,
        replacedBy: null,
      },
    };
  });
}

/** A piece's id says which import added it. Only such a piece is withdrawn when a later file lacks it. */
async function pieceChanges(
  ctx: Ctx,
  { record, stored }: Upload,
  candidatureId: string,
  { documents }: Fit,
  draft: SavedDraft,
): Promise<Pick<Changes, 'addedPieces' | 'removedPieces' | 'blanks'>> {
  const keyOf = (piece: Omit<DepositPiece, 'id'>): string =>
    `${piece.slot}/${piece.sha256}/${piece.filename}`;
  const idOf = (importId: string, piece: DepositPiece): string => nameBasedId(`${importId}/${keyOf(piece)}`);
  const inSlot = (slot: string, files: readonly Attachment[]): Piece[] =>
    files.map((one) => ({
      ...present(stored.get(attachmentKey(one)), 'an upload keeps its attachments'),
      slot,
    }));
  const pieces = [
    ...documents.placed.flatMap(({ given, place }) => inSlot(place.key, given.files)),
    ...documents.unplaced.flatMap((one) => inSlot(annexSlot, one.files)),
  ];
  const wanted = new Map(pieces.map((one) => [keyOf(one), one]));
  const held = new Set(draft.pieces.map(keyOf));
  const imports = await appliedImports(ctx, 'candidature_id', candidatureId);
  return {
    addedPieces: [...wanted].flatMap(([key, one]) =>
      held.has(key) ? [] : { ...one, id: idOf(record.id, one) },
    ),
    removedPieces: draft.pieces.filter(
      (piece) => !wanted.has(keyOf(piece)) && imports.some(({ id }) => idOf(id, piece) === piece.id),
    ),
    blanks: documents.placed.flatMap(({ given: { blankReason: reason }, place: { key: slot } }) =>
      reason === null || blankInForce(slot, draft.blanks)?.reason === reason ? [] : { slot, reason },
    ),
  };
}

// Reads an uploaded Word file, and keeps its parts for the preview. No answer changes.
import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import type { Embed } from '#kit/formats/rich-text.ts';
import { hidden } from '#kit/http/route-line.ts';
import { readMark } from '#kit/pdf/docx-marks.ts';
import type { WordNotice, WordRefusal } from '#kit/word/messages.ts';
import type { UploadedBlock } from '#kit/word/read-child.ts';
import { withWordUpload } from '#kit/word/read-upload.ts';
import { labelPermissions, signature } from '../../../core/permissions.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { editableText, embedsOf, type WrittenText } from '../answers/rules.ts';
import { readAnswers } from '../draft.queries.ts';
import { embedWords } from '../embeds/messages.ts';
import { readAssets } from '../embeds/queries.ts';
import { blockChoices } from '../embeds/resolve.queries.ts';
import { withWordEdits } from './edits.rules.ts';
import { questionsOf } from './headings.rules.ts';
import { keyOfEmbed, keyOfQuestion, readAnswerKey } from './keys.rules.ts';
import { joinedText, type Part, partsOf, proposedPlaces, type ReadFile } from './parts.rules.ts';
import { storeWordPictures } from './pictures.actions.ts';
import { findExportedText } from './queries.ts';
import { divide, type KnownEmbeds } from './sections.rules.ts';

/** Of all its texts together: about 300 pages. */
const charactersMax = 1_000_000;

export type UploadRefusal = WordRefusal | 'DRAFT_CLOSED' | 'IMAGE_BUSY';

export interface Uploaded {
  readonly id: string;
  /** It is Totem's own file or the call's form, and nothing in it has to be placed. */
  readonly isPlaced: boolean;
}

export async function uploadWordFile(
  ctx: Ctx,
  viewer: Viewer,
  candidature: Candidature,
  file: IncomingFile,
  keepsFormText: boolean,
): Promise<Result<Uploaded, UploadRefusal>> {
  if (!mayStillChange(candidature.state)) return refuse('DRAFT_CLOSED');
  return withWordUpload<Uploaded, UploadRefusal>(file.path, async ({ blocks, notices }, pathOf) => {
    if (blocks.reduce((sum, { source }) => sum + source.length, 0) > charactersMax) return refuse('tooLarge');
    const exported = await exportedTexts(ctx, candidature, blocks);
    const embeds = await knownEmbeds(ctx, candidature, exported);
    const { sections, isForm } = divide(blocks, candidature.call.content, embeds, keepsFormText);
    const shown = sections.flatMap(({ kind, content }) =>
      kind === 'generated' ? [] : content.flatMap((one) => ('pictures' in one ? one.pictures : [])),
    );
    const known = (await readAssets(ctx, candidature.id)).flatMap((one) =>
      one.kind === 'image' ? one.content : [],
    );
    const pictures = await storeWordPictures(ctx, shown, pathOf, known);
    if (!pictures.ok) return pictures;
    const { idOf, added, lost } = pictures.value;
    const bases = sections.flatMap((section) => {
      const base = exported.get(keyOfQuestion(section.question ?? '') + section.textKey);
      return base ? [[section, editableText(base)] as const] : [];
    });
    const parts = partsOf(
      sections,
      { idOf, embeds, defaultLabels: Object.values(embedWords.picture) },
      new Map(bases),
    );
    const places = proposedPlaces(parts);
    const isExported = parts.some(({ kind }) => kind === 'exported');
    const isPlaced = (isExported || isForm) && !places.includes('');
    const told = notices.filter((notice) =>
      isExported ? !isAboutOwnLayout(notice, parts) : !isAboutForm(notice, parts, isForm),
    );
    const content: ReadFile = {
      parts,
      notices: told,
      pictures: added,
      lostPictures: lost,
      ...(isForm && !keepsFormText && { lacksFormText: true }),
    };
    const { at, person_id, mandate_id } = signature(viewer, ctx.now());
    const id = newId(at);
    return runAction<Uploaded, never>(ctx, {
      allowed: hidden(labelPermissions, 'candidature.edit'),
      once: null,
      events: { event: 'word_file.uploaded', subject: `label/draft/${candidature.id}` },
      work: async (tx) => {
        await sql`insert into label.word_import
            (id, candidature_id, state, file_name, content, places, changes, at, person_id, mandate_id)
          values (${id}, ${candidature.id}, 'draft', ${file.name}, ${JSON.stringify(content)},
            ${JSON.stringify(places)}, '[]', ${at}, ${person_id}, ${mandate_id})`.execute(tx);
        return ok({ id, isPlaced });
      },
    });
  });
}

const layoutNotices: readonly WordNotice[] = [
  'descriptions',
  'cellMarks',
  'cellColours',
  'header',
  'cellLines',
  'picturesMoved',
];

function isEdited(part: Part): boolean {
  const { kind, base, question } = part;
  if (base === undefined) return kind !== 'generated';
  return withWordEdits(base, joinedText([part], question ?? '')) !== base;
}

/** In Totem's own file, the footer is Totem's, and so are the pictures and tables that nobody edited, such as those that draw a chart. */
function isAboutOwnLayout(notice: WordNotice, parts: readonly Part[]): boolean {
  if (!layoutNotices.includes(notice)) return notice === 'headers';
  return !parts.some((part) => part.notices?.includes(notice) && isEdited(part));
}

/** A table that only laid out the questions is gone, and so are the prompts of a known form. */
function isAboutForm(notice: WordNotice, parts: readonly Part[], isForm: boolean): boolean {
  if (notice === 'placeholders') return isForm;
  const isOfTable = notice === 'header' || notice === 'cellLines' || notice === 'picturesMoved';
  return isOfTable && !parts.some((part) => part.notices?.includes(notice));
}

/** The answers that the file was exported from, by the key of their bookmark. */
async function exportedTexts(
  ctx: Ctx,
  { id, call }: Candidature,
  blocks: readonly UploadedBlock[],
): Promise<Map<string, WrittenText>> {
  const marks = blocks.flatMap(({ bookmarks }) => bookmarks.flatMap((name) => readMark(name) ?? []));
  const texts = new Map<string, WrittenText>();
  for (const { key: question } of questionsOf(call.content)) {
    const key = marks.find(
      (mark) => mark.kind === 'question' && readAnswerKey(mark.key).question === keyOfQuestion(question),
    )?.key;
    const text = key && (await findExportedText(ctx, id, question, readAnswerKey(key).text));
    if (key && text) texts.set(key, text);
  }
  return texts;
}

/** The pictures and blocks of the exported answers and of the current ones, and those that the editor offers. */
async function knownEmbeds(
  ctx: Ctx,
  candidature: Candidature,
  exported: ReadonlyMap<string, WrittenText>,
): Promise<KnownEmbeds> {
  const offered = await blockChoices(ctx, candidature, 'fr');
  const embeds = [
    ...offered.map(({ id }): Embed => ({ kind: 'block', id, label: '' })),
    ...[...exported.values(), ...(await readAnswers(ctx, candidature.id))].flatMap(embedsOf),
  ];
  return new Map(embeds.map((embed) => [keyOfEmbed(embed), embed]));
}

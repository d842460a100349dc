import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { plainParts } from '#kit/db/plain-texts.ts';
import type { AnswerImage } from '../../../model/rich-answer.rules.ts';
import type { WrittenText } from '../answers/rules.ts';
import { findAnswerText } from '../draft.queries.ts';
import { keyOfText, textDigits } from './keys.rules.ts';
import type { Place, ReadFile } from './parts.rules.ts';

export interface ImportedAnswer {
  readonly question: string;
  /** The version that the import wrote. */
  readonly version: number;
  /** Undoing left it as it was, because it had been edited since. */
  readonly isKept?: true;
}

export interface ListedImport {
  readonly id: string;
  readonly state: 'draft' | 'applied' | 'undone';
  readonly fileName: string;
  readonly at: Date;
  readonly personId: string;
}

export interface WordImport extends ListedImport {
  readonly content: ReadFile;
  readonly places: readonly Place[];
  readonly changes: readonly ImportedAnswer[];
}

const listed = sql`id, state, file_name as "fileName", at, person_id as "personId"`;

/** A file that was not imported yet is for its sender alone. */
const visibleTo = (personId: string | null): unknown => sql`(state <> 'draft' or person_id = ${personId})`;

export async function listImports(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  personId: string | null,
): Promise<ListedImport[]> {
  const { rows } = await sql<ListedImport>`select ${listed} from label.word_import
    where candidature_id = ${candidatureId} and ${visibleTo(personId)} order by at desc, id desc limit 50`.execute(
    ctx.db,
  );
  return rows;
}

export async function findImport(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  personId: string | null,
  id: string,
): Promise<WordImport | null> {
  if (!isId(id)) return null;
  const { rows } = await sql<WordImport>`select ${listed}, content, places, changes from label.word_import
    where id = ${id} and candidature_id = ${candidatureId} and ${visibleTo(personId)}`.execute(ctx.db);
  return rows[0] ?? null;
}

/** A picture of a file that this person sent, and has not imported yet. */
export async function findPreviewPicture(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  personId: string | null,
  id: string,
): Promise<AnswerImage | null> {
  const { rows } = await sql<{ picture: AnswerImage }>`select picture
    from label.word_import, jsonb_array_elements(content -> 'pictures') as picture
    where candidature_id = ${candidatureId} and state = 'draft' and person_id = ${personId}`.execute(ctx.db);
  return rows.find(({ picture }) => picture.id === id)?.picture ?? null;
}

/** The text that this answer had when it was exported with this key. Null for a file of another dossier. */
export async function findExportedText(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  question: string,
  key: string,
): Promise<WrittenText | null> {
  if (key === keyOfText('')) return { text: '' };
  // A text from before Markdown is printed after its conversion, so its stored form has another hash.
  const { rows } = await sql<{ version: number }>`select version from label.answer_revision
    where candidature_id = ${candidatureId} and question = ${question}
      and (left(encode(sha256(convert_to(text, 'UTF8')), 'hex'), ${textDigits}::int) = ${key}
        or ${plainParts('answer', 'candidature_id', 'question', 'version')} is not null)
    order by version desc`.execute(ctx.db);
  for (const { version } of rows) {
    const written = await findAnswerText(ctx, candidatureId, question, version);
    if (written && keyOfText(written.text) === key) return written;
  }
  return null;
}

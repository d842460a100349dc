import type { Insertable } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { type StepScene, stepAction } from '../applications/step.actions.ts';
import { mailWords } from '../core/mail.messages.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import { type Application, type Award, isAward } from '../model/application.rules.ts';
import type { DocumentContent, DocumentKind } from '../model/document.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import {
  type AmendmentText,
  agreementContent,
  amendmentContent,
  type Decided,
  type DocumentOptions,
  letterContent,
} from './content.actions.ts';
import { findTemplate } from './queries.ts';
import type { LetterKind } from './template.rules.ts';

type DocumentRow = Insertable<FundingTables['funding.document']>;
type Row = StepScene['row'];

/** A document before it is stored. `content` is its `DocumentContent` as JSON. */
export interface DocumentText {
  readonly kind: DocumentKind;
  readonly content: string;
}

function textOf(kind: DocumentKind, content: DocumentContent): DocumentText {
  return { kind, content: JSON.stringify(content) };
}

/** Every field is optional. */
export async function readDocumentOptions(
  { db, hand, form }: Pick<StepScene, 'db' | 'hand' | 'form'>,
  kind: LetterKind,
): Promise<Result<DocumentOptions, Objection<FundingRefusal>>> {
  const template = await findTemplate({ db }, hand, kind, form.text('template'));
  if (!template) return refuse({ field: 'template', code: 'NOT_OFFERED' });
  const read = new FormReader(form);
  const long = (field: string): string | null => (read.has(field) ? read.text(field, 2000) : null);
  return read.result({
    template,
    signatory: read.optional('text', 'signatory'),
    inKind: long('inKind'),
    passingOn: long('passingOn'),
    keptShare: read.optional('share', 'keptShare'),
  });
}

/** The envelope's manager issues it. */
export function documentRow(row: Row, { call }: Application, text: DocumentText): DocumentRow {
  return {
    ...row,
    id: newId(row.at),
    ...text,
    number: null,
    organisation_id: managerOn(call.envelope, row.on_day)?.organisationId ?? null,
  };
}

/** The letter, then the agreement of an award that the beneficiary has not accepted yet. */
export function decisionTexts(application: Decided, options: DocumentOptions): DocumentText[] {
  const letter = letterContent(application, options);
  if (!isAward(application)) return [textOf('refusal_letter', letter)];
  const documents = [textOf('award_letter', letter)];
  if (application.agreedOn !== null) return documents;
  return [...documents, textOf('agreement', agreementContent(application, options))];
}

export function decisionDocuments(row: Row, application: Decided, options: DocumentOptions): DocumentRow[] {
  return decisionTexts(application, options).map((text) => documentRow(row, application, text));
}

/** For the `document` rows of an amendment's action. `award` has the terms as amended. */
export function amendmentDocument(
  row: Row,
  award: Award,
  amendment: AmendmentText,
  lang: Lang = 'fr',
): DocumentRow {
  const content = amendmentContent(award, amendment, lang);
  return { ...documentRow(row, award, textOf('amendment', content)), number: amendment.number };
}

/** Corrects the documents of a decision, or gives some to a decision that has none. The earlier ones are kept. */
export const reissueDocuments = stepAction('reissue', async (scene) => {
  const { application, row } = scene;
  const options = await readDocumentOptions(scene, isAward(application) ? 'award' : 'refusal');
  if (!options.ok) return options;
  const decided = { ...application, decision: present(application.decision, 'it was decided') };
  return ok({
    // The journal is public, and does not tell a refusal from a proposal.
    event: isAward(application) ? 'documents.issued' : 'application.examined',
    rows: { document: decisionDocuments(row, decided, options.value) },
    news: { to: ['applicant'], says: mailWords.reissued },
  });
});

import type { LetterKind } from '#intake/public.ts';
import { findTemplate } from '#intake/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { DocumentRow } from '../applications/queue.actions.ts';
import { type StepScene, stepAction } from '../applications/step.actions.ts';
import { mailWords } from '../core/mail.messages.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import { type Application, type Award, isAward } from '../model/application.rules.ts';
import type { DocumentContent, DocumentKind } from '../model/document.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import { readParties } from '../model/parties.rules.ts';
import { letterRefusal } from './answer-fields.rules.ts';
import {
  type AmendmentText,
  agreementContent,
  amendmentContent,
  type Decided,
  type DocumentOptions,
  letterContent,
} from './content.actions.ts';
import { withLetterDetails } from './letter-details.actions.ts';
import { withOwnDetails } from './parties.queries.ts';

type Row = StepScene['row'];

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
    parties: readParties(read),
    inKind: long('inKind'),
    passingOn: long('passingOn'),
    keptShare: read.optional('share', 'keptShare'),
  });
}

/** The envelope's manager issues it. */
export function documentRow(
  row: Row,
  { call }: Application,
  kind: DocumentKind,
  content: DocumentContent,
): DocumentRow {
  return {
    ...row,
    id: newId(row.at),
    kind,
    content: JSON.stringify(content),
    number: null,
    organisation_id: managerOn(call.envelope, row.on_day)?.organisationId ?? null,
  };
}

/** The letter, then the agreement of an award that the beneficiary has not accepted yet. */
export function decisionDocuments(row: Row, application: Decided, options: DocumentOptions): DocumentRow[] {
  const kind = isAward(application) ? 'award_letter' : 'refusal_letter';
  const letter = documentRow(row, application, kind, letterContent(application, options));
  if (!isAward(application) || application.agreedOn !== null) return [letter];
  return [letter, documentRow(row, application, 'agreement', agreementContent(application, options))];
}

/** For the `documents` of an amendment's action. `award` has the terms as amended. */
export function amendmentDocument(row: Row, award: Award, amendment: AmendmentText, lang: Lang): DocumentRow {
  const content = amendmentContent(award, amendment, lang);
  return { ...documentRow(row, award, 'amendment', content), number: amendment.number };
}

/** Corrects the documents of a decision, or gives some to a decision that has none. The earlier ones are kept. */
export const reissueDocuments = stepAction('reissue', async (scene) => {
  const { application, row } = scene;
  const options = await readDocumentOptions(scene, isAward(application) ? 'award' : 'refusal');
  if (!options.ok) return options;
  const foreign = letterRefusal(options.value.template.body, application.call);
  if (foreign) return refuse(foreign);
  const decided = {
    ...(await withOwnDetails(scene, application)),
    decision: present(application.decision, 'it was decided'),
  };
  const detailed = await withLetterDetails(scene, options.value);
  return ok({
    // The journal is public, and does not tell a refusal from a proposal.
    event: isAward(application) ? 'documents.issued' : 'application.examined',
    documents: () => decisionDocuments(row, decided, detailed),
    news: { to: ['applicant'], subject: 'reissued', says: mailWords.reissued },
  });
});

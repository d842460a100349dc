import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import type { Application } from './application.rules.ts';
import type { Parties } from './parties.rules.ts';
import { applicationPath } from './paths.rules.ts';

export type DocumentKind = 'award_letter' | 'refusal_letter' | 'agreement' | 'amendment' | 'cost_statement';

/** What the manager adds to the standard text of an award. */
export interface SpecialClauses {
  readonly inKind: string | null;
  /** To whom the money may be passed on. Null forbids it for a grant. */
  readonly passingOn: string | null;
  /** Of the unspent grant, what a non-profit may keep, in hundredths of a per cent. */
  readonly keptShare: number | null;
}

/** The text of an issued document. It is stored, so later changes to a template or to Totem's wording leave it as it is. */
export type DocumentContent = Omit<PdfDocument, 'at'> & {
  /** In an agreement or an amendment, whose first `blocks` blocks name them. */
  readonly parties?: Parties & { readonly signatory: string | null; readonly blocks: number };
  /** In an award letter, so that they can be proposed when it is issued again. */
  readonly clauses?: SpecialClauses;
};

export const documentFormats = ['pdf', 'docx'] as const;
export type DocumentFormat = (typeof documentFormats)[number];

export const documentFileNames: Readonly<Record<DocumentKind, string>> = {
  award_letter: 'lettre-attribution',
  refusal_letter: 'lettre-refus',
  agreement: 'convention',
  amendment: 'avenant',
  cost_statement: 'decompte',
};

export type DocumentEnd = 'withdrawn' | 'replaced';

interface Listed {
  readonly kind: DocumentKind;
  readonly number: number | null;
}

/** Why one of an application's documents, listed oldest first, no longer applies. Null while it does. */
export function documentEnd(
  { decision }: Pick<Application, 'decision'>,
  document: Listed,
  documents: readonly Listed[],
): DocumentEnd | null {
  if (document.kind === 'refusal_letter' && decision?.outcome !== 'refused') return 'withdrawn';
  const last = documents.findLast(({ kind, number }) => kind === document.kind && number === document.number);
  return last === document ? null : 'replaced';
}

const fileNameMarks: Readonly<Record<DocumentEnd, string>> = {
  withdrawn: 'version-retiree',
  replaced: 'version-remplacee',
};

export function markedFileName(name: string, end: DocumentEnd | null): string {
  return end ? `${name}-${fileNameMarks[end]}` : name;
}

export function documentPath(applicationId: string, documentId: string, format: DocumentFormat): string {
  return `${applicationPath(applicationId)}/documents/${documentId}/${format}`;
}

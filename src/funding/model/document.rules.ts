import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import type { Parties } from './parties.rules.ts';
import { applicationPath } from './paths.rules.ts';

export type DocumentKind = 'award_letter' | 'refusal_letter' | 'agreement' | 'amendment' | 'cost_statement';

/** The text of an issued document. It is stored, so later changes to a template or to Totem's wording leave it as it is. */
export type DocumentContent = Omit<PdfDocument, 'at'> & {
  /** In an agreement or an amendment, whose first `blocks` blocks name them. */
  readonly parties?: Parties & { readonly signatory: string | null; readonly blocks: number };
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

export function documentPath(applicationId: string, documentId: string, format: DocumentFormat): string {
  return `${applicationPath(applicationId)}/documents/${documentId}/${format}`;
}

// How a feature declares a kind of issued document: see README.md.
import type { Lang } from '../base/i18n.ts';
import type { DesignedDocument } from '../pdf/designed-document.ts';
import type { Letterhead, PdfDocument } from '../pdf/pdf-document.ts';

export type IssuedFormat = 'pdf' | 'docx' | 'rtf';

export interface IssuedRef {
  readonly record: string;
  readonly variant: string;
  readonly lang: Lang;
}

export interface DocumentSource {
  readonly document: PdfDocument | DesignedDocument;
  readonly head: Letterhead;
  /** The ids of those whose names it prints, and whom an erasure could reach. Not those who are erased already. */
  readonly nameIds?: readonly string[];
  /** When a name that it printed at its issue was last erased. Its file then says that it is a replacement, even if none was stored. */
  readonly erasedAt?: Date | undefined;
  /** It lacks something that may come back, such as a picture or the signing key. It is served, and not stored. */
  readonly isIncomplete?: boolean;
}

/** `Ctx` is a parameter because the context holds the declarations. Features use `IssuedKind`. */
export interface IssuedShape<Ctx> {
  /** Stored, like `record` and `variant`: never change them. */
  readonly name: string;
  /**
   * SQL that selects the `record`, the `variant` (both text) and the date of each document that can be downloaded today.
   * When a record's document has to say something else, give it another variant.
   */
  readonly issued: string;
  readonly formats: readonly IssuedFormat[];
  /** It exists in one language, whatever its reader's. */
  readonly hasOwnLanguage?: true;
  /** It may hold many pictures, so only one is rendered at a time. */
  readonly isLarge?: true;
  /** Release 0.8 had no such document. For a record of its time, the file is no replacement, and only a download stores it. */
  readonly isNewIn09?: true;
  /** Required with `nameIds`: SQL that selects those ids, as long as their names are not erased. */
  readonly stillNamed?: string;
  /** Checks no right. Null if the record has no such document any more. */
  describe(ctx: Ctx, ref: IssuedRef): Promise<DocumentSource | null>;
}

import type { Letterhead } from '#kit/pdf/pdf-document.ts';

/** A document that goes with a message. It is drawn when the message leaves, so the action that sends it does not wait for a PDF. */
interface PdfAttachment {
  /** Ends with `.pdf`. */
  readonly name: string;
  /** A `PdfDocument` as JSON. Its `at` is not read. */
  readonly content: string;
  /** The organisation whose letterhead it has. */
  readonly issuerId: string | null;
  /** In place of that letterhead, for a document of somebody outside. It has no logo. */
  readonly head?: Letterhead;
  /** Its date of issue, in ISO 8601. */
  readonly at: string;
}

/** A small file that goes with a message as it is, such as a calendar entry. */
interface TextAttachment {
  /** Its extension gives the media type. */
  readonly name: string;
  readonly text: string;
}

/** A PDF of the file store. The message leaves without it if it is gone, or too large for most mail servers. */
interface StoredAttachment {
  readonly name: string;
  readonly sha256: string;
}

export const storedAttachmentBytesMax = 7_000_000;

export type MailAttachment = PdfAttachment | TextAttachment | StoredAttachment;

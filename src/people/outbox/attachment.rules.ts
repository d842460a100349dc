/** A document that goes with a message. It is drawn when the message leaves, so the action that sends it does not wait for a PDF. */
export interface MailAttachment {
  /** Ends with `.pdf`. */
  readonly name: string;
  /** A `PdfDocument` as JSON. Its `at` is not read. */
  readonly content: string;
  /** The organisation whose letterhead it has. */
  readonly issuerId: string | null;
  /** Its date of issue, in ISO 8601. */
  readonly at: string;
}

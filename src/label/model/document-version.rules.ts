/**
 * The version of the text of new dossiers, receipts and opinions. A stored one keeps the version it was issued under, so that
 * its file keeps its bytes. Version 2 prints the pledges of letters of support, and has plainer words.
 * Version 3 gives a dossier its territory's look, and its answers' tables and pictures. It is the last: issued files are now stored.
 */
export const documentVersion = 3;

export interface IssuedDocument {
  /** Null for the first version. */
  readonly documentVersion: number | null;
}

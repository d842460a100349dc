/**
 * Stored with each version of a dossier, whose replacement prints the amounts that its original did. Version 2 prints the pledges
 * of letters of support, and version 3 the known part of a total. It is the last: issued files are now stored.
 */
export const documentVersion = 3;

export interface IssuedDocument {
  /** Null for the first version. */
  readonly documentVersion: number | null;
}

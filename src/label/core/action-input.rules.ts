/** What an action on a candidature receives besides the answers of its declared form. */
export interface ActionInput {
  readonly slug: string;
  readonly once: string;
  /** Writes the full address of a path, for mails. */
  readonly linkTo: (path: string) => string;
}

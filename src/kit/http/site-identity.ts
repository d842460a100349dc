/** What the header and the page titles show of this site. */
export interface SiteIdentity {
  readonly name: string;
  /** The path of its home page. */
  readonly home: string;
  readonly signature?: string | undefined;
  /** The address of its logo. */
  readonly logo?: string | undefined;
  /** The CSS variables of its colour. */
  readonly palette?: Readonly<Record<string, string>> | undefined;
}

export const defaultIdentity: SiteIdentity = { name: 'Totem', home: '/' };

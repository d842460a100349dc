/** What the header and the page titles show of this site. */
export interface SiteIdentity {
  readonly name: string;
}

export const defaultIdentity: SiteIdentity = { name: 'Totem' };

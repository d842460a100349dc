/** Why two records are one organisation, or may be, from the strongest. The rows of imports store these codes. */
export const identityReasons = [
  'SIREN',
  'WEBSITE',
  'NAME',
  'WEBSITE_ONLY',
  'OTHER_TOWN',
  'OTHER_WEBSITE',
  'OTHER_NAME',
  'NAME_IS_DOMAIN',
  'CORE_NAME',
  'SPELLING',
  'SHARED_SIREN',
  'OTHER_SIREN',
] as const;

export type IdentityReason = (typeof identityReasons)[number];

/** A list has more clues: a row's contact, and an organisation that its previous edition had. */
export type MatchReason = IdentityReason | 'CONTACT' | 'PREVIOUS_EDITION' | 'PREVIOUS_ROW';

import { withoutMarks } from './text.ts';

const legalForms = new Set([
  'sa',
  'sas',
  'sasu',
  'sarl',
  'eurl',
  'scic',
  'scop',
  'snc',
  'gie',
  'association',
]);

/**
 * The stored key of a letter's organisation: its name without case, accents, punctuation or legal form. Its result must not change.
 * To compare two organisations, use `compareOrganisations`.
 */
export function structureKey(name: string): string {
  const words = withoutMarks(name, 'NFKD')
    .toLowerCase()
    .replace(/&/g, ' et ')
    // « S.A.S. » and « SAS » are one word.
    .replace(/\b(?:[a-z]\.){2,}/g, (initials) => `${initials.replaceAll('.', '')} `)
    .split(/[^\p{L}\p{N}]+/u)
    .filter((word) => word !== '');
  const bare = words.filter((word) => !legalForms.has(word));
  // A structure whose whole name is a legal form keeps it: an empty key would make all of them one.
  return (bare.length > 0 ? bare : words).join('-');
}

import { ok, type Result, refuse } from '#kit/base/result.ts';
import { withoutMarks } from '#kit/base/text.ts';

export type ActsNumberRefusal = 'NUMBER_EMPTY' | 'NUMBER_OVER_15_CHARACTERS';

const numberMax = 15;
export const objectMax = 500;
/** The S²LOW platform takes one character fewer than the schema. */
const sentObjectMax = 499;

/**
 * Puts an act number into the form @CTES takes: letters, digits and underscores, 15 at most (`NumeroInterne`,
 * actes v1.1). « 2022.00112 » becomes « 2022_00112 »; a longer one is refused, never cut: it would collide.
 */
export function actsNumber(id: string): Result<string, ActsNumberRefusal> {
  const number = withoutMarks(id)
    .replace(/[^a-zA-Z0-9]+/g, '_')
    .replace(/^_+|_+$/g, '');
  if (number === '') return refuse('NUMBER_EMPTY');
  return number.length > numberMax ? refuse('NUMBER_OVER_15_CHARACTERS') : ok(number);
}

/** The object of an act within the 499 characters that can be sent (`Objet`), cut at a word; SCDL keeps it whole. */
export function actsObject(object: string): string {
  if (object.length <= sentObjectMax) return object;
  const cut = object.slice(0, sentObjectMax - 3);
  const space = cut.lastIndexOf(' ');
  // Three dots, not the one character: @CTES files are ISO-8859-1.
  return `${space > sentObjectMax / 2 ? cut.slice(0, space) : cut}...`;
}

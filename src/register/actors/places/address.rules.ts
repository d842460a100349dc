// Cuts an address into its parts. It knows no town.
import { placeKey } from './place-key.rules.ts';

export interface AddressPart {
  readonly text: string;
  readonly key: string;
  readonly isStreet: boolean;
}

export interface Address {
  readonly parts: readonly AddressPart[];
  /** The last five digits that are no box or street number, or the department in « Valence (26) ». */
  readonly postcode: string;
}

const streetWords = new Set(
  `rue ruelle avenue av ave boulevard bd bld blvd bvd place pl allee allees chemin ch route rte impasse imp quai cours square
  passage parvis esplanade promenade sentier traverse montee faubourg fbg voie mail villa cite chaussee residence lotissement
  rond street road rd drive lane way via calle rua strasse str`.split(/\s+/),
);

/** The name of a street goes on after these: « rue de Reims », « rue du Général Foix », « rue Gaston Paris ». */
const leadingWords = new Set(
  `a au aux d de des du en et l la le les sous sur saint sainte grand grande petit petite vieux porte mont
  general marechal colonel commandant capitaine amiral docteur dr professeur president abbe
  albert alexandre andre antoine auguste charles claude edouard emile eugene francois gabriel gaston georges gustave
  henri jacques jean joseph jules leon louis marcel marie maurice michel paul pierre rene robert victor`.split(
    /\s+/,
  ),
);

const boxNumber = /\b(?:b\.?p|c\.?s|tsa|cidex|p\.?o\.? box)\.? ?\d+/gi;
const fiveDigits = /\b(?:FR?-?)?(\d{2}) ?(\d{3})\b(?!,? (?:route|rue|chemin|avenue) )/gi;
const departmentNumber = /\((\d{2,3}|2[AB])\)/i;
const cedex = /\bc[eé]dex\b(?: ?\d{1,2}\b)?/gi;
const district =
  /\b(paris|lyon|marseille)[ -]?(?:\d{1,2} ?|[IVX]{1,5})(?:er|i?[eè]me|[eè]|th)?(?:[ -]arr\p{L}*\.?)?(?![\p{L}\d])/giu;
const separators = /[\n,;|()[\]&/]|\s[-–—](?=\s)/;

/** No address is longer, and a longer text would be slow to search. */
const addressLengthMax = 300;

export function parseAddress(text: string): Address {
  if (text.length > addressLengthMax || /:\/\/|^www\.|^\S+@\S+$/.test(text))
    return { parts: [], postcode: '' };
  let postcode = departmentNumber.exec(text)?.[1] ?? '';
  const parts = text
    .replace(boxNumber, ',')
    .replace(fiveDigits, (_, department: string, office: string) => {
      postcode = department + office;
      return ',';
    })
    .replace(cedex, ',')
    .replace(district, '$1,')
    .replace(/[ -]s\/ ?/gi, ' sur ')
    .split(separators)
    .filter((part) => /\p{L}/u.test(part))
    .map((part): AddressPart => {
      const key = placeKey(part);
      const words = key.split(' ');
      const isStreet =
        /^(?:\d{1,3}[a-z]?|\d{4} \S+ \S+) /.test(key) || words.some((word) => streetWords.has(word));
      return { text: part.trim(), key, isStreet };
    });
  return { parts, postcode };
}

const townWordsMax = 8;

/** The last words of a part, the longest first. In a street, only those that leave it a whole name. */
export function endingsOf({ key, isStreet }: AddressPart): string[] {
  const words = key.split(' ');
  return words.flatMap((_, at) => {
    const before = words[at - 1];
    if (before === undefined || words.length - at > townWordsMax) return [];
    // « rue Saint-Antoine Paris », « bâtiment A Levallois »
    const isLastWord = /^(?:sainte?|bat|batiment)$/.test(words[at - 2] ?? '');
    const isInName =
      (leadingWords.has(before) && !isLastWord) || (isStreet && (at < 2 || streetWords.has(before)));
    return isInName ? [] : words.slice(at).join(' ');
  });
}

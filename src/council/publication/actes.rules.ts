import type { Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { xml, xmlCharacters, xmlLatin1 } from '#kit/formats/xml.ts';
import { actsNumber, actsObject } from '../deliberations/identifiers.rules.ts';
import type { ItemKind } from '../law/item-kind.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { extractsPath } from './text.rules.ts';

export type ActesRefusal =
  | 'NUMBER_MISSING'
  | 'NUMBER_EMPTY'
  | 'NUMBER_OVER_15_CHARACTERS'
  | 'NUMBER_SHARED'
  | 'OBJECT_MISSING'
  | 'MATTER_MISSING'
  | 'SIREN_MISSING'
  | 'DATE_MISSING'
  | 'DEPARTMENT_INVALID'
  | 'CLASSIFICATION_DATE_INVALID'
  | 'NOT_ADOPTED';

/** What the transmission platform knows and the council does not. */
export interface Transmission {
  /** Three characters, « 038 » or « 02A ». */
  readonly department: string;
  /** Civil day of the classification that the préfecture returned last. */
  readonly classificationDate: string;
}

interface Attachment {
  readonly filename: string;
  readonly mediaType: string;
}

/** What a message says of a deliberation. */
export interface ActesAct extends Pick<Deliberation, 'date' | 'object' | 'outcome'> {
  readonly number: string | null;
  /** Another deliberation has the same number once it is in capitals. */
  readonly sharesNumber?: boolean;
  readonly matter: { readonly code: string } | null;
  readonly body: { readonly siret: string | null };
  readonly annexes?: readonly Attachment[];
}

export interface ActesMessage {
  /** `IDActe`, which the préfecture's receipt repeats. */
  readonly id: string;
  readonly bytes: Uint8Array;
  /** Name of the message, then of the document it announces. */
  readonly name: string;
  readonly documentName: string;
  /** In the order of the annexes. */
  readonly annexNames: readonly string[];
}

const departmentPattern = /^[09][0-9][AB0-9]$/;
const namespace = 'http://www.interieur.gouv.fr/ACTES#v1.1-20040216';
// Nature 1, délibérations, « DE »; « 99_DE » is the type of the document, « 1-1 » the message that transmits an act.
const nature = { code: 1, letters: 'DE' };

/**
 * The `actes:Acte` message of a deliberation (@CTES, actes v1.1, read in actesv1_1-slow.xsd), or every reason why there is
 * none: a number, a matter or a SIREN that is not known is not made up, and only what was adopted is sent (L2131-1 CGCT).
 * The envelope and the archive belong to the platform that transmits. The message also meets the stricter checks of the S²LOW
 * platform: a number in capitals that is used once, a subject of 1 to 499 characters, and no office file among the annexes.
 */
export function actesXml(act: ActesAct, given: Transmission): Result<ActesMessage, ActesRefusal> {
  const number = sentNumber(act);
  const id = actesId(act, given.department);
  const refusals = [...refusalsOf(act, given)];
  if (refusals.length > 0 || number === null || id === null || act.date === null || act.matter === null)
    return refuse(...refusals);
  // Files are named by their rank in the message: nothing of an attachment's own name is kept.
  const fileName = (rank: number, extension: string): string =>
    `99_${nature.letters}-${id}-1-1_${rank}.${extension}`;
  const documentName = fileName(1, 'pdf');
  const annexNames = (act.annexes ?? [])
    .filter(isUsualAnnex)
    .map((annex, index) => fileName(index + 2, annexExtensions.get(annex.mediaType) ?? ''));
  const [first = '', second = ''] = act.matter.code.split('.');
  const root = xml(
    'actes:Acte',
    {
      'xmlns:actes': namespace,
      'actes:Date': act.date,
      'actes:NumeroInterne': number,
      'actes:CodeNatureActe': nature.code,
    },
    xml('actes:CodeMatiere1', { 'actes:CodeMatiere': first }),
    xml('actes:CodeMatiere2', { 'actes:CodeMatiere': second }),
    xml('actes:Objet', {}, actsObject(act.object)),
    xml('actes:ClassificationDateVersion', {}, given.classificationDate),
    xml('actes:Document', {}, xml('actes:NomFichier', {}, documentName)),
    xml(
      'actes:Annexes',
      { 'actes:Nombre': annexNames.length },
      ...annexNames.map((name) => xml('actes:Annexe', {}, xml('actes:NomFichier', {}, name))),
    ),
  );
  return ok({ id, bytes: xmlLatin1(root), name: `${id}-1-1_0.xml`, documentName, annexNames });
}

/** `IDActe`: département, SIREN, date, number and nature. Null while one of them is not known. */
export function actesId(act: ActesAct, department: string): string | null {
  const number = sentNumber(act);
  const { siret } = act.body;
  if (number === null || siret === null || act.date === null || !departmentPattern.test(department))
    return null;
  return [department, siret.slice(0, 9), act.date.replaceAll('-', ''), number, nature.letters].join('-');
}

function sentNumber(act: ActesAct): string | null {
  const number = act.number === null ? null : actsNumber(act.number);
  return number?.ok ? number.value.toUpperCase() : null;
}

/** A draft that was not adopted is no act, and neither is an item without a number. */
export function isToTransmit(act: Pick<Deliberation, 'number' | 'outcome'>): boolean {
  return act.number !== null && isAdopted(act);
}

function isAdopted({ outcome }: Pick<Deliberation, 'outcome'>): boolean {
  return outcome !== 'rejected' && outcome !== 'not_adopted';
}

const annexExtensions = new Map<string, string>([
  [mediaTypes.pdf, 'pdf'],
  [mediaTypes.png, 'png'],
  [mediaTypes.jpeg, 'jpg'],
]);

/** Whether it can be an annex. The schema names no format, but S²LOW refuses an act that comes with an office file. */
export function isUsualAnnex({ mediaType }: Attachment): boolean {
  return annexExtensions.has(mediaType);
}

/** « 38 », « 2a » or « 974 » in the three characters of @CTES; null for anything else. */
export function typedDepartment(text: string): string | null {
  const code = text.trim().toUpperCase().padStart(3, '0');
  return /^(0(?!00)\d\d|02[AB]|9[78]\d)$/.test(code) ? code : null;
}

/** From the last postcode of an address. Empty without one, and in Corsica, where it does not tell 2A from 2B. */
export function departmentOfAddress(address: string): string {
  const postcode = address.match(/(?<!\b(?:BP|CS|TSA) ?)\b\d{5}(?= +\p{L})/gu)?.at(-1);
  if (!postcode || postcode.startsWith('20')) return '';
  return typedDepartment(postcode.slice(0, postcode >= '97' ? 3 : 2)) ?? '';
}

/** The assembly's settings, unless the address gives others. */
export function askedTransmission(query: URLSearchParams, stored: Transmission): Transmission {
  const department = (query.get('departement') ?? stored.department).trim().toUpperCase().slice(0, 3);
  return {
    department: typedDepartment(department) ?? department,
    classificationDate: (query.get('classification') ?? stored.classificationDate).trim().slice(0, 10),
  };
}

/** The files of these deliberations of a sitting, or of all. */
export function actesArchivePath(sittingSlug: string, actSlugs: readonly string[] = []): string {
  return `${extractsPath(sittingSlug)}.zip?format=actes${actSlugs.map((slug) => `&acte=${slug}`).join('')}`;
}

/** The name of one deliberation's field in a form about the whole sitting. */
export function actField(name: string, act: Pick<Deliberation, 'slug'>): string {
  return `${name}-${act.slug}`;
}

const matterByKind: Readonly<Partial<Record<ItemKind, string>>> = {
  initial_budget: '7.1',
  accounts: '7.1',
  election_president: '5.1',
  election_bureau: '5.1',
  election_delegates: '5.3',
  designation_L2121_33: '5.3',
  nomination: '5.3',
};

/** What the form proposes for a deliberation without a matter. */
export function suggestedMatter(kind: ItemKind): string | null {
  return matterByKind[kind] ?? null;
}

function* refusalsOf(act: ActesAct, given: Transmission): Generator<ActesRefusal> {
  if (act.number === null) yield 'NUMBER_MISSING';
  else {
    const number = actsNumber(act.number);
    if (!number.ok) yield* number.refusals;
  }
  if (act.sharesNumber) yield 'NUMBER_SHARED';
  if (xmlCharacters(act.object).trim() === '') yield 'OBJECT_MISSING';
  if (act.matter === null) yield 'MATTER_MISSING';
  if (act.body.siret === null) yield 'SIREN_MISSING';
  if (act.date === null) yield 'DATE_MISSING';
  if (!departmentPattern.test(given.department)) yield 'DEPARTMENT_INVALID';
  if (!isPlainDate(given.classificationDate)) yield 'CLASSIFICATION_DATE_INVALID';
  if (!isAdopted(act)) yield 'NOT_ADOPTED';
}

export const actesRefusalWords: Readonly<Record<ActesRefusal, Said>> = {
  NUMBER_MISSING: {
    fr: 'le numéro de la délibération n’est pas connu',
    en: 'the resolution number is not known',
  },
  NUMBER_EMPTY: {
    fr: 'le numéro n’a ni lettre ni chiffre',
    en: 'the number must contain a letter or a digit',
  },
  NUMBER_OVER_15_CHARACTERS: {
    fr: 'le numéro dépasse 15 caractères, le maximum accepté par @CTES',
    en: 'the number is longer than the 15 characters that @CTES accepts',
  },
  NUMBER_SHARED: {
    fr: 'une autre délibération a le même numéro une fois écrit en majuscules : changez l’un des deux',
    en: 'another resolution has the same number once it is in capitals: change one of the two',
  },
  OBJECT_MISSING: { fr: 'l’objet transmis est vide', en: 'the subject to send is empty' },
  MATTER_MISSING: { fr: 'la matière n’a pas été choisie', en: 'no subject category has been chosen' },
  SIREN_MISSING: {
    fr: 'le SIREN de l’assemblée n’est pas connu',
    en: 'the SIREN of the assembly is not known',
  },
  DATE_MISSING: {
    fr: 'la date de la délibération n’est pas connue',
    en: 'the date of the deliberation is not known',
  },
  DEPARTMENT_INVALID: {
    fr: 'le département manque, ou ne s’écrit pas avec trois caractères',
    en: 'the département code is missing or is not three characters long',
  },
  CLASSIFICATION_DATE_INVALID: {
    fr: 'la date de la classification manque ou n’est pas valide',
    en: 'the classification date is missing or not valid',
  },
  NOT_ADOPTED: {
    fr: 'le projet n’a pas été adopté : il n’y a pas d’acte à transmettre',
    en: 'the draft was not adopted, so there is no resolution to send',
  },
};

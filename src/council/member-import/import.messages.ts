import { counted } from '#kit/base/grammar.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { personWords } from '#kit/imports/messages.ts';
import type { Omission, RowFault } from './entries.rules.ts';

/** The import of members from a file. The keys in capitals are the codes of the refusals. */
export const membersImportWords = {
  title: { fr: 'Importer une liste de membres', en: 'Import a list of members' },
  lead: {
    fr: 'Importez un tableau avec une ligne par membre, ou un fichier du Répertoire national des élus. Un aperçu s’affiche d’abord.',
    en: 'Upload a table with one row per member, or a file from the Répertoire national des élus. You will see a preview first.',
  },
  columns: {
    fr: 'Seul le nom est obligatoire. Totem lit aussi l’adresse électronique, la commune, la fonction (« Présidente », « 1er vice-président »), le suppléant, le groupe et le numéro de siège. Les dates de naissance ne sont pas conservées.',
    en: 'Only the name is required. Totem also reads the e-mail address, commune, role (“President”, “Vice-president 1”), substitute, group and seat number. Dates of birth are not kept.',
  },
  rehearsalOnly: {
    fr: 'Vous ne pouvez pas importer de membres dans une assemblée d’essai. L’import est réservé aux assemblées réelles.',
    en: 'This is a test assembly. You can only import members into a real assembly.',
  },
  template: { fr: 'Télécharger un modèle (CSV)', en: 'Download a template (CSV)' },
  templateName: { fr: 'Membre 1 (exemple à remplacer)', en: 'Membre 1 (exemple à remplacer)' },
  templateGroup: { fr: 'Groupe 1 (exemple à remplacer)', en: 'Groupe 1 (exemple à remplacer)' },
  assembly: {
    fr: 'Assemblée à importer du Répertoire national des élus',
    en: 'Assembly to import from the Répertoire national des élus',
  },
  assemblyHint: {
    fr: 'Pour un fichier national ou départemental : le code INSEE de la commune, le SIREN de l’intercommunalité, ou son nom.',
    en: 'For a national or departmental file: the commune’s INSEE code, the intermunicipal body’s SIREN, or its name.',
  },
  line: { fr: 'Ligne', en: 'Line' },
  reason: { fr: 'Motif', en: 'Reason' },
  emailUnknown: { fr: 'non connu', en: 'not known' },
  confirm: {
    fr: (rows: number) => (rows === 1 ? 'Installer ce membre' : `Installer ces ${rows} membres`),
    en: (rows: number) => (rows === 1 ? 'Import this member' : `Import these ${rows} members`),
  },
  notify: { fr: 'Prévenir les nouveaux membres par e-mail', en: 'Tell new members by email' },
  confirmHint: {
    fr: 'Tous les membres sont importés en une fois.',
    en: 'All members are imported at once.',
  },
  save: {
    fr: (count: number) => `Enregistrer ${counted(count, 'fr', 'personne')}`,
    en: (count: number) => `Save ${counted(count, 'en', 'person', 'people')}`,
  },
  newGroups: {
    fr: (names: string) => `Groupes à créer : ${names}.`,
    en: (names: string) => `Groups to create: ${names}.`,
  },
  seat: { fr: (number: number) => `Siège ${number}`, en: (number: number) => `Seat ${number}` },
  since: { fr: (day: string) => `à partir du ${day}`, en: (day: string) => `from ${day}` },
  standsFor: { fr: (name: string) => `Supplée ${name}`, en: (name: string) => `Substitute for ${name}` },
  newAddress: {
    fr: (email: string) => `nouvelle adresse : ${email}`,
    en: (email: string) => `new address: ${email}`,
  },
  mergedWith: {
    fr: (line: number) => `Même personne qu’à la ligne ${line}.`,
    en: (line: number) => `Same person as on row ${line}.`,
  },
  kept: {
    fr: {
      seat: 'le fichier indique un autre siège, qui n’est pas repris',
      group: 'le fichier indique un autre groupe : changez-le dans la liste des membres',
      role: 'la fonction indiquée n’est pas reprise, car d’autres sont enregistrées',
    },
    en: {
      seat: 'the file gives another seat, which is not applied',
      group: 'the file gives another group: change it in the list of members',
      role: 'the role in the file is not applied, because others are recorded',
    },
  },
  toCorrect: {
    fr: (faults: string) => `À corriger : ${faults}.`,
    en: (faults: string) => `To correct: ${faults}.`,
  },
  rowsToCorrect: {
    fr: (lines: string) =>
      `Rien ne peut être enregistré. Corrigez ces lignes du fichier, puis importez-le de nouveau : ${lines}.`,
    en: (lines: string) =>
      `Nothing can be saved. Correct these rows of the file, then upload it again: ${lines}.`,
  },
  ASSEMBLY_TO_CHOOSE: {
    fr: 'Le fichier contient plusieurs assemblées. Indiquez la vôtre, et choisissez de nouveau le fichier.',
    en: 'The file contains several assemblies. Select yours, then choose the file again.',
  },
  ASSEMBLY_NOT_IN_FILE: {
    fr: 'Cette assemblée n’est pas dans le fichier. Vérifiez son nom ou son code, puis choisissez de nouveau le fichier.',
    en: 'This assembly is not in the file. Check its name or code, then choose the file again.',
  },
  GROUPS_NOT_ACCEPTED: {
    fr: 'Cochez tous les groupes à créer, ou corrigez le fichier : rien n’a été enregistré.',
    en: 'Tick every group to create, or correct the file: nothing was recorded.',
  },
  SEATS_TAKEN_MEANWHILE: {
    fr: 'Un de ces sièges vient d’être pourvu : rien n’a été enregistré.',
    en: 'One of these seats was just taken: nothing was recorded.',
  },
  PERSON_SITS_MEANWHILE: {
    fr: 'Une de ces personnes occupe déjà un siège : rien n’a été enregistré.',
    en: 'One of these people already holds a seat: nothing was recorded.',
  },
  PERSON_SUBSTITUTES: {
    fr: 'Une de ces personnes est suppléante d’un siège à cette date. Mettez d’abord fin à sa suppléance. Rien n’a été enregistré.',
    en: 'One of these people is a substitute on that date. End that appointment first. Nothing was saved.',
  },
  IMPORT_NOT_IN_REHEARSAL: {
    fr: 'Vous ne pouvez pas importer de membres dans une assemblée d’essai.',
    en: 'You cannot import members into a test assembly.',
  },
} as const;

/** 0 is the president. */
export function officeName(rank: number, lang: Lang): string {
  if (lang === 'fr') return rank === 0 ? 'Présidence' : `Vice-présidence n° ${rank}`;
  return rank === 0 ? 'President' : `Vice-president ${rank}`;
}

export const rowFaultWords: Readonly<Record<RowFault, Said>> = {
  GARBLED: {
    fr: 'texte abîmé par une conversion (« Ã© » pour « é ») : repartez du fichier d’origine',
    en: 'text damaged by a conversion ("Ã©" for "é"): use the original file',
  },
  CELLS_BEYOND: {
    fr: 'plus de cellules que d’en-têtes : vérifiez s’il y a un séparateur en trop',
    en: 'more cells than headings: check for an extra separator',
  },
  SEAT_UNKNOWN: { fr: 'l’assemblée n’a pas ce siège', en: 'the assembly has no such seat' },
  SEAT_TWICE: { fr: 'siège indiqué deux fois', en: 'seat listed twice' },
  SEAT_HELD: { fr: 'siège déjà occupé à cette date', en: 'seat already taken on that date' },
  NAME_REQUIRED: { fr: 'nom absent', en: 'name missing' },
  NAME_TOO_LONG: { fr: 'nom de plus de 200 caractères', en: 'name over 200 characters' },
  GROUP_TOO_LONG: { fr: 'nom de groupe de plus de 120 caractères', en: 'group name over 120 characters' },
  EMAIL_INVALID: { fr: 'adresse électronique incomplète', en: 'incomplete e-mail address' },
  NOT_CALCULATED: {
    fr: 'une formule n’a pas de résultat : ouvrez le fichier et enregistrez-le de nouveau',
    en: 'a formula has no result: open the file and save it again',
  },
  SEVERAL_NAMES: { fr: 'plusieurs personnes dans une même cellule', en: 'several people in one cell' },
  NUMBER_INVALID: { fr: 'numéro de siège illisible', en: 'seat number unreadable' },
  NO_SEAT_FREE: { fr: 'il ne reste aucun siège libre', en: 'no free seat is left' },
  ADDRESS_TWICE: {
    fr: 'une autre personne du fichier a la même adresse électronique',
    en: 'another person in the file has the same e-mail address',
  },
  COMMUNE_TOO_LONG: {
    fr: 'nom de commune de plus de 120 caractères',
    en: 'commune name over 120 characters',
  },
  START_INVALID: {
    fr: 'date de début illisible : écrivez 12/04/2026 ou 2026-04-12',
    en: 'start date not valid: use 12/04/2026 or 2026-04-12',
  },
};

export const omissionWords: Readonly<Record<Omission, Said>> = {
  NOBODY: { fr: 'La ligne ne nomme aucun membre.', en: 'The row names no member.' },
  HEADING: {
    fr: 'Ce titre s’applique aux lignes qui suivent.',
    en: 'This heading applies to the rows below it.',
  },
  NO_SEAT: { fr: 'Cette personne ne siège pas.', en: 'This person has no seat.' },
  ERASED: personWords.erased,
  HAS_LEFT: { fr: 'Le mandat de cette personne a pris fin.', en: 'This person’s term has ended.' },
  NO_SUBSTITUTES: {
    fr: 'Le droit applicable à cette assemblée ne prévoit pas de suppléants.',
    en: 'The law that applies to this assembly does not provide for substitutes.',
  },
  SUBSTITUTE_OF_NOBODY: {
    fr: 'Le fichier ne permet pas de savoir quel membre cette personne supplée. Nommez-la depuis la page du siège.',
    en: 'The file does not show which member this person stands in for. Name them from the seat’s page.',
  },
  SUBSTITUTE_SITS: {
    fr: 'Cette personne siège : elle ne peut pas être suppléante.',
    en: 'This person has a seat, so cannot be a substitute.',
  },
  SUBSTITUTE_TWICE: {
    fr: 'Une autre ligne donne déjà un suppléant à ce siège, ou un siège à ce suppléant.',
    en: 'Another row already gives this seat a substitute, or this substitute a seat.',
  },
  SUBSTITUTE_RECORDED: {
    fr: 'Une autre suppléance est enregistrée. Mettez-y fin depuis la page du siège.',
    en: 'Another substitute appointment is recorded. End it from the seat’s page.',
  },
};

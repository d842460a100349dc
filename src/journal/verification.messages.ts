import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { DefinitionFault, DefinitionsVerdict } from './definitions.rules.ts';
import type { RecordFault, RecordsVerdict } from './seals.rules.ts';

export const verificationWords = {
  recordsIntact: {
    fr: (rows: string) => `Enregistrements intacts : ${rows} comparés au journal.`,
    en: (rows: string) => `Records intact: ${rows} compared with the journal.`,
  },
  filesIntact: {
    fr: (files: string) => `Fichiers intacts : ${files} relus.`,
    en: (files: string) => `Files intact: ${files} read again.`,
  },
  filesUnchecked: {
    fr: 'Fichiers non vérifiés : le dossier de données est introuvable. Donnez --data ou les variables S3_* du serveur.',
    en: 'Files not verified: the data folder was not found. Give the server’s --data or S3_* variables.',
  },
  recordsWrong: {
    fr: (count: string) => `Des enregistrements ne correspondent plus au journal. Écarts trouvés : ${count}.`,
    en: (count: string) => `Some records no longer match the audit log. Differences found: ${count}.`,
  },
  definitionsIntact: {
    fr: (count: string) =>
      `La structure de la base (vues, fonctions, déclencheurs, colonnes…) est conforme à celle du logiciel. Éléments vérifiés : ${count}.`,
    en: (count: string) =>
      `The database structure (views, functions, triggers, columns…) is as the software expects. Items checked: ${count}.`,
  },
  definitionsWrong: {
    fr: (count: string) =>
      `La structure de la base n’est pas conforme à celle du logiciel : les pages et les exports peuvent être faux. Écarts trouvés : ${count}.`,
    en: (count: string) =>
      `The database structure is not as the software expects: pages and exports may be wrong. Differences found: ${count}.`,
  },
  more: {
    fr: (count: string) => `Écarts non listés : ${count}.`,
    en: (count: string) => `Differences not listed: ${count}.`,
  },
  asFound: {
    fr: (at: string) =>
      `Les enregistrements antérieurs à la mise à jour du ${at} sont vérifiés depuis cette date seulement : une modification plus ancienne ne serait pas détectée.`,
    en: (at: string) =>
      `For records created before the software upgrade on ${at}, only changes made since that date can be detected.`,
  },
  checkedAt: {
    fr: (at: string, upTo: string) => `Vérification du ${at}, jusqu’à la ligne n° ${upTo} du journal.`,
    en: (at: string, upTo: string) => `Verified on ${at}, up to entry no. ${upTo} of the audit log.`,
  },
  since: {
    fr: 'Les ajouts et modifications faits depuis n’ont pas été vérifiés.',
    en: 'Later additions and changes have not been verified.',
  },
  again: { fr: 'Vérifier maintenant', en: 'Verify now' },
} as const;

const faultWords = {
  CHANGED: { fr: 'modifié', en: 'changed' },
  ADDED: { fr: 'ajouté sans trace dans le journal', en: 'added with no audit log entry' },
  REMOVED: { fr: 'supprimé', en: 'removed' },
  TABLE_UNREADABLE: {
    fr: 'la table ou l’une de ses colonnes ne peut plus être lue',
    en: 'the table or one of its columns can no longer be read',
  },
  FILE_MISSING: { fr: 'son fichier a disparu', en: 'its file is missing' },
  FILE_ALTERED: { fr: 'son fichier a été modifié', en: 'its file was altered' },
  SEALS_ALTERED: {
    fr: 'les codes de contrôle de ses enregistrements ont été modifiés',
    en: 'the check codes of its records were altered',
  },
  SEAL_FORGED: {
    fr: 'son code de contrôle ne correspond à aucune ligne du journal',
    en: 'its check code matches no audit log entry',
  },
} as const;

function sayFault({ fault, table, key, subject, records = [] }: RecordFault, lang: Lang): string {
  const about = subject === undefined ? '' : ` (${[subject, ...records].join(', ')})`;
  return `${`${table} ${key}`.trim()}${lang === 'fr' ? ' :' : ':'} ${faultWords[fault][lang]}${about}`;
}

const definitionWords = {
  CHANGED: { fr: 'modification', en: 'changed' },
  ADDED: { fr: 'ajout', en: 'added' },
  REMOVED: { fr: 'suppression', en: 'removed' },
  DISABLED: { fr: 'désactivation', en: 'disabled' },
  VIOLATED: { fr: 'une ligne renvoie à une ligne absente', en: 'a row refers to a missing row' },
  view: { fr: 'vue', en: 'view' },
  function: { fr: 'fonction', en: 'function' },
  trigger: { fr: 'déclencheur', en: 'trigger' },
  rule: { fr: 'règle', en: 'rule' },
  policy: { fr: 'politique de sécurité', en: 'row security policy' },
  table: { fr: 'table', en: 'table' },
  column: { fr: 'colonne', en: 'column' },
  type: { fr: 'type', en: 'type' },
  operator: { fr: 'opérateur', en: 'operator' },
  cast: { fr: 'conversion de type', en: 'cast' },
  setting: { fr: 'paramètre', en: 'setting' },
} as const;

function sayDefinitionFault({ fault, kind, name }: DefinitionFault, lang: Lang): string {
  const w = inLang(definitionWords, lang);
  return `${name} (${w[kind]})${lang === 'fr' ? ' :' : ':'} ${w[fault]}`;
}

/** A verdict in sentences: the summary, then each fault. */
interface Sentences {
  readonly summary: string[];
  readonly faults: string[];
}

/** The sentences of each check that ran. */
export function sayFindings(
  records: RecordsVerdict | undefined,
  definitions: DefinitionsVerdict | undefined,
  lang: Lang,
): Sentences[] {
  return [
    ...(records ? [sayRecords(records, lang)] : []),
    ...(definitions ? [sayDefinitions(definitions, lang)] : []),
  ];
}

function sayDefinitions({ intact, checked, faultCount, faults }: DefinitionsVerdict, lang: Lang): Sentences {
  const w = inLang(verificationWords, lang);
  if (intact) return { summary: [w.definitionsIntact(formatNumber(checked, lang))], faults: [] };
  const unlisted = faultCount - faults.length;
  return {
    summary: [
      w.definitionsWrong(formatNumber(faultCount, lang)),
      ...(unlisted > 0 ? [w.more(formatNumber(unlisted, lang))] : []),
    ],
    faults: faults.map((fault) => sayDefinitionFault(fault, lang)),
  };
}

function sayRecords(verdict: RecordsVerdict, lang: Lang): Sentences {
  const w = inLang(verificationWords, lang);
  const number = (count: number): string => formatNumber(count, lang);
  if (!verdict.intact) {
    const unlisted = verdict.faultCount - verdict.faults.length;
    return {
      summary: [
        w.recordsWrong(number(verdict.faultCount)),
        ...(unlisted > 0 ? [w.more(number(unlisted))] : []),
      ],
      faults: verdict.faults.map((fault) => sayFault(fault, lang)),
    };
  }
  return {
    summary: [
      w.recordsIntact(number(verdict.rows)),
      verdict.files === null ? w.filesUnchecked : w.filesIntact(number(verdict.files)),
      ...verdict.sealedAsFound.map((at) => w.asFound(formatInstant(new Date(at), lang))),
    ],
    faults: [],
  };
}

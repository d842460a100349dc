export const exportWords = {
  title: { fr: 'Exporter les financements', en: 'Export funding data' },
  lead: {
    fr: 'Téléchargez les comptes à jour dans quatre formats publics, sous Licence Ouverte.',
    en: 'Download the current accounts in four public formats, under the Open Licence.',
  },
  reels: { fr: 'Voir les fichiers des comptes réels', en: 'View files for the real accounts' },
  repetition: { fr: 'Voir les fichiers des comptes d’essai', en: 'View files for the test accounts' },
  emptyBooks: { fr: 'Aucune écriture n’est encore enregistrée.', en: 'No entries have been recorded yet.' },
  download: {
    fr: (name: string) => `Télécharger le fichier ${name}`,
    en: (name: string) => `Download the ${name} file`,
  },
  all: { fr: 'Inclure les subventions inférieures au seuil', en: 'Include grants below the threshold' },
  year: { fr: (year: string) => `Exercice ${year}`, en: (year: string) => `Year ${year}` },
  lacks: { fr: 'Données non incluses', en: 'Not included' },
  absent: { fr: 'Aides absentes du fichier SCDL', en: 'Awards not included in the SCDL file' },
  absentNote: {
    fr: (day: string) => `Subventions et aides en nature, au ${day}.`,
    en: (day: string) => `Grants and in-kind aid as of ${day}.`,
  },
  scdlRows: {
    fr: (due: number, all: number) =>
      `Aides dans le fichier : ${due}. Avec les subventions inférieures au seuil : ${all}.`,
    en: (due: number, all: number) =>
      `Awards in the file: ${due}. With the grants below the threshold: ${all}.`,
  },
  why: { fr: 'Motif', en: 'Reason' },
  never: {
    fr: 'Les fichiers excluent les montants non connus, les dossiers en instruction ou refusés, les IBAN, les références bancaires, le texte des rapports et les valorisations du portefeuille.',
    en: 'The files leave out unknown amounts, undecided or refused applications, IBANs, bank references, the text of reports and portfolio valuations.',
  },
  command: {
    fr: 'Pour obtenir ces fichiers en ligne de commande :',
    en: 'To get these files from the command line:',
  },
  noFile: { fr: 'Pas de fichier', en: 'No file' },
} as const;

export const exportRefusals = {
  NOTHING_TO_EXPORT: {
    fr: 'Rien à exporter : aucune attribution ne correspond, et ce format n’accepte pas de fichier vide.',
    en: 'Nothing to export: no award matches, and this format does not allow an empty file.',
  },
  BAD_OPTIONS: {
    fr: 'Indiquez l’année en quatre chiffres (annee=2026). L’option seuil=aucun ne s’applique qu’au fichier SCDL.',
    en: 'Enter the year with four digits (annee=2026). The option seuil=aucun only applies to the SCDL file.',
  },
} as const;

export const absenceWords = {
  cancelled: { fr: 'Elle a été annulée en entier.', en: 'It was cancelled in full.' },
  no_value: { fr: 'Sa valeur n’est pas connue.', en: 'Its value is not known.' },
  no_siret: { fr: 'Le SIRET d’une des parties n’est pas connu.', en: 'One party’s SIRET is not known.' },
  under_threshold: {
    fr: 'Le total annuel attribué à ce bénéficiaire ne franchit pas le seuil.',
    en: 'The beneficiary’s total for the year does not pass the threshold.',
  },
  not_agreed: { fr: 'Sa convention n’est pas encore acceptée.', en: 'Its agreement is not accepted yet.' },
} as const;

/** For the aid that neither SCDL file holds. */
export const leftOutWords = {
  cancelled: {
    fr: 'Absentes des deux fichiers, car annulées en entier : {text}.',
    en: 'In neither file because cancelled in full: {text}.',
  },
  no_value: {
    fr: 'Absentes des deux fichiers, car leur valeur n’est pas connue : {text}.',
    en: 'In neither file because their value is not known: {text}.',
  },
  no_siret: {
    fr: 'Absentes des deux fichiers, car il manque un SIRET : {text}.',
    en: 'In neither file because a SIRET is missing: {text}.',
  },
  not_agreed: {
    fr: 'Absentes des deux fichiers tant que le bénéficiaire ne les a pas acceptées : {text}.',
    en: 'In neither file until the beneficiary accepts them: {text}.',
  },
} as const;

const investments = {
  fr: 'les participations, les prêts, les avances et les garanties',
  en: 'equity, loans, advances and guarantees',
};
const inKind = { fr: 'les aides en nature', en: 'aid in kind' };

export const formatWords = {
  'scdl-subventions': {
    name: 'SCDL',
    title: { fr: 'Les conventions de subvention (SCDL 2.1.1)', en: 'Grant agreements (SCDL 2.1.1)' },
    holds: {
      fr: 'Un fichier CSV avec une ligne par subvention acceptée par son bénéficiaire, dès que le total annuel d’un financeur à un bénéficiaire franchit le seuil de l’appel (selon la loi, plus de 23 000 €). Le montant est le montant engagé, annulations déduites, plus la valeur de l’aide en nature indiquée sur la ligne.',
      en: 'A CSV file with one row per grant that its beneficiary has accepted, once a funder’s yearly total to a beneficiary passes the call’s threshold (by law, more than €23,000). The amount is the amount committed, less cancellations, plus the value of any in-kind aid shown on the row.',
    },
    lacks: [
      investments,
      { fr: 'les montants payés ou remboursés', en: 'amounts paid or repaid' },
      {
        fr: 'les régimes notifiés à la Commission européenne : Totem n’en enregistre pas, et la colonne obligatoire correspondante contient toujours « non »',
        en: 'schemes notified to the European Commission: Totem records none, and this required column always says “non”',
      },
    ],
  },
  '360giving': {
    name: '360Giving',
    title: {
      fr: 'Les subventions et leurs versements (360Giving)',
      en: 'Grants and their payments (360Giving)',
    },
    holds: {
      fr: 'Toutes les subventions, sans seuil, en JSON : montants demandés, engagés et versés, avec le détail des mouvements. Les annulations, contre-passations et remboursements sont déduits.',
      en: 'All grants, with no threshold, in JSON: amounts requested, committed and paid, with their transactions. Cancellations, reversals and repayments are deducted.',
    },
    lacks: [
      investments,
      inKind,
      {
        fr: 'le préfixe « 360G », réservé aux organismes inscrits à 360Giving : les identifiants reposent sur le SIREN du financeur',
        en: 'the “360G” prefix, which is for publishers registered with 360Giving: identifiers are based on the funder’s SIREN',
      },
    ],
  },
  iati: {
    name: 'IATI',
    title: { fr: 'Toutes les attributions (IATI 2.03)', en: 'Every award (IATI 2.03)' },
    holds: {
      fr: 'Une activité par attribution, rattachée à l’activité de son enveloppe, en XML : tranches prévues, engagements, versements, achats et ventes de titres, remboursements, intérêts et résultats acceptés. Une annulation, une contre-passation ou une subvention remboursée apparaît en négatif.',
      en: 'One activity per award, grouped under its budget’s activity, in XML: planned instalments, commitments, disbursements, purchases and sales of equity, repayments, interest and accepted results. A cancellation, a reversal or a repaid grant is shown as a negative amount.',
    },
    lacks: [
      {
        fr: 'les liquidations, les ordres, les pertes et le coût des titres cédés, qui sont au grand livre',
        en: 'amounts approved for payment, payment orders, write-offs and the cost of shares sold, which are in the general ledger',
      },
      { fr: 'les enveloppes sans attribution', en: 'budgets without an award' },
      inKind,
    ],
  },
  fec: {
    name: 'FEC',
    title: { fr: 'Le grand livre (présentation FEC)', en: 'The general ledger (FEC layout)' },
    holds: {
      fr: 'Toutes les écritures, au débit et au crédit, dans les 18 colonnes du fichier des écritures comptables, séparées par des tabulations. Chaque enveloppe a son journal. Le fichier d’un exercice commence par les à-nouveaux.',
      en: 'All entries, debit and credit, in the 18 tab-separated columns of the French accounting entries file. Each budget has its own journal. A year’s file starts with the balances brought forward.',
    },
    lacks: [
      {
        fr: 'la comptabilité générale du financeur : ces comptes sont budgétaires, leurs numéros sont propres à Totem, et ce fichier ne remplace pas le FEC dû à l’administration fiscale',
        en: 'the funder’s statutory accounts: Totem keeps budget accounts with its own account numbers, and this file does not replace the FEC required by the tax authority',
      },
      inKind,
    ],
  },
} as const;

// What the import of awards asks about rows.
import type { Said } from '#kit/base/i18n.ts';
import type { Cents } from '#kit/base/money.ts';
import { plainWords } from '#kit/base/text.ts';
import { type Particulars, worded } from '#kit/http/objection.ts';
import { type ImportQuestion, questionName, type ValueOption } from '#kit/imports/questions.ts';
import { instrumentNames } from '../core/messages.ts';
import type { Instrument } from '../model/call.rules.ts';

interface Described {
  readonly line: number;
  readonly beneficiary: string;
  readonly purpose: string;
  readonly reference: string;
  readonly day: string;
  readonly instrument: Instrument | null;
}

type Row = Described & { readonly key: string; readonly cents: Cents };

function said(sentence: Said, particulars: Particulars): Said {
  return { fr: worded(sentence, particulars, 'fr'), en: worded(sentence, particulars, 'en') };
}

function optionsOf(labels: Readonly<Record<string, Said>>): ValueOption[] {
  return Object.entries(labels).map(([value, label]) => ({ value, label }));
}

/** « Prototype, Prêt, D-1, 30 000 €, 15 mars 2024 » */
function described({ purpose, reference, instrument, day }: Described, amount: Cents): Said {
  const figures = said({ fr: '{amount}, {day}', en: '{amount}, {day}' }, { amount, day });
  const text = (lang: keyof Said): string =>
    [purpose, instrument && instrumentNames[instrument][lang], reference, figures[lang]]
      .filter(Boolean)
      .join(', ');
  return { fr: text('fr'), en: text('en') };
}

const skipRows = { fr: 'Ne pas importer ces lignes', en: 'Do not import these rows' };
const skipRow = { fr: 'Ne pas importer cette ligne', en: 'Do not import this row' };

const sameOrSeparate = {
  separate: { fr: 'Oui, une aide par ligne', en: 'Yes, one award for each row' },
  same: { fr: 'Non, elles décrivent la même aide', en: 'No, they describe the same award' },
};
const askEach = { fr: 'Poser la question pour chaque cas', en: 'Ask about each case' };

export const rowQuestions = {
  purpose: (columns: readonly ValueOption[]): ImportQuestion => ({
    name: 'blank-purpose',
    label: {
      fr: 'Des aides n’ont pas d’objet. Que faut-il prendre pour objet ?',
      en: 'Some awards have no purpose. What should be used as their purpose?',
    },
    options: [
      ...columns,
      ...optionsOf({ text: { fr: 'Un texte à saisir', en: 'A text that I type' }, skip: skipRows }),
    ],
    remembered: true,
  }),
  purposeText: {
    name: 'purpose-text',
    label: {
      fr: 'Quel objet donner aux aides qui n’en ont pas ?',
      en: 'What is the purpose of the awards that have none?',
    },
    hint: { fr: 'Par exemple : Subvention de fonctionnement.', en: 'For example: Operating grant.' },
    options: [],
    isText: true,
    remembered: true,
  } as ImportQuestion,
  name: {
    name: 'blank-name',
    label: {
      fr: 'Des lignes n’ont pas de nom de bénéficiaire. Faut-il les importer ?',
      en: 'Some rows have no beneficiary’s name. Should they be imported?',
    },
    options: optionsOf({
      unnamed: {
        fr: 'Oui, sous leur SIREN, ou comme « Bénéficiaire non communiqué »',
        en: 'Yes, under their SIREN, or as « Bénéficiaire non communiqué » (not disclosed)',
      },
      skip: skipRows,
    }),
  } as ImportQuestion,
  day: {
    name: 'blank-day',
    label: {
      fr: 'Des aides n’ont aucune date. Faut-il les importer ?',
      en: 'Some awards have no date. Should they be imported?',
    },
    options: optionsOf({
      day: { fr: 'Oui, à une date à saisir', en: 'Yes, on a date that I type' },
      skip: skipRows,
    }),
  } as ImportQuestion,
  typedDay: {
    name: 'typed-day',
    label: {
      fr: 'À quelle date enregistrer les aides qui n’en ont pas ?',
      en: 'On which date should the awards that have none be recorded?',
    },
    options: [],
    isDay: true,
  } as ImportQuestion,
  partlyInKind: {
    name: 'partly-in-kind',
    label: {
      fr: 'Des aides sont à la fois en numéraire et en nature. Que donne leur montant ?',
      en: 'Some awards are both in cash and in kind. What does their amount give?',
    },
    options: optionsOf({
      cash: {
        fr: 'La part en numéraire : les importer comme subventions',
        en: 'The cash part: import them as grants',
      },
      skip: {
        fr: 'Il comprend la part en nature : ne pas les importer',
        en: 'It includes the part in kind: do not import them',
      },
    }),
  } as ImportQuestion,
  twins: {
    name: 'twins',
    label: {
      fr: 'Des lignes ont le même bénéficiaire, le même objet, le même montant et la même date, mais diffèrent par une autre cellule. Sont-elles des aides distinctes ?',
      en: 'Some rows have the same beneficiary, purpose, amount and date, but differ in another cell. Are they separate awards?',
    },
    options: optionsOf({ ...sameOrSeparate, each: askEach }),
  } as ImportQuestion,
  identical: {
    name: 'identical',
    label: {
      fr: 'Des lignes sont identiques dans toutes leurs cellules. Sont-elles des aides distinctes ?',
      en: 'Some rows are identical in every cell. Are they separate awards?',
    },
    options: optionsOf({ ...sameOrSeparate, each: askEach }),
    suggested: 'same',
    isFolded: true,
  } as ImportQuestion,
  equalRows: (first: Row, lines: readonly number[]): ImportQuestion => ({
    name: questionName('equal', ...lines, first.key),
    label: {
      fr: `${first.beneficiary}, lignes ${lines.join(', ')} : ${described(first, first.cents).fr}. Sont-elles des aides distinctes ?`,
      en: `${first.beneficiary}, rows ${lines.join(', ')}: ${described(first, first.cents).en}. Are they separate awards?`,
    },
    options: optionsOf(sameOrSeparate),
  }),
  alike: {
    name: 'alike',
    label: {
      fr: 'De nombreuses lignes ont le même bénéficiaire et le même objet qu’une autre, avec un autre montant ou une autre date. Sont-elles des aides distinctes ?',
      en: 'Many rows have the same beneficiary and purpose as another, with a different amount or date. Are they separate awards?',
    },
    options: optionsOf({ separate: sameOrSeparate.separate, each: askEach }),
  } as ImportQuestion,
  status: (text: string): ImportQuestion => ({
    name: questionName('status', plainWords(text)),
    label: {
      fr: `Les lignes ${text ? `marquées « ${text} »` : 'sans statut'} sont-elles des aides attribuées ?`,
      en: `Are the rows ${text ? `marked “${text}”` : 'without a status'} awards that were granted?`,
    },
    options: optionsOf({
      granted: { fr: 'Oui, elles sont attribuées', en: 'Yes, they were granted' },
      skip: skipRows,
    }),
  }),
  currency: {
    name: 'blank-currency',
    label: {
      fr: 'Les montants sans devise sont-ils en euros ?',
      en: 'Are the amounts without a currency in euros?',
    },
    options: optionsOf({ euro: { fr: 'Oui, en euros', en: 'Yes, in euros' }, skip: skipRows }),
  } as ImportQuestion,
  funder: (name: string): ImportQuestion => ({
    name: questionName('funder', plainWords(name)),
    label: {
      fr: `Le fichier cite plusieurs financeurs. Les aides de « ${name || '—'} » relèvent-elles de ce fonds ?`,
      en: `The file names several funders. Do the awards of “${name || '—'}” belong to this fund?`,
    },
    options: optionsOf({ own: { fr: 'Oui, les importer', en: 'Yes, import them' }, skip: skipRows }),
    remembered: true,
  }),
  instrument: (text: string | undefined): ImportQuestion => ({
    name: questionName('instrument', plainWords(text ?? '')),
    label: text
      ? {
          fr: `De quel instrument s’agit-il pour « ${text.slice(0, 150).toWellFormed()} » ?`,
          en: `Which instrument is “${text.slice(0, 150).toWellFormed()}”?`,
        }
      : {
          fr: 'De quel instrument s’agit-il quand la cellule est vide ?',
          en: 'Which instrument is it where the cell is blank?',
        },
    options: optionsOf({ ...instrumentNames, skip: skipRows }),
  }),
  instrumentByColumns: (headings: readonly string[], isFilled: boolean): ImportQuestion => ({
    name: questionName('instrument', ...headings.map(plainWords), String(isFilled)),
    label: {
      fr: `De quel instrument s’agit-il pour les lignes ${isFilled ? 'qui renseignent' : 'qui ne renseignent pas'} « ${headings.join(' » ou « ')} » ?`,
      en: `Which instrument is it in the rows ${isFilled ? 'with' : 'without'} a value under “${headings.join('” or “')}”?`,
    },
    options: optionsOf({ ...instrumentNames, skip: skipRows }),
  }),
  withoutSiret: {
    name: 'without-siret',
    label: {
      fr: 'Des identifiants ne sont pas des SIRET valides. Importer ces aides sans SIRET ?',
      en: 'Some identifiers are not valid SIRETs. Import these awards without a SIRET?',
    },
    hint: {
      fr: 'Ce peut être un code interne, ou un numéro abrégé par un tableur. Les bénéficiaires seront reconnus par leur nom. Une aide sans SIRET ne figure pas dans l’export SCDL.',
      en: 'They may be internal codes, or numbers that a spreadsheet shortened. Beneficiaries will be matched by name. An award without a SIRET is left out of the SCDL export.',
    },
    options: optionsOf({
      without: { fr: 'Oui, les importer sans SIRET', en: 'Yes, import them without a SIRET' },
      skip: skipRows,
    }),
  } as ImportQuestion,
  paymentPeriod: (heading: string): ImportQuestion => ({
    name: 'payment-period',
    label: {
      fr: `Des aides n’ont pas de date d’attribution. Prendre la première date de « ${heading} » ?`,
      en: `Some awards have no award date. Use the first date under “${heading}”?`,
    },
    options: optionsOf({ use: { fr: 'Oui, prendre cette date', en: 'Yes, use that date' }, skip: skipRows }),
  }),
  rowIds: (heading: string): ImportQuestion => ({
    name: 'row-ids',
    label: {
      fr: `Des lignes ont le même bénéficiaire et le même objet, mais diffèrent par « ${heading} ». Sont-elles des aides distinctes ?`,
      en: `Some rows have the same beneficiary and purpose, but differ under “${heading}”. Are they separate awards?`,
    },
    options: optionsOf({
      separate: { fr: 'Oui, une aide par identifiant', en: 'Yes, one award for each identifier' },
      ignored: { fr: 'Non, ne pas tenir compte de cette colonne', en: 'No, ignore this column' },
    }),
  }),
  unnamed: {
    name: 'unnamed',
    label: {
      fr: 'Des lignes au bénéficiaire anonyme ont le même objet, le même montant et la même date. Sont-elles des aides distinctes\u00a0?',
      en: 'Some rows with an anonymous beneficiary have the same purpose, amount and date. Are they separate awards?',
    },
    options: optionsOf(sameOrSeparate),
  } as ImportQuestion,
  partialDay: {
    name: 'partial-day',
    label: {
      fr: 'Des aides n’ont qu’une année ou un mois. À quel jour faut-il les enregistrer ?',
      en: 'Some awards have only a year or a month. On which day should they be recorded?',
    },
    options: optionsOf({
      last: {
        fr: 'Au dernier jour de l’année ou du mois (aujourd’hui s’il est à venir)',
        en: 'On the last day of the year or month (today if that is still to come)',
      },
      first: { fr: 'Au premier jour de l’année ou du mois', en: 'On the first day of the year or month' },
      skip: skipRows,
    }),
    remembered: true,
  } as ImportQuestion,
  undated: {
    name: 'undated',
    label: {
      fr: 'Des montants versés n’ont pas de date lisible. Que faut-il enregistrer ?',
      en: 'Some amounts paid have no date that can be read. What should be recorded?',
    },
    options: optionsOf({
      award: {
        fr: 'Dater ces versements du jour de l’attribution ; l’écriture le précisera',
        en: 'Date these payments as their award; the entry will say so',
      },
      without: {
        fr: 'Importer les aides sans ces versements, qui restent dus',
        en: 'Import the awards without these payments, which stay due',
      },
      skip: skipRows,
    }),
  } as ImportQuestion,
  paymentMade: (text: string, isOfRequest: boolean): ImportQuestion => ({
    name: questionName('payment', plainWords(text), String(isOfRequest)),
    label: {
      fr: `Des lignes marquées « ${text} » donnent un montant versé. Que faut-il enregistrer ?`,
      en: `Some rows marked “${text}” give an amount paid. What should be recorded?`,
    },
    options: optionsOf({
      ...(!isOfRequest && { made: { fr: 'L’aide et ce versement', en: 'The award and this payment' } }),
      not_made: {
        fr: 'L’aide, sans ce versement qui n’a pas été effectué',
        en: 'The award, without this payment, which was not made',
      },
      skip: skipRows,
    }),
  }),
  paid: (hasDay: boolean): ImportQuestion => ({
    name: hasDay ? 'paid-on-day' : 'paid-without-day',
    label: {
      fr: 'Le fichier indique un versement sans donner son montant. Que faut-il enregistrer ?',
      en: 'The file mentions a payment without giving its amount. What should be recorded?',
    },
    options: optionsOf({
      paid: hasDay
        ? { fr: 'Tout a été versé à la date du versement', en: 'All was paid on the payment date' }
        : {
            fr: 'Tout a été versé, à dater du jour de l’attribution',
            en: 'All was paid; use the award date',
          },
      unpaid: { fr: 'Aucun versement : tout reste dû', en: 'No payment: all is still due' },
      skip: skipRows,
    }),
  }),
  share: (row: Row): ImportQuestion => ({
    name: questionName('share', row.day, row.reference, plainWords(row.purpose)),
    label: {
      fr: `« ${row.purpose} » est une aide partagée. Que donne la colonne du montant ?`,
      en: `“${row.purpose}” is a shared award. What does the amount column give?`,
    },
    options: optionsOf({
      own: { fr: 'La part de chaque bénéficiaire', en: 'Each beneficiary’s share' },
      whole: { fr: 'Le total, à multiplier par la part', en: 'The total, to be multiplied by the share' },
      skip: skipRows,
    }),
  }),
} as const;

const likeAnswers = {
  amendment: { fr: 'Un avenant : l’aide passe à {amount}', en: 'An amendment: the award becomes {amount}' },
  instalment: {
    fr: 'Une tranche de plus : l’aide passe à {limit}',
    en: 'A further instalment: the award becomes {limit}',
  },
  another: { fr: 'Une autre aide, de {amount}', en: 'Another award, of {amount}' },
  same: {
    fr: 'La même aide : ne reprendre que ses versements',
    en: 'The same award: take only its payments',
  },
  skip: skipRow,
} as const;
export type LikeAnswer = keyof typeof likeAnswers;

interface Reduction {
  readonly value: string;
  readonly kind: 'decommitment' | 'repayment';
  readonly known: Described;
}

const reductions = {
  decommitment: {
    fr: 'Une baisse de l’aide « {text} » du {day}',
    en: 'A reduction of the award “{text}” of {day}',
  },
  repayment: {
    fr: 'Un remboursement de l’aide « {text} » du {day}',
    en: 'A repayment of the award “{text}” of {day}',
  },
} as const;

export const awardQuestions = {
  like: (row: Row, like: Described, amount: Cents, answers: readonly LikeAnswer[]): ImportQuestion => {
    const [own, other] = [described(row, row.cents), described(like, amount)];
    const figures = { amount: row.cents, limit: amount + row.cents };
    return {
      name: questionName('like', row.line, row.key, amount),
      label: {
        fr: `${row.beneficiary}, ligne ${row.line} : ${own.fr}. De quoi s’agit-il ?`,
        en: `${row.beneficiary}, row ${row.line}: ${own.en}. What is it?`,
      },
      hint: {
        fr: `Elle ressemble à ${like.line ? `la ligne ${like.line}` : 'une aide enregistrée'} : ${other.fr}.`,
        en: `It resembles ${like.line ? `row ${like.line}` : 'a recorded award'}: ${other.en}.`,
      },
      options: answers.map((value) => ({ value, label: said(likeAnswers[value], figures) })),
    };
  },
  paidSince: (row: Row, recorded: Cents, total: Cents, further: Cents): ImportQuestion => ({
    name: questionName('paid', row.line, row.key, recorded),
    label: said(
      {
        fr: '{text} : {amount} sont enregistrés comme versés, et le fichier indique {limit}. Que faut-il enregistrer ?',
        en: '{text}: {amount} is recorded as paid, and the file states {limit}. What should be recorded?',
      },
      { text: `${row.beneficiary}, ${row.purpose}`, amount: recorded, limit: total },
    ),
    options: optionsOf({
      ...(total > recorded && {
        total: said(
          { fr: 'C’est le total versé : ajouter {amount}', en: 'It is the total paid: add {amount}' },
          { amount: total - recorded },
        ),
      }),
      further: said(
        { fr: 'Un versement de plus : ajouter {amount}', en: 'A further payment: add {amount}' },
        { amount: further },
      ),
      skip: { fr: 'Ne rien changer', en: 'Change nothing' },
    }),
  }),
  negative: (row: Row, choices: readonly Reduction[]): ImportQuestion => ({
    name: questionName('negative', row.line, row.key),
    label: {
      fr: `${row.beneficiary}, ligne ${row.line} : ${described(row, row.cents).fr}. À quoi correspond ce montant négatif ?`,
      en: `${row.beneficiary}, row ${row.line}: ${described(row, row.cents).en}. What is this negative amount?`,
    },
    options: [
      ...choices.map(({ value, kind, known }) => ({
        value,
        label: said(reductions[kind], { text: known.purpose, day: known.day }),
      })),
      { value: 'skip', label: skipRow },
    ],
  }),
} as const;

export const stakeQuestion: ImportQuestion = {
  name: 'stake-unit',
  label: { fr: 'Dans la part du capital, que veut dire 0,2 ?', en: 'In the stake, what does 0.2 mean?' },
  options: [
    { value: 'fraction', label: { fr: '20 %', en: '20%' } },
    { value: 'percent', label: { fr: '0,2 %', en: '0.2%' } },
  ],
  remembered: true,
};

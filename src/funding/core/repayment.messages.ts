import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Instrument } from '../model/call.rules.ts';
import type { Repayment } from '../model/repayment.rules.ts';

export const repaymentWords = {
  rate: { fr: 'Taux d’intérêt', en: 'Interest rate' },
  rateHint: {
    fr: 'Par exemple « 2,5 % par an » ou « sans intérêt ». Totem ne calcule pas les intérêts.',
    en: 'For example, “2.5% a year” or “interest-free”. Totem does not calculate interest.',
  },
  lastDay: { fr: 'Dernière échéance', en: 'Last repayment date' },
  contract: { fr: 'Contrat joint', en: 'Attached contract' },
  contractHint: {
    fr: 'Un PDF de 20 Mo au plus. La convention le cite, et le bénéficiaire peut le lire dès l’attribution.',
    en: 'One PDF of up to 20 MB. The agreement cites it, and the beneficiary can read it once the award is made.',
  },
  keptContract: {
    fr: '« {text} » est déjà joint. Un nouveau fichier le remplace.',
    en: '“{text}” is already attached. A new file replaces it.',
  },
  dropsContract: { fr: 'Ne plus citer « {text} »', en: 'Stop citing “{text}”' },
  hint: {
    fr: 'Ces conditions figurent dans la convention. Elles ne sont pas publiques.',
    en: 'These terms are printed in the agreement. They are not public.',
  },
  requiredHint: {
    fr: 'Remplissez ces champs, ou joignez le contrat qui fixe le remboursement.',
    en: 'Fill in these fields, or attach the contract that sets the repayment terms.',
  },
  sharedHint: {
    fr: 'Pour les prêts et les avances qui n’ont pas encore de conditions. Pour joindre un contrat, passez par la page du dossier.',
    en: 'For the loans and advances that have no terms yet. To attach a contract, use the application’s page.',
  },
  missing: {
    fr: 'Ces conditions ne disent pas comment la somme est remboursée. Complétez-les avant l’attribution, sinon la convention renverra à un avenant.',
    en: 'These terms do not say how the money is repaid. Complete them before the award, or the agreement will leave this to an amendment.',
  },
} as const;

const repaid = {
  title: { fr: 'Remboursement', en: 'Repayment' },
  conditions: { fr: 'Modalités de remboursement', en: 'How it is repaid' },
} as const;

/** The article's title, then the label and the hint of its free text. */
export const repaymentNames: Readonly<
  Record<Exclude<Instrument, 'grant'>, Record<'title' | 'conditions' | 'hint', Said>>
> = {
  loan: {
    ...repaid,
    hint: {
      fr: 'Nombre et rythme des échéances, date de la première, différé, garanties. Un échéancier collé depuis un tableur devient un tableau.',
      en: 'Number and frequency of repayments, date of the first one, grace period, security. A schedule pasted from a spreadsheet becomes a table.',
    },
  },
  recoverable_advance: {
    ...repaid,
    hint: {
      fr: 'Échéances, et ce qui reste dû si le projet échoue.',
      en: 'When it is repaid, and what is still owed if the project fails.',
    },
  },
  equity: {
    title: { fr: 'Droits du financeur et sortie', en: 'The funder’s rights and exit' },
    conditions: { fr: 'Droits et conditions de sortie', en: 'Rights and exit terms' },
    hint: {
      fr: 'Catégorie de titres, droits d’information, cession ou rachat. Vous pouvez joindre le pacte d’associés.',
      en: 'Class of shares, information rights, sale or buy-back. You can attach the shareholders’ agreement.',
    },
  },
  guarantee: {
    title: { fr: 'Mise en jeu de la garantie', en: 'Calling the guarantee' },
    conditions: { fr: 'Conditions de la garantie', en: 'Terms of the guarantee' },
    hint: {
      fr: 'Dette garantie, durée, commission, cas de mise en jeu.',
      en: 'Debt covered, duration, fee, and when it can be called.',
    },
  },
};

export interface RepaymentFact {
  readonly name: keyof Repayment;
  readonly label: string;
  readonly value: string;
}

/** What was given, for pages, notes and documents alike. */
export function repaymentFacts(
  instrument: Instrument,
  repayment: Repayment | null,
  lang: Lang,
): RepaymentFact[] {
  if (instrument === 'grant' || !repayment) return [];
  const { rate, lastDay, conditions, contract } = repayment;
  const all = [
    ['rate', repaymentWords.rate, rate],
    ['lastDay', repaymentWords.lastDay, lastDay && formatPartialDate(lastDay, lang)],
    ['conditions', repaymentNames[instrument].conditions, conditions],
    ['contract', repaymentWords.contract, contract?.name],
  ] as const;
  return all.flatMap(([name, label, value]) => (value ? { name, label: label[lang], value } : []));
}

// The lines that end a mail about an application, so that it can be read alone.

import type { Lang, Said } from '#kit/base/i18n.ts';
import { type Particulars, worded } from '#kit/http/objection.ts';
import { totalsOf } from '../model/accounts.rules.ts';
import type { Application, Report, Tranche } from '../model/application.rules.ts';
import { tranchesNow } from '../model/application-state.rules.ts';
import { instrumentNames } from './messages.ts';
import { conditionSaid } from './tranche.messages.ts';

const mailFacts = {
  project: { fr: 'Projet : {text}', en: 'Project: {text}' },
  applicant: { fr: 'Demandeur : {text}', en: 'Applicant: {text}' },
  beneficiary: { fr: 'Bénéficiaire : {text}', en: 'Beneficiary: {text}' },
  funder: { fr: 'Financeur : {text}', en: 'Funder: {text}' },
  request: { fr: 'Demande du {day} : {text}, {amount}', en: 'Application of {day}: {text}, {amount}' },
  award: { fr: 'Aide attribuée le {day} : {text}, {amount}', en: 'Award of {day}: {text}, {amount}' },
  decision: { fr: 'Décision : {text}', en: 'Decision: {text}' },
  tranche: { fr: 'Tranche {text} : {amount}', en: 'Instalment {text}: {amount}' },
  plannedTranche: {
    fr: 'Tranche {text} : {amount}, prévue le {day}',
    en: 'Instalment {text}: {amount}, planned for {day}',
  },
  advance: {
    fr: 'L’avance de {amount} peut maintenant être mise en paiement.',
    en: 'The advance of {amount} can now be paid.',
  },
  sendSigned: {
    fr: 'Envoyez cet avenant signé, avec la convention, depuis la page du dossier.',
    en: 'Send this amendment signed, with the agreement, from the award’s page.',
  },
  bankReference: { fr: 'Référence du paiement : {text}', en: 'Payment reference: {text}' },
  account: {
    fr: 'Compte à créditer : numéro se terminant par {text}',
    en: 'Account for payments: ending in {text}',
  },
  changedOn: { fr: 'Date du changement : {day}', en: 'Date of the change: {day}' },
  orderHeld: {
    fr: 'L’ordre de {amount} (tranche {text}), approuvé pour l’ancien compte, est suspendu. Le gestionnaire doit l’annuler, puis en préparer un autre.',
    en: 'The order for {amount} (instalment {text}), approved for the former account, is held back. The manager must cancel it and prepare another.',
  },
  orderLeft: {
    fr: 'L’ordre de {amount} (tranche {text}) est déjà émis pour l’ancien compte : ce changement ne l’arrête pas.',
    en: 'The order for {amount} (instalment {text}) has already been issued for the former account. This change does not stop it.',
  },
  repayTo: { fr: 'Compte sur lequel rembourser : {text}', en: 'Account to repay to: {text}' },
  collected: {
    fr: 'Le comptable public vous indiquera comment payer.',
    en: 'The public accountant will tell you how to pay.',
  },
  recovery: {
    fr: 'Recouvrement de {amount}, notifié le {day}',
    en: 'Recovery of {amount}, notified on {day}',
  },
  trancheReport: {
    fr: 'Rapport du {day}, pour la tranche {text}',
    en: 'Report of {day}, for instalment {text}',
  },
  progressReport: { fr: 'Rapport d’étape du {day}', en: 'Progress report of {day}' },
  finalReport: { fr: 'Rapport final du {day}', en: 'Final report of {day}' },
  finalReportDue: { fr: 'Rapport final attendu le {day}', en: 'Final report due on {day}' },
  spent: { fr: 'Dépenses déclarées : {amount}', en: 'Claimed costs: {amount}' },
  payable: {
    fr: 'À verser à la suite de ce rapport : {amount}',
    en: 'To be paid following this report: {amount}',
  },
  stillAwarded: { fr: 'Montant restant attribué : {amount}', en: 'Amount still awarded: {amount}' },
  files: { fr: 'Fichiers joints au dossier : {text}', en: 'Files added to the application: {text}' },
} as const;

export function mailFact(name: keyof typeof mailFacts, particulars: Particulars = {}): Said {
  return { fr: worded(mailFacts[name], particulars, 'fr'), en: worded(mailFacts[name], particulars, 'en') };
}

/** `amount` is the part of it that the mail is about. Without one, the line gives the tranche as it is planned. */
export function trancheFact(tranche: Tranche, amount?: bigint): Said {
  const { rank, cents, dueOn } = tranche;
  const words = mailFacts[amount === undefined ? 'plannedTranche' : 'tranche'];
  const line = (lang: Lang): string =>
    worded(
      words,
      { text: `${rank} – ${conditionSaid(tranche, lang)}`, amount: amount ?? cents, day: dueOn },
      lang,
    );
  return { fr: line('fr'), en: line('en') };
}

/** Without an amount, a tranche that was approved in part is given with what is left to claim. */
export function trancheFactsOf(application: Application, rank: number, amount?: bigint): Said[] {
  return tranchesNow(application)
    .filter((one) => one.rank === rank)
    .map((one) =>
      trancheFact(one, amount ?? (totalsOf(one.balances).payable > 0n ? one.balances.committed : undefined)),
    );
}

/** `approved` is the part of its tranche that an accepted report makes payable. */
export function reportFacts(
  application: Application,
  { kind, trancheId, day, spentCents }: Pick<Report, 'kind' | 'trancheId' | 'day' | 'spentCents'>,
  approved?: bigint,
): Said[] {
  const tranche = application.proposal?.tranches.find((one) => one.id === trancheId);
  return [
    mailFact(`${kind}Report`, { day, text: `${tranche?.rank}` }),
    ...(tranche ? trancheFactsOf(application, tranche.rank, approved) : []),
    ...(spentCents === null ? [] : [mailFact('spent', { amount: spentCents })]),
  ];
}

export function fileFacts(files: readonly { readonly name: string }[]): Said[] {
  return files.length > 0 ? [mailFact('files', { text: files.map((one) => one.name).join(', ') })] : [];
}

export type MailedApplication = Pick<
  Application,
  | 'id'
  | 'title'
  | 'call'
  | 'organisationId'
  | 'beneficiary'
  | 'instrument'
  | 'askedCents'
  | 'filedOn'
  | 'decision'
  | 'proposal'
>;

/** Terms that are only proposed are never named: the applicant may read the mail. */
export function applicationLines(application: MailedApplication, lang: Lang): string[] {
  const { title, beneficiary, call, decision, proposal } = application;
  const say = (name: keyof typeof mailFacts, particulars: Particulars): string =>
    worded(mailFacts[name], particulars, lang);
  const text = instrumentNames[application.instrument][lang].toLowerCase();
  const own =
    decision?.outcome === 'awarded' && proposal
      ? [
          say('beneficiary', { text: beneficiary }),
          say('award', { text, amount: proposal.cents, day: decision.day }),
          say('decision', { text: decision.act ?? '' }),
        ]
      : [
          say('applicant', { text: beneficiary }),
          say('request', { text, amount: application.askedCents, day: application.filedOn }),
        ];
  return [say('project', { text: title }), ...own, say('funder', { text: call.envelope.funder.name })];
}

// Each field of an application, of its terms, of its award and of an amendment, with its marked value and its readers.

import { instrumentNames } from '#funding/core/messages.ts';
import { rehearsalSirets } from '#funding/example/example.ts';
import type { Instrument } from '#funding/model/call.rules.ts';
import { signedPdf } from '../../../harness/support-steps.ts';
import { type MarkedForm, marked, unmarked } from '../marks.ts';
import {
  type AmendmentReader,
  amended,
  amendedParty,
  amendedPrivately,
  examinersAnd,
  only,
  type Reader,
  termAnd,
} from './audiences.ts';

type Fields<Who extends string = Reader> = MarkedForm<Who>['fields'];

const application = '/financements/dossiers/:id';
const examiners = examinersAnd();
const everybody = examinersAnd('letter', 'agreement', 'mail', 'public');
const publicTerm = termAnd('letter', 'public');
const tranche = termAnd('letter', 'mail', 'public');
const privateTerm = termAnd('letter');
const inAgreement = only(['agreement']);

function pdfNamed(name: string): File {
  return new File([signedPdf(name)], name);
}

function requestFields(instrument: Instrument): Fields {
  const budget = examinersAnd('agreement');
  return {
    kind: unmarked('It is checked, and not kept.', 'company'),
    siret: marked(
      rehearsalSirets[1],
      examinersAnd('letter', 'agreement', 'public'),
      new RegExp([...rehearsalSirets[1]].join(' ?')),
    ),
    country: unmarked('It replaces the SIRET, and `formatIdentity` prints either.'),
    registration: unmarked('It replaces the SIRET, and `formatIdentity` prints either.'),
    beneficiary: marked('Accélérateur Bruyère', everybody),
    territory: marked('Pays de Valbrune', examinersAnd('public')),
    title: marked('Cap Albatros', everybody),
    description: marked('Programme Églantine', examinersAnd('agreement', 'public')),
    track: marked('1', examinersAnd('public'), 'Volet Cormoran'),
    instrument: marked(instrument, everybody, new RegExp(instrumentNames[instrument].fr, 'i')),
    cost: marked('913 000', examinersAnd('letter', 'agreement', 'public')),
    asked: marked('217 000', examinersAnd('agreement', 'public')),
    answer0: marked('Réponse Mélèze', examiners),
    deMinimis: marked('4 321', examiners),
    linkedSirens: marked(rehearsalSirets[2].slice(0, 9), examiners),
    reply101: marked('Nouveauté Dauphin', examiners),
    reply102: marked('Clients Frêne', examiners),
    reply103: marked('Équipe Genêt', examiners),
    reply104: marked('Étapes Héron', examiners),
    'attachment.105': marked(pdfNamed('annexe-iris.pdf'), examiners),
    'reply106.costs.l107': marked('600 111', budget),
    'reply106.costs.l108': marked('312 889', budget),
    'reply106.resources.l109': marked('696 000', budget),
    'reply106.resources.l110': unmarked('It must be the amount requested, which is marked.', '217 000'),
    reply111: marked(
      'jonquille@exemple.invalid',
      only(['applicationPdf', 'receipt', 'manager'], 'Contact details are for the manager alone.'),
    ),
    attests: unmarked('It must be ticked.', true),
  };
}

function returnFields(instrument: Instrument): Fields {
  if (instrument === 'grant') return {};
  const isCredit = instrument === 'loan' || instrument === 'recoverable_advance';
  return {
    ...(isCredit && {
      interestRate: marked('2,75 % par an', privateTerm),
      repaidBy: marked('2033-09-17', privateTerm, '17 septembre 2033'),
    }),
    ...(instrument === 'equity' && { stake: marked('12,34', publicTerm) }),
    seat: marked('Censeur Kaki', publicTerm),
    'partner-1-name': marked('Banque Lilas', publicTerm),
    'partner-1-amount': marked('77 700', publicTerm),
    pariPassu: marked('yes', publicTerm, /conditions (des|que les) investisseurs privés\W*oui/i),
    repayment: marked('Modalités Narval', privateTerm),
    files: marked(pdfNamed('contrat-orque.pdf'), privateTerm),
  };
}

function termsFields(instrument: Instrument): Fields {
  return {
    met0: unmarked('It must be ticked.', true),
    'tranche-1-amount': marked('101 500', tranche),
    'tranche-1-day': marked('2027-02-11', tranche, '11 février 2027'),
    'tranche-1-condition': marked('Lancement Pinson', tranche),
    'tranche-2-amount': marked('98 400', tranche),
    'tranche-2-day': marked('2027-10-13', tranche, '13 octobre 2027'),
    'tranche-2-condition': marked('Bilan Quetzal', tranche),
    ...(instrument !== 'guarantee' && {
      'tranche-1-basis': marked('signature', tranche, /à la signature, sans/),
      'tranche-2-basis': marked('report', tranche, /rapport intermédiaire/),
    }),
    yearlyReportOn: marked('2027-12-19', termAnd('public'), '19 décembre 2027'),
    finalReportOn: marked('2029-03-21', termAnd('public'), '21 mars 2029'),
    ...returnFields(instrument),
  };
}

function awardFields(instrument: Instrument): Fields {
  return {
    act: marked('Décision Roseau', only(['manager', 'letter', 'agreement', 'mail', 'public'])),
    reasons: marked('Motifs Saule', only(['manager', 'letter', 'public'])),
    template: unmarked('It chooses the letter’s text.'),
    funderAddress: marked('1 rue du Tilleul', inAgreement),
    funderRepresentative: marked('Ursule Vanneau', only(['letter', 'agreement'])),
    funderCapacity: marked('directrice des investissements', only(['letter', 'agreement'])),
    beneficiaryAddress: marked('2 quai du Varech', inAgreement),
    beneficiaryRepresentative: marked('Yann Wapiti', inAgreement),
    beneficiaryCapacity: marked('président fondateur', inAgreement),
    signatory: unmarked('It replaces the funder’s representative, who is marked.'),
    inKind: marked('Locaux Zinnia', only(['letter', 'agreement'])),
    passingOn: marked('Reversement Acacia', inAgreement),
    ...(instrument === 'grant' && { keptShare: marked('7,5', inAgreement, /7,5\s?%/) }),
  };
}

export type AwardForm = 'request' | 'terms' | 'award';

export function formsOf(instrument: Instrument): Record<AwardForm, MarkedForm<Reader>> {
  return {
    request: { route: '/financements/appels/:slug/demande', fields: requestFields(instrument) },
    terms: { route: `${application}/proposition`, fields: termsFields(instrument) },
    award: { route: `${application}/attribution`, fields: awardFields(instrument) },
  };
}

function amendedReturnFields(instrument: Instrument): Fields<AmendmentReader> {
  if (instrument === 'grant') return {};
  const isCredit = instrument === 'loan' || instrument === 'recoverable_advance';
  return {
    ...(isCredit && {
      interestRate: marked('1,25 % par an', amendedPrivately),
      repaidBy: marked('2035-04-23', amendedPrivately, '23 avril 2035'),
    }),
    ...(instrument === 'equity' && { stake: marked('11,11', amended) }),
    'partner-1-name': marked('Banque Érable', amended),
    'partner-1-amount': marked('88 800', amended),
    repayment: marked('Modalités Fauvette', amendedPrivately),
    files: marked(pdfNamed('contrat-goeland.pdf'), amendedPrivately),
    dropsContract: unmarked('It removes the contract.'),
  };
}

export function amendmentOf(instrument: Instrument): MarkedForm<AmendmentReader> {
  const transfer = unmarked('It moves the award to another holder, which the amendments’ stories follow.');
  return {
    route: `${application}/avenant`,
    fields: {
      'tranche-2-amount': marked('95 300', amended),
      'tranche-2-day': marked('2028-01-14', amended, '14 janvier 2028'),
      'tranche-2-condition': marked('Bilan Bouleau', amended),
      ...(instrument !== 'guarantee' && {
        'tranche-2-basis': marked('final', amended, /sur le rapport final/),
      }),
      yearlyReportOn: marked('2028-02-16', amended, '16 février 2028'),
      finalReportOn: marked('2029-08-27', amended, '27 août 2029'),
      beneficiary: marked('Accélérateur Cèdre', amended),
      ...{
        siret: transfer,
        country: transfer,
        registration: transfer,
        organisation: transfer,
        deMinimis: transfer,
      },
      funderAddress: marked('3 rue du Houx', amendedParty),
      funderRepresentative: marked('Inès Ibis', amendedParty),
      funderCapacity: marked('secrétaire générale', amendedParty),
      beneficiaryAddress: marked('4 quai du Jonc', amendedParty),
      beneficiaryRepresentative: marked('Karim Koala', amendedParty),
      beneficiaryCapacity: marked('gérant associé', amendedParty),
      reasons: marked('Motifs Loutre', amended),
      ...amendedReturnFields(instrument),
    },
  };
}

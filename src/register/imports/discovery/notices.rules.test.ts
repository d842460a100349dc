// The families, natures and comments are the BODACC's, as workflows/data_pipelines/bodacc of search-infra lists them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { defaultCriteria } from './criteria.rules.ts';
import { type Finding, kindOf, type Proposal, proposalsOf, type StoredFinding } from './finding.rules.ts';
import { describeProposal, findingWords } from './messages.ts';
import { recordReaders } from './records.rules.ts';

const siren = '123456782';
const interest = {
  criteria: defaultCriteria,
  communes: new Set<string>(),
  sirens: new Set([siren]),
  today: '2026-11-23',
};
const about = { siren, service: 'bodacc', notice: 'B20260011', date: '2026-06-02' } as const;

function read(cells: object): Finding[] {
  const record = {
    id: about.notice,
    registre: siren,
    dateparution: about.date,
    typeavis: 'annonce',
    ...cells,
  };
  return recordReaders.bodacc(record, interest) ?? assert.fail();
}

function strikingOff(commentaire: string): Finding[] {
  return read({
    familleavis: 'radiation',
    radiationaurcs: JSON.stringify({ radiationPM: 'O', commentaire }),
  });
}

function judgment(famille: string, nature: string, complementJugement = ''): Finding[] {
  return read({
    familleavis: 'collective',
    jugement: JSON.stringify({ famille, nature, complementJugement }),
  });
}

function proposals(waiting: readonly Finding[], accepted?: Finding): Proposal[] {
  const stored = [...waiting, ...(accepted ? [accepted] : [])].map(
    (finding): StoredFinding => ({
      id: '',
      finding,
      readOn: interest.today,
      state: finding === accepted ? 'accepted' : 'waiting',
      isMissing: false,
    }),
  );
  const activeUntil = accepted?.kind === 'closure' ? accepted.date : null;
  const company = { id: '', slug: '', name: '', siren, activeFrom: null, activeUntil };
  return proposalsOf(stored, {
    companies: new Map([[siren, company]]),
    sirens: interest.sirens,
    turnoverYears: new Map(),
  });
}

const kinds = (findings: readonly Finding[]): string[] =>
  proposals(findings).map((one) => kindOf(one.finding));

test('a striking-off for a move is no closure; another one is proposed with its own words', () => {
  for (const comment of [
    'Transfert du siège hors ressort',
    'Transfert du siÃ¨ge hors ressort',
    'RADIATION SUITE AU TRANSFERT DU SIEGE SOCIAL',
    "Fermeture de l'établissement secondaire",
    "Rapport de radiation d'office",
  ])
    assert.deepEqual(kinds(strikingOff(comment)), [], comment);
  for (const comment of ["Radiation d'office", 'Transfert universel du patrimoine au siège du groupe']) {
    const [closure = assert.fail(comment)] = proposals(strikingOff(comment));
    assert.equal(closure.finding.kind, 'closure');
    assert.ok(describeProposal(closure, 'en').includes(comment));
  }
});

test('only a judgment that opens, extends or converts proceedings is an insolvency', () => {
  const expected: readonly (readonly [string, string, string | null])[] = [
    ['Avis de dépôt', "Dépôt de l'état des créances", null],
    ['Avis de dÃ©pÃ´t', '', null],
    [
      '',
      "Liste des créances nées après le jugement d'ouverture d'une procédure de liquidation judiciaire",
      null,
    ],
    ['Extrait de jugement', 'Jugement de plan de redressement', null],
    ['Loi de 1967', 'Autre jugement de liquidation des biens', null],
    ['Jugement prononçant', 'Jugement de désignation des organes de la procédure', null],
    ['Jugement prononçant', 'Jugement de faillite personnelle', null],
    ['Rétractation sur tierce opposition', "Jugement d'ouverture de liquidation judiciaire", null],
    ['Jugement de clôture', 'Jugement de clôture pour extinction du passif', 'ruling'],
    ['Jugement de clôture', 'Jugement de clôture de la procédure de sauvegarde', 'ruling'],
    ['Jugement de clôture', 'Liquidation judiciaire', 'ruling'],
    ['', "Arrêt de la cour d'appel infirmant une décision soumise à publicité", 'ruling'],
    ['', 'Jugement prononçant la résolution du plan de sauvegarde', 'ruling'],
    ['', 'Autre jugement prononçant', 'ruling'],
    ['', "Jugement d'ouverture de liquidation judiciaire", 'insolvency'],
    ['', "Jugement d'extension d'une procédure de sauvegarde", 'insolvency'],
    [
      '',
      'Jugement prononçant la résolution du plan de sauvegarde et le redressement judiciaire',
      'insolvency',
    ],
    [
      '',
      'Jugement mettant fin à la procédure de traitement de sortie de crise et ouvrant une procédure de liquidation judiciaire',
      'insolvency',
    ],
  ];
  for (const [family, nature, kind] of expected) {
    const found = proposals(judgment(family, nature));
    assert.deepEqual(
      found.map((one) => [kindOf(one.finding), describeProposal(one, 'fr').includes(nature)]),
      kind ? [[kind, true]] : [],
      `${family}: ${nature}`,
    );
  }
  for (const nature of ['Autre jugement prononçant', "Autre jugement d'ouverture"]) {
    const vague = judgment('', nature, 'Prononce la liquidation judiciaire, liquidateur Me NE PAS GARDER');
    assert.deepEqual(kinds(vague), ['insolvency']);
    assert.doesNotMatch(JSON.stringify(vague), /GARDER/);
  }
});

test('what was wrongly proposed is withdrawn, and a move accepted as a closure is offered for correction', () => {
  const closure: Finding = { ...about, kind: 'closure' };
  const filing: Finding = { ...about, kind: 'insolvency', judgment: "Dépôt de l'état des créances" };
  const move = strikingOff('Transfert du siège hors ressort');
  assert.deepEqual(kinds([closure, ...move]), []);
  assert.deepEqual(kinds([filing]), []);
  assert.deepEqual(proposals(judgment('Avis de dépôt', ''), filing), []);
  const [correction = assert.fail()] = proposals(move, closure);
  assert.equal(correction.cancelled, closure);
  assert.ok(describeProposal(correction, 'fr').includes(findingWords.noClosure.fr));
});

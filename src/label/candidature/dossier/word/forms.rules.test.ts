import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cell, paragraph as p, row, run, styled, table } from '../../../../../test/harness/word-files.ts';
import { documentOf } from '../../../../../test/harness/word-reading.ts';
import { emptyCall } from '../../../model/no-call.rules.ts';
import { readBlankForm, readBlankLabels } from './blank-form.rules.ts';
import { joinedText, partsOf } from './parts.rules.ts';
import { divide } from './sections.rules.ts';

const numbering =
  '<w:abstractNum w:abstractNumId="1"><w:lvl w:ilvl="0"><w:start w:val="1"/><w:lvlText w:val="%1."/></w:lvl></w:abstractNum>' +
  '<w:num w:numId="1"><w:abstractNumId w:val="1"/></w:num>';
const numbered = (text) => p(text, '<w:numPr><w:numId w:val="1"/></w:numPr>');
const bold = (text) => p(run(text, '<w:b/>'));
const italic = (text) => p(run(text, '<w:i/>'));
const blocksOf = (body) => documentOf(body, { parts: { numbering } }).blocks;

function callOf(asks, more = {}) {
  const questions = asks.map((ask, rank) => ({ key: `q${rank}`, ask: { fr: ask, en: ask } }));
  return { ...emptyCall, criteria: [{ name: { fr: 'A', en: 'A' }, questions }], ...more };
}

/** Each part as its question, or else its title, and its text. */
function shared(body, call) {
  const { sections } = divide(blocksOf(body), call, new Map());
  const parts = partsOf(sections, { idOf: () => 'x', embeds: new Map(), defaultLabels: [] }, new Map());
  return parts.map((part) => [part.question ?? part.title, joinedText([{ ...part, heading: '' }], '')]);
}

const [project, budget] = ['Quel est votre projet ?', 'Budget'];
const call = callOf([project, budget]);
const figures = table(row(['Poste', '2026', '2027']), row(['Loyer', '', '12 000']));
const figuresText = '| Poste | 2026 | 2027 |\n| --- | --- | --- |\n| Loyer |  | 12 000 |';

test('a question is found wherever a form puts it, and a table in its answer stays a table', () => {
  const layouts = {
    numbered: numbered(project) + p('Un atelier.') + numbered(budget) + figures,
    typedNumbers: `${p(`Q1. ${project} Un atelier.`)}${p('2) Budget (10 lignes maximum) :')}${figures}`,
    lineBreak: `${p(`${run(project, '<w:b/>')}<w:r><w:br/></w:r>${run('Un atelier.')}`)}${bold(budget)}${figures}`,
    beside: table(row([project, 'Un atelier.']), row([budget, figures])),
    threeColumns: table(
      row(['N°', 'Question', 'Réponse']),
      row(['1', project, 'Un atelier.']),
      row(['2', budget, figures]),
    ),
    fourColumns: table(row([project, 'Un atelier.', budget, figures])),
    above: table(row([project]), row(['Un atelier.']), row([budget]), row([figures])),
    aboveInColumns: table(row([project, budget]), row(['Un atelier.', figures])),
    frame: table(row([numbered(project) + p('Un atelier.') + p('……………') + numbered(budget) + figures])),
    mergedLabel: table(
      row([project, cell('Un atelier.', '<w:gridSpan w:val="3"/>')]),
      row([cell(budget, '<w:vMerge w:val="restart"/>'), 'Poste', '2026', '2027']),
      row([cell('', '<w:vMerge/>'), 'Loyer', '', '12 000']),
    ),
  };
  for (const [name, body] of Object.entries(layouts))
    assert.deepEqual([name, ...shared(body, call)], [name, ['q0', 'Un atelier.'], ['q1', figuresText]]);
});

test('a notice about a table in a frame names only the part that has this table', () => {
  const body = table(row([numbered(project) + p('Un atelier.') + numbered(budget) + figures]));
  const { sections } = divide(blocksOf(body), call, new Map());
  assert.deepEqual(
    sections.map(({ heading, content }) => [heading, ...content].flatMap(({ notices }) => notices)),
    [[], ['header']],
  );
});

test('a row or a numbered question that the call does not ask is a part of its own', () => {
  const asked = [
    [project, 'Un atelier.'],
    ['Où ?', 'Brest'],
    [budget, '9 €'],
  ];
  const inList = asked.map(([question, answer]) => numbered(question) + p(answer)).join('');
  for (const body of [table(...asked.map((cells) => row(cells))), inList])
    assert.deepEqual(shared(body, call), [
      ['q0', 'Un atelier.'],
      ['Où ?', 'Brest'],
      ['q1', '9 €'],
    ]);
});

test('an answer’s own table or list is not cut at a word that is also a question', () => {
  const own = table(row(['Durée', '3 ans']), row([budget, '9 €'])) + numbered(project);
  const first = ['q0', `| Durée | 3 ans |\n| --- | --- |\n| Budget | 9 € |\n\n1. ${project}`];
  const start = styled('Heading1', project) + own;
  assert.deepEqual(shared(start + styled('Heading1', budget), call), [first, ['q1', '']]);
  assert.deepEqual(shared(start, callOf([project, budget, 'Équipe'])), [first]);
});

test('bold figures and runs of bold lines stay text, and a lone bold title starts a part', () => {
  const body =
    bold(project) +
    bold('Plus vite') +
    bold('Plus loin') +
    p('Puis') +
    bold('412 visiteurs') +
    p('et') +
    bold('Emplois : 18') +
    p('Fin.') +
    bold('Notre histoire') +
    p('Brève.');
  assert.deepEqual(
    shared(body, call).map(([name]) => name),
    ['q0', 'Notre histoire'],
  );
});

const formOf = ([name, first, town, aim, rent, choice]) =>
  bold('Dossier de candidature') +
  bold('IDENTITÉ') +
  p(`Nom : ${name} Prénom : ${first}`) +
  table(row(['Ville', town]), row(['Site', 'Cliquez ici pour entrer du texte.'])) +
  bold('PROJET') +
  numbered('Objectif (10 lignes maximum)') +
  italic('Dites à qui le projet sert.') +
  p(aim) +
  numbered(budget) +
  table(row(['Poste', '2026', '2027']), row(['Loyer', '', rent])) +
  numbered('Êtes-vous une association ?') +
  choice.map((one) => p(one)).join('') +
  bold('Pièces à joindre') +
  p('- Statuts ;');

test('a blank form gives its questions, and the filled one only what was written in it', () => {
  const blank = formOf(['…………', '…………', '', '…………', '', ['Oui', 'Non']]);
  const { items, labels } = readBlankForm(blocksOf(blank));
  const asked = items.filter(({ kind }) => kind === 'question');
  assert.deepEqual(
    asked.map(({ section, name }) => `${section}/${name}`),
    [
      'IDENTITÉ/Nom',
      'IDENTITÉ/Prénom',
      'IDENTITÉ/Ville',
      'IDENTITÉ/Site',
      'PROJET/Objectif',
      'PROJET/Budget',
      'PROJET/Êtes-vous une association ?',
    ],
  );
  assert.equal(items.find(({ kind }) => kind === 'piece')?.name, 'Statuts');
  assert.equal(
    labels.find(({ ask }) => ask === 'Objectif')?.help,
    '(10 lignes maximum) Dites à qui le projet sert.',
  );
  const json = JSON.stringify(labels);
  assert.deepEqual([json, json.slice(0, -1), '[{}]'].map(readBlankLabels), [labels, null, null]);
  const asks = asked.map(({ name }) => name);
  const wordForm = labels.map((one) => ({ ...one, question: one.ask && `q${asks.indexOf(one.ask)}` }));
  const texts = (body) => shared(body, callOf(asks, { wordForm })).map(([, text]) => text);
  assert.deepEqual(texts(blank), Array(7).fill(''));
  assert.deepEqual(texts(formOf(['Le Gall', 'Anne', 'Brest', 'Un atelier.……', '12 000', ['Non']])), [
    'Le Gall',
    'Anne',
    'Brest',
    '',
    'Un atelier.',
    figuresText,
    'Non',
  ]);
});

test('a blank form may show a remark or typed boxes in place of an answer, and ends at its signature', () => {
  const body =
    bold('Ville') +
    p('Ce champ est requis.') +
    bold('Début') +
    bold('Résumé') +
    p('1000 caractères restants') +
    table(row(['Porteur', 'Obligatoire']), row(['Site', 'Facultatif'])) +
    numbered('Déjà aidé ?') +
    p('[ ] Oui [ ] Non Précisez : ______') +
    bold('Signature') +
    bold('Fondation Armor') +
    bold('Brest');
  const asked = readBlankForm(blocksOf(body)).items.filter(({ kind }) => kind === 'question');
  assert.deepEqual(
    asked.map(({ name }) => name),
    ['Ville', 'Début', 'Résumé', 'Porteur', 'Site', 'Déjà aidé ?'],
  );
});

test('a question of a blank form may start with a small letter after its number', () => {
  const asked = ['décrivez votre projet ?', 'présentez votre équipe'];
  const body = asked.map((text, rank) => bold(`Question ${rank + 1} : ${text}`) + p('')).join('');
  const questions = readBlankForm(blocksOf(body)).items.filter(({ kind }) => kind === 'question');
  assert.deepEqual(
    questions.map(({ name }) => name),
    asked,
  );
});

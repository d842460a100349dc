import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isSlightChange } from './rewording.ts';

test('a spelling is a slight change; another word, year or unit is not', () => {
  for (const [was, now, isSlight] of [
    ['Decrivez votre gouvernence', 'Décrivez votre gouvernance.', true],
    ['Votre porjet', 'VOTRE PROJET ?', true],
    ['Nombre emploi', 'Nombre d’emplois', true],
    ['Décrivez votre gouvernance', 'Décrivez votre stratégie', false],
    ['Emplois', 'Emplois créés', false],
    ['Emplois directs', 'Emplois indirects', false],
    ['Entreprises créées', 'Entreprises cédées', false],
    ['Importations', 'Exportations', false],
    ['Part des hommes', 'Part des femmes', false],
    ['Budget 2026', 'Budget 2027', false],
    ['Aides (€)', 'Aides (%)', false],
    ['Aides (k€)', 'Aides (M€)', false],
    ['Annexe D', 'Annexe L', false],
  ] as const)
    assert.equal(isSlightChange(was, now), isSlight, now);
});

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Application } from '../model/application.rules.ts';
import type { Call } from '../model/call.rules.ts';
import { answerPlaceholders, letterRefusal, quotedAnswer } from './answer-fields.rules.ts';

function version(...labels: readonly string[]): object {
  const items = labels.map((fr, rank) => ({
    kind: 'question',
    key: `${rank + 1}`,
    type: 'text',
    required: false,
    label: { fr, en: fr === 'Effectif' ? 'Staff' : fr },
  }));
  return { rules: { questionnaire: { items, rules: [], lastKey: 9 } } };
}

const versions = [version('Salariés'), version('Effectif', 'Effectif ?')];
const call = { id: 'call', slug: 'essai', version: 2, versions } as unknown as Call;
const application = { call, replies: { 1: '{projet}', 2: 'sept' } } as unknown as Application;

test('a letter quotes an answer under any wording that its question has had', () => {
  assert.deepEqual(answerPlaceholders(call, 'fr'), ['{reponse_effectif}', '{reponse_effectif_2}']);
  const fields = ['Réponse salariés', 'answer_staff', 'reponse_effectif', 'reponse_effectif_2', 'projet'];
  assert.deepEqual(
    fields.map((field) => quotedAnswer(field, application, 'fr')),
    ['{projet}', '{projet}', '{projet}', 'sept', null],
  );
});

test('a question that the call does not ask is refused by name, unless it has a replacement', () => {
  assert.equal(
    letterRefusal('{projet} {reponse_age} {reponse_age} {answer_staff}', call)?.text,
    '{reponse_age}',
  );
  assert.equal(letterRefusal('{reponse_age|inconnu}', call), null);
  assert.equal(quotedAnswer('reponse_age|inconnu', application, 'fr'), 'inconnu');
});

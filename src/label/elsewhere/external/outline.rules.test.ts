import assert from 'node:assert/strict';
import { test } from 'node:test';
import { callTemplates } from '../../call/call-editor/queries.ts';
import { emptyCall } from '../../model/no-call.rules.ts';
import { readCallText, templateContent } from './call-file.rules.ts';
import { callItems, itemId } from './items.rules.ts';
import { outlineOf, replacedLines, withOutline } from './outline.rules.ts';

const read = (before, text, lang = 'fr' as const) => {
  const result = withOutline(before, text, lang);
  assert.ok(result.ok);
  return result.value;
};
const keys = (call) => call.criteria.flatMap((one) => one.questions.map((question) => question.key));

test('typed lines become sections, questions, figures and attachments', () => {
  const call = read(emptyCall, 'Pièce : Annexe\nQui ?\n\n# Moyens\n  chiffre: Emplois\nQui ?');
  assert.equal(
    outlineOf(call, 'en'),
    '# Questions\nQui ?\n\n# Moyens\nQui ?\nFigure: Emplois\n\nAttachment: Annexe',
  );
  assert.deepEqual(keys(call), ['qui', 'qui-2']);
  assert.deepEqual([call.indicators[0]?.criterion, call.pieces[0]?.slot], ['C2', 'annexe-2']);
  for (const [text, code] of [
    ['# Titre\nPièce : Budget', 'NO_QUESTION'],
    ['a\n'.repeat(201), 'TOO_MANY_LINES'],
    ['a'.repeat(1001), 'LINE_TOO_LONG'],
  ] as const) {
    const result = withOutline(emptyCall, text, 'fr');
    assert.equal(!result.ok && result.refusals[0]?.code, code);
  }
});

test('a question keeps its key when it is moved or reworded, and finds it when typed again', () => {
  const call = read(emptyCall, 'Vos atouts ?\nVotre projet ?');
  assert.deepEqual(keys(read(call, 'Budget ?\nVotre projet en 2027 ?\nVos atouts ?')), [
    'budget',
    'votre-projet',
    'vos-atouts',
  ]);
  assert.deepEqual(keys(read(call, 'Forces du territoire\nVotre projet ?')), keys(call));
  assert.deepEqual(keys(read(call, 'Votre projet ?\nBudget ?')), ['votre-projet', 'budget']);
  assert.deepEqual(keys(read(read(call, 'Votre projet ?'), 'Vos atouts ?\nVotre projet ?')), keys(call));
});

test('every template is unchanged by saving its own text, in both languages', async () => {
  for (const { file } of await callTemplates()) {
    const content = templateContent(file);
    for (const lang of ['fr', 'en'] as const) {
      const saved = withOutline(content, outlineOf(content, lang), lang);
      assert.ok(saved.ok);
      assert.deepEqual(saved.value.criteria, content.criteria);
      assert.deepEqual(new Set(saved.value.indicators), new Set(content.indicators));
    }
  }
});

test('a file that is no call is refused with its cause', () => {
  for (const [text, code] of [
    ['{', 'NOT_JSON'],
    ['null', 'SHAPE'],
    ['{"content":{"criteria":3}}', 'SHAPE'],
  ] as const) {
    const result = readCallText(text);
    assert.equal(!result.ok && result.refusals[0]?.code, code);
  }
});

test('no kind of line inherits from the one that it replaces, unless that is chosen', () => {
  const typed = read(emptyCall, '# Équipe\nQui ?\nChiffre : Emplois 2025\nPièce : Statuts');
  const call = { ...typed, criteria: typed.criteria.map((one) => ({ ...one, weight: 40 })) };
  const ids = callItems(call).map(itemId);
  const history = { started: new Set(ids.slice(1)), removed: [] };
  const outline = '# Export\nOù ?\nChiffre : Emplois 2026\nPièce : Budget';
  assert.deepEqual(
    replacedLines(call, outline, 'fr', history).map((one) => one.id),
    ids,
  );
  const edited = (followed: string[]) => {
    const result = withOutline(call, outline, 'fr', { history, followed: new Set(followed) });
    assert.ok(result.ok);
    return callItems(result.value).map((item) => (item.kind === 'section' ? item.held.weight : item.key));
  };
  assert.deepEqual(edited([]), [null, 'ou', 'emplois-2026', 'budget']);
  assert.deepEqual(edited(ids), [40, 'qui', 'emplois-2025', 'statuts']);
});

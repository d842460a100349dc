import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withPitchInItsLanguage } from './pitch.rules.ts';

const [french, english] = ['Des robots pour le tri.', 'We build robots for sorting.'];
const held = { summary_fr: 'Texte de l’équipe' };

test('a pitch goes under its own language, and the held one stays', () => {
  assert.deepEqual(withPitchInItsLanguage({ summary_fr: english }, held), { ...held, summary_en: english });
  assert.deepEqual(withPitchInItsLanguage({ summary_en: french }, held), {
    summary_fr: french,
    summary_en: null,
  });
  assert.deepEqual(withPitchInItsLanguage({ summary_fr: french }, held, 'en'), { summary_fr: french });
});

test('the page’s language decides only for a lone question and a text that shows none', () => {
  const typed = { summary_fr: 'Robots' };
  assert.deepEqual(withPitchInItsLanguage(typed, held, 'en'), { ...held, summary_en: 'Robots' });
  assert.deepEqual(withPitchInItsLanguage(typed, held), typed);
  const both = { summary_fr: english, summary_en: 'Another text' };
  assert.deepEqual(withPitchInItsLanguage(both, held, 'en'), both);
});

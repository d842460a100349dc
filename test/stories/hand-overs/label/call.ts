import { threeLabels } from '../../../harness/label-round.ts';

const sources = [{ ref: 'reglement', mark: 'S' }];

function inBoth(text: string): Record<'fr' | 'en', string> {
  return { fr: text, en: text };
}

/** For `publishLabelCall`: a call that asks for every part of a dossier, and checks every measure of its governance. */
export const fullCall: object = {
  variants: threeLabels.variants,
  rules: threeLabels.rules.map((rule: object) => ({ ...rule, variants: [] })),
  indicators: ['acteurs', 'emplois', 'brevets'].map((key) => ({
    key,
    criterion: 'C1',
    evidence: key,
    name: inBoth(key),
    definition: inBoth(key),
    unit: inBoth(key),
    sources,
  })),
  pieces: ['statuts', 'budget'].map((slot) => ({ slot, name: inBoth(slot), why: inBoth(slot), sources })),
  questionnaire: {
    items: [
      { kind: 'question', key: '1', type: 'text', required: true, label: inBoth('Devise') },
      { kind: 'question', key: '2', type: 'integer', required: true, label: inBoth('Adhérents') },
      { kind: 'question', key: '3', type: 'email', required: true, label: inBoth('Contact') },
    ],
    rules: [],
    lastKey: 3,
  },
};

import { memoize } from '#kit/base/memoize.ts';
import { describeField } from '#kit/fields/describe.ts';
import type { OwnField } from '#kit/questionnaire/conditions.ts';
import { fundingWords, instrumentNames } from '../core/messages.ts';
import type { CallRules } from '../model/call.rules.ts';
import { callWords } from './messages.ts';

/** The fields of every application form that a questionnaire may test or fill in, under their labels. */
export const ownFieldsOf: (rules: CallRules) => OwnField[] = memoize(({ tracks, instruments }: CallRules) => [
  describeField({ key: 'siret', type: 'siret', label: { fr: 'SIRET', en: 'SIRET' } }),
  {
    ...describeField({ key: 'beneficiary', type: 'text', label: callWords.legalName, max: 140 }),
    prefill: { from: 'siret', fact: 'name' } as const,
  },
  {
    ...describeField({ key: 'territory', type: 'text', label: fundingWords.territory, max: 100 }),
    prefill: { from: 'siret', fact: 'town' } as const,
  },
  describeField({
    key: 'track',
    type: 'choice',
    label: callWords.track,
    choices: Object.fromEntries(tracks.map(({ name }, rank) => [rank, { fr: name, en: name }])),
  }),
  describeField({
    key: 'instrument',
    type: 'choice',
    label: fundingWords.instrument,
    choices: Object.fromEntries(instruments.map((one) => [one, instrumentNames[one]])),
  }),
  describeField({ key: 'cost', type: 'amount', label: callWords.cost }),
  describeField({ key: 'asked', type: 'amount', label: callWords.asked }),
]);

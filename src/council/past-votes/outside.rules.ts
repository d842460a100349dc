import type { Said } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { OutcomeName } from '../law/outcome.rules.ts';
import type { CitedDeliberation } from '../model/deliberation.rules.ts';
import { checkOutcome, type PastObjection, type PastRefusal } from './rules.ts';

export const outsideCounts = ['for', 'against', 'abstain'] as const;

/** What a team reads on a signed deliberation. A count that it does not give is null. */
export interface OutsideVoteContent extends Readonly<Record<(typeof outsideCounts)[number], number | null>> {
  readonly assembly: string;
  readonly date: string;
  readonly number: string;
  readonly object: string;
  readonly outcome: OutcomeName;
}

/** The vote of a council that does not use Totem. */
export interface OutsideVote {
  readonly id: string;
  readonly version: number;
  readonly subject: string;
  readonly state: 'in_force' | 'withdrawn';
  readonly content: OutsideVoteContent;
  /** The signed PDF. */
  readonly pieceId: string;
}

/** Its address is `/conseil/deliberations/` followed by this and its id. */
export const outsidePrefix = 'externe-';

export function readOutsideVote(form: Form, today: string): Result<OutsideVoteContent, PastObjection> {
  const read = new FormReader<PastRefusal>(form);
  const count = (field: string): number | null => (read.has(field) ? read.count(field, 0, 999) : null);
  const content: OutsideVoteContent = {
    assembly: read.text('assembly', 200),
    date: read.day('date', today),
    number: read.text('number', 60),
    object: read.text('object', 300),
    outcome: read.choice('outcome', ['adopted', 'rejected', 'not_adopted']),
    for: count('for'),
    against: count('against'),
    abstain: count('abstain'),
  };
  if (read.sound('for', 'against')) checkOutcome(read, content.outcome, content.for, content.against);
  return read.result(content);
}

const results: Readonly<Record<OutcomeName, Said>> = {
  adopted: { fr: 'adoptée', en: 'adopted' },
  rejected: { fr: 'rejetée', en: 'rejected' },
  not_adopted: { fr: 'non adoptée', en: 'not adopted' },
};

const countWords = {
  fr: { for: 'pour : ', against: 'contre : ', abstain: 'abstentions : ' },
  en: { for: 'for: ', against: 'against: ', abstain: 'abstentions: ' },
} as const;

export function citedOutsideVote({ id, content }: OutsideVote): CitedDeliberation {
  const { assembly, date, number, object, outcome } = content;
  const given = outsideCounts.filter((name) => content[name] !== null);
  const result = (lang: keyof Said): string => {
    const counts = given.map((name) => `${countWords[lang][name]}${content[name]}`).join(', ');
    return results[outcome][lang] + (counts && ` (${counts})`);
  };
  return {
    id,
    slug: outsidePrefix + id,
    standing: 'outside',
    assembly: { name: assembly },
    title: { fr: object, en: object },
    number: { text: number, source: null },
    date,
    bounds: null,
    dateMark: 'S',
    outcome,
    wording: {
      fr: `délibération n° ${number}, ${result('fr')}`,
      en: `resolution no. ${number}, ${result('en')}`,
    },
  };
}

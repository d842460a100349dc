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
  readonly date: string | null;
  /** Empty if the council has not numbered it yet. */
  readonly number: string;
  readonly object: string;
  readonly outcome: CitedDeliberation['outcome'];
  /** For a vote that came in a dossier file: the territory's site, and the vote's page if its council uses Totem there. */
  readonly origin?: {
    readonly site: string;
    readonly page: { readonly slug: string; readonly wording: Said; readonly isRehearsal: boolean } | null;
  };
}

/** The vote of a council that does not use this site. */
export interface OutsideVote {
  readonly id: string;
  readonly version: number;
  readonly subject: string;
  readonly state: 'in_force' | 'withdrawn';
  readonly content: OutsideVoteContent;
  /** The signed PDF. Null for a vote that has a page on another site. */
  readonly pieceId: string | null;
}

/** Its address is `/conseil/deliberations/` followed by this and its id. */
export const outsidePrefix = 'externe-';

export function readOutsideVote(form: Form, today: string): Result<OutsideVoteContent, PastObjection> {
  const read = new FormReader<PastRefusal>(form);
  const count = (field: string): number | null => (read.has(field) ? read.count(field, 0, 999) : null);
  const content: OutsideVoteContent & { readonly outcome: OutcomeName } = {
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

const results: Readonly<Record<OutsideVoteContent['outcome'], Said>> = {
  adopted: { fr: 'adoptée', en: 'adopted' },
  rejected: { fr: 'rejetée', en: 'rejected' },
  not_adopted: { fr: 'non adoptée', en: 'not adopted' },
  noted: { fr: 'prise d’acte', en: 'noted' },
  appointed: { fr: 'désignation', en: 'appointment' },
};

const countWords = {
  fr: { for: 'pour : ', against: 'contre : ', abstain: 'abstentions : ' },
  en: { for: 'for: ', against: 'against: ', abstain: 'abstentions: ' },
} as const;

export function citedOutsideVote({ id, content }: OutsideVote): CitedDeliberation {
  const { assembly, date, number, object, outcome } = content;
  const page = content.origin?.page;
  const marked = (value: number | null) => ({ value, mark: value === null ? '?' : 'S' }) as const;
  const given = outsideCounts.filter((name) => content[name] !== null);
  const result = (lang: keyof Said): string => {
    const counts = given.map((name) => `${countWords[lang][name]}${content[name]}`).join(', ');
    return results[outcome][lang] + (counts && ` (${counts})`);
  };
  return {
    id,
    slug: outsidePrefix + id,
    standing: !page ? 'outside' : page.isRehearsal ? 'rehearsal' : 'imported',
    assembly: { name: assembly },
    title: { fr: object, en: object },
    number: number === '' ? null : { text: number, source: null },
    date,
    bounds: null,
    mode: null,
    counts: { for: marked(content.for), against: marked(content.against), abstain: marked(content.abstain) },
    dateMark: date === null ? '?' : 'S',
    outcome,
    wording: page?.wording ?? {
      fr: `délibération${number && ` n° ${number},`} ${result('fr')}`,
      en: `resolution${number && ` no. ${number},`} ${result('en')}`,
    },
  };
}

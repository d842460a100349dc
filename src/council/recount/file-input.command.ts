import { z } from 'zod';
import { jsonLimits, parseBoundedJson } from '#kit/formats/bounded-json.ts';
import { itemKinds, postsMax } from '../law/item-kind.rules.ts';
import { profileNames } from '../law/profile.rules.ts';
import { rulesOf } from '../law/profiles.rules.ts';
import { type LawInFile, valuesOf } from './facts.rules.ts';
import type { NominationInFile } from './nomination-file.rules.ts';
import type { Bench } from './room.rules.ts';
import { firstVotesFormat, type JournalRowInFile, type VoteInFile, votesFormat } from './votes-file.rules.ts';

// The parts of a file of votes as this program writes it (`votes-file.rules.ts`, `nomination-file.rules.ts`).

export const seatInput = z.int().min(1).max(9999);
const count = z.int().min(0).max(9999);
const candidate = z.int().min(1).max(9999);
const choice = z.enum(['for', 'against', 'abstain']);
const mode = z.enum(['ordinary', 'public', 'secret']);
const state = z.enum(['closed', 'proclaimed']);
const moment = z.iso.datetime();
const senses = z.enum(['for', 'against', 'abstain', 'deemed_abstaining', 'silent', 'recused', 'absent']);
const recused = z.array(
  z.object({
    seat: seatInput,
    kind: z.enum(['personal_interest', 'designated_by_law', 'accounts_withdrawal']),
  }),
);
const opening = z.object({ at: moment, present: z.array(seatInput), recused }).nullable();
const closing = z.object({
  present: z.array(seatInput),
  substituted: z.array(seatInput).optional(),
  proxies: z.array(z.object({ grantor: seatInput, holder: seatInput })),
  recused,
});
const quorum = z
  .object({ inOffice: count, notCounted: count, present: count, required: count, reached: z.string() })
  .nullable();
const counted = z.object({
  for: count,
  against: count,
  abstain: count,
  deemedAbstaining: count,
  blank: count,
  null: count,
  notTakingPart: count,
});
const proclaimed = {
  outcome: z.string().nullable(),
  reason: z.string().nullable(),
  prose: z.string().nullable(),
};
const voted = {
  vote: count,
  mode,
  state,
  openedAt: moment,
  closedAt: moment,
  president: seatInput.nullable(),
  chair: seatInput.nullable(),
};
const voices = { given: count, withheld: count, left: count };
const cast = { seat: seatInput, attempts: count.min(1), castBy: seatInput.nullable() };
const asked = z.enum(['yes', 'no']);

const rule = z.object({ value: z.string(), article: z.string().nullable() });

export const lawInput = z.object({
  profile: z.enum(profileNames),
  statutes: z
    .object({
      quorum: z.enum(['more_than_half', 'half', 'third', 'quarter', 'none']).nullable(),
      majority: z.enum(['all', 'each_college']).nullable(),
      castingVote: asked.nullable(),
      article: z.string(),
    })
    .nullable(),
  rules: z.object({
    quorum: rule,
    majority: rule,
    castingVote: rule,
    secretTie: rule,
    accountsTie: rule,
    silentChairTie: rule,
    noVoteCast: rule,
    nominationSecret: rule,
  }),
});

export const voteInput = z.object({
  id: z.string(),
  item: count,
  title: z.string(),
  kind: z.enum(itemKinds),
  ...voted,
  quorumAsked: asked,
  facts: z.object({
    opening,
    closing,
    ballots: z.array(z.object({ ...cast, choice })),
    entered: z
      .object({ against: count, abstain: count, notTakingPart: count, chairChoice: choice.nullable() })
      .nullable(),
    box: z
      .object({ for: count, against: count, abstain: count, blank: count, null: count, ...voices })
      .nullable(),
  }),
  published: z.object({
    quorum,
    roll: z.record(z.string(), senses).nullable(),
    present: count,
    represented: count,
    counted,
    colleges: z.array(z.object({ name: z.string(), for: count, against: count })),
    votesCast: count,
    majority: count.nullable(),
    ...proclaimed,
  }),
});

const votesByCandidate = z.array(z.object({ candidate, votes: count }));

const roundInput = z.object({
  id: z.string(),
  round: count,
  postNumber: count.optional(),
  ...voted,
  candidates: z.array(candidate),
  facts: z.object({
    opening,
    closing,
    ballots: z.array(z.object({ ...cast, candidate: candidate.nullable() })),
    box: z.object({ candidates: votesByCandidate, blank: count, null: count, ...voices }).nullable(),
  }),
  published: z.object({
    quorum,
    roll: z.record(z.string(), z.union([candidate, senses])).nullable(),
    present: count,
    represented: count,
    counted,
    candidates: votesByCandidate,
    votesCast: count,
    majority: count.nullable(),
    tie: z.object({ between: z.array(candidate), eldest: candidate.nullable() }).nullable(),
    elected: candidate.nullable(),
    ...proclaimed,
  }),
});

export const nominationInput = z.object({
  item: count,
  title: z.string(),
  kind: z.enum(itemKinds).optional(),
  post: z.string().nullable(),
  posts: z.int().min(1).max(postsMax).optional(),
  quorumAsked: asked,
  candidates: z.array(
    z.object({ candidate, id: z.string(), name: z.string(), state: z.enum(['standing', 'withdrawn']) }),
  ),
  secrecy: z.array(
    z.object({
      at: moment,
      voices: count,
      against: count,
      abstain: count,
      reading: z.enum(['no_opposition', 'no_abstention']),
      outcome: z.enum(['set_aside', 'kept']),
    }),
  ),
  rounds: z.array(roundInput),
  single: z
    .object({ candidate: candidate.nullable(), at: moment, opening, quorum, prose: z.string() })
    .nullable(),
});

/** A file of votes of either format, in the shape of the last one. */
export interface VotesRead extends Pick<Bench, 'seats' | 'groups'> {
  readonly law: LawInFile;
  readonly votes: readonly VoteInFile[];
  readonly nominations: readonly NominationInFile[];
  /** Null in the first format. */
  readonly journal: { readonly page: string; readonly rows: readonly JournalRowInFile[] } | null;
}

type Read =
  | { readonly kind: 'read'; readonly file: VotesRead }
  | { readonly kind: 'unreadable'; readonly where: string }
  | { readonly kind: 'without_statutes' };

// Other keys are ignored.
const formatOf = z.object({ format: z.enum([firstVotesFormat, votesFormat]) });

const associationOf = z.object({ law: z.literal('association') });

const second = z.object({
  law: lawInput,
  groups: z.array(z.string()).max(99),
  seats: z.array(z.object({ seat: seatInput, group: z.string().nullable() })).max(999),
  votes: z.array(voteInput),
  nominations: z.array(nominationInput),
  journal: z.object({
    page: z.string(),
    rows: z.array(
      z.object({ seq: z.int().min(1), previous: z.string(), hash: z.string(), text: z.string() }),
    ),
  }),
});

const first = z.object({
  law: z.enum(['common', 'commune', 'commune_under_3500', 'alsace_moselle']),
  seats: z.array(z.object({ seat: seatInput })).max(999),
  votes: z.array(
    voteInput
      .omit({ id: true, quorumAsked: true })
      .extend({ published: voteInput.shape.published.omit({ colleges: true }) }),
  ),
});

/** Reads a published file; where it stops being one, the first place that is wrong. */
export function readVotesFile(text: string): Read {
  let value: unknown;
  try {
    value = parseBoundedJson(text, { valuesMax: jsonLimits.commandValues });
  } catch {
    return { kind: 'unreadable', where: 'JSON' };
  }
  const head = formatOf.safeParse(value);
  if (!head.success) return wrong(head.error);
  if (head.data.format === votesFormat) {
    const read = second.safeParse(value);
    return read.success ? { kind: 'read', file: read.data } : wrong(read.error);
  }
  // The first format did not hold the statutes that decide in an association: it is not recounted from it.
  if (associationOf.safeParse(value).success) return { kind: 'without_statutes' };
  const read = first.safeParse(value);
  if (!read.success) return wrong(read.error);
  const { law, seats, votes } = read.data;
  return {
    kind: 'read',
    file: {
      law: { profile: law, statutes: null, rules: valuesOf(rulesOf(law, null)) },
      groups: [],
      seats: seats.map(({ seat }) => ({ seat, group: null })),
      votes: votes.map((vote) => ({
        ...vote,
        id: null,
        quorumAsked: null,
        published: { ...vote.published, colleges: [] },
      })),
      nominations: [],
      journal: null,
    },
  };
}

function wrong({ issues: [issue] }: z.ZodError): Read {
  return { kind: 'unreadable', where: issue?.path.join('.') || 'format' };
}

import type { Said } from '#kit/base/i18n.ts';
import type { ProfileRules } from './profile.rules.ts';
import { commonRules } from './profiles.rules.ts';

/** The three ways a council votes (L2121-21 CGCT): by show of hands, with names, or in secret. */
export type BallotMode = 'ordinary' | 'public' | 'secret';

export const ballotModes: Readonly<Record<BallotMode, Said>> = {
  ordinary: { fr: 'vote ordinaire', en: 'ordinary vote' },
  public: { fr: 'scrutin public', en: 'public ballot' },
  secret: { fr: 'scrutin secret', en: 'secret ballot' },
};

/** The same while it is open, as a title. */
export const openBallotModes: Readonly<Record<BallotMode, Said>> = {
  ordinary: { fr: 'Vote ordinaire ouvert', en: 'Ordinary vote open' },
  public: { fr: 'Scrutin public ouvert', en: 'Roll-call vote open' },
  secret: { fr: 'Scrutin secret ouvert', en: 'Secret ballot open' },
};

export interface BallotRequest {
  /** Members physically present, without proxies; at least one. */
  readonly present: number;
  readonly for: 'public' | 'secret';
  /** Members present who ask for it. */
  readonly requesting: number;
}

export interface RequestAnswer {
  readonly required: number;
  readonly granted: boolean;
}

type Shares = Pick<ProfileRules, 'publicShare' | 'secretShare'>;

/**
 * Decides whether a request for a particular ballot is granted (L2121-21 CGCT): a quarter of the members present
 * for a public ballot, a third for a secret one, rounded up; the holder of a proxy weighs one.
 */
export function ballotRequest(request: BallotRequest, rules: Shares = commonRules): RequestAnswer {
  const share = request.for === 'public' ? rules.publicShare : rules.secretShare;
  const required = Math.ceil(request.present / share.value);
  return { required, granted: request.requesting >= required };
}

/**
 * Whether an abstention breaks the unanimity that sets secrecy aside: no text settles it. Inference, with this default:
 * nobody against is enough, and abstentions are shown beside the decision.
 */
export type SecrecyReading = 'no_opposition' | 'no_abstention';
export const secrecyReading: SecrecyReading = 'no_opposition';

/**
 * Decides whether the council, unanimous, has set aside the secrecy of a nomination (L2121-21 CGCT, « le conseil peut
 * décider, à l'unanimité, de ne pas procéder au scrutin secret »). Counts are integers of 0 or more; nobody for is no
 * decision at all.
 */
export function secrecyOutcome(
  vote: { readonly voices: number; readonly against: number; readonly abstain: number },
  reading: SecrecyReading = secrecyReading,
): 'set_aside' | 'kept' {
  const { voices, against, abstain } = vote;
  if (against > 0 || voices - against - abstain <= 0) return 'kept';
  return reading === 'no_abstention' && abstain > 0 ? 'kept' : 'set_aside';
}

export type ModeRefusal =
  | 'PUBLIC_BALLOT_GRANTED'
  | 'SECRET_BALLOT_GRANTED'
  | 'SECRET_NOT_GRANTED'
  | 'NOMINATION_SECRET'
  | 'ELECTION_SECRET'
  | 'NOMINATION_BY_PAPER'
  | 'COLLEGES_BY_NAME'
  | 'PERSONAL_VOTES_ONLY'
  | 'VIDEO_ITEM_EXCLUDED'
  | 'VIDEO_SECRET_POSTPONED'
  | 'VIDEO_PUBLIC_BALLOT_ONLY';

// What an organisation is looked up by, and what a look-up answers.
import { plainWords } from '#kit/base/text.ts';
import { nameKey } from '#sirene/public.ts';
import type { MatchReason } from '../model/identity.rules.ts';
import type { RowRemark } from '../model/import-row.rules.ts';
import type { IdentityRecord } from './identity.rules.ts';
import type { SiteBearers } from './site-bearers.rules.ts';

/** What an actor of the register is recognised by. */
export interface KnownActor extends IdentityRecord {
  readonly id: string;
  readonly slug: string;
  /** `left`: withdrawn because it asked to; no list brings it back, nor one that the team `archived`. */
  readonly state: 'listed' | 'withdrawn' | 'left' | 'archived';
  readonly name: string;
  /** Every name that stands, the shown one included. */
  readonly names: readonly string[];
  readonly sirens: readonly string[];
  readonly websites?: readonly string[];
  /** The addresses of profiles merged into it: a list that still carries one is about this actor. */
  readonly aliases: readonly string[];
  readonly communeCode: string | null;
  /** Set for a laboratory, a school, an incubator and the like. */
  readonly isNotCompany?: boolean;
}

/** What a row or a form says about an organisation. Anything may be blank. */
export interface ActorClues {
  /** A name or a former one. It may also be a profile's link or identifier, a SIREN, a website or an e-mail address. */
  readonly name?: string | null | undefined;
  /** Or a SIRET. */
  readonly siren?: string | null | undefined;
  readonly website?: string | null | undefined;
  readonly email?: string | null | undefined;
  readonly communeCode?: string | null | undefined;
  readonly country?: string | null | undefined;
  readonly departments?: readonly string[] | undefined;
  /** It is a company, so it is not the laboratory or the school that has its name as an acronym. */
  readonly isCompany?: boolean | undefined;
  /** The caller can ask, so a variant of the name is a candidate too. */
  readonly withDoubts?: boolean;
}

export interface FoundActor {
  /** Null when there is none, or when somebody must choose among the candidates. */
  readonly actor: KnownActor | null;
  /** The listed actors that it may be. Without `actor`, ask: even a single one is then in doubt. */
  readonly candidates: readonly KnownActor[];
}

/** The ids of the organisations that have a contact with this e-mail address, in lower case. */
export type ContactOwners = ReadonlyMap<string, readonly string[]>;

export interface Sought
  extends Pick<ActorClues, 'website' | 'email' | 'departments' | 'isCompany'>,
    Pick<IdentityRecord, 'otherNames' | 'country'> {
  readonly slug: string;
  readonly name: string;
  readonly formerNames?: readonly string[];
  readonly siren: string | null;
  readonly communeCode: string | null;
}

/** What the whole of a list says about one of its rows. */
export interface ListClues {
  /** The SIREN to which it gives several names. */
  readonly sharedSirens: ReadonlySet<string>;
  readonly sites: Pick<SiteBearers, 'isShared'>;
}

export interface Match {
  readonly actor: KnownActor;
  readonly reason: MatchReason;
}

/** `doubts`: the listed actors that it may be instead, the likeliest first. */
export type Recognised =
  | {
      readonly as: 'known';
      readonly actor: KnownActor;
      readonly remarks: readonly RowRemark[];
      /** Absent when it is named by its slug. */
      readonly reason?: MatchReason;
      readonly doubts?: readonly Match[];
    }
  | { readonly as: 'new'; readonly remarks: readonly RowRemark[]; readonly doubts?: readonly Match[] }
  | {
      readonly as: 'refused';
      readonly remarks: readonly RowRemark[];
      readonly among?: readonly KnownActor[];
    };

export function isListed({ state }: KnownActor): boolean {
  return state === 'listed';
}

const acronymLengthMax = 10;

/** Whether this name is one short word, and only another name of an organisation that is no company. */
export function isAcronymOf(name: string, actor: KnownActor): boolean {
  if (!actor.isNotCompany || name.includes(' ')) return false;
  const key = nameKey(name);
  return (
    key.length <= acronymLengthMax &&
    actor.names.some((one) => nameKey(one) === key) &&
    !plainWords(actor.name).split(' ').includes(key) &&
    nameKey(actor.name) !== key
  );
}

export function recordOf(sought: Sought): IdentityRecord {
  const { name, formerNames = [], otherNames, siren, website, communeCode, country, departments } = sought;
  const [sirens, websites] = [siren === null ? [] : [siren], website ? [website] : []];
  return {
    name,
    names: [name, ...formerNames],
    otherNames,
    sirens,
    websites,
    communeCode,
    country,
    departments,
  };
}

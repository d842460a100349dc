import {
  communeKey,
  frenchTerritories,
  hostLabel,
  type LookUpQuery,
  type OnlineUnit,
  ownHost,
  readNaf,
  type TellableUnit,
} from '#sirene/public.ts';
import type { Actor } from '../core/actor.rules.ts';
import { departmentOf, kindHints } from './matcher.rules.ts';

/** What the online register is asked about an actor with. */
export type OnlineFacts = Pick<Actor, 'name' | 'kind' | 'commune' | 'communeCode' | 'website'>;

/** All that goes out when the online register is asked about an actor; null is not known, and not sent. */
export interface SentOnline {
  readonly name: string;
  /** The words of its website’s name, and the name they are of; a platform’s is not sent. */
  readonly website: { readonly host: string; readonly words: string } | null;
  readonly department: string | null;
}

/** What is sent, to be told to whoever is about to send it. The town and the kind stay here: they only score what is answered. */
export function sentOnline({ name, commune, communeCode, website }: OnlineFacts): SentOnline {
  const known = departmentOf(communeCode);
  const named = frenchTerritories().departmentOfCommune.get(communeKey(commune ?? ''));
  const host = ownHost(website ?? '');
  return {
    name,
    website: host === null ? null : { host, words: hostLabel(host) },
    department: known || (named ?? null),
  };
}

/** The look-up of an actor: its shown name, first in its department, then anywhere. */
export function onlineQuery(facts: OnlineFacts): LookUpQuery {
  const { department } = sentOnline(facts);
  return {
    name: facts.name,
    commune: facts.commune ?? '',
    postcode: departmentOf(facts.communeCode),
    website: facts.website ?? '',
    kind: kindHints[facts.kind] ?? '',
    within: department === null ? null : { name: 'departement', value: department },
  };
}

/**
 * A unit that the online register told, in the shape of those of the reference; what it does not tell is null. Null altogether unless its
 * diffusion is full: natural persons were left at the door already (`#sirene`), and of a body that objects the reference imported here,
 * which masks part by part, is the only one to be read.
 */
export function tellableOnline(unit: OnlineUnit): TellableUnit | null {
  if (unit.diffusion !== 'full') return null;
  return {
    siren: unit.siren,
    legalName: unit.legalName,
    acronym: unit.acronym,
    names: unit.names,
    legalForm: unit.legalForm,
    naf: unit.naf,
    nafNomenclature: readNaf(unit.naf ?? '', null)?.nomenclature ?? null,
    state: unit.state,
    createdOn: null,
    ceasedOn: null,
    diffusion: unit.diffusion,
    siret: null,
    address: null,
    postcode: unit.postcode,
    commune: unit.commune,
    communeCode: unit.communeCode,
  };
}

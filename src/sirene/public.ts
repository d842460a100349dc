// The door that answers: what the reference says of a legal unit, and from a name to one.

export { formatSiren, formatSiret, isSiren, isSiret } from '#kit/base/siren.ts';
export { communesByDistrict, foldDistrict } from './core/districts.rules.ts';
export { foldName } from './core/fold-name.rules.ts';
export {
  type NaceClass,
  type NafCode,
  type NafNomenclature,
  naceClass,
  nafSection,
  readNaf,
} from './core/naf.rules.ts';
export { nafCounterparts } from './core/naf-correspondence.rules.ts';
export { searchUnits } from './directory/search.queries.ts';
export { errorsAllowed, isSlip, letterDistance } from './matching/letter-distance.rules.ts';
export {
  type Candidate,
  isAccepted,
  type MatchReason,
  matchName,
  matchReasons,
  type NameQuery,
} from './matching/match-name.rules.ts';
export { matchColumns, matchRows, sayReason } from './matching/match-rows.command.ts';
export { isNoName, legalForms, nameForm, wordClass } from './matching/name-form.rules.ts';
export { communeKey, departmentOfPostcode } from './matching/place.rules.ts';
export {
  compareOwnNames,
  nameKey,
  type OwnNames,
  ownNames,
  splitFormerNames,
} from './matching/same-name.rules.ts';
export { departmentNames, frenchTerritories } from './matching/territories.rules.ts';
export { type KnownUnit, type UnitDifference, unitDifferences } from './matching/unit-differences.rules.ts';
export { knownUnitIndex } from './matching/unit-index.queries.ts';
export {
  buildUnitIndex,
  type LegalUnit,
  type NameStarts,
  nameStarts,
  type UnitIndex,
  unitIndexBuilder,
} from './matching/unit-index.rules.ts';
export { deepPage, hostLabel, ownHost } from './matching/website-host.rules.ts';
export type {
  OnlineRefusal,
  OnlineRegister,
  OnlineUnit,
  RecordPage,
  RecordRefusal,
  RecordService,
} from './online/api.rules.ts';
export { type LookedUp, type LookUpQuery, lookUp } from './online/queries.ts';
export type { OnlineCandidate } from './online/score.rules.ts';
export { unitFacts } from './units/facts.command.ts';
export {
  findKnownUnits,
  findUnit,
  findUnits,
  legalStandings,
  naf2025Codes,
  type ReferenceStanding,
  referenceStanding,
  sizeBandOf,
  sizeBands,
  unitsHere,
} from './units/queries.ts';
export type { Edition, Establishment, TellableUnit, Unit } from './units/unit.rules.ts';
export { isPlaceable, masked } from './units/unit.rules.ts';

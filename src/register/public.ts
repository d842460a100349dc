export { readIndicators } from './queries/read-indicators.ts';
export { territoryPerimeter } from './queries/territory-perimeter.ts';
export type { Actor, ActorName, ActorRelation, FactSource, Mark } from './rules/actor.ts';
export { figureSaid } from './rules/actor-figure.ts';
export { facetLabel, inReadingOrder } from './rules/facet-label.ts';
export { sumSaid } from './rules/figure-total.ts';
export { type ActorFilters, type ActorRequest, addressOf, everyActor } from './rules/filters.ts';
export { periodSaid } from './rules/indicator.ts';
export { type PerimeterRefusal, parsePerimeter, perimeterText } from './rules/parse-perimeter.ts';
export { perimeterHint, perimeterRefusals } from './rules/perimeter-messages.ts';
export { type Place, placeOf } from './rules/places.ts';
export {
  findTerritory,
  type NamedTerritory,
  type TerritoryKind,
  territoriesNamed,
} from './rules/territory-codes.ts';
export { codesOf, type Domain, domains, type Kind, kinds, type Layer, layers } from './rules/vocabulary.ts';
export { actorFigures } from './views/actor-figures.ts';
export { actorNames } from './views/actor-names.ts';
export { actorSirens } from './views/actor-sirens.ts';
export { type ActorCounts, countActors } from './views/count-actors.ts';
export { figureTotals } from './views/dashboard-numbers.ts';
export { type ActorProfile, findActor } from './views/find-actor.ts';
export { type ActorList, listActors } from './views/list-actors.ts';
export { survivorOf } from './views/survivor-of.ts';

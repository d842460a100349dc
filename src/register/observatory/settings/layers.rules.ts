// The layer that Totem proposes for a company. A list's tags are often wrong, so a tag counts only if the description agrees with it.
import type { Layer } from '#register/actors/core/vocabulary.rules.ts';

/** Both in plain words. */
export interface LayerEvidence {
  /** Its sectors, and the values of the territory's own columns. */
  readonly tags: readonly string[];
  readonly description: string;
}

/** What the team said of a tag. Null takes the tag away. */
export type TagChoices = ReadonlyMap<string, Layer | null>;

/** Alternatives, separated by spaces. `_` stands for a space, and `*` for the end of a word. */
function anyOf(words: string): string {
  return `(?:${words.trim().split(/\s+/).join('|').replaceAll('_', ' ').replaceAll('*', '\\w*')})`;
}

const tag = (words: string): RegExp => new RegExp(`^${anyOf(words)}$`);
const word = (words: string): RegExp => new RegExp(`\\b${anyOf(words)}s?\\b`);

const tagged = {
  hardware: tag('hardware materiel semi_?conduct* (micro|nano|opto)?electroni* photoni* capteurs? sensors?'),
  physical:
    tag(`manufacturing selling_own_inventory vehicle_production energy_storage roboti* iot.* objets_connectes
    engineering_and_manufacturing_equipment autonomous_sensor_tech nanotech`),
  deepTech: tag('deep_?tech'),
  software: tag('enterprise_software editeurs?_de_logiciels? logiciels?_(d|pour).*'),
  // An import files « saas » under the sector « Logiciel », and lists put it on anything sold by subscription.
  online: tag('saas logiciels? software cybersecurit*'),
  subscription: tag('saas'),
  medical: tag('medical_devices? dispositifs?_medica* med_?tech biotech* pharma*'),
  food: tag('innovative_food'),
  living: tag('health sante food alimentation agri* innovative_food fashion mode_et_beaute wellness_beauty'),
  trade: tag('market_?place.* b2c'),
};

const said = {
  software: word('software logiciel progiciel saas erp crm api sdk mlops devops no_code chatbot'),
  online:
    word(`platform plateforme tool outil app application_(mobile|web) analytics automat(e|es|ing|ion|ise*) cloud
    cyber* dashboard`),
  physical:
    word(`hardware reactor reacteur batter(y|ie) sensor capteur chip puce semi_?conduct* processor robot* drone
    (nano|micro)?satellite aircraft avion propulsion motor moteur turbine laser machine(?!_learning) device instrument*
    equipment equipement material materiau vehicle vehicule electroly[sz]* fuel_cell solar_panel antenna camera`),
  medical:
    word(`\\w*therap* drug medicament antibod* anticorps vaccin* implant* cancer* oncolog* disease maladie
    medical_device dispositifs?_medica* surg(ery|ical) chirurgi* diagnos* patient (pre)?clinical biotech* \\w*pharma*
    health sante medical cell cellule biolog* protein molecul*`),
  trade:
    word(`market_?place place_de_marche e_?shop online_(shop|store) boutique supermarket (fashion|clothing|cosmetics?)_brand
    marque_de bank banque insurer agency agence consulting conseil`),
};

/** Null without good evidence, and where the evidence points two ways. */
export function proposedLayer({ tags: all, description }: LayerEvidence, choices: TagChoices): Layer | null {
  const chosen = new Set(all.flatMap((one) => choices.get(one) ?? []));
  if (chosen.size > 0) return chosen.size === 1 ? ([...chosen][0] ?? null) : null;
  const tags = all.filter((one) => !choices.has(one));
  const has = (kind: keyof typeof tagged): boolean => tags.some((one) => tagged[kind].test(one));
  const says = (kind: keyof typeof said): boolean => said[kind].test(description);
  const isSilent = description === '';
  const isDigital = says('software') || says('online');
  const isMade = has('hardware') || has('physical');
  const found: Readonly<Record<Exclude<Layer, 'transversal'>, boolean>> = {
    hardware:
      (says('physical')
        ? isMade || has('deepTech')
        : has('hardware') && !has('software') && !has('online')) &&
      !(isDigital || says('medical') || says('trade') || has('medical') || has('living')),
    software:
      (says('software') ||
        (has('software') && has('subscription')) ||
        (isSilent && (has('software') || (has('online') && !has('subscription')))) ||
        (says('online') && (has('software') || has('online')) && !has('trade'))) &&
      !(
        says('physical') ||
        says('trade') ||
        has('hardware') ||
        has('medical') ||
        (isMade && !says('software'))
      ),
    domain:
      !isDigital &&
      (has('medical')
        ? says('medical') || says('physical') || isSilent
        : (has('trade') && says('trade')) || (has('food') && isMade && !says('physical'))),
  };
  const layers = (['hardware', 'software', 'domain'] as const).filter((layer) => found[layer]);
  return layers.length === 1 ? (layers[0] ?? null) : null;
}

import type { Lang, Said } from '../base/i18n.ts';

/** The organisation that holds administrators' mandates is created under this French name. */
const instanceName: Said = { fr: 'Cette instance de Totem', en: 'This Totem instance' };

/** An organisation's name for a reader. Names that people typed are never translated. */
export function organisationNameIn(name: string, lang: Lang): string {
  return name === instanceName.fr ? instanceName[lang] : name;
}

/** « rédacteur, Digital Grenoble ». The instance is left out: « administrateur du site » says it already. */
export function roleWithOrganisation(role: string, organisation: string): string {
  return organisation === instanceName.fr ? role : `${role}, ${organisation}`;
}

import type { Edition } from '#sirene/public.ts';
import type { ImportSource } from '../model/import-plan.rules.ts';

/** Where INSEE publishes its register of businesses. */
const sirenePage =
  'https://www.data.gouv.fr/datasets/base-sirene-des-entreprises-et-de-leurs-etablissements-siren-siret';

/**
 * An edition of the business register as the source of a value: one source an edition, dated by what the edition says, so that a
 * later decision on the same edition names the same source.
 */
export function editionSource(edition: Edition): ImportSource {
  return {
    title: edition.title,
    publisher: 'INSEE',
    url: sirenePage,
    published: edition.publishedOn,
    readOn: edition.publishedOn,
    licence: `Licence Ouverte 2.0 ; attribution : « INSEE, ${edition.title}, Licence Ouverte 2.0 »`,
    mark: 'S',
  };
}

/** How the online register is cited (https://recherche-entreprises.api.gouv.fr/docs). */
export const onlineTitle = 'API Recherche d’entreprises';

/**
 * What the online register said on a day (YYYY-MM-DD), as the source of a value: it has no editions, so the day of the consultation is all
 * that dates it.
 */
export function onlineSource(day: string): ImportSource {
  return {
    title: onlineTitle,
    publisher: 'Direction interministérielle du numérique',
    url: 'https://recherche-entreprises.api.gouv.fr',
    published: null,
    readOn: day,
    licence: `Licence Ouverte 2.0 ; attribution : « INSEE, base Sirene, par l’${onlineTitle} »`,
    mark: 'S',
  };
}

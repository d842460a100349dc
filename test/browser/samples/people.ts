import { exampleId } from '#kit/base/ids.ts';

export const peopleSamples: Readonly<Record<string, string | null>> = {
  '/desabonnement/:token': null,
  '/mon-compte/adresse/:token': null,
  // These need a passkey or a provider, which the example lacks.
  '/mon-compte/cles-d-acces/:id/nom': null,
  '/mon-compte/cles-d-acces/:id/retrait': null,
  '/mon-compte/cles-d-acces/:id/validation': null,
  '/mandats/cles-d-acces/:id/retrait': null,
  '/mandats/cles-d-acces/:id/validation': null,
  '/connexion/oidc': null,
  '/connexion/oidc/retour': null,
  '/sortie/oidc': null,
  '/mon-compte/donnees/export': null,
  // The example has no webhook.
  '/reglages/webhooks/:id': null,
  '/reglages/webhooks/:id/modification': null,
  '/reglages/webhooks/:id/secret': null,
  '/reglages/webhooks/:id/suppression': null,
  '/reglages/webhooks/envois.xlsx': null,
  '/reglages/webhooks/envois.csv': null,
  '/donnees-personnelles/:id': `/donnees-personnelles/${exampleId('person/expert')}`,
  '/donnees-personnelles/:id/effacement': `/donnees-personnelles/${exampleId('person/expert')}/effacement`,
  '/mandats/:id/passation': `/mandats/${exampleId('mandate/programme-office')}/passation`,
  '/mandats/fonctions/:id': `/mandats/fonctions/${exampleId('function/bpifrance/coordinated')}`,
  '/mandats/roles-publics/:id': `/mandats/roles-publics/${exampleId('public-role/fleur-pellerin/minister')}`,
};

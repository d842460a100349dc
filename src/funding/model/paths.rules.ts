import type { CallTabPaths } from '#intake/public.ts';
import type { Standing } from './envelope.rules.ts';

export const fundingPath = '/financements';
export const callsPath = `${fundingPath}/appels`;
export const applicationsPath = `${fundingPath}/dossiers`;
export const bulkPaths = {
  award: `${applicationsPath}/selection/attribution`,
  refusal: `${applicationsPath}/selection/refus`,
  refusalWithdrawal: `${applicationsPath}/selection/retrait-refus`,
} as const;
export const awardsPath = `${fundingPath}/aides`;
export const factsPath = `${fundingPath}/faits`;
export const paymentsPath = `${fundingPath}/paiements`;
export const deMinimisPath = `${fundingPath}/de-minimis`;

export const envelopePath = ({ slug }: { readonly slug: string }) => `${fundingPath}/enveloppes/${slug}`;
export const callPath = ({ slug }: { readonly slug: string }) => `${callsPath}/${slug}`;
export const applicationPath = (id: string) => `${applicationsPath}/${id}`;
export const exchangesPath = (id: string): string => `${applicationPath(id)}/echanges`;
export const startupsPath = (id: string): string => `${applicationPath(id)}/start-up`;
export const draftPath = (id: string): string => `${fundingPath}/brouillons/${id}`;
export const giveSiretPath = (id: string): string => `${applicationPath(id)}/correction?objet=siret`;
export const signUpLinksPath = `${fundingPath}/inscriptions`;

type Slugged = { readonly slug: string };
export const callDraftPath = ({
  id,
  envelope,
}: {
  readonly id: string;
  readonly envelope: Slugged;
}): string => `${envelopePath(envelope)}/appel?brouillon=${id}`;
/** The form of a new call on this envelope, filled in from an earlier call. */
export const callCopyPath = (envelope: Slugged, earlier: Slugged): string =>
  `${envelopePath(envelope)}/appel?copie=${earlier.slug}`;
/** The same, with the ready questionnaire and grid. */
export const readyCallPath = (envelope: Slugged): string => `${envelopePath(envelope)}/appel?modele=1`;
/** The form of a new envelope, which then leads to that of its first call. */
export const firstEnvelopePath = `${fundingPath}/enveloppes/nouvelle?suite=appel`;
export const callApplicationsPath = (call: Slugged): string => `${applicationsPath}?appel=${call.slug}`;
/** The manager's tabs that come before the jury's. */
export const callTabPaths = (call: Slugged): CallTabPaths => ({
  overview: callPath(call),
  questionnaire: `${callPath(call)}/questionnaire`,
  applications: callApplicationsPath(call),
});
/** A draft has no slug yet, and a slug has no underscore. */
export const draftSlugPrefix = 'brouillon_';
export const draftQuestionnairePath = (id: string): string =>
  `${callsPath}/${draftSlugPrefix}${id}/questionnaire`;
export const versionPath = (call: Slugged, version: number): string => `${callPath(call)}?version=${version}`;
export const applyPath = (call: Slugged, organisationId: string): string =>
  `${callPath(call)}/demande?pour=${organisationId}`;
export const teamPath = (call: Slugged, organisationId: string): string =>
  `${callPath(call)}/equipe?pour=${organisationId}`;
/** Grant calls among the kinds of call that have a jury. */
export const juryKind = 'financements';
export const callSubject = (id: string): string => `funding/call/${id}`;
/** Of a sign-up or of a role in an applicant's team. The journal does not show the author. */
export const applicantSubject = (id: string): string => `funding/applicant/${id}`;

export const entryPath = (id: string) => `${fundingPath}/ecritures/${id}`;

/** Of its acts in the journal and of its files in evidence. */
export const applicationSubject = (id: string) => `funding/application/${id}`;

export const statementsPath = `${fundingPath}/releves`;

/** The page in those books, as `booksShown` reads it. */
export const inBooks = (path: string, standing: Standing) =>
  `${path}?livres=${standing === 'real' ? 'reels' : 'repetition'}`;

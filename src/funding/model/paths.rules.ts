import type { Standing } from './envelope.rules.ts';

export const fundingPath = '/financements';
export const callsPath = `${fundingPath}/appels`;
export const applicationsPath = `${fundingPath}/dossiers`;
export const bulkPaths = {
  award: `${applicationsPath}/selection/attribution`,
  refusal: `${applicationsPath}/selection/refus`,
} as const;
export const templatesPath = `${fundingPath}/modeles`;
export const awardsPath = `${fundingPath}/aides`;
export const factsPath = `${fundingPath}/faits`;
export const paymentsPath = `${fundingPath}/paiements`;
export const deMinimisPath = `${fundingPath}/de-minimis`;

export const envelopePath = ({ slug }: { readonly slug: string }) => `${fundingPath}/enveloppes/${slug}`;
export const callPath = ({ slug }: { readonly slug: string }) => `${callsPath}/${slug}`;
export const applicationPath = (id: string) => `${applicationsPath}/${id}`;
export const entryPath = (id: string) => `${fundingPath}/ecritures/${id}`;

/** Of its acts in the journal and of its files in evidence. */
export const applicationSubject = (id: string) => `funding/application/${id}`;

export const statementsPath = `${fundingPath}/releves`;

/** The page in those books, as `booksShown` reads it. */
export const inBooks = (path: string, standing: Standing) =>
  `${path}?livres=${standing === 'real' ? 'reels' : 'repetition'}`;
